const includeResponses = false; // otherwise the digest covers only the state
const digestInterval = 12; // in log entries; one day has 12

/** The free seats, in the order in which they are sold, and the sold ones. */
interface State {
  readonly free: readonly number[];
  readonly sold: readonly number[];
}
const empty: State = { free: [1, 2, 3, 4, 5, 6], sold: [] };

function apply({ free, sold }: State, entry: string) {
  const [next, ...others] = entry === 'cancel' ? sold : free;
  if (entry === 'close') return { state: empty, response: 'closed' };
  const state =
    entry === 'cancel'
      ? { free: [...free, next!], sold: others }
      : { free: others, sold: [...sold, next!] };
  return { state, response: `seat ${next}` };
}

const day =
  'book book book cancel book cancel book book book cancel book close';
const entries = Array.from({ length: 100 }, () => day.split(' ')).flat();

if (!Number.isInteger(digestInterval) || digestInterval < 1)
  throw new Error('Set digestInterval to a whole number, 1 or more.');

/** A toy hash function. Use a real one in production. */
function digestOf(text: string): number {
  let digest = 7;
  for (const char of text)
    digest = (digest * 31 + char.charCodeAt(0)) % 0xffffff;
  return digest;
}

/** The digests that a replica records. It can restart after one entry. */
function digests(restartAfter?: number): number[] {
  let state = empty;
  let responses = 0;
  return entries.flatMap((entry, index) => {
    const next = apply(state, entry);
    state = next.state;
    if (includeResponses) responses = digestOf(responses + next.response);
    const digest = digestOf(JSON.stringify(state) + responses);
    // The bug: the snapshot stores the free seats sorted.
    if (index + 1 === restartAfter)
      state = { ...state, free: state.free.toSorted() };
    return (index + 1) % digestInterval === 0 ? digest : [];
  });
}

const n1 = digests();
const n3 = digests(451); // restarts on day 38
const mismatches = n1.flatMap((digest, index) =>
  digest === n3[index] ? [] : (index + 1) * digestInterval,
);
console.log(`${n1.length} digests, ${mismatches.length} differ`);
if (mismatches.length > 0)
  console.log('First mismatch: after entry', mismatches[0]);
