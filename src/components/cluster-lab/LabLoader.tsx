import presets from '@generated/lockstep-lab/default/presets.json';
import { useEffect, useState } from 'react';
import type { ExerciseId } from '../../grading/verdict/verdict.ts';
import { huntExerciseId, findEnabledHunt } from '../../features/cluster-lab/bug-hunt-scenarios.ts';
import {
  createLabStateAt,
  shownScenarioOf,
  type ClusterLabState,
} from '../../features/cluster-lab/lab-state.ts';
import { readLabHash } from '../../features/cluster-lab/lab-hash-codec.ts';
import { labStateFromLink } from '../../features/cluster-lab/link-state-conversion.ts';
import { parseLabScenario } from '../../features/cluster-lab/parse-lab-scenario.ts';
import { Lab } from './Lab.tsx';
import { savedRaftServer } from '../../features/exercise/resolve-solutions.ts';
import type { SourcesAsWritten } from '../../grading/verdict/sources-as-written.ts';
import { ErrorBoundary } from '../ui/ErrorBoundary.tsx';
import { Notice } from '../ui/Notice.tsx';

export type LabPresetOrLink =
  | { readonly kind: 'preset'; readonly id: string }
  | { readonly kind: 'link'; readonly hash: string };

export interface LabLoaderProps {
  readonly source: LabPresetOrLink;
  /** Receives the bug hunt that the cluster belongs to, if any. */
  readonly onOpen: (hunt: ExerciseId | undefined) => void;
}

interface Opened {
  readonly source: LabPresetOrLink;
  readonly opening: () => ClusterLabState;
  readonly learnerCode?: SourcesAsWritten | undefined;
  /** Why the lab doesn't show the run in the link. */
  readonly notice?: string;
}

/** The lab with a preset, or with the run from a link. */
export default function LabLoader({ source, onOpen }: LabLoaderProps) {
  const [opened, setOpened] = useState<Opened>();
  const [version, setVersion] = useState(0);
  useEffect(() => {
    let isCanceled = false;
    openSource(source).then((found) => {
      if (isCanceled) return;
      setOpened(found);
      const activeHunt = findEnabledHunt(shownScenarioOf(found.opening()));
      onOpen(activeHunt ? huntExerciseId(activeHunt.hunt) : undefined);
      setVersion((version) => version + 1);
    });
    return () => void (isCanceled = true);
  }, [source, onOpen]);
  if (!opened) return null;
  return (
    <>
      {opened.notice !== undefined && <Notice role="status">{opened.notice}</Notice>}
      <ErrorBoundary resetKey={version} message="This run can’t be shown. Select another scenario above.">
        <Lab
          key={version}
          opening={opened.opening}
          learnerCode={opened.learnerCode}
          page
          focused={opened.source.kind === 'link'}
        />
      </ErrorBoundary>
    </>
  );
}

async function openSource(source: LabPresetOrLink): Promise<Opened> {
  if (source.kind === 'preset') return { source, ...preset(source.id) };
  try {
    const link = await readLabHash(source.hash);
    const lab = labStateFromLink(link);
    const learnerCode = link.usesSolution === true ? await savedRaftServer() : undefined;
    const notice = link.usesSolution === true && !learnerCode ? notStored : undefined;
    return { source, opening: () => lab, learnerCode, ...(notice !== undefined && { notice }) };
  } catch (error) {
    const { message } = error as Error;
    const notice = message.startsWith('The run in this link')
      ? message
      : `The run in this link was not opened: ${message}`;
    return { source, ...preset(presets[0]!.id), notice };
  }
}

const notStored =
  'This run was recorded with a learner’s own server code, which isn’t saved in this browser. It uses the course’s server instead.';

function preset(id: string): Pick<Opened, 'opening'> {
  const { text, at } = presets.find((each) => each.id === id)!;
  return { opening: () => createLabStateAt(parseLabScenario(text), at) };
}
