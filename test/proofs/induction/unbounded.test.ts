// `induct` on specs with unbounded integers, sets and sequences.
import { expect, test } from "vitest";
import type { Checked } from "../../../src/commands/answer/index.ts";
import { induct, type InductOptions } from "../../../src/commands/api/induct.ts";
import { describe, statusOf } from "../../../src/proofs/induction/obligation.ts";
import { spend, ticksPerSecond, tuning } from "../../../src/runtime/index.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

function check(lines: readonly string[], options: Partial<InductOptions> = {}): Promise<Checked> {
  const model = modelOfLines(["VARIABLES x, y", ...lines], "INIT Init NEXT Next");
  return induct(model, { candidate: ["Inv"], workers: 1, ...options });
}

/** Returns the status of each obligation. `Inv.2` is the second conjunct; "bounded" means proved only up to a size. */
const statuses = ({ details }: Checked): Record<string, string> =>
  Object.fromEntries((details.induction?.obligations ?? []).map((o) => [describe(o, "Inv"), statusOf(o)]));

// Each invariant is inductive. Replacing the text `guard` by `mutant`, or else by TRUE, must prevent its proof.
const specs = [
  {
    name: "a quantifier over Nat",
    guard: "b > y",
    lines: [
      "Init == x = {} /\\ y = 0",
      "Next == \\E b \\in Nat : b > y /\\ y' = b /\\ x' = x \\cup {b}",
      "Inv == x \\subseteq Nat /\\ y \\in Nat /\\ \\A b \\in Nat : b > y => b \\notin x",
    ],
  },
  {
    name: "a sequence of constructed messages",
    guard: "y' = y + 1",
    mutant: "y' = y",
    lines: [
      'Ping(n) == [kind |-> "ping", number |-> n]',
      "Init == x = <<>> /\\ y = 0",
      "Next == (x' = Append(x, Ping(y)) /\\ y' = y + 1) \\/ (x # <<>> /\\ x' = Tail(x) /\\ UNCHANGED y)",
      "Inv == y \\in Nat /\\ x \\in Seq({Ping(n) : n \\in Nat}) /\\ \\A i \\in 1..Len(x) : x[i].number < y",
    ],
  },
  {
    name: "a quantifier over nodes and Nat",
    guard: "@ + 1",
    mutant: "@",
    lines: [
      'Init == x = [n \\in {"a", "b"} |-> 0] /\\ y = {}',
      "Next == \\E n \\in DOMAIN x : y' = y \\cup {<<n, x[n]>>} /\\ x' = [x EXCEPT ![n] = @ + 1]",
      'Inv == /\\ x \\in [{"a", "b"} -> Nat] /\\ y \\subseteq {"a", "b"} \\X Nat',
      '       /\\ \\A n \\in {"a", "b"}, t \\in Nat : <<n, t>> \\in y => t < x[n]',
    ],
  },
  {
    name: "a set of constructed messages",
    guard: "n < y",
    lines: [
      "Init == x = {} /\\ y = 0",
      "Next == \\E n \\in Nat : n < y /\\ x' = x \\cup {<<\"m\", n>>} /\\ y' = y + 1",
      'Inv == y \\in Nat /\\ x \\subseteq {<<"m", n>> : n \\in Nat} /\\ \\A m \\in x : m[2] < y',
    ],
  },
  {
    name: "a total function over Nat",
    guard: "y' = y + 1",
    mutant: "y' = y",
    lines: [
      "Init == x = [b \\in Nat |-> 0] /\\ y = 0",
      "Next == x' = [x EXCEPT ![y] = 1] /\\ y' = y + 1",
      "Inv == x \\in [Nat -> {0, 1}] /\\ y \\in Nat /\\ \\A b \\in Nat : b >= y => x[b] = 0",
    ],
  },
  {
    name: "a filter of Seq",
    guard: "y < Len(x)",
    lines: [
      "Rising == {s \\in Seq(Nat) : \\A p, q \\in 1..Len(s) : p < q => s[p] <= s[q]}",
      "Init == x \\in Rising /\\ y = 1",
      "Next == y < Len(x) /\\ y' = y + 1 /\\ UNCHANGED x",
      "Inv == x \\in Rising /\\ y \\in Nat /\\ y >= 1 /\\ (y > 1 => y <= Len(x) /\\ x[1] <= x[y])",
    ],
  },
  {
    name: "CASE in an action",
    guard: '[] y = "get" ->',
    mutant: '[] y = "get" /\\ Len(x) < 9 ->',
    lines: [
      'Init == x = <<>> /\\ y = "put"',
      `Next == CASE y = "put" -> x' = Append(x, 1) /\\ y' \\in {"put", "get"}`,
      `          [] y = "get" -> x' = Tail(x) /\\ y' = "put"`,
      'Inv == x \\in Seq(Nat) /\\ y \\in {"put", "get"} /\\ (y = "get" => x # <<>>)',
    ],
  },
  {
    name: "a witness in Nat",
    guard: "x + 2",
    mutant: "x + 3",
    lines: [
      "Init == x = 0 /\\ y = 0",
      "Next == x' = x + 2 /\\ y' = y",
      "Inv == x \\in Nat /\\ y = 0 /\\ \\E k \\in Nat : x = 2 * k",
    ],
  },
  {
    name: "the maximum of clocks",
    guard: ") + 1",
    mutant: ") - 1",
    lines: [
      "Max(S) == CHOOSE m \\in S : \\A o \\in S : o <= m",
      'Init == x = [p \\in {"a", "b"} |-> 0] /\\ y = {}',
      "Next == \\E p \\in DOMAIN x : LET t == Max({x[r] : r \\in DOMAIN x}) + 1 IN x' = [x EXCEPT ![p] = t] /\\ y' = y \\cup {t}",
      'Inv == x \\in [{"a", "b"} -> Nat] /\\ y \\subseteq Nat /\\ \\A t \\in y : \\E p \\in DOMAIN x : t <= x[p]',
    ],
  },
  {
    name: "a recursive sum with a log",
    guard: "@ + a",
    mutant: "@ + 1",
    lines: [
      "RECURSIVE Sum(_)",
      "Sum(S) == IF S = {} THEN 0 ELSE LET p == CHOOSE p \\in S : TRUE IN x[p] + Sum(S \\ {p})",
      'P == {"a", "b"}',
      "Init == x = [p \\in P |-> 5] /\\ y = <<>>",
      "Next == \\E p, r \\in P : \\E a \\in 0..x[p] : p # r /\\ x' = [x EXCEPT ![p] = @ - a, ![r] = @ + a] /\\ y' = Append(y, a)",
      "Inv == x \\in [P -> Nat] /\\ y \\in Seq(Nat) /\\ Sum(P) = 10",
    ],
  },
  {
    name: "a map with integer keys",
    guard: "x \\cup {k}",
    mutant: "x",
    lines: [
      "Init == x = {} /\\ y = <<>>",
      "Next == \\E k, v \\in Nat : x' = x \\cup {k} /\\ y' = (k :> v) @@ y",
      "Inv == x \\subseteq Nat /\\ y \\in [x -> Nat]",
    ],
  },
  {
    name: "the size of a set",
    guard: "(\\A i \\in x : i < y)",
    lines: [
      "Init == x = {} /\\ y = 0",
      "Next == x' = x \\cup {y} /\\ y' = y + 1",
      "Inv == x \\subseteq Nat /\\ y \\in Nat /\\ (\\A i \\in x : i < y) /\\ Cardinality(x) = y",
    ],
  },
  // instantiation proves neither of these two, and each needs a second lemma
  {
    name: "a log of huge integers",
    guard: "y < 2^64",
    lines: [
      "Init == x = <<>> /\\ y = 0",
      "Next == (y < 2^64 /\\ y' = y + 1 /\\ x' = x) \\/ (x' = Append(x, y) /\\ y' = y)",
      "Inv == x \\in Seq(Nat) /\\ y \\in Nat /\\ y <= 2^64 /\\ \\A i \\in DOMAIN x : x[i] <= 2^64",
    ],
  },
  {
    name: "a log of quotients",
    guard: "y[2] + d",
    mutant: "y[2]",
    lines: [
      "Init == x = <<>> /\\ y = <<1, 1>>",
      "Grow == \\E d \\in Nat : y' = <<y[1] + d, y[2] + d>> /\\ x' = x",
      "Next == Grow \\/ \\E n \\in Nat : x' = Append(x, <<n, (n * y[1]) \\div y[2]>>) /\\ y' = y",
      "Inv == /\\ x \\in Seq(Nat \\X Int) /\\ y \\in Nat \\X Nat /\\ 0 < y[1] /\\ y[1] <= y[2]",
      "       /\\ \\A i \\in DOMAIN x : x[i][2] <= x[i][1]",
    ],
  },
];

