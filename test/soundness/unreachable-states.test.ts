// The cross-check on random states finds planted encoding faults that no walk reaches.
import { afterEach, expect, test, vi } from "vitest";
import { operators } from "../../encodings/tla/operators/builtins.ts";
import { type Context, fail } from "../../encodings/tla/context.ts";
import { lessOrEqual } from "../../encodings/tla/operators/integers.ts";
import { merge } from "../../encodings/tla/values/merge.ts";
import { type BuiltinExpr, type Rule, valueOf } from "../../encodings/tla/operators/operands.ts";
import { predicates } from "../../encodings/tla/operators/predicates.ts";
import { induct, prove } from "../../src/index.ts";
import { not, type Term } from "../../src/solver/term/term-table.ts";
import { modelOfLines } from "./model-of-lines.ts";

const r = String.raw;

afterEach(() => {
  vi.restoreAllMocks();
});

/** Builds a model whose reachable states have `x <= 1`, so walks see nothing of a fault for larger values. `large` is
 *  the step from the unreachable states with `x >= 2`. The candidate Ind consists of the type of x and `claim`. */
function modelOf(type: string, large: string, claim: string) {
  const lines = [
    "VARIABLES x, y",
    r`Init == x = 0 /\ y = 0`,
    r`Next == (x <= 1 /\ x' = 1 - x /\ y' = y) \/ (2 <= x /\ x' = x /\ (${large}))`,
    r`Ind == x \in ${type} /\ y \in 0..1 /\ (${claim})`,
  ];
  return modelOfLines(lines, "INIT Init NEXT Next INVARIANT Ind");
}

/** The condition that the operator's first operand is at least 2. */
const isLarge = (cx: Context, e: BuiltinExpr): Term => lessOrEqual(cx, cx.m.ground(2), valueOf(cx, e, 0), e.span);

/** Plants a fault in the symbolic evaluator's rule for an operator. */
function plant<N extends string, R>(table: Record<N, Rule<R>>, name: N, faulty: (rule: Rule<R>) => Rule<R>): void {
  const rule = table[name];
  const rules: Record<string, Rule<R>> = table;
  vi.spyOn(rules, String(name)).mockImplementation(faulty(rule));
}

/** The faults that can be planted. They take effect only in the unreachable states. */
const faults = {
  "> is FALSE": () => plant(predicates, ">", (rule) => (cx, e) => cx.m.terms.and(rule(cx, e), not(isLarge(cx, e)))),
  "< is TRUE": () => plant(predicates, "<", (rule) => (cx, e) => cx.m.terms.or(rule(cx, e), isLarge(cx, e))),
  "* is 0": () => plant(operators, "*", (rule) => (cx, e) => merge(cx.m, isLarge(cx, e), cx.m.ground(0), rule(cx, e))),
  "division never fails": () => plant(operators, "\\div", (rule) => (cx, e) => rule({ ...cx, failures: [] }, e)),
  "% fails": () =>
    plant(operators, "%", (rule) => (cx, e) => {
      fail(cx, isLarge(cx, e), "divide", e.span);
      return rule(cx, e);
    }),
};

/** Each candidate is not inductive, but the fault makes it seem so. `reason` is a part of the cross-check's message. */
const rows: readonly (readonly [keyof typeof faults, large: string, claim: string, reason: string])[] = [
  ["> is FALSE", r`y' = 1`, r`~(x > 1) \/ y = 0`, "is FALSE, but is encoded as TRUE"],
  ["> is FALSE", r`y' = 1`, r`y = 0 /\ ~(x > 1 => x <= 1) = (2 <= x)`, "is TRUE, but is encoded as FALSE"],
  ["> is FALSE", r`x > 1 /\ y' = 1`, "y = 0", "excludes a step"],
  ["> is FALSE", r`y' \in {v \in 0..1 : v = 0 \/ x > 1}`, "y = 0", "excludes a step"],
  ["< is TRUE", r`y' = IF x < 2 THEN 0 ELSE 1`, "y = 0", "allows a step"],
  ["* is 0", r`y' = x * 1`, "y = 0", "allows a step"],
  ["division never fails", r`y' = 0 * (1 \div (x - x))`, "y = 0", "Next omits an error"],
  ["division never fails", r`y' = 0`, r`x <= 1 \/ 0 * (1 \div y) = 0`, "Ind.3 omits an error"],
  ["% fails", r`y' = 1`, r`y = 0 /\ x % 1 = 0`, "is encoded as an error"],
];

