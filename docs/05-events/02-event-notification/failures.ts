import { parseScenario, runScenario } from '#course/sim';
import { shipping } from './shipping.ts';
import { shop } from './shop.ts';

const restartAt = 500; // ms

const system = shop('thin', shipping);

const scenarios = {
  // The event about Ana's move to Kiel reaches shipping 300 ms late.
  'Delayed event': `
    at 20ms client ana sends move to Berlin to users
    at 100ms client ana sends move to Kiel to users
    delay message 2 from bus to shipping by 300ms
    at 150ms client ana sends pay 7 to orders`,
  // Ana stays in Berlin. The order service publishes OrderPaid, and is
  // then down from 165 ms until `restartAt`.
  Outage: `
    at 20ms client ana sends move to Berlin to users
    at 150ms client ana sends pay 7 to orders
    at 165ms crash orders
    at ${restartAt}ms restart orders`,
};

function run(name: 'Delayed event' | 'Outage') {
  if (restartAt < 165 || restartAt > 600_000)
    throw new Error('Set restartAt between 165 (the crash) and 600000.');
  const end = restartAt + 5000;
  const text = `seed 1\nlatency 10ms\n${scenarios[name]}\nuntil ${end}ms`;
  const { trace, error } = runScenario(system, parseScenario(text, system));
  if (error) throw error;
  for (const event of trace.events)
    if (event.kind === 'note')
      console.log(`${name}: ${event.text} at ${event.at} ms`);
}

run('Delayed event');
run('Outage');
