// Everyday idioms over unbounded data in the bounded search; see NOTE(unwinding).
import { expect, test } from "vitest";
import { check as checkModel, explain, explore, prove, replay } from "../../../src/commands/api/index.ts";
import { checkBounded } from "../../with-verdict.ts";
import { silentReporter } from "../../../src/semantics/verdict/report.ts";
import { Budget } from "../../../src/runtime/index.ts";
import { problemOf } from "../../fuzz/problem-of.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";
import { toItf, valueToItf } from "../../../src/core/trace/to-itf.ts";

/** Searches three steps, and summarizes the verdict: its kind or error code, followed by the number of steps in its
 *  trace. For `unknown` it returns the reason, and the source text that it points at. With `skips`, undefined values
 *  are skipped. */
async function check(init: string, next: string, invariant: string, skips = false): Promise<string> {
  const text = String.raw`---- MODULE Spec ----
EXTENDS Integers, Sequences, FiniteSets, TLC
VARIABLES x, y
RECURSIVE Sum(_), Triangle(_)
Sum(S) == IF S = {} THEN 0 ELSE LET e == CHOOSE e \in S : TRUE IN e + Sum(S \ {e})
Triangle(n) == IF n = 0 THEN 0 ELSE n + Triangle(n - 1)
Doubling(n) == LET s[i \in 1..2] == IF i = 1 THEN n ELSE 2 * s[i - 1] IN s
Label(n) == "k" \o ToString(n)
Drawn == RandomElement({1, 2})
Init == ${init}
Next == ${next}
Inv == ${invariant}
====`;
  const options = { length: 3, maxErrors: 1, view: null, seed: 1, solver: "auto", encoding: "auto" };
  const posed = problemOf(text, "INIT Init NEXT Next INVARIANT Inv");
  const problem = skips ? { ...posed, program: { ...posed.program, skipsUndefined: true as const } } : posed;
  const { verdict } = await checkBounded(problem, { ...options, budget: new Budget() }, silentReporter);
  if (verdict.kind === "unknown")
    return `${verdict.detail}${verdict.span === undefined ? "" : ` at ${text.slice(verdict.span.start, verdict.span.end)}`}`;
  const kind = verdict.kind === "evaluation-error" ? verdict.diagnostic.code : verdict.kind;
  return "trace" in verdict ? `${kind} ${verdict.trace.states.length - 1}` : kind;
}

/** Each block starts with `Init | Next`. Its indented rows are `invariant | the start of the expected summary`.
 *
 *  The error codes are E501 (a key outside the domain), E514 and E528 (enumerating an infinite set or function), and
 *  E531 (a random element of the empty set). */
