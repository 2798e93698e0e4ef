// An action may receive `x'` before it chooses a value for it. No route by which it arrives may cache the first choice.
import { expect, test } from "vitest";
import { check } from "../../src/commands/api/check.ts";
import { modelOfLines } from "./model-of-lines.ts";

/** Bodies of an operator of `v` that pass its value on to `Op`. */
const routes = [
  "Op(v + 0)",
  "LET w == v + 0 IN Op(w)",
  "LET w == v + 0 u == Op(w) IN u",
  "LET O(u) == Op(u) IN O(v + 0)",
  "LET A(F(_)) == F(v + 0) IN A(Op)",
  "LET W(k) == v + k IN Op(W(0))",
  "LET A(F(_)) == Op(F(0)) IN A(LAMBDA k : v + k)",
  "LET A(F(_)) == LET w == F(0) IN Op(w) W(k) == v + k IN A(W)",
  "LET RECURSIVE R(_, _) R(n, u) == IF n = 0 THEN LET w == u IN Op(w) ELSE R(n - 1, u) IN R(1, v + 0)",
  "LET f == [i \\in {1} |-> v] IN Op(f[1])",
  "LET f[i \\in 0..1] == IF i = 0 THEN v ELSE f[i - 1] IN Op(f[1])",
  "LET s == {i \\in 0..5 : i = v} IN Op(CHOOSE i \\in s : TRUE)",
];
const places = {
  Init: ["x \\in 0..2 /\\ y = v", "Init == Outer(x) Next == UNCHANGED <<x, y>> Inv == y < 2"],
  Next: ["x' \\in 0..2 /\\ y' = v", "Init == x = 0 /\\ y = 0 Next == Outer(x') Inv == y < 2"],
  ENABLED: ["x' \\in 0..2 /\\ v = 2", "Init == x = 0 /\\ y = 0 Next == UNCHANGED <<x, y>> Inv == ~ENABLED Outer(x')"],
  "ENABLED after an assignment": [
    "v < 3 /\\ ENABLED (x' \\in 4..5 /\\ v = 5)",
    "Init == x = 0 /\\ y = 0 Next == x' = 1 /\\ y' = (IF Outer(x') THEN 2 ELSE 0) Inv == y < 2",
  ],
  "a prime": [
    "v = 0 /\\ v' = 1",
    "Init == x = 0 /\\ y = 0 Next == x' = 1 /\\ y' = (IF Outer(x) THEN 2 ELSE 0) Inv == y < 2",
  ],
};

