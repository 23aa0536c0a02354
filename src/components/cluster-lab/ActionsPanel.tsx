import { useState } from 'react';
import {
  clientRequestIntervention,
  injectedDelayMs,
  linkToggleIntervention,
  messageFaultActions,
  nextIdleClientName,
  serverAdminActions,
  serverFaultActions,
  type LabAction,
} from '../../features/cluster-lab/actions.ts';
import { wouldActionForkRun } from '../../features/cluster-lab/lab-state.ts';
import { parseLabCommand } from '../../features/cluster-lab/parse-command.ts';
import { formatFlight } from '../../figures/cluster/format.ts';
import type { NodeId } from '../../sim/index.ts';
import { systemFor } from '../../systems/raft/systems.ts';
import { Button, ButtonRow, JoinedButtonPair, Select } from '../ui/Button.tsx';
import { Field } from '../ui/Field.tsx';
import { CommandForm } from './CommandForm.tsx';
import { waitingClients } from './selection.ts';
import type { LabController } from './useLabController.ts';
import type { LabViewState } from './useLabViewState.ts';
import styles from './Lab.module.css';

interface ActionsProps {
  readonly controller: LabController;
  readonly view: LabViewState;
}

/** The most common actions, for the selected server or message. They stay close to the diagram. */
export function SelectionActions({ controller, view }: ActionsProps) {
  const { server, message, messages, playback, select, act } = view;
  const { lastAction } = controller.lab;
  const [delay, setDelay] = useState(String(injectedDelayMs));
  const delayMs = Math.max(1, Math.round(Number(delay)));
  const actions = message
    ? messageFaultActions(message.flight, delayMs)
    : serverFaultActions(server).filter(({ key }) => key !== shutDownKey);
  return (
    <div className={styles.selection} role="group" aria-label="Actions for the selection">
      <ButtonRow role="group" aria-label={message ? 'Selected message' : server.node}>
        {!message && <b aria-hidden>{server.node}</b>}
        <ActionButtons {...{ actions, act }} />
        {message && (
          <span>
            <Field
              type="number"
              min={1}
              aria-label="Delay in milliseconds"
              value={delay}
              onChange={({ currentTarget }) => setDelay(currentTarget.value)}
            />{' '}
            ms
          </span>
        )}
      </ButtonRow>
      <Select
        aria-label="Message in flight"
        value={message?.flight.number ?? ''}
        // The list changes all the time while the run plays.
        onFocus={() => playback.seek()}
        onChange={({ currentTarget: { value } }) =>
          select(value ? { kind: 'message', number: Number(value) } : null)
        }
      >
        <option value="">
          {message ? `Back to ${server.node}` : `Select a message (${messages.length} in flight)`}
        </option>
        {(playback.isPlaying ? messages.filter((each) => each === message) : messages).map(
          ({ flight, status }) => (
            <option key={flight.number} value={flight.number}>
              {formatFlight(flight, status)}
            </option>
          ),
        )}
      </Select>
      <p className={styles.last}>
        {wouldActionForkRun(controller.lab) ? (
          'Acting at this earlier time starts a second run, without the script’s later lines.'
        ) : lastAction?.scenario !== controller.scenario ? (
          'Select a server or a message in the diagram. Actions take effect at the current time.'
        ) : (
          <span role="status">Last action: {lastAction.report}</span>
        )}{' '}
        {controller.canUndo && (
          <Button variant="link" onClick={controller.undo}>
            Undo
          </Button>
        )}
      </p>
    </div>
  );
}

/** Shutting down is rare, and a phone has room for only four buttons in a row. */
const shutDownKey = 's';