test.each(specs)("$name is proved, and its mutant is not", async (spec) => {
  const mutant = spec.lines.map((line) => line.replace(spec.guard, spec.mutant ?? "TRUE"));
  expect((await check(spec.lines)).verdict.kind).toBe("proved");
  expect(["unknown", "violated"]).toContain((await check(mutant)).verdict.kind);
});

test("a hypothesis over an infinite set does not make consecution vacuous", async () => {
  const answer = await check([
    "Init == x = 0 /\\ y = 0",
    "Next == x = 1 /\\ x' = x /\\ y' = 1",
    'Inv == x \\in 0..1 /\\ y = 0 /\\ (x = 0 \\/ \\A s \\in STRING : s # "" \\/ y = 0)',
  ]);
  expect([answer.verdict.kind, statuses(answer)["Inv /\\ Next => Inv.2'"]]).toEqual(["unknown", "undecided"]);
});

test("a step that cannot be evaluated is reported with its state", async () => {
  const { verdict } = await check([
    "Init == x = 1 /\\ y = <<>>",
    "Next == y' = SubSeq(<<5, 6>>, x, x) /\\ x' = x",
    "Inv == x \\in 0..2 /\\ y \\in {<<>>, <<5>>, <<6>>}",
  ]);
  expect(verdict).toMatchObject({ kind: "evaluation-error", trace: { states: [{ values: [0, expect.anything()] }] } });
});

