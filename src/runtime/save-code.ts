/** A parameter of the bundle, see `load-entry.node.ts`. */
declare const TALUS_SAVE_CODE: (() => void) | undefined;

/** Renews this thread's code cache, if that is due. A worker calls it once it has done its typical work, since it may be
 *  terminated without notice. */
export function saveCode(): void {
  if (typeof TALUS_SAVE_CODE === "function") TALUS_SAVE_CODE();
}
