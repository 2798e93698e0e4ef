import { afterEach, expect, test, vi } from "vitest";
import type { Verdict } from "../../../src/semantics/verdict/verdict.ts";
import { type Attempt, newAttempt } from "../../../src/commands/portfolio/attempt.ts";
import { contradictions } from "../../../src/commands/portfolio/failures.ts";
import { earned, evidenceFor } from "../../earned.ts";

afterEach(() => vi.unstubAllEnvs());

const trace = { variables: [], states: Array.from({ length: 4 }, () => ({ values: [], action: null })) };
const violation = { kind: "violated", of: "invariant", property: "Inv", conjunct: null, trace } as const;
const lasso = { ...violation, of: "liveness", property: "Live" } as const;
const deadlock = { kind: "deadlock", trace } as const;

const answering = (verdict: Verdict): Attempt => ({ ...newAttempt("proof"), answer: evidenceFor(verdict) });
const holds = (depth: number, more = {}) => answering(earned({ kind: "holds", depth, complete: false, ...more }));
const proves = (...properties: string[]) => answering(earned({ kind: "proved", invariant: "", properties }));
const reached = (depth: number, isThorough = true) => ({ ...newAttempt("proof"), depth, isThorough });

test.each<[string, Verdict, Attempt, boolean]>([
  ["a bounded success at its depth", violation, holds(3), true],
  ["a shallower success", violation, holds(2), false],
  ["a complete search", violation, holds(1, { complete: true }), true],
  ["a sample", violation, holds(3, { sampled: "random values" }), false],
  ["a search under a VIEW", violation, holds(3, { within: [{ kind: "VIEW", name: "V" }] }), false],
  ["the progress of a search", violation, reached(3), true],
  ["the progress of an inexact search", violation, reached(3, false), false],
  ["a proof of it", violation, proves("Inv"), true],
  ["a proof of another invariant", violation, proves("TypeOK"), false],
  ["a search that did not expand the deadlock", deadlock, holds(3), false],
  ["a search that expanded the deadlock", deadlock, holds(4), true],
  ["a proof of no deadlock", deadlock, proves("no deadlock"), true],
  ["a search without lassos", lasso, holds(9), false],
  ["progress, which says nothing of lassos", lasso, reached(9), false],
  ["a search with lassos", lasso, holds(9, { temporal: ["Live"] }), true],
])("a counterexample of 3 steps beside %s", (_, error, other, isContradicted) => {
  const attempts = [{ ...answering(error), engine: "walks" as const }, other];
  if (isContradicted) expect(() => contradictions(attempts)).toThrow("the engine 'proof' found no error");
  vi.stubEnv("TALUS_FAIL_ON_CONTRADICTION", undefined);
  expect(contradictions(attempts).map(({ code }) => code)).toEqual(isContradicted ? ["W715"] : []);
});

test("a counterexample beyond the bound contradicts a proof", () => {
  const attempts = [{ ...newAttempt("walks"), beyond: violation }, proves("Inv")];
  expect(() => contradictions(attempts)).toThrow("Invariant Inv is violated after 3 steps");
});
