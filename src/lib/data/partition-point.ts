/** Binary search: counts the items that satisfy `predicate`, which must all come before the others. */
export function partitionPoint<Item>(items: readonly Item[], predicate: (item: Item) => boolean): number {
  let [low, high] = [0, items.length];
  while (low < high) {
    const middle = (low + high) >> 1;
    if (predicate(items[middle]!)) low = middle + 1;
    else high = middle;
  }
  return low;
}
