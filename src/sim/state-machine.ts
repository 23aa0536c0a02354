/**
 * A deterministic state machine: the next state and the output depend on the current state and the input, and on
 * nothing else. The set of states need not be finite (Schneider 1990, "Implementing Fault-Tolerant Services Using
 * the State Machine Approach", section 2).
 */
export interface StateMachine<State, Input, Output> {
  readonly initial: State;
  apply(state: State, input: Input): Transition<State, Output>;
}

export interface Transition<State, Output> {
  readonly state: State;
  readonly output: Output;
}

/** Applies the inputs in order, from `state` on, and returns every transition. Entry `i` is the transition of input `i`. */
export function run<State, Input, Output>(
  machine: StateMachine<State, Input, Output>,
  inputs: readonly Input[],
  state: State = machine.initial,
): readonly Transition<State, Output>[] {
  const transitions: Transition<State, Output>[] = [];
  for (const input of inputs) {
    const transition = machine.apply(state, input);
    transitions.push(transition);
    state = transition.state;
  }
  return transitions;
}
