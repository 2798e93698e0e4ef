import { afterEach, expect, test, vi } from "vitest";
import type { Checked } from "../../../src/commands/answer/index.ts";
import { check } from "../../../src/commands/api/check.ts";
import { Circuit } from "../../../src/engines/diagrams/circuit.ts";
import { ConcreteSteps } from "../../../src/engines/shared/states/concrete-steps.ts";
import { Saturation } from "../../../src/engines/diagrams/saturation.ts";
import { SymbolicState } from "../../../encodings/finite-domains/symbolic-state.ts";
import { diagrams } from "../../commands/portfolio/alone.ts";
import { toText } from "../../../src/commands/report/index.ts";
import { withTuning } from "../../override-tuning.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

afterEach(() => void vi.restoreAllMocks());

function outcomeOf({ verdict, stats }: Checked) {
  if (verdict.kind === "unknown") return `unknown: ${verdict.detail}`;
  if (verdict.kind === "holds") return `all ${stats.diagramStates} states`;
  const name = verdict.kind === "violated" ? verdict.property : verdict.kind;
  return "trace" in verdict ? `${name} after ${verdict.trace.states.length - 1}` : name;
}

/** Without walks, each new value must be found as a domain overflow. */
function withoutWalks() {
  vi.spyOn(ConcreteSteps.prototype, "widen").mockImplementation(function (this: ConcreteSteps, domains, from) {
    for (const state of from) for (const successor of this.expand(state, false).states) domains.add(successor);
    return null;
  });
}

const behaviour = "INIT Init NEXT Next";
const plain = `${behaviour} CHECK_DEADLOCK FALSE`;
const safety = `${plain} INVARIANT P`;
const counter = (next: string, definitions: string, config: string) =>
  modelOfLines(["VARIABLE x", "Init == x = 0", "Up == x < 3 /\\ x' = x + 1", `Next == ${next}`, definitions], config);

