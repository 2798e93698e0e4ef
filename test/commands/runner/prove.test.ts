// `prove` around its provers: errors come first, candidates have a budget, steps are shared, and partial proofs count.
import { beforeEach, describe, expect, onTestFinished, test, vi } from "vitest";
import { type Checked, check, type Model, type ProveOptions, prove, toJson, toText } from "../../../src/index.ts";
import { begin } from "../../../src/commands/task/run.ts";
import { pose } from "../../../src/frontend/model/index.ts";
import { proofModule } from "../../../src/proofs/inference/proof-module.ts";
import { certifyChecks } from "../../../src/proofs/certify.ts";
import { engineOptions } from "../../../src/proofs/task.ts";
import { StepStore } from "../../../src/proofs/induction/step-store.ts";
import { workwatch } from "../../../src/runtime/index.ts";
import { withTuning } from "../../override-tuning.ts";
import { withoutGeneralizing } from "../../proofs/without-generalizing.ts";
import { modelOfLines } from "../../soundness/model-of-lines.ts";

beforeEach(withoutGeneralizing);

const modelOf = (lines: readonly string[], checks: string, files = {}): Model =>
  modelOfLines(lines, `INIT Init NEXT Next ${checks}`, files);

const statuses = ({ obligations = [] }: Checked): Record<string, string> =>
  Object.fromEntries(obligations.map(({ name, result }) => [name, result.status]));

const textOf = (answer: Checked): string => toText(answer, { color: false, width: 100 });

async function measured(model: Model, options: ProveOptions): Promise<Checked & { readonly work: number }> {
  const worked = workwatch();
  return { ...(await prove(model, { workers: 1, ...options })), work: worked() };
}

describe("errors come first", () => {
  const auction = (cheap: string): readonly string[] => [
    "VARIABLES bids, price",
    "Bid == [amount : 1..20, lot : 1..20]",
    "Init == bids = {} /\\ price = 0",
    "Place(b) == bids' = bids \\union {b} /\\ UNCHANGED price",
    "Close == \\E b \\in bids : (\\A c \\in bids : c.amount * c.lot <= b.amount * b.lot) /\\ price' = b.amount /\\ UNCHANGED bids",
    "Next == (\\E b \\in Bid : Place(b)) \\/ Close",
    `Cheap == ${cheap}`,
  ];

  test("a sampled violation ends the run before any prover starts", async () => {
    const { verdict, depth, work } = await measured(modelOf(auction("price < 10"), "INVARIANT Cheap"), {});
    expect([verdict.kind, depth]).toEqual(["violated", 2]);
    expect(work).toBeLessThan(3);
  });

  test.each([1, 2])("the searches find one that no sample has, with %i workers", async (workers) => {
    const model = modelOf(auction("~(price = 17 /\\ bids = {[amount |-> 17, lot |-> 3]})"), "INVARIANT Cheap");
    const delays = ["houdini", "mining", "inductive", "samples"].map((name) => [`prove.strategies.${name}.delay`, 1e6]);
    const tuned = { ...Object.fromEntries(delays), "prove.strategies.ic3.delay": 1e6 };
    const { verdict, depth, engine } = await withTuning(tuned, () => prove(model, { workers }));
    expect([verdict.kind, depth]).toEqual(["violated", 2]);
    expect(engine).not.toBe("ic3");
  });

  const counter = ["VARIABLE x", "Init == x = 0", "Next == x < 5 /\\ x' = x + 1", "Low == x < 4", "Cut == x < 3"];
  test.each([
    ["INVARIANT Low", "violated"],
    ["", "deadlock"],
    ["INVARIANT Low CONSTRAINT Cut", "proved"],
    ["INVARIANT Cut CONSTRAINT Cut", "violated"],
    ["CHECK_DEADLOCK FALSE", "proved"],
  ])("a complete trial is no proof, and keeps to the model: %s", async (checks, kind) => {
    expect((await prove(modelOf(counter, checks), { workers: 1 })).verdict.kind).toBe(kind);
  });

  test.each([
    ["ASSUME 1 > 2", "Low", "assumption"],
    ["Defined == <<TRUE>>[x + 1]", "Defined Low", "evaluation-error"],
  ])("a violation does not hide an earlier error: %s", async (line, invariants, kind) => {
    const model = modelOf([...counter, line], `INVARIANTS ${invariants}`);
    for (const trial of [0.03, 0.0003]) {
      const { verdict } = await withTuning({ "prove.errors.trial": trial }, () => prove(model, { workers: 1 }));
      expect(verdict.kind).toBe(kind);
    }
  });

  test("the sample of the strategy lemmas ends the run too", async () => {
    const lines = ["VARIABLE x", "Init == x = 0", "Next == x' = x + 1", "Low == x < 50"];
    const { verdict } = await prove(modelOf(lines, "INVARIANT Low"), { strategies: ["lemmas"], workers: 1 });
    expect(verdict.kind === "violated" && verdict.trace.states.at(-1)?.values).toEqual([50]);
  });
});