test.for(Object.entries(places).flatMap(([place, texts]) => routes.map((outer) => [place, outer, texts] as const)))(
  "in %s, through %s and each other route",
  async ([place, outer, [choice, rest]], { skip }) => {
    skip(place === "a prime" && outer.includes("RECURSIVE"));
    for (const inner of routes) {
      if (place === "a prime" && (outer + inner).includes("RECURSIVE")) continue; // TLA+ forbids that prime
      const model = modelOfLines(
        [
          "VARIABLES x, y",
          `Op(v) == ${choice}`,
          `Inner(v) == ${inner}`,
          `Outer(v) == ${outer.replace("Op", "Inner")}`,
          rest,
        ],
        "INIT Init NEXT Next INVARIANT Inv",
      );
      // the explicit evaluator does not prime the parameters of a LET operator (E532)
      const expected = place === "a prime" && /LET [AO]\(/.test(outer + inner) ? /violated|unknown/ : /violated/;
      for (const engine of ["explore", "bounded"] as const) {
        const { verdict } = await check(model, { engines: [engine], workers: 1 });
        expect.soft(verdict.kind, `${engine}: ${outer} and ${inner}`).toMatch(expected);
      }
    }
  },
);

const inside = routes.flatMap((route) => [
  `LET P(v) == ENABLED (${route}) IN P(x')`,
  `LET RECURSIVE P(_, _) P(m, v) == IF m = 0 THEN ENABLED (${route}) ELSE P(m - 1, v) IN P(1, x')`,
]);

test.each([
  ...inside,
  "LET O(A) == ~A /\\ ENABLED A IN O(x' = 2)",
  "LET O(F(_)) == F(x' = 2) IN O(LAMBDA A : ~A /\\ ENABLED A)",
  "LET O(r) == ENABLED (x' = 1 /\\ r.a[1] = 1 /\\ r.z = 1) IN O([a |-> [i \\in 0..1 |-> x' \\div i], z |-> 1])",
  // these would take 2^40 evaluations without a cache
  "LET RECURSIVE R(_, _) R(n, s) == IF n = 0 THEN s ELSE R(n - 1, IF ENABLED (x' = n /\\ s < 50) THEN s + 1 ELSE s) IN R(40, x) = 40",
  "LET RECURSIVE R(_, _) R(n, s) == IF n = 0 THEN ENABLED (x' = 1 /\\ y' = s) ELSE R(n - 1, IF s > n THEN s ELSE s + 1) IN R(40, x')",
])("after an assignment, %s is true", async (condition) => {
  const model = modelOfLines(
    [
      "VARIABLES x, y",
      "Op(v) == x' \\in 4..5 /\\ v = 5",
      "Init == x = 0 /\\ y = 0",
      `Next == x' = 1 /\\ y' = (IF ${condition} THEN 2 ELSE 0)`,
      "Inv == y < 2",
    ],
    "INIT Init NEXT Next INVARIANT Inv",
  );
  expect((await check(model, { engines: ["explore"], workers: 1 })).verdict.kind).toBe("violated");
});

const withNext = (next: string, init = "x = 0 /\\ y = 0") =>
  modelOfLines(
    ["INSTANCE TLC", "VARIABLES x, y", `Init == ${init}`, `Next == ${next}`, "Inv == y < 2"],
    "INIT Init NEXT Next INVARIANT Inv",
  );
const verdictOf = async (next: string, engine: "explore" | "bounded" = "explore") =>
  (await check(withNext(next), { engines: [engine], workers: 1 })).verdict;
const chain = (link: (i: number) => string) => Array.from({ length: 20 }, (_, i) => link(i + 1)).join(" ");
const readsTwice = "x' = 0 /\\ TLCSet(1, 1) /\\ w = 1 /\\ TLCSet(1, 2) /\\ y' = w";
const mutual = "RECURSIVE E(_), O(_) E(n) == IF n = 0 THEN 2 ELSE O(n - 1) O(n) == IF n = 0 THEN 0 ELSE E(n - 1)";

test.each([
  ["a register behind a LET", `LET g == TLCGet(1) + x' w == g + 0 IN ${readsTwice}`],
  [
    "a chain of definitions above a register",
    `LET w0 == TLCGet(1) ${chain((i) => `w${i} == w${i - 1} + w${i - 1} - w${i - 1}`)} IN TLCSet(1, 2) /\\ x' = 0 /\\ y' = w20`,
  ],
  [
    "a chain of definitions that are always needed",
    `x' = 0 /\\ y' = LET w0 == x + 2 ${chain((i) => `w${i} == w${i - 1} + w${i - 1} - w${i - 1}`)} IN w20`,
  ],
  ["mutual recursion", `LET ${mutual} w == E(2) IN x' = 1 /\\ y' = w`],
  ["mutual recursion in an argument", `LET ${mutual} A(F(_)) == LET w == F(2) IN x' = 1 /\\ y' = w IN A(E)`],
  [
    "a named action in a recursion",
    "LET RECURSIVE R(_, _) R(n, A) == IF n = 0 THEN A ELSE R(n - 1, A) a == x' = 1 /\\ y' = 2 IN R(1, a)",
  ],
  [
    "a chain of actions",
    `LET A0(s) == x' = s /\\ y' = 2 ${chain((i) => `A${i}(s) == A${i - 1}(s + s - s)`)} IN A20(x)`,
  ],
  [
    "a chain of operators above ENABLED",
    `LET A0(a, s) == ENABLED (a = 3) /\\ s = 0 ${chain((i) => `A${i}(a, s) == A${i - 1}(a, s + s - s)`)} IN x' = 1 /\\ y' = IF A20(x', x) THEN 2 ELSE 0`,
  ],
  [
    "a chain of definitions above an assertion",
    `LET w0 == IF Assert(x' > 0, "") THEN x' ELSE 0 ${chain((i) => `w${i} == w${i - 1} + w${i - 1} - w${i - 1}`)} IN x' = 2 /\\ y' = w20`,
  ],
])("the violation is found through %s", async (_, next) => {
  expect((await verdictOf(next)).kind).toBe("violated");
});

test.each([
  "LET O(r) == x' = 0 /\\ y' = (IF r = r THEN 0 ELSE 2) IN O(RandomElement(1..1000))",
  "LET O(r) == x' = 0 /\\ y' = (IF r = r THEN 0 ELSE 2) IN O([i \\in 1..3 |-> RandomElement(1..1000)])",
  "LET O(A, r) == ENABLED A /\\ r # r IN x' = 1 /\\ y' = IF O(x' = 3, RandomElement(1..1000)) THEN 2 ELSE 0",
])("a random argument is drawn once in %s", async (next) => {
  expect((await verdictOf(next)).kind).toBe("holds");
});

test.each([
  ["a", "x' = 3"],
  ["(a = 3)", "x'"],
])("ENABLED %s is undecided if a recursion passes it %s", async (action, argument) => {
  const next = `LET RECURSIVE R(_, _) R(n, a) == IF n = 0 THEN ENABLED ${action} ELSE R(n - 1, a) IN x' = 1 /\\ y' = IF R(1, ${argument}) THEN 2 ELSE 0`;
  for (const engine of ["explore", "bounded"] as const) expect((await verdictOf(next, engine)).kind).toBe("unknown");
});

test("outside ENABLED, such a parameter must have a value", async () => {
  const recursion = "RECURSIVE R(_, _) R(n, a) == IF n = 0 THEN a = 1 /\\ ENABLED (a = 1) ELSE R(n - 1, a)";
  expect((await verdictOf(`LET ${recursion} IN y' = R(1, x') /\\ x' = 1`)).kind).toBe("evaluation-error");
});

test("a random assignment in Init may pass through a recursion", async () => {
  const operators = "RECURSIVE R(_, _) R(n, A) == IF n = 0 THEN A ELSE R(n - 1, A) O(A) == R(1, A)";
  const model = withNext("UNCHANGED <<x, y>>", `LET ${operators} IN x = 0 /\\ O(y = RandomElement({2}))`);
  expect((await check(model, { engines: ["explore"], workers: 1 })).verdict.kind).toBe("violated");
});

const recursiveFunction = (base: string, step: string) => `LET f[i \\in 0..1] == IF i = 0 THEN ${base} ELSE ${step} IN`;

test.each(routes)("a recursive function that is an action sees each choice through %s", async (route) => {
  const action = (prime: string) =>
    `LET Op(v) == x${prime} \\in 0..2 /\\ y${prime} = v Outer(v) == ${route} IN ` +
    `LET g[j \\in 0..1] == IF j = 0 THEN x${prime} ELSE Outer(g[j - 1]) IN g[1]`;
  for (const model of [withNext(action("'")), withNext("UNCHANGED <<x, y>>", action(""))])
    expect((await check(model, { engines: ["explore"], workers: 1 })).verdict.kind).toBe("violated");
});

test.each([
  `${recursiveFunction("x' = 2", "ENABLED f[0]")} x' = 1 /\\ y' = IF f[1] THEN 2 ELSE 0`,
  `${recursiveFunction("x' = 2", "ENABLED (x' \\in 1..2 /\\ f[0])")} y' = (IF f[1] THEN 2 ELSE 0) /\\ x' = 1`,
  `${recursiveFunction("x' = 2", "LET E(A) == ENABLED A IN E(f[0])")} x' = 1 /\\ y' = IF f[1] THEN 2 ELSE 0`,
  `${recursiveFunction("x' = 2", "x' = 1 /\\ y' = IF ENABLED f[0] THEN 2 ELSE 0")} f[1]`,
  `${recursiveFunction("x' > 1", "x' \\in 0..2 /\\ y' = IF f[0] THEN 2 ELSE 0")} f[1]`,
])("no engine misses the violation in %s", async (next) => {
  for (const engine of ["explore", "bounded"] as const)
    expect((await verdictOf(next, engine)).kind, engine).toMatch(/violated|unknown/);
});

const recursion = (body: string) => `RECURSIVE R(_, _) R(n, w) == IF n = 0 THEN ${body} ELSE R(n - 1, w)`;
const agree = (a: string, b: string) => `(IF ${a} = ${b} THEN 0 ELSE 2)`;
const draw = "RandomElement(1..1000)";
const usesTwice = `x' = 0 /\\ y' = ${agree("w", "w")}`;

test.each([
  [`LET ${recursion(usesTwice)} IN R(1, ${draw})`],
  [`LET O(w) == ${usesTwice} W(F(_)) == O(F(1..1000)) IN W(LAMBDA S : RandomElement(S))`],
  [`LET O(w) == ${usesTwice} IN O(RandomElement(x'..1000))`],
  [`LET O(w) == ${usesTwice} IN O(${draw} + TLCGet("level"))`],
  [`LET O(w) == x' = 0 /\\ y' = ${agree("w'", "w")} IN O(${draw})`],
  [`LET O(b) == (b /\\ y' = ${agree("b", "TRUE")}) \\/ y' = 0 IN x' = (x + 1) % 99 /\\ O(RandomElement(BOOLEAN))`],
  ["UNCHANGED <<x, y>>", `LET A(w) == x = w /\\ y = ${agree("x", "w")} B(n) == A(RandomElement(1..n)) IN B(1000)`],
])("all uses of an argument see one draw in %s", async (next, init = undefined) => {
  expect((await check(withNext(next, init), { engines: ["explore"], workers: 1 })).verdict.kind).toBe("holds");
});

test.each(routes)("a draw from a primed value is repeated after each choice, through %s", async (route) => {
  const operators = `Op(v) == x' \\in 0..2 /\\ y' = v Outer(v) == ${route}`;
  expect((await verdictOf(`LET ${operators} IN Outer(RandomElement({x'}))`)).kind).toBe("violated");
});

test.each([
  [`LET w == TLCGet(1) IN ${readsTwice}`, "violated"],
  [`LET O(w) == ${readsTwice} IN O(TLCGet(1))`, "holds"],
  [`LET O(g) == LET w == g + 0 IN ${readsTwice} IN O(TLCGet(1) + x')`, "holds"],
  [`LET k == 1 w == TLCGet(k) IN ${readsTwice}`, "violated"],
  [`LET O(w) == ${readsTwice} IN O(TLCGet(x' + 1))`, "holds"],
  ["LET O(w) == \\E i \\in 0..2 : x' = i /\\ TLCSet(1, i) /\\ y' = w IN x >= 0 /\\ O(TLCGet(1))", "violated"],
  [`LET O(w) == ${readsTwice.replace("y' = w", "y' = IF ENABLED (w = 2) THEN 2 ELSE 0")} IN O(TLCGet(1))`, "violated"],
  [`x' = 0 /\\ y' = IF ENABLED (LET w == TLCGet(1) IN ${readsTwice} /\\ w = 1) THEN 2 ELSE 0`, "violated"],
  [
    `LET ${recursion("w /\\ w /\\ x' = 0 /\\ y' = TLCGet(1)")} IN TLCSet(1, 0) /\\ R(1, \\A i \\in {1} : TLCSet(i, TLCGet(i) + 1))`,
    "violated",
  ],
  [`LET g == TLCGet(1) ${recursion(readsTwice)} IN R(1, g)`, "holds"],
])("a register is read when TLC reads it in %s", async (next, verdict) => {
  expect((await verdictOf(next)).kind).toBe(verdict);
});