const table = String.raw`
x = <<>> /\ y = 0 | (\E v \in 1..3 : x' = Append(x, v) /\ y' = y) \/ (\E n \in Nat : n > y /\ n <= Len(x) /\ y' = n /\ x' = x)
  \A i \in 1..y : x[i] > 0 | holds
  \A i \in 1..y : x[i] < 3 | violated 2
  \A i \in 1..y : x[i + 1] > 0 | E501 2
x = <<>> /\ y = 0 | \E n \in Nat : n <= 9 /\ x' = [i \in 1..n |-> 0] /\ y' = y
  Len(x) <= 9 | holds
  Len(x) <= 8 | violated 1
x \in Nat /\ y = [i \in x..x+2 |-> FALSE] | \E i \in DOMAIN y : y' = [y EXCEPT ![i] = TRUE] /\ x' = x
  x \in DOMAIN y | holds
  \E i \in x..x+2 : ~y[i] | violated 3
x \in Nat /\ y = (x :> 0) @@ (x+1 :> 0) | \E i \in DOMAIN y : y' = [y EXCEPT ![i] = 1] /\ x' = x
  \A i \in x..x+1 : y[i] <= 1 | holds
x \in Nat /\ y = {} | y' = y \cup {CHOOSE i \in x..x+10 : i \notin y} /\ x' = x
  \A i \in y : i >= x | holds
x \in Nat /\ y = 0 | UNCHANGED <<x, y>>
  Cardinality({i \in 1..x : i > 0}) = x | an interval with symbolic bounds may have more than 64 elements, too many to enumerate at 1..x
  x < 7 => Triangle(x) # 21 | violated 0
  ToString(<<x>>) # "" | ToString has an argument with too many possible values
  \A k \in Nat : k * k # -1 - x | E514 0
x \in Nat /\ y = 1 | x' = x + 1 /\ y' = IF x < 20 THEN 2^x ELSE 32
  y <= 2^19 | holds
  y < 2^19 | violated 1
x = 0 /\ y = 0 | \E d \in Nat : x' = x + 2 * d /\ y' = y
  \E k \in 0..x : x = 2 * k | holds
  \E k \in 0..x : x = 4 * k | violated 1
x = {} /\ y = 0 | \E d \in Nat : x' = x \cup {d} /\ y' = y
  \A k \in Int : k \in x => k >= 0 | holds
  \A k \in Int : k \in x => k # 1000 | violated 1
  Sum(x) >= 0 | holds
  Cardinality(x) = 3 => Sum(x) > 3 | violated 3
x = 0 /\ y = 0 | \E d \in Nat : d > 0 /\ x' = x + d /\ y' = y
  ENABLED Next | holds
x = 0 /\ y = 0 | (\E d \in Nat : d > x) /\ x' = x + 1 /\ y' = y
  x >= 0 | holds
  x < 2 | violated 2
x = 0 /\ y = 0 | (\A d \in Nat : d + 1 > y) /\ x' = x + 1 /\ y' = y
  x < 2 | there is a counterexample that the explicit evaluator cannot confirm
x = 0 /\ y = 0 | ~(\E d \in Nat : d < y) /\ x' = x + 1 /\ y' = y
  x < 2 | there is a counterexample that the explicit evaluator cannot confirm
x = 0 /\ y = 0 | LET Do(A) == A /\ y' = y IN Do(\E d \in Nat : x' = d) \/ Do(x' = -1)
  x >= 0 | violated 1
x = {} /\ y = <<>> | (\E t \in Nat : x' = x \cup {t} /\ y' = y) \/ (y' \in [x -> {"a", "b"}] /\ x' = x)
  DOMAIN y \subseteq x | holds
  Cardinality({y[k] : k \in DOMAIN y}) <= Cardinality(x) | holds
  Cardinality({y[k] : k \in DOMAIN y}) < 2 | violated 3
x = {[id |-> 0, reads |-> {}]} /\ y = 0 | \E i, r \in Nat : x' = x \cup {[id |-> i, reads |-> {r}]} /\ y' = y
  (CHOOSE v \in x : \A w \in x : w.id <= v.id).id >= 0 | holds
x = <<>> /\ y = 0 | \E b \in Seq(Nat) : Len(b) <= 2 /\ x' = x \o b /\ y' = y
  x \in Seq(Nat) | holds
  Len(x) < 6 | violated 3
x = <<>> /\ y = 0 | \E b \in Seq(BOOLEAN) : Len(b) > 1 /\ Len(b) \in 0..6 /\ x' = b /\ y' = y
  Len(x) < 6 | violated 1
x = <<>> /\ y = 0 | \E b \in Seq(BOOLEAN) : (Len(b) = 7 => 1 \div y = 0) /\ Len(b) < 3 /\ x' = b /\ y' = y
  TRUE | only sequences of up to 4 elements were tried at Seq(BOOLEAN)
x = {} /\ y = 0 | \E b \in SUBSET (1..300) : x' = b /\ y' = y
  x \subseteq 1..300 | holds
x = [k \in Nat |-> 0] /\ y = 0 | \E k \in Nat : x' = [x EXCEPT ![k] = @ + 1] /\ y' = y
  x \in [Nat -> Nat] /\ DOMAIN x = Nat /\ \A k \in Nat : x[k] <= 3 | holds
  x \in [Nat -> Nat] /\ x[700] < 2 | violated 2
  x \in [Nat -> 0..1] | violated 2
  x[x[5] - 1] >= 0 | E501 0
x = [a |-> [k \in Int |-> k]] /\ y = x | (x' = [x EXCEPT !.a[y.a[2]] = 0] /\ y' = y) \/ (y' = x /\ x' = x)
  x = y | violated 1
  y.a[2] = 2 | violated 2
x = [k \in 0..2^32 |-> k] /\ y \in Nat | x' = [k \in 0..2^32 |-> x[k] + y] /\ y' = y + 1
  x[9] >= 9 | holds
  y < 4 => x[9] # 12 | violated 2
x = [k \in 0..20000 |-> 10 \div k] /\ y = 0 | UNCHANGED <<x, y>>
  x[1] = 10 | a function over a wide interval may have an undefined value at [k
x = 0 /\ y = 0 | y' = y + 1 /\ x' = [j \in {1, 2}, k \in 0..2^32 |-> Assert(y = 0 \/ k # 77, "no")]
  TRUE | a function over a wide interval may have an undefined value
x = [j \in 0..2^32 |-> [k \in SUBSET {1} |-> 10 \div (j - 77)]] /\ y = 0 | UNCHANGED <<x, y>>
  TRUE | a function over a wide interval may have an undefined value
x = [k \in 1..2^32 |-> 10 \div k] /\ y = 0 | UNCHANGED <<x, y>>
  x[1] = 10 | holds
x = {[k \in Nat |-> 0]} /\ y = 0 | UNCHANGED <<x, y>>
  TRUE | E528 -1
x = {} /\ y = "none" | \E s \in STRING : s \notin x /\ x' = x \cup {s} /\ y' = s
  x \subseteq STRING /\ \E s \in STRING : s \notin x | holds
  Cardinality(x \ {"none"}) < 3 | violated 3
  y # "root" | violated 1
  y # "a" \o "b" | only some elements of STRING were tried, and the spec computes or orders strings at STRING
  x # {} => (CHOOSE s \in x : TRUE) \in x | only some elements of STRING were tried
x = {} /\ y = 0 | \E b \in SUBSET STRING : Cardinality(b) <= 3 /\ x' = b /\ y' = y
  Cardinality(x) < 3 | violated 1
x \in Nat /\ y = {} | x' = x + 1 /\ y' = y \cup {"key" \o ToString(x)}
  "x" \notin y /\ "key07" \notin y /\ "key" \o ToString(x) \notin y | holds
  {"key7", "key9"} \subseteq y => x # 10 | violated 3
  \A s \in y : Len(s) > 3 | ToString of an integer with too many possible values is supported only if
  "key1" \o ToString(x) \notin y | ToString is used in strings of similar patterns
x = 0 /\ y = 0 | x' = x + RandomElement({1, 2}) /\ y' = y
  x >= 0 | holds
  x # 5 | violated 3
  x >= RandomElement({0}) | 'RandomElement' is not supported by the symbolic engines
x = 0 /\ y = 0 | x' = RandomElement({1, 2}) /\ x' > 1 /\ y' = y
  x >= 0 | whether a state is a deadlock depends on random values
  x = 0 | violated 1
x = 0 /\ y = 0 | LET r == RandomElement(1..9) IN x' = r /\ y' = r
  x + y < 19 | holds
  x + y < 18 | violated 1
  x = y | there is an error only if a LET definition or an argument draws a random value at each use
x = 0 /\ y = 0 | x' = Drawn /\ y' = y
  x < 3 | 'RandomElement' is not supported
x = 2 /\ y = 0 | x' = x - 1 /\ y' = RandomElement(1..x)
  TRUE | E531 2
x \in 0..2^32 /\ y = 0 | y' = (CHOOSE s \in 0..2^32 : s * s <= x /\ (s + 1) * (s + 1) > x) /\ x' = x
  y # 300 | violated 1
x \in 0..1000 /\ y = 0 | y' = (CHOOSE s \in 0..2^32 : s > x + 5) /\ x' = x
  y \in {0, x + 6} | holds
x \in 0..2^32 /\ y = 0 | (CHOOSE s \in 0..2^33 : s > x) # 7 /\ UNCHANGED <<x, y>>
  TRUE | deadlock 0
x \in 0..1000 /\ y = 0 | y' = (CHOOSE s \in 0..2^32 : s > x /\ (s * s) % 4 = 0) /\ x' = x
  y <= x + 2 | the answer may depend on which element of a wide interval a CHOOSE takes
x = 1..3 /\ y = 0 | \E top \in Nat : x' = ((top - 2)..top) \cap (Nat \ {0}) /\ y' = y
  Cardinality(x) = 3 | violated 1
x = {} /\ y = 0 | \E top \in Nat : x' = (top..(top + 2)) \ {n \in Nat : n % 2 = 0} /\ y' = y
  7 \in x => 9 \in x | violated 1
x = {} /\ y = 0 | x' = (SUBSET {-1, 1}) \ (SUBSET Nat) /\ y' = y
  {-1} \notin x | violated 1
x = [k \in Nat |-> <<0, 0>>] /\ y = 0 | \E k \in Nat, n \in 1..3 : x' = [x EXCEPT ![k] = Doubling(n)] /\ y' = y
  x[7][2] < 6 | violated 1
  x[7][2] <= 6 | holds
x = [k \in Nat |-> [a |-> <<0, 0>>]] /\ y = 0 | \E k \in Nat : x' = [x EXCEPT ![k].a = Doubling(3)] /\ y' = y
  x[7].a[2] < 6 | violated 1
x = [k \in Nat |-> {}] /\ y = 0 | x' = [x EXCEPT ![1] = Nat] /\ y' = y + 1
  y = 0 | a counterexample contains a set that cannot be enumerated
x \in Int /\ y = "" | x' = x /\ ((\E j \in 1..100000 : x = j /\ y' = Label(j)) \/ y' = Label(x))
  (y # "" /\ x = 0) => y = Label(0) | holds
  y # Label(70) | violated 1
x \in Int /\ y = "" | x' = x /\ y' = IF \E j \in 1..100000 : Label(j) = Label(x + 1) THEN "" ELSE Label(x)
  (y # "" /\ x = -1) => y = Label(-1) | holds
`;

