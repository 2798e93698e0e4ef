import type { Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { plusCalDiagnostic } from "./catalogue.ts";

/** The settings of `PlusCal options (...)`, which may appear anywhere in the file. */
export interface Options {
  /** The fairness of processes that declare none: "" if not set, "next" for weak fairness of the whole of Next. */
  readonly fairness: "" | "none" | "weak" | "strong" | "next";
  /** Missing labels are added, not reported. */
  readonly addLabels: boolean;
  /** The prefix of the labels that are added. */
  readonly labelRoot: string;
  /** Whether the algorithm stutters after it has terminated, so that termination is not a deadlock. */
  readonly stutterWhenDone: boolean;
  /** Whether `fair` may stand before the body of an algorithm without processes, as in PlusCal 1.5. */
  readonly fairBody: boolean;
  /** Write `pc` and `Termination` even if no process can end, as translators did before PlusCal 1.5. */
  readonly unsimplified?: boolean;
  /** Reproduce the faults of the standard translator, to recognize its output; see `knownTraps`. */
  readonly standard?: boolean;
}

const fairness: ReadonlyMap<string, Options["fairness"]> = new Map([
  ["wf", "weak"],
  ["sf", "strong"],
  ["wfNext", "next"],
  ["nof", "none"],
]);

/** Options that only concern the layout, or the other files that the standard translator writes. */
const ignoredOptions: ReadonlySet<string> = new Set(["noold", "nocfg"]);
const ignoredOptionsWithValue: ReadonlySet<string> = new Set(["lineWidth", "spec", "myspec"]);

/** Reads the options of a file. An unknown one is a warning (W140). */
export function readOptions(
  text: string,
  file: string,
): { readonly options: Options; readonly diagnostics: readonly Diagnostic[] } {
  const found = /(?<!\S)PlusCal\s+options\s*\(([^)]*)\)/d.exec(text);
  const [start] = found?.indices?.[1] ?? [0];
  const words = [...(found?.[1] ?? "").matchAll(/[^\s,]+/g)];
  const diagnostics: Diagnostic[] = [];
  let requestedFairness: Options["fairness"] = "";
  let termination = false;
  const options = { addLabels: false, labelRoot: "Lbl_", stutterWhenDone: true, fairBody: false };
  for (let i = 0; i < words.length; i++) {
    const { 0: word, index } = words[i];
    const name = word.replace(/^-/, "");
    const fair = fairness.get(name);
    if (fair !== undefined) requestedFairness = fair;
    else if (name === "termination") termination = true;
    else if (name === "noDoneDisjunct") options.stutterWhenDone = false;
    else if (name === "label" || name === "reportLabels") options.addLabels = true;
    else if (name === "labelRoot") options.labelRoot = words[++i]?.[0] ?? options.labelRoot;
    else if (name === "version") options.fairBody = words[++i]?.[0] === "1.5";
    else if (ignoredOptionsWithValue.has(name)) i++;
    else if (!ignoredOptions.has(name)) {
      const span: Span = { file, start: start + index, end: start + index + word.length };
      diagnostics.push(plusCalDiagnostic("W140", { option: word }, span));
    }
  }
  // -termination implies weak fairness, unless another kind is requested
  if (requestedFairness === "" && termination) requestedFairness = "weak";
  return { options: { ...options, fairness: requestedFairness }, diagnostics };
}
