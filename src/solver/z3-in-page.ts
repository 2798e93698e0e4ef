import type { TermTable } from "./term/term-table.ts";
import type { Solver } from "./solver.ts";
import { SolverUnavailable } from "./solver-unavailable.ts";
import type { ThreadRequest } from "./thread-protocol.ts";
import { type Listener, type SolverThread, ThreadSolver } from "./thread-solver.ts";
import { compileWasm, startZ3, type WasmModule } from "./z3-api.ts";
import { Z3Session } from "./z3-session.ts";

/** What the worker thread of a page has. */
const page = globalThis as {
  /** Where the page keeps z3-built.js and z3-built.wasm; absent: nowhere. */
  readonly z3Folder?: string;
  readonly crossOriginIsolated?: boolean;
  readonly importScripts?: (address: string) => void;
  readonly initZ3?: unknown;
};

let compiled: Promise<WasmModule> | undefined;

/** Memory that a browser gives to Z3, in MB. */
const megabytes = 1800;

/** Z3 in the worker thread of a page, loaded when it is first needed (35 MB). It blocks that thread while it thinks. Its
 *  memory is shared, which browsers allow only to pages with the headers COOP and COEP. */
export async function z3InPage(table: TermTable): Promise<Solver> {
  const { z3Folder, crossOriginIsolated } = page;
  if (z3Folder === undefined) throw new SolverUnavailable("Z3 is not bundled with this page");
  if (crossOriginIsolated !== true)
    throw new SolverUnavailable("Z3 needs cross-origin isolation, but this page lacks the COOP and COEP headers");
  if (page.initZ3 === undefined) page.importScripts?.(`${z3Folder}z3-built.js`);
  compiled ??= fetch(`${z3Folder}z3-built.wasm`)
    .then((response) => response.arrayBuffer())
    .then((bytes) => compileWasm(new Uint8Array(bytes)));
  const z3 = await startZ3(page.initZ3, await compiled, () => {});
  return new ThreadSolver("z3-wasm", table, () => inThisThread(new Z3Session(z3, megabytes)));
}

/** A session that is spoken to as if it had a thread of its own. */
function inThisThread(session: Z3Session): SolverThread {
  const listeners = new Map<string, Set<Listener>>();
  const tell = (event: string, value: unknown): void => listeners.get(event)?.forEach((listener) => listener(value));
  return {
    postMessage: (request: ThreadRequest) =>
      queueMicrotask(() => {
        try {
          tell("message", session.answer(request));
        } catch (error) {
          tell("error", error);
        }
      }),
    on: (event, listener) => listeners.set(event, (listeners.get(event) ?? new Set()).add(listener)),
    off: (event, listener) => listeners.get(event)?.delete(listener),
    ref: () => {},
    unref: () => {},
    terminate: () => {},
  };
}
