import { expect, test } from "vitest";
import { type Attempt, afterEvent, newAttempt } from "../../../src/commands/portfolio/attempt.ts";
import { bestOf } from "../../../src/commands/portfolio/best-of.ts";
import { rejection } from "../../../src/commands/portfolio/strategy.ts";
import { noSpan } from "../../../src/base/span.ts";
import { configDiagnostic } from "../../../src/frontend/config/catalogue.ts";
import { evidenceFor } from "../../earned.ts";
import { bounded } from "../../tables/verdicts.ts";

test("a bounded success mentions an error that the explicit search has seen, but could not trace", () => {
  const answer = evidenceFor(bounded(10));
  const attempts = [afterEvent(newAttempt("bounded"), { kind: "answer", answer }, 1), newAttempt("explore")];
  const codesOf = (all: readonly Attempt[]) => bestOf(all, "timeout").warnings.map(({ code }) => code);
  const vetoing = afterEvent(attempts[1], { kind: "veto", isErrorReachable: true }, 1);
  expect([codesOf(attempts), codesOf([attempts[0], vetoing])]).toEqual([[], ["W631"]]);
});

test.each(["interrupted", "timeout"] as const)("a run that is %s does not repeat one engine's rejection", (cut) => {
  const error = configDiagnostic("E321", { role: "invariant", name: "OfTrace", count: 1 }, noSpan);
  const rejecting = afterEvent(newAttempt("explore"), { kind: "answer", answer: rejection([error]) }, 1);
  expect(bestOf([{ ...newAttempt("bounded"), isRunning: true }, rejecting], cut)).toMatchObject({
    findings: [{ kind: "unknown", reason: cut }],
    warnings: [],
  });
});
