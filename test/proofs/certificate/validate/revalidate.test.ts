// `revalidate` validates the certificate of an earlier proof without a new search.
import { expect, test } from "vitest";
import { memoryHost } from "../../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../../src/frontend/model/read-model.ts";
import { prove } from "../../../commands/portfolio/alone.ts";
import { begin } from "../../../../src/commands/task/run.ts";
import { revalidate } from "../../../../src/proofs/certificate/validate/revalidate.ts";

const spec = `---- MODULE Steps ----
EXTENDS Naturals
VARIABLE n
Init == n = 0
Next == n' = (n + 2) % 12
Odd == n # 3
====`;

test("a certificate proves its model again, and a weaker one does not", async () => {
  const model = readModel({ spec: "Steps.tla", invariants: ["Odd"] }, memoryHost({ "Steps.tla": spec }));
  const { verdict, details } = await prove(model);
  expect(verdict.kind).toBe("proved");
  const { certificate } = details;
  if (certificate === undefined) throw new Error("a proof has a certificate");
  expect(await revalidate(model, certificate, begin({}))).toBe(true);
  // replace the inductive invariant by Odd alone, which a step from n = 1 breaks
  const weaker = certificate.text.replace(/^(InductiveInvariant ==)[^]*?(?=^===)/m, "$1 Odd\n");
  expect(weaker).not.toBe(certificate.text);
  expect(await revalidate(model, { ...certificate, text: weaker }, begin({}))).toBe(false);
});
