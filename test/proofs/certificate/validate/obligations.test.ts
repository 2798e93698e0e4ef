// Validation checks invariants, deadlock and action properties. One certificate is offered to models that ask for more.
import { expect, test } from "vitest";
import { provingOf } from "../../ic3/prove-text.ts";

const spec = String.raw`---- MODULE Spec ----
EXTENDS Naturals
VARIABLE x
Init == x = 0
Next == x < 3 /\ x' = x + 1
Bounded == x <= 3
Small == x <= 2
Grows == [][x' > x]_x
Jumps == [][x' > x + 1]_x
====`;

const base = "INIT Init NEXT Next INVARIANT Bounded";

test.each([
  ["CHECK_DEADLOCK FALSE", true],
  ["CHECK_DEADLOCK TRUE", false],
  ["CHECK_DEADLOCK FALSE INVARIANT Small", false],
  ["CHECK_DEADLOCK FALSE PROPERTY Grows", true],
  ["CHECK_DEADLOCK FALSE PROPERTY Jumps", false],
])("with %s, the certificate is valid: %s", async (more, isValid) => {
  const { certificate } = (await provingOf(spec, `${base} CHECK_DEADLOCK FALSE`).prove()).details;
  if (certificate === undefined) return expect.unreachable("a proof has a certificate");
  const { proved, obligations } = await provingOf(spec, `${base} ${more}`).recheck(certificate);
  expect([proved, obligations.some(({ answer }) => answer === "fails")]).toEqual([isValid, !isValid]);
});
