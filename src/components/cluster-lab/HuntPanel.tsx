import Link from '@docusaurus/Link';
import { useHistory } from '@docusaurus/router';
import useBaseUrl from '@docusaurus/useBaseUrl';
import { huntSystemName } from '../../systems/raft/hunts/index.ts';
import type { Scenario, Time } from '../../sim/index.ts';
import { exercisePath } from '../../features/course/catalogue-types-and-paths.ts';
import {
  toHuntSolution,
  huntExerciseId,
  type ActiveHunt,
} from '../../features/cluster-lab/bug-hunt-scenarios.ts';
import { useExerciseTitle } from '../progress/useCourseOverview.ts';
import { Button, JoinedButtonPair, ButtonRow } from '../ui/Button.tsx';
import { Panel } from '../ui/Panel.tsx';
import type { HuntAnswerRouterState } from '../exercise/useOpenHuntInLab.ts';
import { SeedField } from './SeedField.tsx';
import type { LabController } from './useLabController.ts';
import styles from './Lab.module.css';

interface HuntPanelProps {
  readonly activeHunt: ActiveHunt;
  readonly scenario: Scenario;
  readonly controller: Pick<LabController, 'retry' | 'rewrite'>;
  /** When the run violated an invariant, if it did. */
  readonly violatedAt: Time | undefined;
}

/**
 * Shows the bug hunt's goal, and lets the reader use the run as their solution. The protocol options are
 * hidden, because one of them is the bug.
 */
export function HuntPanel({ activeHunt, scenario, controller, violatedAt }: HuntPanelProps) {
  const { hunt, isRepaired } = activeHunt;
  const exercise = huntExerciseId(hunt);
  const title = useExerciseTitle(exercise);
  const { retry, rewrite } = controller;
  const choose = (repaired: boolean) => rewrite({ ...scenario, system: huntSystemName(hunt, repaired) });
  return (
    <Panel className={styles.controls} role="group" aria-label="Bug hunt">
      <p className={styles.title}>Bug hunt: {title}</p>
      <p className={styles.aside}>
        {hunt.guarantee} Find a run in which these servers violate this guarantee.
      </p>
      <ButtonRow>
        {/* After a violation, the button is beside it. */}
        {violatedAt === undefined && <SubmitRunButton {...{ activeHunt, scenario, violatedAt }} />}
        <Link to={exercisePath(exercise)}>Back to the bug hunt</Link>
      </ButtonRow>
      <p className={styles.aside}>
        Without the bug, the same run must satisfy every invariant. Compare the two:
      </p>
      <JoinedButtonPair role="group" aria-label="Servers">
        <Button aria-pressed={!isRepaired} onClick={() => choose(false)}>
          With the bug
        </Button>
        <Button aria-pressed={isRepaired} onClick={() => choose(true)}>
          Without the bug
        </Button>
      </JoinedButtonPair>
      <div className={styles.fields}>
        <SeedField seed={scenario.seed} retry={retry} />
      </div>
    </Panel>
  );
}

/** Opens the bug hunt with this run as its solution. */
export function SubmitRunButton({
  activeHunt: { hunt, isRepaired },
  scenario,
  violatedAt,
}: Omit<HuntPanelProps, 'controller'>) {
  const path = useBaseUrl(exercisePath(huntExerciseId(hunt)));
  const history = useHistory();
  const submit = () =>
    history.push(path, {
      answer: toHuntSolution(hunt, scenario, isRepaired ? undefined : violatedAt),
    } satisfies HuntAnswerRouterState);
  return (
    <Button variant="primary" onClick={submit}>
      Use as my solution
    </Button>
  );
}
