import type { TermTable } from "../term/term-table.ts";
import type { Solver } from "../solver.ts";
import { SolverUnavailable } from "../solver-unavailable.ts";
import type { ThreadPort } from "../threads/solver-thread.ts";
import type { CheckRequest } from "../threads/thread-protocol.ts";
import { ThreadSolver } from "../threads/thread-solver.ts";
import { compileWasm, defaultMegabytes, startZ3, type WasmModule } from "./z3-api.ts";
import { Z3Session } from "./z3-session.ts";

/** The globals of the page's worker thread. */
const page = globalThis as {
  /** The folder of z3-built.js and z3-built.wasm; absent if the page has no Z3. */
  readonly z3Folder?: string;
  /** Tells the page at once, since a portfolio goes on with the engines that do not need Z3. */
  readonly onZ3Failure?: (message: string) => void;
  readonly crossOriginIsolated?: boolean;
  readonly importScripts?: (address: string) => void;
  readonly initZ3?: unknown;
};

let compiled: Promise<WasmModule> | undefined;

/**
 * Returns Z3 in the worker thread of a page, loading it (35 MB) on first use. It blocks that thread while it solves. It
 * needs shared memory, which browsers allow only for pages with the COOP and COEP headers.
 */
export async function z3InPage(table: TermTable): Promise<Solver> {
  const { z3Folder, crossOriginIsolated } = page;
  if (z3Folder === undefined) throw new SolverUnavailable("Z3 is not bundled with this page");
  if (crossOriginIsolated !== true)
    throw new SolverUnavailable("Z3 needs cross-origin isolation, but this page lacks the COOP and COEP headers");
  compiled ??= download(z3Folder).catch((error: Error) => {
    compiled = undefined; // the next solver tries again
    const message = `Z3 could not be downloaded (${error.message})`;
    page.onZ3Failure?.(message);
    throw new SolverUnavailable(message);
  });
  const code = await compiled;
  const z3 = await startZ3(page.initZ3, code, defaultMegabytes, () => {});
  return new ThreadSolver("z3-wasm", table, () => inThisThread(new Z3Session(z3)));
}

async function download(folder: string): Promise<WasmModule> {
  if (page.initZ3 === undefined) page.importScripts?.(`${folder}z3-built.js`);
  const response = await fetch(`${folder}z3-built.wasm`);
  if (!response.ok) throw new Error(`HTTP status ${response.status}`);
  return compileWasm(new Uint8Array(await response.arrayBuffer()));
}

/** Wraps a session in this thread as a `ThreadPort`. */
function inThisThread(session: Z3Session): ThreadPort {
  const listeners = new Map<string, (value: never) => void>();
  const emit = (event: string, value: unknown): void => listeners.get(event)?.(value as never);
  return {
    postMessage: (request: CheckRequest) =>
      queueMicrotask(() => {
        try {
          emit("message", session.answer(request));
        } catch (error) {
          emit("error", error);
        }
      }),
    on: (event, listener) => listeners.set(event, listener),
    ref: () => {},
    unref: () => {},
    terminate: () => {},
  };
}