test.each([...rows.map((row) => [...row, "0..5"] as const), ...rows.map((row) => [...row, "Nat"] as const)])(
  "random states refute a false induction where %s beyond 1: %s, %s (%s, in %s)",
  async (fault, large, claim, reason, type) => {
    const model = modelOf(type, large, claim);
    const verdict = async (crossCheck: boolean) =>
      (await induct(model, { candidate: ["Ind"], crossCheck })).verdict.kind;
    expect(await verdict(true)).not.toBe("proved");
    faults[fault]();
    expect(await verdict(false)).toBe("proved");
    // the walks are tested first, so they have passed
    await expect(verdict(true)).rejects.toThrow(new RegExp(`${reason}.*may be unreachable`));
  },
);

test("random states refute a certificate that hides a deadlock beyond the walks", async () => {
  const lines = [
    "VARIABLE x",
    "Init == x = 0",
    r`Next == IF x <= 50 THEN x' = x + 1 ELSE x < 2 /\ x' = x`,
    "Inv == 0 <= x",
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv");
  faults["< is TRUE"]();
  expect((await prove(model, { crossCheck: false })).verdict.kind).toBe("proved");
  await expect(prove(model)).rejects.toThrow(/may be unreachable/);
});

// Columns: the case, the type of x, the step from the unreachable states, and the claim. No fault is planted.
test.each([
  ["CHOOSE", "0..5", r`y' = CHOOSE v \in 0..1 : v <= x`, "TRUE"],
  ["a witness in Nat", "Nat", r`\E n \in Nat : n = x + 7 /\ y' = n % 2`, "TRUE"],
  ["a witness that sampling misses", "0..5", r`\E n \in 0..10^9 : n = 7654321 /\ y' = 1`, "TRUE"],
  ["a predicate over its budget", "0..10^15", "y' = y", r`\A n \in 0..x : n <= x`],
  ["a divisor that is not chosen", "Nat", r`y' = 0 \/ \E d \in 1..1000 : y' = (x \div d) % 2`, "TRUE"],
  ["errors outside the candidate", "0..5", "y' = <<0, 1, 1>>[x]", r`x <= 3 /\ <<0, 0, 0, 0>>[x + 1] = 0`],
  ["an operand that is not encoded", "0..5", r`TLCSet(1, <<TLCGet("generated"), y>>) /\ y' = y`, "TRUE"],
  ["a filter that is not enumerated", "Nat", "y' = y", r`x <= 1 \/ 1 \in {k \in 0..x : 1 \div k = 1}`],
  ["a difference that is not enumerated", "Nat", "y' = y", r`x <= 1 \/ 1 \in (0..x) \ {k \in Int : 1 \div k = 0}`],
  ["many successors", "0..5", r`\E s \in SUBSET (1..7), v \in 0..1 : y' = v`, "TRUE"],
])("no false alarm in random states: %s", async (_, type, large, claim) => {
  expect((await induct(modelOf(type, large, claim), { candidate: ["Ind"] })).verdict.kind).toBe("proved");
});

test("an operand that is not encoded, and is undefined in some states of the candidate, gives no proof", async () => {
  const model = modelOf("0..5", r`TLCSet(1, <<RandomElement({1}), 1 \div y>>) /\ y' = y`, "TRUE");
  expect((await induct(model, { candidate: ["Ind"] })).verdict.kind).toBe("unknown");
});
