// `Gen` must make only values of its type. If its uses show only a part of that type, a success is `unknown`, and so is
// an error that could be due to an omitted value, such as a deadlock.
import { expect, test } from "vitest";
import { explain } from "../../../src/commands/api/explain.ts";
import { replay } from "../../../src/commands/api/replay.ts";
import type { Model } from "../../../src/frontend/model/index.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { bounded } from "../../commands/portfolio/alone.ts";

const r = String.raw;
const steps = "INIT Init NEXT Next";

/**
 * Reads a spec whose definitions are behind an INSTANCE. `type` annotates x unless it is empty. `states` are the values
 * of x in the trace file `saved.itf.json`.
 */
function modelOf(type: string, definitions: readonly string[], config: string, states: readonly unknown[] = []): Model {
  const variables = `CONSTANT N\nVARIABLES\n${type === "" ? "" : `\\* @type: ${type};\n`}x, y`;
  const head = "EXTENDS Integers, Sequences, Option";
  const files = {
    "Inner.tla": ["---- MODULE Inner ----", head, variables, ...definitions, "===="].join("\n"),
    "Outer.tla": `---- MODULE Outer ----\n${variables}\nINSTANCE Inner\n====`,
    "Outer.cfg": `${config} CONSTANT N = {N_a, N_b}`,
    "saved.itf.json": JSON.stringify({ vars: ["x", "y"], states: states.map((x) => ({ x, y: 0 })) }),
  };
  return readModel({ spec: "Outer.tla" }, memoryHost(files));
}

const verdictOf = async (...args: Parameters<typeof modelOf>) =>
  (await bounded(modelOf(...args), { length: 2, workers: 1 })).verdict;

const generated = ["Init == x = Gen(2) /\\ y = 0", "Next == UNCHANGED <<x, y>>"];

test.each<[verdict: string, type: string, invariant: string]>([
  [
    "holds",
    "A(Bool) | B(Bool)",
    r`VariantTag(x) \in {"A", "B"} /\ (x = Variant("A", TRUE) => VariantGetUnsafe("A", x))`,
  ],
  ["violated", "A(Bool) | B(Str)", r`x = Variant("A", VariantGetOrElse("A", x, TRUE))`],
  ["holds", "Set(A(Bool) | B(Str))", r`x = {} \/ VariantFilter("A", x) # {} \/ VariantFilter("B", x) # {}`],
  ["violated", "Set(A(Bool) | B(Str))", r`VariantFilter("A", x) = {} \/ VariantFilter("B", x) \subseteq {"k"}`],
  ["holds", "Some(Bool) | None(UNIT)", r`IsSome(x) \/ x = None`],
  ["unknown", "", r`x \in {None, Some(TRUE), Some(FALSE)}`],
  ["violated", "", r`x \in N => x = CHOOSE n \in N : TRUE`],
  ["unknown", "", r`x \in N \/ y = 0`],
  ["unknown", "", "x = <<>>"],
  ["unknown", "", r`\A m, n \in x : m.a + 0 = n.a => m = n`],
  ["holds", "Set({ a: Int })", r`\A m, n \in x : m.a + 0 = n.a => m = n`],
])("%s for the type '%s': %s", async (expected, type, inv) => {
  expect((await verdictOf(type, [...generated, `Inv == ${inv}`], `${steps} INVARIANT Inv`)).kind).toBe(expected);
});

const length = r`RECURSIVE L(_) L(s) == IF s = <<>> THEN 0 ELSE 1 + L(Tail(s))`;
const wide = r`RECURSIVE R(_) R(n) == IF n = 0 THEN {[p |-> 1, q |-> 2]} ELSE R(n - 1)`;

test.each<[verdict: string, type: string, definition: string, invariant: string]>([
  ["unknown", "", length, "x # <<1, 2>> => L(x) # 1"],
  ["violated", "Seq(Int)", length, "x # <<1, 2>> => L(x) # 1"],
  ["holds", "<<Int, Int>>", length, "x # <<1, 2>> => L(x) # 1"],
  ["unknown", "", wide, r`x # [p |-> 1] => x \notin R(1)`],
  ["unknown", "", "", "x # <<1, 2>> => DOMAIN x = {1, 2}"],
  ["holds", "", "", "x # <<1, TRUE>> => DOMAIN x = {1, 2}"],
  ["holds", "", "", r`x \in Int \X Int`],
  ["unknown", "", "", r`x # [p |-> 1] => \A k \in {"a"} : x # [a |-> [p |-> 1, q |-> 2], b |-> 1][k]`],
])("a guessed type gives no success: %s for '%s' with '%s': %s", async (expected, type, definition, inv) => {
  const verdict = await verdictOf(type, [definition, ...generated, `Inv == ${inv}`], `${steps} INVARIANT Inv`);
  expect(verdict.kind).toBe(expected);
});

