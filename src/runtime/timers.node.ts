// Timers for displays, and for polling what lies outside the process. No search depends on them.

/** Calls `action` periodically, without keeping the process alive; returns a function that ends that. */
export function repeatEvery(milliseconds: number, action: () => void): () => void {
  const timer = setInterval(action, milliseconds).unref();
  return () => clearInterval(timer);
}

/** Calls `action` once, later; returns a function that cancels that. */
export function callAfter(milliseconds: number, action: () => void): () => void {
  const timer = setTimeout(action, milliseconds);
  return () => clearTimeout(timer);
}