/** Client commands, scenario commands, and the less common actions for the selected server and the network. */
export function OtherActions({ controller, view }: ActionsProps) {
  const { server, frame, act } = view;
  const { node, nodes } = server;
  const client = nextIdleClientName('c', waitingClients(frame));
  const commandReader = () => systemFor(controller.scenario).readCommand;
  return (
    <div className={styles.controls}>
      <CommandForm
        label={`Send a command as client ${client}`}
        field="command"
        initial="set x 1"
        submitLabel={`Send to ${node}`}
        onSubmit={(command) => {
          commandReader()?.(command);
          act([clientRequestIntervention(client, command, node)]);
        }}
      />
      <CommandForm
        label="Run a scenario command"
        field="line"
        placeholder="crash n1 after persist"
        submitLabel="Apply"
        onSubmit={(line) => act([parseLabCommand(line, { nodes, readCommand: commandReader() })])}
      />
      <details>
        <summary>Links, disk, snapshots and membership of {node}</summary>
        <LinkToggles view={view} />
        <ButtonRow>
          <ActionButtons
            actions={[
              ...serverFaultActions(server).filter(({ key }) => key === shutDownKey),
              ...serverAdminActions(server),
            ]}
            act={act}
          />
          <SettingMenu label="Set disk latency" lines={diskLatenciesOf(node)} act={act} />
        </ButtonRow>
      </details>
      <ButtonRow>
        <SettingMenu label="Set network latency" lines={latencies} act={act} />
        <SettingMenu label="Set message loss" lines={losses} act={act} />
        <Button
          aria-keyshortcuts="h"
          aria-disabled={frame.cuts.length === 0}
          onClick={() => act([{ kind: 'heal-all' }])}
        >
          Restore all links
        </Button>
        <Button onClick={controller.runOn} title="Simulate five more seconds">
          Extend run
        </Button>
      </ButtonRow>
    </div>
  );
}

const ActionButtons = ({
  actions,
  act,
}: { readonly actions: readonly LabAction[] } & Pick<LabViewState, 'act'>) =>
  actions.map(({ label, key, description, tooltip = description, interventions }, index) => (
    // The key is the position, so that Restart replaces Crash and keeps its focus.
    <Button
      key={index}
      aria-keyshortcuts={key}
      title={tooltip}
      onClick={() => act(interventions, description)}
    >
      {label}
    </Button>
  ));

/** Both directions of each link of a server. */
function LinkToggles({ view: { server, frame, act } }: Pick<ActionsProps, 'view'>) {
  const { node, nodes } = server;
  const cut = new Set(frame.cuts.map(({ from, to }) => `${from} ${to}`));
  const toggle = (from: NodeId, to: NodeId) => {
    const isCut = cut.has(`${from} ${to}`);
    return (
      <Button
        aria-pressed={!isCut}
        aria-label={`Link from ${from} to ${to}`}
        onClick={() => act([linkToggleIntervention(from, to, isCut)])}
      >
        {from === node ? `to ${to}` : `from ${from}`}
      </Button>
    );
  };
  return (
    <div className={styles.links} role="group" aria-label={`Links of ${node}`}>
      {nodes
        .filter((other) => other !== node)
        .map((other) => (
          <JoinedButtonPair key={other}>
            {toggle(node, other)}
            {toggle(other, node)}
          </JoinedButtonPair>
        ))}
    </div>
  );
}

const latencies = ['latency 5ms to 15ms', 'latency 10ms', 'latency 30ms to 90ms', 'latency about 20ms'];
const diskLatenciesOf = (node: NodeId) =>
  ['0ms', '100ms', '900ms'].map((time) => `syncs take ${time} on ${node}`);
const losses = ['loss 0%', 'loss 10%', 'loss 30%'];

/** A menu whose options are commands in the scenario language. */
function SettingMenu({
  label,
  lines,
  act,
}: {
  readonly label: string;
  readonly lines: readonly string[];
  readonly act: LabViewState['act'];
}) {
  return (
    <Select
      aria-label={label}
      value=""
      onChange={({ currentTarget }) => act([parseLabCommand(currentTarget.value, {})])}
    >
      <option value="" disabled>
        {label}
      </option>
      {lines.map((line) => (
        <option key={line} value={line}>
          {line}
        </option>
      ))}
    </Select>
  );
}
