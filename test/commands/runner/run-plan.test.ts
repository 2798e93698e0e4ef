// The runner with the real stages of `check` and a real engine, but with a fake clock.
import { afterEach, expect, test, vi } from "vitest";
import { type Checked, exitCodeOf } from "../../../src/commands/answer/index.ts";
import { hintsInMemory } from "../../../src/commands/api/hint-stores.ts";
import type { Model } from "../../../src/frontend/model/index.ts";
import { errorsOf } from "../../../src/commands/portfolio/further-errors.ts";
import { loadStrategy, strategies } from "../../../src/commands/portfolio/strategies.ts";
import { toText } from "../../../src/commands/report/index.ts";
import { plans } from "../../../src/commands/runner/plans.ts";
import { runRow } from "../../../src/commands/runner/run-alone.ts";
import { runPlan } from "../../../src/commands/runner/run-plan.ts";
import { softLimitOf } from "../../../src/commands/runner/soft-limit.ts";
import type { Search } from "../../../src/commands/runner/stage.ts";
import { Budget, workwatch } from "../../../src/runtime/index.ts";
import { observeWork } from "../../../src/runtime/work.ts";
import type { Options } from "../../../src/commands/task/options.ts";
import { modelOf } from "../../frontend/model/project.ts";
import { translated, withoutChecksums } from "../../frontend/pluscal/translated.ts";
import { withTuning } from "../../override-tuning.ts";

