type State = 'created' | 'paid' | 'shipped' | 'delivered';
type Input = 'pay' | 'ship' | 'deliver';

// The faulty replica skips the input with this index.
const skippedIndex: number = 1;

// For each state, the inputs that it allows and where they lead.
const transitions: Record<State, Partial<Record<Input, State>>> = {
  created: { pay: 'paid' },
  paid: { ship: 'shipped' },
  shipped: { deliver: 'delivered' },
  delivered: {},
};

// An input that isn't allowed leaves the state unchanged.
const apply = (state: State, input: Input) =>
  transitions[state][input] ?? state;

const log: Input[] = ['pay', 'ship', 'deliver'];
let correct: State = 'created';
let faulty: State = 'created';

for (const [index, input] of log.entries()) {
  correct = apply(correct, input);
  if (index !== skippedIndex) faulty = apply(faulty, input);
  const result = correct === faulty ? 'match' : 'DIVERGED';
  console.log(`${input}: correct=${correct} faulty=${faulty} ${result}`);
}
