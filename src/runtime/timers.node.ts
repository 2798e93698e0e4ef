// Timers for displays, and for polling what lies outside the process. No search depends on them.

/** Calls `action` once, later; returns a function that cancels that. */
export function callAfter(milliseconds: number, action: () => void): () => void {
  const timer = setTimeout(action, milliseconds);
  return () => clearTimeout(timer);
}
