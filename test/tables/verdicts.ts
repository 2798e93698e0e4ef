// Verdicts about the invariant P of a model with one variable. A trace is given by the values of x.
import { noSpan } from "../../src/base/span.ts";
import type { Claim, Unknown, Verdict } from "../../src/semantics/verdict/verdict.ts";
import { earned } from "../earned.ts";

type More<Kind> = Partial<Extract<Claim, { kind: Kind }>>;

const diagnosticOf = (code: string) => ({ code, severity: "error", message: code, span: noSpan }) as const;
const traceOf = (xs: readonly number[]) => ({
  variables: ["x"],
  states: xs.map((x) => ({ values: [x], action: null })),
});

export const bounded = (depth: number, more: More<"holds"> = {}): Verdict =>
  earned({ kind: "holds", depth, complete: false, ...more });
export const complete = (depth: number, more: More<"holds"> = {}): Verdict =>
  bounded(depth, { complete: true, ...more });
export const proved = (more: More<"proved"> = {}): Verdict =>
  earned({ kind: "proved", invariant: "", properties: ["P"], ...more });
export const unknown = (depth: number, more: Partial<Unknown> = {}): Unknown => ({
  kind: "unknown",
  depth,
  reason: "incomplete",
  detail: "",
  ...more,
});

export const violated = (...xs: readonly number[]) =>
  ({ kind: "violated", of: "invariant", property: "P", conjunct: null, trace: traceOf(xs) }) as const;
export const lasso = (property: string, ...xs: readonly number[]) =>
  ({ ...violated(), of: "liveness", property, trace: { ...traceOf(xs), loop: xs.length - 1 } }) as const;
export const deadlock = (...xs: readonly number[]) => ({ kind: "deadlock", trace: traceOf(xs) }) as const;
export const assertion = (...xs: readonly number[]) =>
  ({ kind: "assert", diagnostic: diagnosticOf("E516"), trace: traceOf(xs) }) as const;
export const failure = (...xs: readonly number[]) =>
  ({ ...assertion(...xs), kind: "evaluation-error", in: "next", property: null }) as const;

/** E534 is a false ASSUME, E535 a false POSTCONDITION, and E538 an unmet _POSSIBLE. */
export const falseAt = (code: "E534" | "E535" | "E538"): Verdict => ({
  kind: "assumption",
  ...(code !== "E534" && { of: code === "E535" ? "postcondition" : "possible" }),
  name: "P",
  diagnostic: diagnosticOf(code),
});
export const rejection: Verdict = { kind: "error", diagnostics: [diagnosticOf("E600")] };
