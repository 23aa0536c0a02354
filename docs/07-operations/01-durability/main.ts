type Policy = 'no fsync' | 'fsync per order' | 'group commit';

const policy = 'fsync per order' as Policy;
const failure = 'power failure' as 'kill -9' | 'power failure';
const fsyncMs = 4;

if (!['no fsync', 'fsync per order', 'group commit'].includes(policy))
  throw new Error(
    "Set policy to 'no fsync', 'fsync per order' or 'group commit'.",
  );
if (!['kill -9', 'power failure'].includes(failure))
  throw new Error("Set failure to 'kill -9' or 'power failure'.");
if (!Number.isInteger(fsyncMs) || fsyncMs < 1)
  throw new Error('Set fsyncMs to a whole number, 1 or more.');

let written = 0; // orders in the log file, possibly only in the page cache
let durable = 0; // orders on disk
let syncingUpTo = 0; // the last order that the running fsync covers
let syncEndsAt = 0;

// One order arrives every millisecond. All three servers do the same work.
for (let now = 1; now <= 100; now++) {
  written++;
  if (policy === 'no fsync' || now < syncEndsAt) continue;
  durable = syncingUpTo;
  syncingUpTo = policy === 'group commit' ? written : durable + 1;
  syncEndsAt = now + fsyncMs;
}

const acknowledged = policy === 'no fsync' ? written : durable;
const surviving = failure === 'kill -9' ? written : durable;
console.log(`Acknowledged: ${acknowledged} of ${written} orders`);
console.log(`Acknowledged but lost: ${Math.max(0, acknowledged - surviving)}`);