test("each obligation has its own status, and no partial result is a proof", async () => {
  const drafts: Checked[] = [];
  const lines = [
    "Init == x = <<>> /\\ y = 0",
    "Push == x' = Append(x, 0) /\\ y' = y",
    "Mark == Len(x) > 6 /\\ x' = x /\\ y' = 1",
    "Next == Push \\/ Mark",
    "Inv == x \\in Seq({0}) /\\ y = 0",
  ];
  const answer = await check(lines, { onDraft: (draft) => drafts.push(draft) });
  expect(statuses(answer)).toMatchObject({
    "Inv /\\ Push => Inv.2'": "proved",
    "Inv /\\ Mark => Inv.1'": "proved",
    "Inv /\\ Mark => Inv.2'": "undecided",
  });
  expect(new Set([answer, ...drafts].map(({ verdict }) => verdict.kind))).toEqual(new Set(["unknown"]));

  const stop = new AbortController();
  const onDraft = (draft: Checked): void => {
    if (statuses(draft)["Inv /\\ Push => Inv.2'"] === "bounded") stop.abort();
  };
  const stopped = await check(lines, { onDraft, signal: stop.signal });
  expect(stopped.verdict).toMatchObject({ kind: "unknown", reason: "interrupted" });
  expect(statuses(stopped)).toMatchObject({ "Init => Inv.1": "proved", "Inv /\\ Push => Inv.2'": "bounded" });
});

test("the search for larger counterexamples skips the steps that are proved", async () => {
  const phases: (string | undefined)[] = [];
  const lines = [
    "Init == x = <<>> /\\ y = 0",
    "Push == x' = Append(x, y) /\\ y' = y + 1",
    "Reset == Len(x) > 2 /\\ y > 99 /\\ x' = x /\\ y' = 0",
    "Next == Push \\/ Reset",
    "Inv == x \\in Seq(Nat) /\\ y \\in Nat /\\ \\A i \\in DOMAIN x : x[i] < y",
  ];
  // only Z3 finds a counterexample with such a large integer
  const answer = await check(lines, { onProgress: ({ phase, solver }) => solver === "z3-wasm" && phases.push(phase) });
  expect(statuses(answer)).toMatchObject({ "Inv /\\ Push => Inv.3'": "proved", "Inv /\\ Reset => Inv.3'": "failed" });
  // it is queried at the smallest size only; a phase begins with the count of decided obligations
  expect(phases.filter((phase) => phase?.endsWith("Inv /\\ Push => Inv.3'"))).toHaveLength(1);
});

test("a search for further counterexamples that runs out of work leaves no undecided obligation", async () => {
  const lines = [
    "Init == x = <<>> /\\ y = 0",
    "Push == x' = Append(x, 1) /\\ y' = 1",
    "Divide == Len(x) > 1 /\\ x' = x /\\ y' = 1 \\div x[2]",
    "Next == Push \\/ Divide",
    "Inv == x \\in Seq({0, 1}) /\\ y = 0",
  ];
  // only the search with two elements has an obligation for Divide
  const answer = await check(lines, {
    onProgress: ({ phase }) => {
      if (phase?.includes("Divide") === true) spend(tuning.integerProofs.furtherSearch * ticksPerSecond);
    },
  });
  expect(statuses(answer)).toMatchObject({ "Inv /\\ Push => Inv.1'": "bounded", "Inv /\\ Push => Inv.2'": "failed" });
  expect(Object.values(statuses(answer))).not.toContain("undecided");
});
