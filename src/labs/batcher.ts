/** A batch has to fit in memory, and finish within the timeout of one call. */
const maxBatchSize = 1_000;

/**
 * Batches calls: items that arrive while a call is in progress go into the next one.
 *
 * @param processBatch returns one result per item, in order. If it rejects, the rejection is unhandled and no
 * further batch runs, so the process has to exit.
 * @returns a function that submits an item and resolves to its result
 */
export function createBatcher<Item, Result>(
  processBatch: (items: readonly Item[]) => Promise<readonly Result[]>,
): (item: Item) => Promise<Result> {
  const waiting: { readonly item: Item; readonly done: (result: Result) => void }[] = [];
  let isWorking = false;
  async function drain(): Promise<void> {
    isWorking = true;
    // Items submitted in the same tick share the first batch.
    await Promise.resolve();
    while (waiting.length > 0) {
      const batch = waiting.splice(0, maxBatchSize);
      const results = await processBatch(batch.map(({ item }) => item));
      for (const [index, { done }] of batch.entries()) done(results[index]!);
    }
    isWorking = false;
  }
  return (item) =>
    new Promise((done) => {
      waiting.push({ item, done });
      if (!isWorking) void drain();
    });
}
