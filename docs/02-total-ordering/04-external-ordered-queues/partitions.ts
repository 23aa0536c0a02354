import { appliedCommands, kafkaSystem, partitionFor } from '#course/ordering';
import { parseScenario, runScenario } from '#course/sim';

const partitions = 2;
const paymentKey = 'ana'; // then try 'ben'

if (!Number.isInteger(partitions) || partitions < 1)
  throw new Error('Set partitions to a whole number, 1 or more.');

const replicas = ['replica-1', 'replica-2'];
const system = kafkaSystem({ topic: { partitions }, replicas });

const scenario = parseScenario(
  `
  latency 10ms
  # Replica 1 is far from broker b1, which has partition 0.
  latency 90ms on replica-1 <-> b1
  at 100ms client bank sends ben: ben-opens-account to producer
  at 150ms client bank sends ${paymentKey}: ana-pays-ben to producer
  at 200ms client bank sends ben: ben-buys-coffee to producer
  until 600ms
`,
  system,
);
const { trace, error } = runScenario(system, scenario);
if (error) throw error;

for (const key of ['ben', 'ana'])
  console.log(`key ${key} → partition ${partitionFor(key, partitions)}`);
for (const replica of replicas)
  console.log(
    `${replica}:`,
    [...appliedCommands(trace, replica).values()].join(', '),
  );
