/** An external resource that must be released when a run ends: a process group or a temporary directory. */
export type Leftover =
  { readonly kind: "processes"; readonly group: number } | { readonly kind: "directory"; readonly path: string };

type Listener = (leftover: Leftover, exists: boolean) => void;
let listener: Listener = () => {};

/**
 * Registers `listen` to be called whenever this thread creates or releases an external resource. A thread that is
 * terminated cannot clean up after itself, so another one must know its resources.
 */
export function watchLeftovers(listen: Listener): void {
  listener = listen;
}

/** Reports that `leftover` was created (`exists`) or released. */
export function noteLeftover(leftover: Leftover, exists: boolean): void {
  listener(leftover, exists);
}