const rows = table
  .trim()
  .split(/\n(?! )/)
  .flatMap((block) => {
    const [[init, next], ...checks] = block.split("\n").map((line) => line.trim().split(" | "));
    return checks.map(([invariant, expected]) => ({ init, next, invariant, expected }));
  });

test.each(rows)("$invariant under $next", async ({ init, next, invariant, expected }) => {
  expect((await check(init, next, invariant)).slice(0, expected.length)).toBe(expected);
});

test("an exceeded limit is not an undefined value that a search may skip", async () => {
  const next = "\\E n \\in Nat : n <= 6 /\\ x' = {i * i : i \\in 1..n} /\\ y' = y";
  expect(await check("x = {} /\\ y = 0", next, "36 \\notin x", true)).toBe("violated 1");
  expect(await check("x = {} /\\ y = 0", next, "49 \\notin x", true)).toBe("holds");
});

test("a lasso closes between states that exceed the first limit", async () => {
  const text = String.raw`---- MODULE Spec ----
EXTENDS Integers
VARIABLES x, y
Has == [a |-> 1] \in y
Init == x \in Nat /\ x = 7 /\ y = [a : 1..x]
Next == x' = x /\ y' = IF Has THEN {} ELSE {[a |-> i] : i \in 1..7}
Settles == <>[]Has \/ <>[]~Has
====`;
  const options = { length: 2, maxErrors: 1, view: null, seed: 1, solver: "auto", encoding: "auto", crossCheck: false };
  const problem = problemOf(text, "INIT Init NEXT Next PROPERTY Settles");
  const { verdict } = await checkBounded(problem, { ...options, budget: new Budget() }, silentReporter);
  expect(verdict.kind).toBe("violated");
});