// Columns: the case, Next, further definitions, the configuration, and a part of the expected outcome.
test.each([
  ["a true invariant", "Up", "P == x < 4", safety, "all 4 states"],
  ["a false invariant", "Up", "P == x # 3", safety, "P after 3"],
  ["an initial state", "Up", "P == x # 0", safety, "P after 0"],
  ["a property of initial states", "Up", "P == x = 1", `${plain} PROPERTY P`, "P after 0"],
  ["an action property", "Up", "P == [][x' # 2]_x", `${plain} PROPERTY P`, "P after 2"],
  ["a deadlock", "Up", "", behaviour, "deadlock after 3"],
  ["a deadlock in the only state", "FALSE /\\ Up", "", behaviour, "deadlock after 0"],
  ["a single state", "x' = x", "", behaviour, "all 1 states"],
  [
    "a deadlock for every choice",
    "\\E s \\in SUBSET (0..2) : x \\in s /\\ x' = x + 1",
    "",
    behaviour,
    "deadlock after 3",
  ],
  ["no deadlock for one choice", "\\E s \\in SUBSET (0..1) : s = {x} /\\ x' = 1 - x", "", behaviour, "all 2 states"],
  ["no deadlock at a constraint", "Up", "C == x < 3", `${behaviour} CONSTRAINT C`, "all 3 states"],
  ["a state outside a constraint", "Up", "P == x # 2 C == x # 2", `${safety} CONSTRAINT C`, "P after 2"],
  ["no state beyond a constraint", "Up", "P == x # 3 C == x # 2", `${safety} CONSTRAINT C`, "all 2 states"],
  ["a step outside a constraint", "Up", "P == x # 2 C == x' # 2", `${safety} ACTION_CONSTRAINT C`, "P after 2"],
  ["a failing constraint", "Up", "C == 2 \\div (2 - x) > 0", `${plain} CONSTRAINT C`, "error after 2"],
  [
    "a constraint after a false one",
    "Up",
    "C == x < 2 D == 2 \\div (2 - x) > 0",
    `${plain} CONSTRAINTS C D`,
    "all 2 states",
  ],
  ["a failing invariant", "Up", "P == 1 \\div (2 - x) < 9", safety, "error after 2"],
  ["a failing action", "Up \\/ x' = 0 \\div (2 - x)", "", plain, "error after 2"],
  ["an assertion", 'Up /\\ Assert(x < 2, "no")', "", plain, "assert after 2"],
  ["an unassigned variable", "Up \\/ x = 2", "", plain, "error after 2"],
  ["a false assumption", "Up", "ASSUME FALSE", plain, "assumption"],
  ["a state that a VIEW hides", "Up", "P == x # 3 V == 0", `${safety} VIEW V`, "P after 3"],
  ["a temporal property", "Up", "P == <>(x = 9)", `${plain} PROPERTY P`, "P after 0"],
  ["a failing VIEW", "Up", "V == 1 \\div (2 - x)", `${plain} VIEW V`, "evaluation-error after 2"],
  [
    "a VIEW that fails only outside a constraint",
    "Up",
    "V == 1 \\div (2 - x) C == x < 2",
    `${plain} VIEW V CONSTRAINT C`,
    "all 2 states",
  ],
  ["a VIEW of the level", "Up", 'V == <<x, TLCGet("level")>>', `${plain} VIEW V`, "all 4 states"],
  ["a VIEW of a register", "Up", "V == <<x, TLCGet(3)>>", `${plain} VIEW V`, "unknown: decision diagrams cannot show"],
  ["a VIEW that fails on the level", "Up", 'V == TLCGet("level") \\div 0', `${plain} VIEW V`, "unknown"],
  ["a malformed SYMMETRY", "Up", "S == {1}", `${plain} SYMMETRY S`, "error"],
  ["a postcondition", "Up", "P == FALSE", `${plain} POSTCONDITION P`, "unknown: P was not checked"],
  ["the level", "x' = x", 'P == TLCGet("level") < 5', safety, "unknown: decision diagrams do not support"],
  ["an unbounded variable", "x' \\in x..x + 50", "", plain, "unknown: x has too many values"],
  ["an infinite choice", "x' \\in Nat", "", plain, "unknown"],
])("diagrams on %s", async (_, next, definitions, config, expected) => {
  withoutWalks();
  expect(outcomeOf(await diagrams(counter(next, definitions, config), {}))).toContain(expected);
});

test.each([
  ["{Cardinality(x)}", "Cardinality(x) < 3", /P after 3/],
  ["{x}", "TRUE", /x has too many values/],
  ["1..1900", "1 \\notin x", /P after 1|too deep/],
])("walks that add %s to a set end", async (added, invariant, expected) => {
  const lines = ["VARIABLE x", "Init == x = {}", `Next == x' = x \\cup (${added})`, `P == ${invariant}`];
  expect(outcomeOf(await diagrams(modelOfLines(lines, safety), {}))).toMatch(expected);
});

// The third value lies outside the domains of the first two.
test.each([
  ["a scalar", "1, 2, 3"],
  ["a kind", "1, 2, {}"],
  ["a scalar after records", "[a |-> 1], [a |-> 2], 0"],
  ["a function after sets", "{1}, {}, <<>>"],
  ["an element", "{1}, {}, {2}"],
  ["a missing element", "{1}, {1, 2}, {2}"],
  ["a missing field of an optional record", "0, [a |-> 1, b |-> 1], [a |-> 1]"],
  ["a length", "<<>>, <<1>>, <<1, 1>>"],
  ["a gap in a sequence", "<<>>, <<1, 1>>, 2 :> 1"],
  ["a nested value", "<<{<<1>>}>>, <<>>, <<{<<2>>}>>"],
])("a domain overflow by %s is noticed", async (_, values) => {
  withoutWalks();
  const next = "Next == y' = 1 - y /\\ x' = V[IF y = 0 THEN 2 ELSE 3]";
  const model = modelOfLines(["VARIABLES x, y", `V == <<${values}>>`, "Init == x = V[1] /\\ y = 0", next], plain);
  expect(outcomeOf(await diagrams(model, {}))).toBe("all 3 states");
});

