import type { TermTable } from "./term/term-table.ts";
import type { Solver } from "./solver.ts";
import { SolverUnavailable } from "./solver-unavailable.ts";
import type { ThreadPort } from "./solver-thread.ts";
import type { CheckRequest } from "./thread-protocol.ts";
import { ThreadSolver } from "./thread-solver.ts";
import { compileWasm, defaultMegabytes, startZ3, type WasmModule } from "./z3-api.ts";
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
  const z3 = await startZ3(page.initZ3, await compiled, defaultMegabytes, () => {});
  return new ThreadSolver("z3-wasm", table, () => inThisThread(new Z3Session(z3)));
}

/** A session that is spoken to as if it had a thread of its own. */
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
