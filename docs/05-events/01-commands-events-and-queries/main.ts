import { parseScenario, runScenario } from '#course/sim';
import { shop, type MessageType, type Stock } from './shop.ts';

// What the order service sends: 'OrderShipped', 'ShipOrder' or 'CountLamps'.
const messageType: MessageType = 'OrderShipped';

for (const lamps of [2, 0]) {
  const system = shop(messageType, lamps);
  const scenario = parseScenario(
    `
    seed 1
    latency 10ms
    at 20ms client ana sends order 7 to orders
    `,
    system,
  );
  const { world, trace, error } = runScenario(system, scenario);
  if (error) throw error;
  const { parcels } = world.state('shipping') as Stock;
  const { invoices } = world.state('invoicing') as { invoices: number };
  console.log(`stock ${lamps}: parcels ${parcels}, invoices ${invoices}`);
  for (const event of trace.events)
    if (event.kind === 'return') console.log('  Response to Ana:', event.reply);
}