test("a function with a gap is not taken for a sequence", async () => {
  withoutWalks();
  const lines = ["VARIABLE x", "Init == x \\in {<<>>, <<1, 1>>}", "Next == x' = IF x = <<>> THEN <<1>> ELSE x"];
  const gap = ["Step == Next \\/ (x = <<1>> /\\ x' = 2 :> 1)", "P == Len(x) < 9"];
  const model = modelOfLines([...lines, ...gap], "INIT Init NEXT Step INVARIANT P");
  expect(outcomeOf(await diagrams(model, {}))).toBe("evaluation-error after 2");
});

const dials = (count: number, invariant: string) => {
  const body = "CONSTANT N VARIABLE d LOCAL Turn(i) == d' = [d EXCEPT ![i] = (@ + 1) % 10]";
  const module = `---- MODULE Dials ----\nEXTENDS Naturals\n${body}\nStep == \\E i \\in 1..N : Turn(i)\n====`;
  const lines = ["CONSTANT Size VARIABLE x", `Many == ${count}`, "D == INSTANCE Dials WITH d <- x, N <- Size"];
  const rest = ["Init == x = [i \\in 1..Size |-> 0]", "Never == x[1] = 10 /\\ x' = x", "Next == D!Step \\/ Never"];
  const config = `${behaviour} INVARIANT P CONSTANT Size <- Many`;
  return modelOfLines([...lines, ...rest, `P == ${invariant}`], config, { "Dials.tla": module });
};

test.each([
  [["diagrams"], 1, "Reachable states: 1.00e20, in a decision diagram of 21 nodes."],
  [["bounded", "explore", "diagrams"], 8, "decision diagrams  all 1.00e20 reachable states"],
] as const)("%j finish a model that cannot be enumerated", async (engines, workers, line) => {
  const answer = await check(dials(20, "x[1] < 10"), { engines, workers });
  expect(toText(answer, { color: false, width: 120, verbose: true })).toContain(line);
  expect(answer.warnings.map(({ code }) => code)).toEqual(["W603"]);
});

test("an error in one of a trillion states gets a trace, and beyond --length a warning", async () => {
  const model = dials(12, "\\E i \\in 1..Size : x[i] # 3");
  expect(outcomeOf(await check(model, { engines: ["diagrams"] }))).toBe("P after 36");
  const { verdict, warnings } = await check(model, { engines: ["diagrams"], length: 2 });
  expect(verdict).toMatchObject({ kind: "holds", depth: 2, complete: false });
  expect(warnings.map(({ code }) => code)).toContain("W731");
});

test("the limits of memory and work give unknown", async () => {
  const model = dials(20, "TRUE");
  expect((await diagrams(model, { memoryMegabytes: 0.05 })).verdict).toMatchObject({ reason: "memory" });
  const short = await withTuning({ "diagrams.maxEncoding": 1, "diagrams.maxWork": 1 }, () =>
    diagrams(dials(900, "TRUE"), {}),
  );
  expect(outcomeOf(short)).toContain("gave up");
});

test.each([
  ["not closed", () => vi.spyOn(Saturation.prototype, "run").mockImplementation((root) => root), "closed under"],
  ["blind to errors", () => vi.spyOn(Circuit.prototype, "errors", "get").mockReturnValue([]), "the diagram misses"],
  [
    "of a wrong relation",
    () => vi.spyOn(SymbolicState.prototype, "updateTo").mockReturnValue({ writes: new Map(), overflows: [] }),
    "misses a state",
  ],
])("a diagram that is %s is no success", async (_, plant, message) => {
  plant();
  await expect(diagrams(counter("Up", "P == x # 3", safety), {})).rejects.toThrow(message);
});

test.each([
  ["diagrams.maxSlots", "too many values"],
  ["diagrams.maxEnumerated", "too many initial states or successors"],
])("a time limit raises %s", async (name, reason) => {
  const outcome = async (timeoutSeconds?: number): Promise<string> =>
    outcomeOf(await withTuning({ [name]: 2 }, () => diagrams(dials(4, "TRUE"), { timeoutSeconds })));
  expect(await outcome()).toContain(reason);
  expect(await outcome(600)).toBe("all 10000 states");
});