// Apalache gives each use of a polymorphic LET definition its own value.
test.each<[verdict: string, definition: string, init: string]>([
  ["unknown", "", "x = LET g == Gen(1) IN <<g, g>>"],
  ["unknown", "Any1 == Gen(1)", "LET g == Any1 h == g IN x = <<h, h>>"],
  ["holds", "", "x = LET (* @type: Int; *) g == Gen(1) IN <<g, g>>"],
  ["holds", "(* @type: Int; *) Any1 == Gen(1)", "x = LET g == Any1 IN <<g, g>>"],
  ["holds", "", "x = LET g == Gen(1) + 0 IN <<g, g>>"],
  ["unknown", "", "x = LET g == <<Gen(1) + 0, {}>> IN <<g[1], g[1]>>"],
  ["unknown", "Pair(p) == LET g == p IN <<g, g>>", "x = Pair(Gen(1) + 0)"],
  ["unknown", "Pair(p) == LET g == p IN <<g, g>> Via(q) == Pair(q)", "LET h == Gen(1) IN x = Via(h)"],
  ["unknown", "", "LET Pair(p) == LET g == p IN <<g, g>> IN x = Pair(Gen(1))"],
  ["unknown", "(* @type: a => <<a, a>>; *) Pair(p) == LET (* @type: a; *) g == p IN <<g, g>>", "x = Pair(Gen(1))"],
  ["holds", "Pair(p) == LET g == p + 0 IN <<g, g>>", "x = Pair(Gen(1))"],
  ["holds", "Pair(p) == LET g == p IN <<g, g>>", "LET (* @type: Int; *) h == Gen(1) IN x = Pair(h)"],
])("a success needs a LET with one value: %s for '%s': %s", async (expected, definition, init) => {
  const definitions = [definition, r`Init == y = 0 /\ ${init}`, generated[1], "Inv == x[1] - x[2] = 0"];
  expect((await verdictOf("<<Int, Int>>", definitions, `${steps} INVARIANT Inv`)).kind).toBe(expected);
});

test.each<[missing: string, type: string, initial: string, next: string]>([
  ["a longer tuple", "", "<<TRUE>>", r`x' = Gen(3) /\ x'[1] /\ x' # x`],
  ["another field", "", "0", r`LET g == Gen(1) IN g.a /\ x' = x /\ "b" \in DOMAIN g`],
])("a step that needs %s is not a deadlock", async (_, type, start, next) => {
  const verdict = await verdictOf(type, [r`Init == x = ${start} /\ y = 0`, r`Next == y' = y /\ ${next}`], steps);
  expect(verdict).toMatchObject({ detail: expect.stringContaining("a deadlock, unless Gen") });
});

test("restricting Gen to the integers that Init needs does not make a behaviour fair", async () => {
  const definitions = [
    r`Init == x = Gen(1) /\ x \in {0, 1} /\ y = 0`,
    r`Fair == y' = Gen(1) /\ y' = 7 * 8 /\ UNCHANGED x`,
    r`Spec == Init /\ [][y' = 7 * 8 /\ UNCHANGED x]_<<x, y>> /\ WF_y(Fair)`,
    "Live == <>(y # 0)",
  ];
  expect((await verdictOf("Int", definitions, "SPECIFICATION Spec PROPERTY Live")).kind).not.toBe("violated");
});

test("_POSSIBLE may need any key", async () => {
  const definitions = [generated[0], r`Next == y = 1 /\ UNCHANGED <<x, y>>`, r`Far == \E k \in DOMAIN x : k > 50 * 50`];
  const verdict = await verdictOf("Int -> Bool", definitions, `${steps} CHECK_DEADLOCK FALSE _POSSIBLE Far`);
  expect(verdict).toMatchObject({ kind: "holds" });
});

test.each<[outcome: string, type: string, value: unknown]>([
  ["accepted", "Str", "FRESH1"],
  ["accepted", "Set(NODE)", { "#set": ["FRESH0_OF_NODE"] }],
  ["accepted", "Int -> Str", { "#map": [[77, "FRESH1"]] }],
  ["accepted", "Str -> Bool", { "#map": [["FRESH1", true]] }],
  ["rejected", "Set(Str)", { "#set": ["more", "than", "two"] }],
])("a trace with other strings and keys is %s for the type %s", async (kind, type, value) => {
  const answer = await replay(modelOf(type, generated, steps, [value]), { trace: "saved.itf.json" });
  expect(answer).toMatchObject({ replay: { kind } });
});

test("the deadlock of a saved trace is undecided if Gen omits the field that would end it", async () => {
  const definitions = [
    r`Init == x = "a" /\ y = 0`,
    r`Next == LET g == Gen(1) IN g.a /\ "b" \in DOMAIN g /\ x' = x /\ y' = y`,
  ];
  const answer = await explain(modelOf("Str", definitions, steps, ["a"]), { trace: "saved.itf.json" });
  expect(answer).toMatchObject({ verdict: { detail: expect.stringContaining("a deadlock, unless Gen") } });
});

test.each<[invariant: string, outcome: object]>([
  ["ENABLED Next", { kind: "undecided", violations: [] }],
  ["y = 1", { kind: "accepted", violations: [{ property: "Inv" }] }],
])("replay reports a violation only if it does not depend on omitted fields: %s", async (inv, expected) => {
  const definitions = [
    r`Init == x = "a" /\ y = 0`,
    r`Next == LET g == Gen(1) IN g.a /\ "b" \in DOMAIN g /\ x' = x /\ y' = y`,
    `Inv == ${inv}`,
  ];
  const answer = await replay(modelOf("Str", definitions, `${steps} INVARIANT Inv`, ["a"]), {
    trace: "saved.itf.json",
  });
  expect(answer).toMatchObject({ replay: expected });
});
