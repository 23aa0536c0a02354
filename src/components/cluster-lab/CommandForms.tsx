import { useId, useState, type FormEvent } from 'react';
import { systemFor } from '../../systems/raft/systems.ts';
import type { Intervention, NodeId, Scenario } from '../../sim/index.ts';
import { parseLabCommand } from '../../features/cluster-lab/parse-command.ts';
import { clientRequestIntervention } from '../../features/cluster-lab/actions.ts';
import { Button, Select } from '../ui/Button.tsx';
import { Field } from '../ui/Field.tsx';
import styles from './Lab.module.css';

interface FormProps {
  readonly nodes: readonly NodeId[];
  readonly act: (what: readonly Intervention[]) => void;
  readonly system: Scenario;
}

interface ClientCommandFormProps extends FormProps {
  /** The selected server, if there is one. */
  readonly to: NodeId | null;
  readonly client: NodeId;
}

/** A form that sends a client's command to the selected server, or to one from its own menu. */
export function ClientCommandForm({ nodes, act, to, system, client }: ClientCommandFormProps) {
  const [command, setCommand] = useState('set x 1');
  const [server, setServer] = useState<NodeId>(nodes[0]!);
  const [problem, setProblem] = useState('');
  const [id, errorId] = [useId(), useId()];
  const receiver = to ?? (nodes.includes(server) ? server : nodes[0]!);
  function send(event: FormEvent) {
    event.preventDefault();
    try {
      systemFor(system).readCommand?.(command);
      setProblem('');
      act([clientRequestIntervention(client, command, receiver)]);
    } catch (error) {
      setProblem((error as Error).message);
    }
  }
  return (
    <form className={styles.form} onSubmit={send}>
      <label htmlFor={id}>Send a command as client {client}</label>
      <div>
        <Field
          id={id}
          data-field="command"
          value={command}
          aria-invalid={problem !== ''}
          aria-describedby={errorId}
          onChange={({ currentTarget }) => setCommand(currentTarget.value)}
        />
        <Select
          aria-label="Server that receives the command"
          value={receiver}
          disabled={to !== null}
          onChange={({ currentTarget }) => setServer(currentTarget.value)}
        >
          {nodes.map((node) => (
            <option key={node}>{node}</option>
          ))}
        </Select>
        <Button type="submit">Send</Button>
      </div>
      <p id={errorId} className={styles.error} role="alert">
        {problem}
      </p>
    </form>
  );
}

/** A form that runs any command of the scenario language. */
export function ScenarioCommandForm({ nodes, act, system }: FormProps) {
  const [line, setLine] = useState('');
  const [problem, setProblem] = useState('');
  const [id, errorId] = [useId(), useId()];
  function submit(event: FormEvent) {
    event.preventDefault();
    try {
      const { readCommand } = systemFor(system);
      act([parseLabCommand(line, { nodes, readCommand })]);
      setLine('');
      setProblem('');
    } catch (error) {
      setProblem((error as Error).message);
    }
  }
  return (
    <form className={styles.form} onSubmit={submit}>
      <label htmlFor={id}>Run a scenario command</label>
      <div>
        <Field
          id={id}
          data-field="line"
          value={line}
          placeholder="crash n1 after persist"
          aria-invalid={problem !== ''}
          aria-describedby={errorId}
          onChange={({ currentTarget }) => setLine(currentTarget.value)}
        />
        <Button type="submit">Apply</Button>
      </div>
      <p id={errorId} className={styles.error} role="alert">
        {problem}
      </p>
    </form>
  );
}
