/** Resolves when timers, messages and signals had their turn. A browser has no `setImmediate`; a timer costs some
 *  milliseconds there. */
export function nextTurn(): Promise<void> {
  return new Promise((resolve) => {
    if (typeof setImmediate === "function") setImmediate(resolve);
    else setTimeout(resolve);
  });
}
