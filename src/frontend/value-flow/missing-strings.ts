import { editDistance, nearest } from "../../base/nearest.ts";
import type { Span } from "../../base/span.ts";
import type { Diagnostic, Sources } from "../../core/diagnostic/index.ts";
import { printValue } from "../../core/value/print.ts";
import { valueFlowDiagnostic } from "./catalogue.ts";
import type { Comparison } from "./collect-sites.ts";
import { describeFlow } from "./describe-flow.ts";
import { anyValue, type Flow, isString, joinAll, noValue, stringAtom } from "./flow.ts";
import type { Interpreter } from "./interpreter.ts";
import { readsState } from "./reads-state.ts";
import { type StringUse, stringUses } from "./string-uses.ts";
import { type TestedString, testedStrings } from "./tested-strings.ts";

type Uses = (text: string) => readonly StringUse[];

const maxExcerptLength = 40;
const keyOf = ({ file, start }: Span): string => `${start}:${file}`;
const stringsOf = (flow: Flow): readonly string[] => [...flow.atoms].filter(isString).map((atom) => atom.slice(1));

/**
 * Reports string literals that are compared with an expression which never has that value, as in `pc = "Dnoe"`. A
 * comparison inside an operator is listed once for each call, and must fail in all of them. It is only reported if the
 * string looks misspelled (W360), or if it weakens a property (W362).
 */
export function missingStrings(
  interpreter: Interpreter,
  comparisons: readonly Comparison[],
  sources: Sources,
): readonly Diagnostic[] {
  const matched = new Set<string>();
  const unmatched = new Map<string, TestedString[]>();
  for (const test of comparisons.flatMap((comparison) => testedStrings(interpreter, comparison))) {
    const key = keyOf(test.span);
    if (test.flow === anyValue || test.flow.atoms.has(stringAtom(test.text))) matched.add(key);
    else if (test.flow !== noValue) unmatched.set(key, [...(unmatched.get(key) ?? []), test]);
  }
  const missing = [...unmatched].filter(([key, [{ span }]]) => !matched.has(key) && !span.file.startsWith("<"));
  if (missing.length === 0) return [];
  const uses = stringUses(interpreter.program);
  return missing.flatMap(([, tests]) => diagnose(interpreter, tests, uses, sources));
}

/** Returns the warning, if any, for one quoted string; `tests` are all its comparisons. */
function diagnose(
  interpreter: Interpreter,
  tests: readonly TestedString[],
  uses: Uses,
  sources: Sources,
): Diagnostic[] {
  const [first] = tests;
  const { text, span } = first;
  const flow = joinAll(tests.map((test) => test.flow));
  const stateTests = tests.filter(({ subject }) => readsState(interpreter, subject.expr, subject.scope));
  // the intended string is a possible one that the same set does not list already
  const listed = first.siblings.map((e) => (e.kind === "literal" ? e.value : null));
  const candidates = stringsOf(flow).filter((other) => !listed.includes(other));
  const misspelled = candidates
    .filter((other) => isOneEditFrom(text, other) || (uses(text).length === 1 && differsByTense(text, other)))
    .filter((other) => !areBothInUse(uses(text), uses(other), span))
    // a constant such as Mode = "sync" has another value in another configuration
    .filter((other) => stateTests.length > 0 || uses(other).some(({ role }) => role === "value"))
    .sort();
  const property = stateTests.find(weakensProperty)?.comparison.property ?? null;
  if (misspelled.length === 0 && property === null) return [];
  const near = misspelled[0] ?? nearest(text, candidates)[0] ?? null;
  const words = {
    subject: first.position(excerpt(first.subject.expr.span, sources)),
    tested: printValue(text),
    possible: describeFlow(flow, near === null ? [] : [stringAtom(near)]),
    near: near === null ? null : printValue(near),
    property,
  };
  const origin = near === null ? undefined : uses(near).find(({ role }) => role !== "test");
  const related = origin && [{ message: `${words.near} is written here`, span: origin.span }];
  return [valueFlowDiagnostic(misspelled.length > 0 ? "W360" : "W362", words, span, related)];
}

/** Ignores case. Numbered names such as "p1" and "p2", or "1a" and "1b", differ by design, as do very short ones. */
function isOneEditFrom(a: string, b: string): boolean {
  const [lowerA, lowerB] = [a.toLowerCase(), b.toLowerCase()];
  if (lowerA === lowerB) return lowerA.length > 1;
  const stem = (name: string): string => name.replace(/\d+[a-z]?\b|\d+/g, "");
  return (
    Math.max(lowerA.length, lowerB.length) >= 3 && stem(lowerA) !== stem(lowerB) && editDistance(lowerA, lowerB) === 1
  );
}

/** Matches "Confirm" and "Confirmed". Many specs use both forms, so it counts only for a string that occurs once. */
function differsByTense(a: string, b: string): boolean {
  return Math.min(a.length, b.length) >= 3 && (`${a}ed` === b || `${b}ed` === a);
}

/**
 * Distinguishes pairs such as "ack" and "nack" from typos: the spec also uses the tested string as a value, and quotes
 * the other one more than once.
 */
function areBothInUse(text: readonly StringUse[], other: readonly StringUse[], tested: Span): boolean {
  return text.some(({ role, span }) => role !== "test" && keyOf(span) !== keyOf(tested)) && other.length > 1;
}

/** Whether a property checks less because the test fails. In a set of strings, all of them must be impossible. */
function weakensProperty({ comparison, siblings, flow }: TestedString): boolean {
  if (comparison.property === null || comparison.isAlternative) return false;
  return siblings.every(
    (e) => e.kind === "literal" && typeof e.value === "string" && !flow.atoms.has(stringAtom(e.value)),
  );
}

/** Returns the source text of an operand, if it is short enough for a message. */
function excerpt({ file, start, end }: Span, sources: Sources): string {
  const text = sources.get(file)?.slice(start, end) ?? "";
  return text === "" || text.length > maxExcerptLength || text.includes("\n") ? "the other operand" : text;
}
