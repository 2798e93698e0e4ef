// Liveness proofs that use a monotonic variable as a ranking function.
import { expect, test } from "vitest";
import { type Checked, prove, readModel } from "../../src/index.ts";

/** A spec with one integer variable, whose range is too large for a plain liveness-to-safety proof. */
const specOf = (type: string, init: string, next: string): string => `---- MODULE Spec ----
EXTENDS Integers
VARIABLE x
TypeOK == x \\in ${type}
Init == x = ${init}
Next == ${next}
Spec == Init /\\ [][Next]_x
Fair == Spec /\\ WF_x(Next)
Less == [][x' < x]_x
More == [][x' > x]_x
Other == [][x' # x]_x
Ends == <>(x = 0)
Falls == <>(x < 0)
====
`;

async function proofOf(text: string, spec: string, properties: string, timeoutSeconds = 8): Promise<Checked> {
  const config = `SPECIFICATION ${spec}\nINVARIANT TypeOK\nPROPERTIES ${properties}\nCHECK_DEADLOCK FALSE\n`;
  const texts: Readonly<Record<string, string>> = { "Spec.tla": text, "Spec.cfg": config };
  const model = await readModel({ spec: "Spec.tla" }, { read: (path) => texts[path] ?? null });
  return prove(model, { timeoutSeconds, workers: 1 });
}

const down = "x > 0 /\\ x' = x - 1";

test("a decreasing number reaches its lower bound", async () => {
  const { verdict, details } = await proofOf(specOf("0..2000", "2000", down), "Fair", "Less Ends", 60);
  expect(verdict).toMatchObject({ kind: "proved", temporal: ["Ends"] });
  // `mark` is the state that the monitor has saved, so the invariant says that x has decreased since then
  expect(details.liveness?.[0].text).toContain("x < mark.x");
}, 100_000);

test.each([
  // Columns: the case, the module, the SPECIFICATION, and the PROPERTIES.
  ["without fairness", specOf("0..2000", "2000", down), "Spec", "Less Ends"],
  ["where a step may skip the end", specOf("-1..2000", "2000", "x > 0 /\\ x' = x - 3"), "Fair", "Less Ends"],
  ["where steps only change the number", specOf("0..2000", "2000", "x' = 2001 - x"), "Fair", "Other Ends"],
  ["where the number grows forever", specOf("Nat", "0", "x' = x + 1"), "Fair", "More Falls"],
])(
  "nothing is proved %s",
  async (_, text, spec, properties) => {
    const { verdict, others, details } = await proofOf(text, spec, properties);
    expect(["violated", "unknown"]).toContain(verdict.kind);
    expect([verdict, ...others].some((found) => found.kind === "proved" && (found.temporal ?? []).length > 0)).toBe(
      false,
    );
    expect(details.liveness ?? []).toEqual([]);
  },
  100_000,
);
