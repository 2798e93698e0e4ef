import type { Changes } from "../answer/changes.ts";
import { type Checked, isCounterexample } from "../answer/index.ts";
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { HintPath } from "../../core/trace/hint-path.ts";
import { tuning } from "../../runtime/index.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import type { Hints, HintStore } from "../task/hints.ts";
import type { Options } from "../task/options.ts";
import { orBugReport } from "../task/or-bug-report.ts";
import { parseHints } from "./hints/parse-hints.ts";
import { printHints } from "./hints/print-hints.ts";
import { type AdvisoryPart, advisory } from "../runner/advisory.ts";
import type { Query } from "../runner/stage.ts";

/** Reads the store of the option `hints` for the stage `hintsFirst`. After the run, it says what has changed, and
 *  writes the store. A store that cannot be read is left alone (W784). */
export const history = advisory("hints", (query) => {
  const { hints: store } = query.options;
  if (store === undefined) return null;
  try {
    return partFor(query, store, parseHints(store.read() ?? ""));
  } catch (error) {
    const warning = storeWarning("W784", store, error);
    return { advise: () => ({ warnings: [warning] }) };
  }
});

function partFor({ options }: Query, store: HintStore, knownHints: Hints): AdvisoryPart {
  let failures: readonly Diagnostic[] = [];
  let savingEarly: Promise<unknown> | undefined;
  let changes: Changes | undefined;
  let rarePaths: readonly HintPath[] = [];
  const onProgress: Options["onProgress"] = ({ rarePaths: latest, ...progress }) => {
    rarePaths = latest ?? rarePaths;
    options.onProgress?.(progress);
  };
  const loading = import("./hints/update-hints.ts");
  const save = async (answer: Checked, isFinal: boolean): Promise<void> => {
    const { problem } = answer;
    if (problem === null) return;
    const { updateHints } = await loading;
    const updated = updateHints(knownHints, { answer, problem, rarePaths, isFinal });
    if (Object.values(updated.changes).some(({ length }) => length > 0)) changes = updated.changes;
    try {
      store.write(printHints(updated.hints));
      failures = [];
    } catch (error) {
      failures = [storeWarning("W785", store, error)];
    }
  };
  return {
    hints: {
      hints: undefined,
      knownHints,
      reportsRarePaths: true,
      circuitSample: knownHints.sample,
      keepsSample: true,
      onProgress,
    },
    reserve: tuning.stages.history,
    before: async () => void (await loading),
    // the first counterexample is saved at once, since a limit may kill the run while it looks for a shorter one
    onDraft: (main) => {
      if (isCounterexample(main.verdict)) savingEarly ??= orBugReport(() => save(main, false), "hints");
    },
    after: (main) => {
      savingEarly ??= Promise.resolve(); // the runner repeats the answer as a partial result
      return async () => {
        await savingEarly;
        await save(main, options.signal?.aborted !== true);
      };
    },
    advise: () => ({ warnings: failures, details: { ...(changes && { changes }) } }),
    statistic: "hintSeconds",
  };
}

function storeWarning(code: "W784" | "W785", { name }: HintStore, error: unknown): Diagnostic {
  return runDiagnostic(code, { name, reason: error instanceof Error ? error.message : String(error) }, noSpan);
}
