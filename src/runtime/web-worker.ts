/** The part of a web worker, seen from outside or inside, that is used here. */
export interface Port {
  onmessage: (event: { readonly data: never }) => void;
  onerror: (event: { readonly message?: string }) => void;
  postMessage(message: unknown): void;
  terminate(): void;
}

declare const Worker: new (script: string, options: { readonly name: string }) => Port;

/** Starts the script at this address as a web worker, which finds `name` in `self.name`. */
export const startWebWorker = (script: string, name: string): Port => new Worker(script, { name });