const booking = (...more: readonly string[]): readonly string[] => [
  "VARIABLES offered, booked, paid",
  "Slot == 1..24",
  "Init == offered = {} /\\ booked = {} /\\ paid = {}",
  "Offer(s) == offered' = offered \\union {s} /\\ UNCHANGED <<booked, paid>>",
  "Book(s) == s \\in offered /\\ booked' = booked \\union {s} /\\ UNCHANGED <<offered, paid>>",
  "Pay(s) == s \\in booked /\\ paid' = paid \\union {s} /\\ UNCHANGED <<offered, booked>>",
  "Next == \\E s \\in Slot : Offer(s) \\/ Book(s) \\/ Pay(s)",
  "TypeOK == offered \\subseteq Slot /\\ booked \\subseteq Slot /\\ paid \\subseteq Slot",
  "Safe == paid \\subseteq offered",
  ...more,
];

describe("a candidate has a budget", () => {
  const houdini = { strategies: ["houdini"] } as const;
  const lemma = "Lemma == booked \\subseteq offered";

  test.each([
    ["true", "\\A a, b, c, d, e \\in paid : a + b + c + d + e > 0"],
    ["false", "\\A a, b, c, d, e \\in offered : a + b + c + d + e < 0"],
    ["a second type", "paid \\in {S \\in SUBSET Slot : \\A a, b, c, d, e \\in S : a + b + c + d + e > 0}"],
    ["costly in the initial state", "\\A S \\in SUBSET (1..20) : ENABLED (paid' = S \\union paid)"],
  ])("an unused predicate that is %s costs little", async (_, unused) => {
    const { verdict, work } = await measured(modelOf(booking(lemma, `Unused == ${unused}`), "INVARIANT Safe"), houdini);
    expect(verdict.kind).toBe("proved");
    expect(work).toBeLessThan(2);
  });

  test("many costly conjuncts cost little more than one", async () => {
    const costly = (n: number): string => `(\\A S \\in SUBSET (1..13) : ENABLED (paid' = <<S, ${n}>>))`;
    const unused = `Unused == ${[1, 2, 3, 4, 5, 6, 7, 8].map(costly).join(" /\\ ")}`;
    const { verdict, work } = await measured(modelOf(booking(lemma, unused), "INVARIANT Safe"), houdini);
    expect(verdict.kind).toBe("proved");
    expect(work).toBeLessThan(1);
  });

  test("it costs little also if a variable has no type", async () => {
    const lines = booking("Unused == \\A a, b, c, d, e \\in paid : a + b + c + d + e > 0").map((line) =>
      line.replace("offered \\subseteq Slot /\\ ", "").replace("paid \\subseteq offered", "paid \\subseteq booked"),
    );
    const { verdict, work } = await measured(modelOf(lines, "INVARIANT Safe"), houdini);
    expect(verdict).toMatchObject({ detail: expect.stringContaining("does not constrain offered") });
    expect(work).toBeLessThan(2);
  });

  test("a note names a dropped candidate, and --lemma lifts its limit", async () => {
    const model = modelOf(booking("Lemma == \\A a, b \\in booked : {a, b} \\subseteq offered"), "INVARIANT Safe");
    const run = async (lemmas: readonly string[]): Promise<string> => {
      const notes: string[] = [];
      const { engine } = await prove(model, { ...houdini, lemmas, workers: 1, onNote: (text) => notes.push(text) });
      return `${engine}: ${notes.filter((note) => note.startsWith("Skipped"))}`;
    };
    await withTuning({ "prove.candidate.perState": 0.001, "prove.candidate.perStep": 0.1 }, async () => {
      expect(await run([])).toMatch(/^(?!houdini).*costly to encode: Lemma\./);
      expect(await run(["Lemma"])).toBe("houdini: ");
    });
  });
});

