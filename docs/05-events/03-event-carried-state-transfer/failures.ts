import { parseScenario, runScenario } from '#course/sim';
import { shipping, type OnStaleCopy } from './shipping.ts';
import { shop } from './shop.ts';

const onStaleCopy: OnStaleCopy = 'ship'; // or 'wait', or 'query'

const system = shop('fat', shipping(onStaleCopy));

const scenarios = {
  // The event about Ana's move to Kiel reaches shipping 300 ms late.
  'Delayed event': `
    at 20ms client ana sends move to Berlin to users
    at 100ms client ana sends move to Kiel to users
    delay message 2 from bus to shipping by 300ms
    at 150ms client ana sends pay 7 to orders`,
  // Ana stays in Berlin. The order service publishes OrderPaid, and is
  // then down from 165 to 500 ms.
  Outage: `
    at 20ms client ana sends move to Berlin to users
    at 150ms client ana sends pay 7 to orders
    at 165ms crash orders
    at 500ms restart orders`,
};

function run(name: keyof typeof scenarios) {
  if (!['ship', 'wait', 'query'].includes(onStaleCopy))
    throw new Error("Set onStaleCopy to 'ship', 'wait' or 'query'.");
  const text = `seed 1\nlatency 10ms\n${scenarios[name]}`;
  const { trace, error } = runScenario(system, parseScenario(text, system));
  if (error) throw error;
  for (const event of trace.events)
    if (event.kind === 'note')
      console.log(`${name}: ${event.text} at ${event.at} ms`);
}

run('Delayed event');
run('Outage');
