// The stored form of hints; docs/internals/hints.md describes it. `parse-hints.ts` reads it.
import { remember } from "../../../base/remember.ts";
import { formatVersions } from "../../../base/stored-formats.ts";
import type { HintPath, HintStep } from "../../../core/trace/hint-path.ts";
import type { Hints } from "../../task/hints.ts";

export const formatName = "talus-hints";

/** The size limit of the text, in bytes of UTF-8. */
export const maxBytes = 4_000_000;

/** Returns hints as JSON of at most `maxBytes`. To fit, it drops the last states of the sample, the last paths, the
 *  oldest traces, and then all. */
export function printHints(hints: Hints): string {
  const text = `${JSON.stringify(withTables(hints))}\n`;
  if (new TextEncoder().encode(text).length <= maxBytes) return text;
  const { sample, paths, traces } = hints;
  const states = sample?.states.slice(0, sample.states.length >> 1) ?? [];
  if (sample !== undefined)
    return printHints({ ...hints, sample: states.length > 0 ? { ...sample, states } : undefined });
  if (paths.length > 0) return printHints({ ...hints, paths: paths.slice(0, paths.length >> 1) });
  if (traces.length > 0) return printHints({ ...hints, traces: traces.slice(0, -1) });
  return printHints({ ...hints, checks: [], reached: [] });
}

/** Writes each distinct action, value and step once, and refers to it by its index. */
function withTables({ module, winner, checks, reached, traces, paths, sample }: Hints): object {
  const actions = newTable();
  const values = newTable();
  const steps = newTable();
  const indexOf = remember((step: HintStep) =>
    steps.add([actions.add(step.action), step.values.map(values.add), step.branches]),
  );
  const indicesOf = (path: HintPath): readonly number[] => path.map((step) => indexOf(step));
  return {
    format: formatName,
    formatVersion: formatVersions.hints,
    module,
    winner,
    checks,
    reached,
    traces: traces.map((trace) => ({ ...trace, path: indicesOf(trace.path) })),
    paths: paths.map(indicesOf),
    sample: sample && { ...sample, states: sample.states.map((state) => state.map(values.add)) },
    actions: actions.rows,
    values: values.rows,
    steps: steps.rows,
  };
}

function newTable(): { readonly rows: readonly unknown[]; readonly add: (row: unknown) => number } {
  const rows: unknown[] = [];
  const indexOf = remember((json: string) => rows.push(JSON.parse(json)) - 1);
  return { rows, add: (row) => indexOf(JSON.stringify(row)) };
}