describe("the provers of a thread share a step", () => {
  /** Returns the steps that each store lends from now on. */
  function watchStores(): () => readonly (readonly unknown[])[] {
    onTestFinished(() => void vi.restoreAllMocks());
    const { mock } = vi.spyOn(StepStore.prototype, "borrow");
    const lentBy = (store: unknown): readonly unknown[] =>
      mock.results.filter(({ type }, i) => type === "return" && mock.contexts[i] === store).map(({ value }) => value);
    return () => [...new Set(mock.contexts)].map(lentBy);
  }

  test("lemmas proves the stated types over Houdini's step, which no validation borrows", async () => {
    const stores = watchStores();
    const tuned = {
      "prove.strategies.lemmas.delay": 0,
      "prove.strategies.houdini.delay": 0,
      "prove.strategies.houdini.weight": 0.01,
    };
    const model = modelOf(booking(), "INVARIANT Safe");
    const answer = await withTuning(tuned, () => prove(model, { strategies: ["houdini", "lemmas"], workers: 1 }));
    expect(answer.details.certificate?.text).toContain("/\\ TypeOK");
    const [shared, ...validations] = stores();
    expect([answer.engine, shared.length > 1, new Set(shared).size]).toEqual(["lemmas", true, 1]);
    expect(validations.flat()).not.toContain(shared[0]);
  });

  test.each([
    ["lemmas", ""],
    ["houdini", "TypeOK == x \\in {n \\in 0..9 : n < 4}"],
  ] as const)("%s needs no plain type: %s", async (strategy, type) => {
    const model = modelOf(["VARIABLE x", "Init == x = 0", "Next == x' = (x + 1) % 4", type], "");
    expect((await prove(model, { strategies: [strategy], workers: 1 })).verdict.kind).toBe("proved");
  });

  test("a stated type that is not an invariant gives way to inferred ones", async () => {
    const lines = booking().map((line) => line.replace("paid \\subseteq Slot", "paid \\subseteq 1..23"));
    const { verdict, details } = await prove(modelOf(lines, "INVARIANT Safe"), { strategies: ["lemmas"], workers: 1 });
    expect([verdict.kind, details.certificate?.text.includes("1..23")]).toEqual(["proved", false]);
  });

  test("an encoding that outlasts its turn starts again with a longer one", async () => {
    const model = modelOf(
      booking("Lemma == booked \\subseteq offered").map((line) =>
        line.replace("Offer(s) ==", "Offer(s) == (\\A a, b, c \\in paid : a + b + c # s) /\\"),
      ),
      "INVARIANT Safe",
    );
    const verdictWith = async (max: number): Promise<string> => {
      const tuned = { "prove.encodingTurn.first": 0.001, "prove.encodingTurn.max": max };
      return (await withTuning(tuned, () => prove(model, { strategies: ["houdini"], workers: 1 }))).verdict.kind;
    };
    expect([await verdictWith(0.002), await verdictWith(40)]).toEqual(["unknown", "proved"]);
  });

  test("IC3 starts again too, and mining gives up", async () => {
    const step = "Next == Cardinality({<<a, b>> \\in (1..40) \\X (1..40) : a + b > x}) > 0 /\\ x' = (x + 1) % 8";
    const model = modelOf(["VARIABLE x", "Init == x = 0", step, "Low == x < 9"], "INVARIANT Low");
    const phases: (string | undefined)[] = [];
    const run = (strategy: "ic3" | "mining"): Promise<Checked> =>
      withTuning({ "prove.encodingTurn.first": 0.001 }, () =>
        prove(model, { strategies: [strategy], workers: 1, onProgress: ({ phase }) => phases.push(phase) }),
      );
    expect([(await run("ic3")).verdict.kind, phases.includes("encoding a costly step")]).toEqual(["proved", true]);
    expect((await run("mining")).verdict).toMatchObject({ detail: "one step is too costly to encode" });
  });
});

