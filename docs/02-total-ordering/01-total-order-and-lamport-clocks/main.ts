import { parseScenario, runScenario } from '#course/sim';
import { bank } from './bank.ts';

const waitUntilStable = false; // then try true

const scenario = parseScenario(`
  latency 200ms
  latency 3s on atm-1 -> replica-2
  at 1s client ana sends +100 to atm-1
  # at 1s crash atm-2
  at 2500ms client ana sends -80 to atm-2
  until 9s
`);
const { trace, error } = runScenario(bank(waitUntilStable), scenario);
if (error) throw error;

for (const event of trace.events)
  if (event.kind === 'note')
    console.log(`${event.at}ms`, event.node, event.text);
