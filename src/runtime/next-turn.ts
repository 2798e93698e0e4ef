/**
 * Resolves after one turn of the event loop. Browsers have no `setImmediate`, so there it is a timer, which costs a few
 * milliseconds.
 */
export function nextTurn(): Promise<void> {
  return new Promise((resolve) => {
    if (typeof setImmediate === "function") setImmediate(resolve);
    else setTimeout(resolve);
  });
}