describe("an unfinished run reports what it has proved", () => {
  /** `Hard` holds because x stays even, which the spec does not say. The sets are too large for a search. */
  const spec = (...more: readonly string[]): readonly string[] => [
    "VARIABLES x, y",
    "Init == x = 0 /\\ y = 0",
    "Step == x' = (x + 2) % 100000 /\\ y' = 0",
    "TypeOK == x \\in 0..99999 /\\ y \\in 0..1",
    "Positive == x >= 0",
    "Hard == x # 77777",
    ...(more.length > 0 ? more : ["Next == Step"]),
  ];
  /** Ends the run once Houdini has reported. */
  function partial(model: Model): Promise<Checked> {
    const stop = new AbortController();
    const onDraft = ({ details }: Checked): void => (details.learned === undefined ? undefined : stop.abort());
    return prove(model, { strategies: ["houdini"], workers: 1, signal: stop.signal, onDraft });
  }

  test("each implied check is proved, and the verdict stays unknown", async () => {
    const answer = await partial(modelOf(spec(), "INVARIANTS TypeOK Positive Hard"));
    expect(answer.verdict.kind).toBe("unknown");
    expect(statuses(answer)).toMatchObject({ TypeOK: "proved", Positive: "proved", "no deadlock": "proved" });
    expect(statuses(answer).Hard).not.toBe("proved");
    expect(toJson(answer)).toMatchObject({
      learned: { blocked: { property: "Hard", before: { x: "77775", y: "0" } } },
    });
    expect(textOf(answer)).toMatch(/Step violates Hard\n.*\n\nState 1: <Assumed state>\n/);
    expect(textOf(answer)).toContain(
      "add Learned to the spec: talus induct Spec.tla --inv Learned,TypeOK,Positive,Hard\n",
    );
  });

  test("behind an INSTANCE too", async () => {
    const files = { "Inner.tla": ["---- MODULE Inner ----", "EXTENDS Integers", ...spec(), "===="].join("\n") };
    const lines = ["VARIABLES a, b", "I == INSTANCE Inner WITH x <- a, y <- b", "Init == I!Init  Next == I!Next"];
    const model = modelOf([...lines, "Types == I!TypeOK  Hard == I!Hard"], "INVARIANTS Types Hard", files);
    expect(statuses(await partial(model)).Types).toBe("proved");
  });

  test("deadlock freedom stays open if the invariant admits a deadlock", async () => {
    const answer = await partial(modelOf(spec("Next == x # 33333 /\\ Step"), "INVARIANT TypeOK"));
    expect([statuses(answer).TypeOK, statuses(answer)["no deadlock"] === "proved"]).toEqual(["proved", false]);
    expect(textOf(answer)).toMatch(/no action is enabled[^]*x = 33333[^]*talus prove Spec.tla --lemma LEMMA/);
  });

  test("the report keeps to the predicate that chooses the constants", async () => {
    const lines = [
      "CONSTANT N VARIABLE x",
      "CInit == N \\in 5..6",
      "Init == x = 0",
      "Next == x' = IF x < N THEN x + 1 ELSE 0",
      "TypeOK == N \\in 1..9 /\\ x \\in 0..9",
      "Safe == x <= 6",
    ];
    const model = modelOfLines(lines, "INIT Init NEXT Next INVARIANT Safe", {}, { constantInit: "CInit" });
    expect((await prove(model, { strategies: ["houdini"], workers: 1 })).verdict.kind).toBe("proved");
  });

  test("a property []P is not offered to induct", async () => {
    const answer = await partial(modelOf(spec("Next == Step", "Always == [](x # 77777)"), "PROPERTY Always"));
    expect(textOf(answer)).toContain("talus prove Spec.tla --lemma LEMMA");
  });

  test("nothing is proved if Next may fail to evaluate", async () => {
    const answer = await partial(modelOf(spec('Next == Assert(x # 33333, "odd") /\\ Step'), "INVARIANTS TypeOK Hard"));
    expect(Object.values(statuses(answer))).not.toContain("proved");
    expect(answer.details.learned?.blocked).toMatchObject({ property: "Next", before: { x: "33333" } });
  });

  test("an invariant that a step outside the ACTION_CONSTRAINT violates is not proved", async () => {
    const lines = spec("Next == Step \\/ (x = 50000 /\\ x' = -1 /\\ y' = 0)", "Allowed == x' >= 0");
    const answer = await partial(modelOf(lines, "INVARIANTS Positive Hard ACTION_CONSTRAINT Allowed"));
    expect(answer.details.learned?.conjuncts).toContain("TypeOK");
    expect(statuses(answer).Positive).not.toBe("proved");
  });

  test.each([
    ["x >= 0", true],
    ["x # 77777", false],
    ["Hard", false],
  ])("the validation of TypeOK finds the check %s under any name: %s", async (name, isImplied) => {
    const invariants = ["x # 77777", "Hard", "x >= 0"];
    const model = modelOfLines(spec(), "INIT Init NEXT Next", {}, { invariants });
    const { problem } = pose(model);
    if (problem === null) return expect.unreachable();
    const { given, certificate } = proofModule(model, problem, ["TypeOK"]);
    const options = engineOptions({ model, problem, options: {}, run: begin({ crossCheck: false }) });
    const covered = await certifyChecks(problem, certificate([given[0].expr]), [name], options);
    expect(covered?.[0].obligations).toEqual(isImplied ? [{ kind: "invariant", name }] : undefined);
  });

  test("without an invariant, each strategy names its obstacle", async () => {
    const next =
      "Next == (\\A a, b, c, d, e \\in s : a + b + c + d >= e - 20) /\\ \\E n \\in 0..20 : s' = s \\union {n}";
    const lines = ["VARIABLE s", "Init == s = {}", next, "Inv == -1 \\notin s"];
    const answer = await withTuning({ "lemmas.encoding": 0.001 }, () =>
      prove(modelOf(lines, "INVARIANT Inv"), { strategies: ["houdini", "lemmas"], workers: 1 }),
    );
    expect(toJson(answer)).toMatchObject({ obstacles: [{ strategy: "houdini" }, { strategy: "lemmas" }] });
    expect(textOf(answer)).toMatch(
      /houdini +\S.* does not constrain s.*\n +lemmas +one step is too costly to encode\n/,
    );
  });

  test("check has the same rows", async () => {
    const options = {
      engines: ["bounded", "proof"],
      strategies: ["houdini", "inductive"],
      length: 3,
      workers: 1,
    } as const;
    const answer = await withTuning({ "policy.grace.short.min": 4 }, () =>
      check(modelOf(spec(), "INVARIANTS TypeOK Hard"), options),
    );
    expect([answer.verdict, statuses(answer)]).toMatchObject([
      { kind: "holds", complete: false },
      { TypeOK: "proved", Hard: "holds" },
    ]);
  });
});