test("the unwinding limit is raised for an interval in a temporal property", async () => {
  const lines = [
    "VARIABLE x",
    "Init == x \\in Nat /\\ x = 7",
    "Next == x' = x",
    "Live == <>({i * i : i \\in 1..x} = {})",
  ];
  const model = modelOfLines(lines, "INIT Init NEXT Next PROPERTY Live");
  expect((await checkModel(model, { engines: ["bounded"], length: 1 })).verdict.kind).toBe("violated");
});

test.each([
  { command: "prove", line: "Next == (\\E d \\in Nat : d > x) /\\ x' = x + 1" },
  { command: "explore", line: "Next == (\\E d \\in Nat : d > x) /\\ x' = x + 1" },
  { command: "explore", line: "Next == x' = [k \\in Nat |-> 0]" },
  { command: "bounded", line: "Next == x' = x ASSUME \\A n \\in Nat : n * n >= n" },
] as const)("an infinite set is a limit of $command, with its location: $line", async ({ command, line }) => {
  const model = modelOfLines(["VARIABLE x", "Init == x = 0", line], "INIT Init NEXT Next");
  const { verdict } = await (command === "prove"
    ? prove(model, { workers: 1 })
    : checkModel(model, { engines: [command], workers: 1 }));
  expect(verdict).toMatchObject({ kind: "unknown", detail: expect.stringContaining("infinite") });
  expect(verdict).toHaveProperty("span.file", "Spec.tla");
});

