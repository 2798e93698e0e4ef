// Bipartite matching by augmenting paths, which are searched breadth first. The work is linear if each item has few
// candidates, or if items share a list of candidates that all fit.

/** Whether each of `count` items can be paired with an element of its own. An item's element must be among its
 *  `candidatesOf`, and fit. */
export function hasPerfectMatching(
  count: number,
  candidatesOf: (item: number) => readonly number[],
  fits: (item: number, element: number) => boolean,
): boolean {
  const itemOf = new Map<number, number>();
  const unpaired = outside(itemOf);
  const augment = (first: number): boolean => {
    const reached = new Set<number>();
    const unreached = outside(reached);
    const queue: Claim[] = [{ item: first, gives: null }];
    for (const claim of queue) {
      const candidates = candidatesOf(claim.item);
      const free = unpaired(candidates).find((element) => fits(claim.item, element));
      if (free !== undefined) {
        for (let to: Transfer | null = { element: free, claim }; to !== null; to = to.claim.gives)
          itemOf.set(to.element, to.claim.item);
        return true;
      }
      for (const element of unreached(candidates)) {
        const owner = itemOf.get(element);
        if (owner === undefined || !fits(claim.item, element)) continue;
        reached.add(element);
        queue.push({ item: owner, gives: { element, claim } });
      }
    }
    return false;
  };
  for (let item = 0; item < count; item++) if (!augment(item)) return false;
  return true;
}

/** An item that needs an element. If it gets one, it `gives` its present one to another item. */
interface Claim {
  readonly item: number;
  readonly gives: Transfer | null;
}

interface Transfer {
  readonly element: number;
  readonly claim: Claim;
}

/** Returns a function that yields the members of a list that are not `taken`. Precondition: `taken` only grows, so the
 *  taken start of a list is skipped just once. */
function outside(taken: { has(element: number): boolean }): (list: readonly number[]) => Generator<number, void> {
  const starts = new Map<readonly number[], number>();
  return function* (list) {
    let i = starts.get(list) ?? 0;
    while (i < list.length && taken.has(list[i])) i++;
    starts.set(list, i);
    for (; i < list.length; i++) if (!taken.has(list[i])) yield list[i];
  };
}