describe("Init assumes the invariants", () => {
  const ids = (next: string): readonly string[] => [
    "VARIABLES issued, fresh",
    "Issue == issued' = issued \\union {fresh} /\\ fresh' = fresh + 1",
    `Next == ${next}`,
    "Below == \\A i \\in issued : i < fresh",
    "Ind == issued \\in SUBSET Int /\\ fresh \\in Int /\\ Below",
    "Init == Ind",
  ];
  const run = (model: Model): Promise<Checked> => check(model, { workers: 2, length: 1 });

  test.each(["Ind", "Below"])("check proves %s over infinitely many initial states", async (name) => {
    const answer = await run(modelOf(ids("Issue"), `INVARIANT ${name}`));
    expect([answer.engine, statuses(answer)]).toEqual(["induction", { [name]: "proved", "no deadlock": "proved" }]);
  });

  test.each([
    ["fresh # 7 /\\ Issue", "deadlock"],
    ["<<TRUE>>[IF fresh = 7 THEN 2 ELSE 1] /\\ Issue", "evaluation-error"],
    ["Issue \\/ (fresh' = fresh - 1 /\\ UNCHANGED issued)", "violated"],
  ])("with the step %s, the verdict is %s", async (next, kind) => {
    const { verdict } = await run(modelOf(ids(next), "INVARIANT Ind"));
    expect([verdict.kind, "trace" in verdict && verdict.trace.hypothesis]).toEqual([kind, undefined]);
  });

  test("a counterexample to induction that Init does not reach is not reported", async () => {
    const lines = ["VARIABLE x", "Inv == x \\in 0..9 /\\ x # 5", "Init == x = 0 /\\ Inv", "Next == x' = (x + 2) % 10"];
    expect(statuses(await prove(modelOf(lines, "INVARIANT Inv"), { workers: 1 })).Inv).toBe("proved");
  });

  test("an invariant that happens to be in Init still gets the spec's types", async () => {
    const lines = ["VARIABLES x, n", "Init == x = 0 /\\ n = 0", "Next == n' = (n + 1) % 4 /\\ x' = x", "Zero == x = 0"];
    const model = modelOf([...lines, "TypeOK == n \\in 0..3"], "INVARIANT Zero");
    expect((await prove(model, { strategies: ["inductive"], workers: 1 })).verdict.kind).toBe("proved");
  });

  test("an Init without a known state is not proved", async () => {
    const lines = ids("Issue").map((line) => line.replace("Init == Ind", "Init == Ind /\\ fresh \\in issued"));
    const { verdict } = await prove(modelOf(lines, "INVARIANT Ind"), { strategies: ["inductive"], workers: 1 });
    expect(verdict.kind).toBe("unknown");
  });

  test("a deadlock leaves the proof of the invariants", async () => {
    const model = modelOf(ids("fresh # 7 /\\ Issue"), "INVARIANT Ind");
    const found = statuses(await prove(model, { strategies: ["inductive"], workers: 1 }));
    expect(found).toEqual({ Ind: "proved", "no deadlock": "unchecked" });
  });
});
