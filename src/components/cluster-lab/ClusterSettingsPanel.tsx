import { useId } from 'react';
import {
  standardVariant,
  minServers,
  maxServers,
  parseVariantName,
  scenarioFieldsForVariant,
  type ReadMode,
  type RaftVariant,
} from '../../systems/raft/variant.ts';
import type { Scenario } from '../../sim/index.ts';
import { SeedField } from './SeedField.tsx';
import type { LabController } from './useLabController.ts';
import { Select } from '../ui/Button.tsx';
import { Checkbox } from '../ui/Checkbox.tsx';
import { Panel } from '../ui/Panel.tsx';
import styles from './Lab.module.css';

interface ClusterSettingsPanelProps {
  readonly scenario: Scenario;
  readonly retry: LabController['retry'];
  /** Not called for the seed, whose field must stay in view while the reader types. */
  readonly onRun: () => void;
  /** Whether the servers run the learner's code, to which the protocol options don't apply. */
  readonly runsLearnerCode: boolean;
}

const switches: readonly (readonly [
  keyof RaftVariant & ('commitRule' | 'preVote' | 'disk' | 'singleEntry'),
  string,
  string,
])[] = [
  ['commitRule', 'Commit rule', 'A leader commits by counting replicas only for entries from its own term.'],
  ['preVote', 'Pre-vote', 'A server checks that it could win an election before it starts a new term.'],
  ['disk', 'Persistence', 'A server writes its term, vote and log to disk before it replies.'],
  ['singleEntry', 'One entry per message', 'Lets you inject a fault between two entries.'],
];

const reads: readonly (readonly [ReadMode, string])[] = [
  ['read-index', 'confirm with a majority (ReadIndex)'],
  ['log', 'go through the log'],
  ['leader-alone', 'use the leader’s local state'],
];

const counts = Array.from({ length: maxServers - minServers + 1 }, (_, index) => minServers + index);

/** The seed, the number of servers and the protocol options. Each change reruns the same script. */
export function ClusterSettingsPanel({ scenario, retry, onRun, runsLearnerCode }: ClusterSettingsPanelProps) {
  const setup = parseVariantName(scenario.system) ?? standardVariant;
  const servers = scenario.nodes.length || minServers;
  const [size, members, read] = [useId(), useId(), useId()];
  const change = (to: Partial<RaftVariant>, count = servers) => {
    const next = { ...setup, ...to };
    const some = next.members !== null && next.members < count ? next.members : null;
    retry(scenarioFieldsForVariant({ ...next, members: some }, count));
    onRun();
  };
  return (
    <Panel className={styles.controls} role="group" aria-label="Cluster">
      <p className={styles.title}>Cluster</p>
      <p className={styles.aside}>Changing a setting reruns the script up to the current time.</p>
      <div className={styles.fields}>
        <SeedField seed={scenario.seed} retry={retry} />
        <label htmlFor={size}>Servers</label>
        <Select
          id={size}
          value={servers}
          onChange={({ currentTarget }) => change({}, Number(currentTarget.value))}
        >
          {counts.map((count) => (
            <option key={count}>{count}</option>
          ))}
        </Select>
        {!runsLearnerCode && (
          <>
            <label htmlFor={members}>Initial members</label>
            <Select
              id={members}
              value={setup.members ?? servers}
              onChange={({ currentTarget }) => change({ members: Number(currentTarget.value) })}
            >
              {Array.from({ length: servers }, (_, index) => index + 1).map((count) => (
                <option key={count}>{count}</option>
              ))}
            </Select>
            <label htmlFor={read}>Reads</label>
            <Select
              id={read}
              value={setup.reads}
              onChange={({ currentTarget }) => change({ reads: currentTarget.value as ReadMode })}
            >
              {reads.map(([value, description]) => (
                <option key={value} value={value}>
                  {description}
                </option>
              ))}
            </Select>
          </>
        )}
      </div>
      {runsLearnerCode ? (
        <p className={styles.aside}>Protocol options apply only to the course’s code.</p>
      ) : (
        <fieldset>
          <legend>Protocol options</legend>
          {switches.map(([name, title, description]) => (
            <Checkbox
              key={name}
              role="switch"
              checked={setup[name]}
              onChange={(on) => change({ [name]: on })}
              description={description}
            >
              {title}
            </Checkbox>
          ))}
        </fieldset>
      )}
    </Panel>
  );
}
