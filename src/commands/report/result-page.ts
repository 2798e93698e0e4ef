import type { Answer, Checked } from "../answer/answer.ts";
import { describePlace, hasErrors, renderDiagnostics } from "../../core/diagnostic/index.ts";
import type { Obligation, ObligationResult } from "../../semantics/verdict/obligation.ts";
import { type Counterexample, isCounterexample } from "../../semantics/verdict/verdict.ts";
import type { OutFile } from "./out-file.ts";
import { fillPage, pagesOf, witnessPages } from "./page-files.ts";
import { checkName, resultText, worstFirst } from "./text/obligations-text.ts";
import { constantsOf } from "./constants-of.ts";
import { toText } from "./text/to-text.ts";
import type { TracePage } from "./trace-page.ts";
import { version } from "./version.ts";

/** The JSON data of the HTML page that gives an overview of any answer. */
export interface ResultPage {
  readonly version: string;
  readonly spec: string;
  /** The headline: the first line of the terminal output. */
  readonly finding: string;
  /** The whole terminal output, and the warnings. */
  readonly text: string;
  readonly warnings: string;
  /** The values of the constants, as entries of a configuration. */
  readonly constants: readonly string[];
  readonly checks: readonly CheckRow[];
  readonly traces: readonly TracePage[];
  /** The texts of the modules, the root module first, and of the configuration. */
  readonly files: Readonly<Record<string, string>>;
  /** The texts of the inductive invariants. */
  readonly invariants: readonly string[];
}

/** A row of the table of checks, or a trace that belongs to none of them. */
export interface CheckRow {
  readonly name: string;
  readonly kind: string;
  readonly status: ObligationResult["status"] | "trace";
  /** `holds up to 10 steps`. */
  readonly result: string;
  /** The location of its definition, such as `Spec.tla:12:1`. */
  readonly place: string | null;
  /** Indices into the page's `traces` and `invariants`. */
  readonly trace: number | null;
  readonly invariant: number | null;
}

/** Returns `Spec_Result.html`, unless the model has errors. */
export function resultPageFiles(answer: Answer): readonly OutFile[] {
  if (answer.model.lowered === null || hasErrors(answer.warnings)) return [];
  const text = fillPage(resultPage(answer));
  return text === null ? [] : [{ name: `${answer.model.name}_Result.html`, text }];
}

export function resultPage(answer: Answer): ResultPage {
  const { model } = answer;
  const text = toText(answer, { color: false, width: 120 });
  const witnessed = answer.kind === "checked" ? witnessPages(answer).filter((page) => page !== null) : [];
  const traces = [...pagesOf(answer), ...witnessed];
  const proofs = answer.kind === "checked" ? proofsOf(answer) : [];
  const checks = answer.kind === "checked" ? checkRows(answer, proofs) : [];
  const otherTraces = traces.flatMap(({ finding, fails }, trace): readonly CheckRow[] => {
    if (checks.some((row) => row.trace === trace)) return [];
    const status = fails ? "violated" : "trace";
    return [{ name: `Trace ${trace + 1}`, kind: "", status, result: finding, place: null, trace, invariant: null }];
  });
  const paths = [model.files.spec, ...model.modules.map(({ file }) => file), model.files.config ?? ""];
  const shown = paths.filter((path) => !path.startsWith("<") && model.sources.has(path));
  return {
    version,
    spec: model.name,
    finding: text.split("\n")[0],
    text,
    warnings: renderDiagnostics(answer.warnings, model.sources, { color: false }),
    constants: constantsOf(model, answer.kind === "checked" ? answer.details.sweep : undefined),
    checks: [...otherTraces, ...checks],
    traces,
    files: Object.fromEntries(shown.map((path) => [path, model.sources.get(path) ?? ""])),
    invariants: proofs.map((proof) => proof.text),
  };
}

/** An inductive invariant as text, with a test for the checks that it proves. */
interface Proof {
  readonly text: string;
  readonly proves: (check: Obligation) => boolean;
}

function proofsOf({ verdict, others, details }: Checked): readonly Proof[] {
  const safety = [verdict, ...others].flatMap((one): readonly Proof[] => {
    if (one.kind !== "proved" || one.invariant === "") return [];
    const { induction } = details;
    const text = induction === undefined ? one.invariant : induction.parts.map((part) => `/\\ ${part}`).join("\n");
    const proves = ({ kind, name }: Obligation): boolean =>
      kind === "inductive" || (kind !== "temporal" && one.properties.includes(name));
    return [{ text, proves }];
  });
  const liveness = (details.liveness ?? []).map(
    ({ text, proves }): Proof => ({ text, proves: ({ kind, name }) => kind === "temporal" && name === proves }),
  );
  return [...safety, ...liveness];
}

function checkRows(answer: Checked, proofs: readonly Proof[]): readonly CheckRow[] {
  const { model, details, obligations = [] } = answer;
  // in the order of `pagesOf`
  const verdicts = details.induction?.obligations.flatMap((one) => one.counterexamples);
  const errors = (verdicts ?? [answer.verdict, ...answer.others, ...(details.furtherErrors ?? [])]).filter(
    isCounterexample,
  );
  const indexOrNull = (index: number): number | null => (index < 0 ? null : index);
  const reached = (details.witnesses ?? []).filter(({ status }) => status === "reached").map(({ name }) => name);
  const traceOf = (check: Obligation): number | null => {
    if (check.kind === "possible" && reached.includes(check.name))
      return pagesOf(answer).length + reached.indexOf(check.name);
    return check.result.status === "violated" ? indexOrNull(errors.findIndex((error) => refutes(error, check))) : null;
  };
  return worstFirst(obligations).map((check) => {
    const { kind, name, result } = check;
    const definition = kind === "deadlock" ? null : model.lowered?.find(name);
    return {
      name: checkName(check),
      kind,
      status: result.status,
      result: resultText(check),
      place: definition == null ? null : describePlace(definition.span, model.sources),
      trace: traceOf(check),
      invariant: result.status === "proved" ? indexOrNull(proofs.findIndex(({ proves }) => proves(check))) : null,
    };
  });
}

function refutes(error: Counterexample, { kind, name }: Obligation): boolean {
  if (kind === "deadlock" || kind === "inductive") return kind === "inductive" || error.kind === "deadlock";
  return error.kind === "violated" && error.property === name && (error.of === "liveness") === (kind === "temporal");
}
