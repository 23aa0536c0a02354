import * as v from 'valibot';
import { escapeControlCharacters } from '../lib/text/escape-control.ts';
import {
  validateSandboxOutput,
  withSandboxedSolution,
  type CompiledSolution,
  type SandboxedSolutionClient,
} from './sandboxed-solution.ts';

/** A running state machine. It applies one batch of commands at a time. */
export type BatchStateMachine = (commands: readonly unknown[]) => Promise<readonly CommandResult[]>;

export interface CommandResult {
  readonly outcome: string;
  /** The whole state after the command, as text. */
  readonly state: string;
}

const commandResultSchema = v.object({ outcome: v.string(), state: v.string() });

/** The state machine of a running solution. It throws the errors of `SandboxedSolutionClient.call`. */
export const sandboxedStateMachine =
  (solution: SandboxedSolutionClient, timeoutMs?: number): BatchStateMachine =>
  async (commands) => {
    const label = commands.length === 1 ? 'One command takes' : `${commands.length} commands take`;
    const response = await solution.call('apply', commands, label, timeoutMs);
    return escapeControlCharacters(
      validateSandboxOutput(v.pipe(v.array(commandResultSchema), v.length(commands.length)), response),
    );
  };

/**
 * Applies commands to a solution before any server starts, so that errors show up early.
 *
 * @throws Error with a message for the learner
 */
export async function dryRunSolution(
  compiled: CompiledSolution,
  commands: readonly unknown[],
  timeoutMs?: number,
): Promise<void> {
  await withSandboxedSolution(compiled, (solution) => sandboxedStateMachine(solution, timeoutMs)(commands));
}
