// The rule when the commands arrived, and the rule during replay.
const originalLimit = 500;
const currentLimit = 500;
// How many events have reached the read model.
const eventsReceived = 1;

type Withdraw = { amount: number };
type Withdrawn = { amount: number; position: number };

// The write model turns a command into an event, or rejects it.
function execute(commands: Withdraw[], limit: number): Withdrawn[] {
  return commands
    .filter(({ amount }) => amount <= limit)
    .map(({ amount }, index) => ({ amount, position: index + 1 }));
}
const balanceAfter = (events: Withdrawn[]) =>
  events.reduce((balance, event) => balance - event.amount, 1000);

const commandLog = [{ amount: 100 }, { amount: 700 }, { amount: 50 }];
const eventLog = execute(commandLog, originalLimit);

console.log(`event sourcing: €${balanceAfter(eventLog)}`);
console.log(
  `command sourcing: €${balanceAfter(execute(commandLog, currentLimit))}`,
);

// CQRS: a read model answers queries from the events it has received so far.
const readModel = eventLog.filter((event) => event.position <= eventsReceived);
console.log(`CQRS query: €${balanceAfter(readModel)}`);