const ring = withoutChecksums(
  translated(`---- MODULE M ----
EXTENDS Integers
(* --algorithm ring { variable x = 0; { a: while (TRUE) { x := (x + 1) % 3 } } } *)
Inv == x = 9 => x > 0
Low == x < 1
Three == x < 3
Defined == <<TRUE, TRUE>>[x + 1] \\/ x = 2
====`),
);
/** Its translation has a fourth state. */
const edited = ring.replace(/(?<=x' = .*)% 3/, "% 4");

const read = (text: string, invariants: string) =>
  modelOf({ "M.tla": text, "M.cfg": `SPECIFICATION Spec CHECK_DEADLOCK FALSE INVARIANTS ${invariants}` });

/** Makes the model look like a translation of Quint whose folds have further orders. */
function withFolds(model: Model): Model {
  const omissions = [{ reason: "translation", detail: "a fold was checked in only one order" }] as const;
  const types = new Map();
  return { ...model, quint: { source: "m.qnt", types, names: new Map(), omissions, everyOrder: {} } };
}

const variants = {
  "one text": (invariants: string) => read(ring, invariants),
  "two texts": (invariants: string) => read(edited, invariants),
  folds: async (invariants: string) => withFolds(await read(ring, invariants)),
};

const switches: readonly Options[] = [
  { witnesses: ["x = 2"] },
  { coverage: true },
  { undefinedValues: "skip" },
  { explain: true },
];
const combinations = Array.from(
  { length: 2 ** switches.length },
  (_, bits): Options => Object.assign({}, ...switches.filter((_, i) => bits & (1 << i))),
);

const engine: Search = (model, options) =>
  runRow(strategies.bounded, model, { length: 4, crossCheck: false, ...options });

const run = (model: Model, options: Options, search = engine) =>
  withTuning({ "goals.witnesses.work": 0 }, () =>
    runPlan(plans.check, { name: "check", search, loadEngine: loadStrategy }, model, options),
  );

function fakeClock() {
  const clock = { seconds: 0 };
  vi.spyOn(performance, "now").mockImplementation(() => 1000 * clock.seconds);
  return clock;
}
afterEach(() => void vi.restoreAllMocks());

test.each(Object.entries(variants))(
  "with %s, the time limit is reported only after 90 percent of it",
  async (_, variant) => {
    const clock = fakeClock();
    const [defined, partial] = [await variant("Inv"), await variant("Inv Defined")];
    let timeouts = 0;
    for (const options of combinations) {
      // the search with this number never ends; with 0, all of them run until their limits
      for (let endless = 0, searches = 1; endless <= searches; endless++) {
        clock.seconds = searches = 0;
        const search: Search = (model, own) => {
          if (++searches !== endless && endless !== 0) return engine(model, own);
          clock.seconds += own.timeoutSeconds ?? Infinity;
          return engine(model, { ...own, timeoutSeconds: 0 });
        };
        const answer = await run(
          options.undefinedValues ? partial : defined,
          { ...options, timeoutSeconds: 100 },
          search,
        );
        const isTimeout = toText(answer, { color: false, width: 200 }).includes("time limit");
        const isHonest = clock.seconds < 100.1 && (!isTimeout || clock.seconds >= 90);
        expect(isHonest, JSON.stringify({ options, endless, clock })).toBe(true);
        timeouts += Number(isTimeout);
      }
    }
    expect(timeouts).toBeGreaterThan(combinations.length);
  },
);

test("`fit` does not report the end of the configured model's share as the time limit", async () => {
  const clock = fakeClock();
  const search: Search = (model, own) => {
    clock.seconds += own.timeoutSeconds ?? Infinity;
    return engine(model, { ...own, timeoutSeconds: 0 });
  };
  const answer = await run(await read(ring, "Inv"), { fit: true, timeoutSeconds: 100 }, search);
  expect(answer.verdict).toMatchObject({ kind: "unknown", detail: "the configured model did not finish" });
});

test("a witness is reached although the checks use up the time", async () => {
  const clock = fakeClock();
  const search: Search = (model, own) => {
    if (model.problem !== undefined) return engine(model, own);
    clock.seconds = 100;
    return engine(model, { ...own, timeoutSeconds: 0 });
  };
  const answer = await run(await read(ring, "Inv"), { witnesses: ["x = 2"], timeoutSeconds: 100 }, search);
  expect([exitCodeOf(answer), answer.details.witnesses?.[0].status]).toEqual([20, "reached"]);
});

test("hints that miss leave the search most of the time, and outlast its timeout", async () => {
  const options = { hints: hintsInMemory(), timeoutSeconds: 100 };
  const [failing, passing] = [await read(ring, "Low"), await read(ring, "Three")];
  await run(failing, options);
  // a machine so slow that the time limit ends the variations
  const clock = fakeClock();
  const worked = workwatch();
  const stopClock = observeWork(() => void (clock.seconds = 1000 * worked()));
  const given: number[] = [];
  const search: Search = (model, own) => {
    given.push(own.timeoutSeconds ?? Infinity);
    stopClock();
    clock.seconds += own.timeoutSeconds ?? Infinity;
    return engine(model, { ...own, timeoutSeconds: 0 });
  };
  const manyVariations = { "hints.variation.roundsPerStep": 480, "scheduler.slice": 0.002 };
  const answer = await withTuning(manyVariations, () => run(passing, options, search));
  expect(answer.verdict).toMatchObject({ kind: "unknown", reason: "timeout" });
  expect(answer.stats["hintSeconds"]).toBeGreaterThan(15);
  expect(given[0]).toBeGreaterThan(70);
  expect(clock.seconds).toBeGreaterThan(90);
  expect(clock.seconds).toBeLessThan(100.1);
  expect((await run(failing, options, search)).engine).toBe("hints");
});

test("hints keep a counterexample before the search returns, in case it is killed", async () => {
  const hints = hintsInMemory();
  let saved: string | null = null;
  const search: Search = async (model, own) => {
    const answer = await engine(model, {});
    own.onDraft?.(answer, Infinity);
    await new Promise(setImmediate);
    saved = hints.read();
    return answer;
  };
  const model = await read(ring, "Low");
  await run(model, { hints, onDraft: () => {} }, search);
  expect((await run(model, { hints: { ...hints, read: () => saved } })).engine).toBe("hints");
});

test("a soft limit ends a search only once it is due and has an answer", async () => {
  const model = await read(ring, "Inv");
  const [undecided, passed] = [await engine(model, { timeoutSeconds: 0 }), await engine(model, {})];
  const clock = fakeClock();
  const limit = softLimitOf(new Budget(), 50);
  const offers = [
    [10, passed],
    [60, undecided],
    [70, passed],
  ] as const;
  const ended = offers.map(([seconds, partial]) => {
    clock.seconds = seconds;
    limit.offer(partial);
    return limit.budget.signal.aborted;
  });
  limit.cancel();
  expect(ended).toEqual([false, false, true]);
});

const tracesOf = (answer: Checked) => [
  ...errorsOf(answer).map((error) => (error.kind === "violated" ? error.property : error.kind)),
  ...(answer.details.witnesses ?? []).filter(({ status }) => status === "reached").map(({ name }) => name),
];

/** Returns the claims of an answer that go beyond those of the uninterrupted run. */
function falseClaims(answer: Checked, whole: Checked) {
  const firstError = (name: string) =>
    (errorsOf(whole).find((one) => one.kind === "violated" && one.property === name)?.trace.states.length ?? Infinity) -
    1;
  return (answer.obligations ?? []).filter(({ name, result }) => {
    if (result.status === "holds") return result.depth >= firstError(name);
    const final = whole.obligations?.find((one) => one.name === name)?.result.status;
    return result.status !== "unchecked" && result.status !== final;
  });
}

test.each<[keyof typeof variants, string, Options]>([
  ["one text", "Inv", { witnesses: ["x = 1", "x = 7"], coverage: true }],
  ["one text", "Inv Low", { witnesses: ["x = 2"], keepGoing: true, explain: true, timeoutSeconds: 500 }],
  ["one text", "Low Defined", { undefinedValues: "skip", keepGoing: true }],
  ["two texts", "Three", { witnesses: ["x = 1"] }],
  ["two texts", "Low Three", { keepGoing: true }],
  ["folds", "Low Three", { keepGoing: true }],
])(
  "with %s and %s, an interruption at any event claims nothing more, and loses no trace",
  async (variant, names, options) => {
    const model = await variants[variant](names);
    const interruptedAt = async (last: number) => {
      const stop = new AbortController();
      const drafts: Checked[] = [];
      let events = 0;
      const onEvent = () => (++events === last ? stop.abort() : undefined);
      const onDraft = (draft: Checked) => drafts.push(draft) && onEvent();
      const answer = await run(model, {
        ...options,
        signal: stop.signal,
        onProgress: onEvent,
        onNote: onEvent,
        onDraft,
      });
      return { answer, drafts, events };
    };
    const { answer: whole, events } = await interruptedAt(Infinity);
    expect(events).toBeGreaterThan(3);
    for (let last = 1; last <= events; last++) {
      const { answer, drafts } = await interruptedAt(last);
      const all = [...drafts, answer];
      expect(all.flatMap((one) => falseClaims(one, whole))).toEqual([]);
      expect(all.map(exitCodeOf)).not.toContain(0);
      for (const [i, draft] of drafts.entries())
        expect(tracesOf(all[i + 1])).toEqual(expect.arrayContaining(tracesOf(draft)));
    }
  },
);