test.each([
  { line: "Next == x' = CHOOSE v : v > x", detail: "CHOOSE without a set" },
  { line: "Next == x' = x /\\ \\A v : v = v", detail: "\\A without a set" },
  { line: "Next == x' = x ASSUME \\E v : v = 1", detail: "\\E without a set" },
])("a variable without a set is a limit of check, and an error in explore: $line", async ({ line, detail }) => {
  const model = modelOfLines(["VARIABLE x", "Init == x = 0", line], "INIT Init NEXT Next");
  const { verdict } = await checkModel(model, { engines: ["explore"], workers: 1 });
  expect(verdict).toMatchObject({ kind: "unknown", detail: expect.stringContaining(detail) });
  expect(verdict).toHaveProperty("span.file", "Spec.tla");
  expect((await explore(model, { workers: 1 })).verdict).toHaveProperty("diagnostic.code", "E522");
});

test("a success on random values that the bounded search cannot confirm is only a sample", async () => {
  const next = "Next == LET r == RandomElement(1..9) IN x' = r /\\ y' = r";
  const lines = ["VARIABLES x, y", "Init == x = 0 /\\ y = 0", next, "Inv == x = y"];
  const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Inv");
  const { verdict } = await checkModel(model, { engines: ["bounded", "explore"], workers: 1 });
  expect(verdict).toMatchObject({ kind: "holds", complete: false, sampled: "random values" });
});

test("replay and explain say why they cannot read a trace with a total function", async () => {
  const lines = ["VARIABLE x", "Init == x = [k \\in Nat |-> 0]", "Next == x' = x", "Inv == x[1] = 1"];
  const config = "INIT Init NEXT Next INVARIANT Inv";
  const { verdict } = await checkModel(modelOfLines(lines, config), { engines: ["bounded"], length: 0 });
  if (verdict.kind !== "violated") throw new Error(verdict.kind);
  const model = modelOfLines(lines, config, { "t.json": JSON.stringify(toItf(verdict.trace, { source: "Spec.tla" })) });
  for (const command of [replay, explain])
    expect(await command(model, { trace: "t.json" })).toHaveProperty(
      "verdict.diagnostics.0.message",
      expect.stringContaining("only summarizes a function with an infinite or very large domain"),
    );
});

test("a CHOOSE with a nonlinear condition is decided where the condition has one witness", async () => {
  const init = "x \\in 0..2^32 /\\ y = CHOOSE s \\in 0..2^32 : s * s <= x /\\ (s + 1) * (s + 1) > x";
  expect(await check(init, "UNCHANGED <<x, y>>", "x = 26 => y = 5")).toBe("holds");
});

/** A spec that instantiates Ledger, whose state is a function over Nat, and that also draws a random value. */
const ledger = String.raw`VARIABLES x, n
L == INSTANCE Ledger WITH balance <- x
Init == L!Init /\ n = 0
Next == (L!Next /\ n' = n) \/ (n' = RandomElement(0..1) /\ x' = x)
Low == n = 1 => x[7] = 0
Rises == [][x'[7] = x[7]]_<<x, n>>
Live == <>(n = 2)`.split("\n");

const ledgerFiles = {
  "Ledger.tla": String.raw`---- MODULE Ledger ----
EXTENDS Naturals
VARIABLE balance
LOCAL Zero == [k \in Nat |-> 0]
Init == balance = Zero
Next == \E k \in Nat : balance' = [balance EXCEPT ![k] = @ + 1]
====`,
};

test.each([
  ["INVARIANT Low", { kind: "violated", property: "Low" }],
  ["PROPERTY Rises", { kind: "violated", property: "Rises" }],
  ["PROPERTY Live", { kind: "unknown", detail: expect.stringContaining("Live was not checked") }],
])("a total function behind an INSTANCE, beside a random value: %s", async (section, expected) => {
  const model = modelOfLines(ledger, `INIT Init NEXT Next ${section}`, ledgerFiles);
  const { verdict } = await checkModel(model, { engines: ["bounded"], length: 2 });
  expect(verdict).toMatchObject(expected);
  if (verdict.kind !== "violated") return;
  const [balance] = verdict.trace.states[verdict.trace.states.length - 1].values;
  expect(valueToItf(balance, new Set())).toEqual({ "#unserializable": "[[x \\in Nat |-> ...] EXCEPT ![7] = 1]" });
});
