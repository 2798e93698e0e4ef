/** Memory that other threads can see. Pages that may not share memory have one thread only, and get memory of their own. */
export function sharedBuffer(bytes: number): SharedArrayBuffer {
  return typeof SharedArrayBuffer === "undefined"
    ? (new ArrayBuffer(bytes) as unknown as SharedArrayBuffer) // the same to whoever has it alone
    : new SharedArrayBuffer(bytes);
}
