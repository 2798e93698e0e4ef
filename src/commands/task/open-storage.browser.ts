import { noSpan } from "../../base/span.ts";
import type { Problem } from "../../core/ir/ir.ts";
import { runDiagnostic } from "./catalogue.ts";
import type { Storage, StorageRequest } from "../../engines/bfs/checkpoint/storage.ts";

/** A search in a browser stays in memory. */
export function openStorage(_model: unknown, problem: Problem, { checkpointFolder }: StorageRequest): Storage {
  const warning = runDiagnostic("W780", { reason: "a browser has no disk" }, noSpan);
  return { problem, diagnostics: checkpointFolder === undefined ? [] : [warning] };
}

/** A search in a browser ignores the spill folder. */
export const spillErrors = (): readonly never[] => [];
