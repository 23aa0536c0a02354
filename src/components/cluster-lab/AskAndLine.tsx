import { useId, useState, type FormEvent } from 'react';
import { systemFor } from '../../systems/raft/systems.ts';
import type { Intervention, NodeId, Scenario } from '../../sim/index.ts';
import { readDeed } from '../../features/cluster-lab/command.ts';
import { asks } from '../../features/cluster-lab/actions.ts';
import { Button, Select } from '../ui/Button.tsx';
import { Field } from '../ui/Field.tsx';
import styles from './Lab.module.css';

interface FormProps {
  readonly nodes: readonly NodeId[];
  readonly act: (what: readonly Intervention[]) => void;
  readonly system: Scenario;
}

interface AskProps extends FormProps {
  /** The selected server, if there is one. */
  readonly to: NodeId | null;
  readonly client: NodeId;
}

/** Sends a client’s command to the selected server, or to one that is selected here. */
export function Ask({ nodes, act, to, system, client }: AskProps) {
  const [words, setWords] = useState('set x 1');
  const [server, setServer] = useState<NodeId>(nodes[0]!);
  const [problem, setProblem] = useState('');
  const [id, trouble] = [useId(), useId()];
  const receiver = to ?? (nodes.includes(server) ? server : nodes[0]!);
  function send(event: FormEvent) {
    event.preventDefault();
    try {
      systemFor(system).readCommand?.(words);
      setProblem('');
      act([asks(client, words, receiver)]);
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
          value={words}
          aria-invalid={problem !== ''}
          aria-describedby={trouble}
          onChange={({ currentTarget }) => setWords(currentTarget.value)}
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
      <p id={trouble} className={styles.trouble} role="alert">
        {problem}
      </p>
    </form>
  );
}

/** Carries out any line of the scenario language. */
export function Line({ nodes, act, system }: FormProps) {
  const [line, setLine] = useState('');
  const [problem, setProblem] = useState('');
  const [id, trouble] = [useId(), useId()];
  function carryOut(event: FormEvent) {
    event.preventDefault();
    try {
      const { readCommand } = systemFor(system);
      act([readDeed(line, { nodes, readCommand })]);
      setLine('');
      setProblem('');
    } catch (error) {
      setProblem((error as Error).message);
    }
  }
  return (
    <form className={styles.form} onSubmit={carryOut}>
      <label htmlFor={id}>Run a scenario command</label>
      <div>
        <Field
          id={id}
          data-field="line"
          value={line}
          placeholder="crash n1 after persist"
          aria-invalid={problem !== ''}
          aria-describedby={trouble}
          onChange={({ currentTarget }) => setLine(currentTarget.value)}
        />
        <Button type="submit">Apply</Button>
      </div>
      <p id={trouble} className={styles.trouble} role="alert">
        {problem}
      </p>
    </form>
  );
}
