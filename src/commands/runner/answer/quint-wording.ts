// A Quint spec is checked as TLA+, so the engines describe its errors, and their repairs, in terms of that translation.
// This file says them in Quint's. The codes stay the same.
import type { Diagnostic } from "../../../core/diagnostic/index.ts";
import { checksOf } from "../../../core/ir/checks-of.ts";
import { inLanguageOf, type PartialCall } from "../../../core/trace/quint-notation.ts";
import { createLevelled, replay } from "../../../semantics/evaluator/index.ts";
import type { Finding, Verdict } from "../../../semantics/verdict/verdict.ts";
import { mapFindings } from "../../../semantics/verdict/evidence.ts";
import type { Unconcluded } from "./answer-of.ts";

const assignAll = "assign every variable; x' = x keeps a value";

/** Replaces the hints that name TLA+'s syntax or a configuration. */
const hints: Readonly<Partial<Record<string, string>>> = {
  E323: "check a temporal property with --temporal",
  E390: "give it one by an instance, as in `import M(N = 3).*`, or with --const N=3",
  E404: "an assume cannot mention variables",
  E405: "write always(a.orKeep(v)), or check the action a as an invariant",
  E514: "use a finite set, such as 0.to(100)",
  E519: "`all` evaluates its operands in order: assign the variable first",
  E520: assignAll,
  E534: "the values of the constants do not satisfy it; `quint run` does not check assumptions",
  W308: assignAll,
  W310: "name invariants with --inv, or declare them with `invariant`",
  W601: "is a condition of init, or the value of a constant, too strong?",
};

/** Returns the diagnostic with its hint for a Quint spec. */
export const withQuintHint = (d: Diagnostic): Diagnostic => (d.code in hints ? { ...d, hint: hints[d.code] } : d);

const inQuint = (advice: string): string => advice.replace(/(\w+) \\in S\b/, "$1.in(S)");

/** Returns the answer with the hints and the advice for a Quint spec. Any other answer is unchanged. */
export function withQuintAdvice(answer: Unconcluded): Unconcluded {
  if (answer.model.quint === undefined) return answer;
  const advised = (verdict: Finding): Finding => {
    if (verdict.kind === "error") return { ...verdict, diagnostics: verdict.diagnostics.map(withQuintHint) };
    if (verdict.kind === "unknown") return { ...verdict, detail: inQuint(verdict.detail) };
    return "diagnostic" in verdict ? { ...verdict, diagnostic: withQuintHint(verdict.diagnostic) } : verdict;
  };
  const { omissions, warnings, details } = answer;
  const { induction } = details;
  const obligations = (induction?.obligations ?? []).map((one) =>
    typeof one.reason === "string" ? { ...one, reason: inQuint(one.reason) } : one,
  );
  return {
    ...mapFindings(answer, advised),
    omissions: omissions.map((omission) => ({ ...omission, detail: inQuint(omission.detail) })),
    warnings: warnings.map(withQuintHint),
    details: induction === undefined ? details : { ...details, induction: { ...induction, obligations } },
  };
}

/** Returns the answer with its evaluation errors in terms of Quint's operators and values. */
export function withQuintErrors(answer: Unconcluded): Unconcluded {
  const { model, problem } = answer;
  if (model.quint === undefined || problem === null) return answer;
  const { partialCalls = [] } = model.quint;
  /** The engines print values as TLA+, so the trace is replayed once more. */
  const withValues = ({ property, trace, diagnostic }: Extract<Verdict, { kind: "evaluation-error" }>): Diagnostic => {
    const check = checksOf(problem, "required").find(({ name }) => name === property) ?? null;
    const { evaluator, atLevel } = createLevelled(problem.program);
    const claim = { kind: "evaluation-error", check } as const;
    const replayed = inLanguageOf(model, () => replay(problem, evaluator, trace, claim, atLevel));
    const again = replayed.ok ? replayed.diagnostic : null;
    return again?.code === diagnostic.code && again.span.start === diagnostic.span.start ? again : diagnostic;
  };
  const reworded = (verdict: Finding): Finding => {
    if (!("diagnostic" in verdict)) return verdict;
    const isOfMap = verdict.kind === "evaluation-error" && verdict.diagnostic.code === "E501";
    return { ...verdict, diagnostic: ofCall(isOfMap ? withValues(verdict) : verdict.diagnostic, partialCalls) };
  };
  return mapFindings(answer, reworded);
}

/** The code with which the translation of an operator fails, and the reason. E501 has a function and its argument. */
type Failure = readonly [code: string, reason: (value: string, argument: string) => string];

// A list and a map over 1..n are the same value, so one that is printed as the other is not shown.
const missingKey: Failure = [
  "E501",
  (map, key) => `${key} is not a key of ${map.startsWith("Map(") ? map : "the map"}`,
];
const badIndex: Failure = [
  "E501",
  (list, index) => `the index ${BigInt(index) - 1n} is outside ${list.startsWith("[") ? list : "the list"}`,
];

const failures: Readonly<Partial<Record<string, Failure>>> = {
  get: missingKey,
  set: missingKey,
  setBy: missingKey,
  nth: badIndex,
  replaceAt: badIndex,
  head: ["E504", () => "the list is empty"],
  tail: ["E504", () => "the list is empty"],
  chooseSome: ["E506", () => "the set is empty"],
  getOnlyElement: ["E506", () => "the set does not have exactly one element"],
  setToMap: ["E507", () => "a key has two values"],
  slice: ["E507", () => "it needs 0 <= start <= end <= length"],
  range: ["E507", () => "it needs start <= end"],
  isFinite: ["E507", () => "the set is infinite, and Quint's simulator would call it finite"],
  then: ["E507", () => "its first action is disabled"],
  idiv: ["E515", () => "the divisor is 0"],
};

/** Names the call that has failed. An error in a part of a call's translation has an empty span at the start of that
 *  call, where the calls of a chain such as `m.set(a, 1).setBy(b, f)` all start. */
function ofCall(diagnostic: Diagnostic, calls: readonly PartialCall[]): Diagnostic {
  const { code, message, span } = diagnostic;
  const [, value = "", argument = ""] =
    /^the function (.*) is applied to (.*), which is not in its domain$/s.exec(message) ?? [];
  const fitting = calls.filter((call) => {
    const failure = failures[call.operator];
    if (failure?.[0] !== code || call.span.file !== span.file || call.span.start !== span.start) return false;
    if (code === "E501" && !(failure === badIndex ? /^-?\d+$/ : /./).test(argument)) return false;
    return span.start === span.end ? !["get", "nth"].includes(call.operator) : call.span.end === span.end;
  });
  const reasons = fitting.map(
    ({ operator }) => `'${operator === "idiv" ? "/" : operator}' fails: ${failures[operator]?.[1](value, argument)}`,
  );
  if (fitting.length === 0) return diagnostic;
  const reason = [...new Set(reasons)].join(", or ");
  return { ...diagnostic, message: reason, span: fitting.length === 1 ? fitting[0].span : span };
}
