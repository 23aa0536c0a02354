type Result = 'Done' | 'No';

export interface Payment {
  /** The idempotency key. A retry has the same one. */
  readonly id: number;
  readonly euros: number;
}

/** The state of Ana's account. */
export interface Account {
  euros: number;
  /** Idempotency key → the result that the bank returned. */
  readonly results: Map<number, Result>;
}

type Handler = (payment: Payment, account: Account) => Result;

/** 7 and 8 are payments of €50 to Ben, and $ is Ana's salary. */
const orderings = `778$ 77$8 787$ 78$7 7$78 7$87
  877$ 87$7 8$77 $778 $787 $877`.split(/\s+/);

/** Returns the steps up to the first wrong result or transfer, if any. */
function findFailure(receive: Handler, ordering: string) {
  const account: Account = { euros: 30, results: new Map() };
  const firstResults = new Map<number, Result>();
  const steps: string[] = [];
  for (const arrival of ordering) {
    const balance = account.euros;
    if (arrival === '$') {
      account.euros += 100;
      steps.push("Ana's salary of €100 arrives");
      continue;
    }
    const id = Number(arrival);
    const first = firstResults.get(id);
    const expected = first ?? (balance < 50 ? 'No' : 'Done');
    const result = receive({ id, euros: 50 }, account);
    const paid = balance - account.euros;
    const name = first ? `retry of payment ${id}` : `payment ${id}`;
    steps.push(`${name}: "${result}", €${paid} transferred`);
    const owed = !first && expected === 'Done' ? 50 : 0;
    if (result !== expected || paid !== owed) return steps;
    firstResults.set(id, result);
  }
  return undefined;
}

/** Runs every ordering, and prints the shortest one that fails. */
export function tryAll(receive: Handler) {
  const failures = orderings
    .map((ordering) => findFailure(receive, ordering))
    .filter((steps) => steps !== undefined);
  const [shortest] = failures.toSorted((a, b) => a.length - b.length);
  shortest?.forEach((step, index) => console.log(`${index + 1}. ${step}`));
  const passed = orderings.length - failures.length;
  console.log(`${passed} of ${orderings.length} orderings pass`);
}
