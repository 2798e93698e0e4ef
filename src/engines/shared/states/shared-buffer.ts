/**
 * Allocates memory that other threads can see. A page without shared memory has one thread, and gets a plain buffer.
 */
export function sharedBuffer(bytes: number): SharedArrayBuffer {
  return typeof SharedArrayBuffer === "undefined"
    ? (new ArrayBuffer(bytes) as unknown as SharedArrayBuffer) // equivalent within a single thread
    : new SharedArrayBuffer(bytes);
}
