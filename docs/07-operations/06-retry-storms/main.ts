const restart = true; // at 3 s, which empties the server's queue
const blockNewMs = 0; // from 3 s, turn new customers away for this long
const maxAttempts = 5;
const dropExpired = false; // skip requests whose deadline has passed

if (maxAttempts < 1 || Math.floor(maxAttempts) !== maxAttempts)
  throw new Error('Set maxAttempts to a whole number, 1 or more.');

interface Request {
  /** When the client times out, in ms. */
  readonly deadline: number;
  readonly attempt: number;
  succeeded: boolean;
}
const queue: Request[] = []; // at the server
const pending: Request[] = []; // requests that clients are waiting on

function send(now: number, attempt: number) {
  const request = { deadline: now + 200, attempt, succeeded: false };
  queue.push(request);
  pending.push(request);
}

// The run outlasts the block, if the block ends.
const end = Math.max(12_000, blockNewMs < Infinity ? blockNewMs + 5_000 : 0);
let goodput = 0;
for (let now = 1; now <= end; now++) {
  // A new customer arrives every 14 ms.
  const isOpen = now <= 3_000 || now > 3_000 + blockNewMs;
  if (now % 14 === 0 && isOpen) send(now, 1);

  // A client that times out retries immediately.
  while (pending[0] && pending[0].deadline <= now) {
    const { succeeded, attempt } = pending.shift()!;
    if (!succeeded && attempt < maxAttempts) send(now, attempt + 1);
  }

  // The server handles one request every 10 ms, except while it's paused.
  if (restart && now === 3_000) queue.length = 0;
  const isPaused = now > 1_000 && now <= 1_500;
  if (now % 10 === 0 && !isPaused) {
    while (dropExpired && queue[0] && queue[0].deadline <= now) queue.shift();
    const next = queue.shift();
    if (next && next.deadline > now) {
      next.succeeded = true;
      goodput++;
    }
  }

  if (now % 1_000 === 0) {
    const second = now / 1_000;
    console.log(`second ${second}: ${goodput} in time, ${queue.length} queued`);
    goodput = 0;
  }
}
