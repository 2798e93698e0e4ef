import { type Artefact, type Comparison, type Point, tlcParty, type Witness } from "../../analysis/compare/index.ts";
import type { Problem } from "../../core/ir/ir.ts";
import {
  boundedModel,
  isPlainJson,
  isSameTrace,
  loadTraceModel,
  moduleWithoutTheorems,
  type ReplayClaim,
  replayModel,
  runTlc,
  type TlcAnswer,
  type TlcModel,
  type TlcRun,
  type TlcSettings,
} from "../../analysis/tlc/index.ts";
import { findAlgorithm, hasTranslation, translate, withTranslation } from "../../frontend/pluscal/index.ts";
import { type Model, textInScope, writtenExpressions } from "../../frontend/model/index.ts";
import { lostByTlc, opinionsOfTlc, type RunTlc, type TlcContext } from "./ask-tlc.ts";

/** What TLC adds to a comparison; `notes`: why it was not run, or only in part, and what it has printed when it
 *  crashed. */
export interface TlcPart extends Witness {
  readonly notes: readonly string[];
}

/** How TLC is started; the time limit is asked for before each run. */
export type TlcStart = Omit<TlcSettings, "milliseconds"> & { readonly milliseconds: () => number | null };

export const withoutTlc = (...notes: readonly string[]): TlcPart => ({
  party: null,
  points: [],
  opinions: null,
  notes,
});

/** Runs TLC on the same model up to the same depth, gives it the counterexample of `check` to confirm, and asks it about
 *  whole behaviours where a search without a bound has an end. */
export async function compareWithTlc(
  model: Model,
  problem: Problem,
  length: number,
  comparison: Comparison,
  start: TlcStart,
): Promise<TlcPart> {
  if (model.request.constantInit !== undefined) return withoutTlc("TLC was not run: it has no equivalent of --cinit.");
  const run = (asked: TlcModel): Promise<TlcAnswer> => runTlc(asked, { ...start, milliseconds: start.milliseconds() });
  const context = contextOf(model, problem);
  const liveness = new Set(problem.liveness.map((p) => p.name));
  const { nameOf } = writtenExpressions(model);
  const bounded = boundedModel(length, {
    ...context,
    invariants: model.request.invariants?.map(nameOf) ?? null,
    checkDeadlock: problem.checkDeadlock,
    properties: propertiesOf(model)
      .filter((name) => !liveness.has(name))
      .map(nameOf),
  });
  const answer = await run(bounded);
  if (answer.kind === "missing") return withoutTlc(`TLC was not run: it ${answer.reason}.`);
  if (answer.kind === "stopped") return withoutTlc("TLC timed out.");
  const identified = problem.view !== null || problem.symmetry !== null;
  const party = tlcParty(withTexts(answer.run, model), comparison.enumeration, identified, liveness);
  const lost = await lostByTlc(party, problem, comparison.enumeration, bounded, run);
  const artefact = comparison.artefacts.find((a) => a.name === "check") ?? comparison.artefacts[0];
  const replayed = artefact === undefined ? [] : [await replayPoint(model, problem, artefact, bounded, run)];
  const asked = liveness.size > 0 && comparison.liveness.finite;
  const opinions = asked ? await opinionsOfTlc(problem, [...liveness], { ...context, nameOf }, run) : null;
  return {
    party: lost === null ? party : { ...party, lost },
    points: [...replayed, ...(opinions === null ? [] : await comparison.liveness.judge(opinions))],
    opinions,
    notes: [
      ...(liveness.size === 0 || asked
        ? []
        : [`TLC did not check ${[...liveness].join(", ")}: an unbounded search may not terminate.`]),
      ...crashOf(answer.run),
    ],
  };
}

/** What TLC has printed where it ended without a verdict, below a line that says so. */
function crashOf({ verdict, text }: TlcRun): readonly string[] {
  if (verdict.kind !== "error" && verdict.kind !== "unknown") return [];
  if (text === "") return ["TLC ended without a verdict, and printed nothing."];
  return ["TLC ended without a verdict. It printed:", ...text.split("\n").map((line) => `  ${line}`)];
}

/** What TLC said, with expressions in place of their names. */
function withTexts(run: TlcRun, { expressions, ...model }: Model): TlcRun {
  const { verdict } = run;
  if (!("property" in verdict)) return run;
  const { nameOf } = writtenExpressions({ ...model, expressions });
  const text = expressions.find((one) => nameOf(one) === verdict.property);
  return text === undefined ? run : { ...run, verdict: { ...verdict, property: text } };
}

/** The PROPERTIES of the model, by name or as expressions. */
function propertiesOf({ request, config }: Model): readonly string[] {
  return request.properties ?? config?.properties.map((name) => name.text) ?? [];
}

/** What TLC gets of the model, whatever it is asked. */
function contextOf(model: Model, problem: Problem): TlcContext {
  const { definitions, nameOf: written, config } = writtenExpressions(model);
  const { init, next } = model.request;
  const context = {
    definitions,
    config,
    files: filesOf(model),
    specName: model.name,
    init: init === undefined ? null : written(init),
    next: next === undefined ? null : written(next),
    specification: null,
  };
  if (config !== null && [config.specification, config.init, config.next].some((name) => name !== null)) return context;
  // TLC takes no definition by its customary name, as the problem does
  const names = [textInScope(model, problem, problem.init), textInScope(model, problem, problem.next)];
  const isNamed = names.every((name) => name !== null && /^\w+$/.test(name));
  return isNamed && (problem.fairness.length === 0 || init !== undefined || next !== undefined)
    ? { ...context, init: names[0], next: names[1] }
    : { ...context, specification: "Spec" };
}

/** What TLC does not bring along, and gets from our library. */
const missingInTlc: ReadonlySet<string> = new Set([
  "TLAPS",
  "BagsTheorems",
  "FiniteSetTheorems",
  "FunctionTheorems",
  "NaturalsInduction",
  "SequenceTheorems",
  "WellFoundedInduction",
]);

/** Each module in a file of its own, as TLC looks for them. */
function filesOf({ modules, sources, divergences }: Model): ReadonlyMap<string, string> {
  return new Map(
    modules.flatMap(({ name, file }) => {
      const isOwn = !file.startsWith("<");
      const source = isOwn || missingInTlc.has(name) ? sources.get(file) : undefined;
      const text =
        source === undefined
          ? null
          : isOwn
            ? moduleWithoutTheorems(translated(source, file, divergences), file, name)
            : source;
      return text === null ? [] : [[`${name}.tla`, text] as const];
    }),
  );
}

/** TLC needs the translation of a PlusCal algorithm in the file, where Talus made its own. */
function translated(text: string, file: string, divergences: Model["divergences"] = []): string {
  const found = findAlgorithm(text);
  const isNewer = divergences.some((one) => one.file === file && one.text === "algorithm");
  if (found === null || (hasTranslation(text, found) && !isNewer)) return text;
  const { translation } = translate(text, file, found, { addLabels: true });
  return translation === null ? text : withTranslation(text, found, translation);
}

async function replayPoint(
  input: Model,
  problem: Problem,
  artefact: Artefact,
  bounded: TlcModel,
  run: RunTlc,
): Promise<Point> {
  const { trace, name } = artefact;
  const what = `the trace of ${name}, in TLC`;
  const asked = (said: string, agree: boolean | null, note: string | null = null): Point => ({
    what,
    said: { [name]: "found", TLC: said },
    agree,
    note,
  });
  if (isPlainJson(trace)) {
    const answer = await run(loadTraceModel(trace, bounded));
    if (answer.kind === "ran" && answer.result !== null && isSameTrace(answer.result, trace))
      return asked("confirmed", true);
  }
  const init = textInScope(input, problem, problem.init);
  const next = textInScope(input, problem, problem.next);
  if (init === null || next === null) return asked("not asked", null, "Init and Next have no name in the root module");
  const claim = claimOf(problem, input, artefact);
  const { definitions, config } = writtenExpressions(input);
  const model = replayModel(trace, claim, {
    files: filesOf(input),
    specName: input.name,
    config,
    definitions,
    init,
    next,
    declared: new Set(input.lowered?.names ?? []),
  });
  const answer = await run(model);
  if (answer.kind !== "ran")
    return asked("no answer", null, answer.kind === "missing" ? `TLC ${answer.reason}` : "TLC timed out");
  const { verdict, states, text } = answer.run;
  if (verdict.kind === "error" || verdict.kind === "unknown")
    return asked("no answer", null, `TLC ended without a verdict: ${text}`);
  const confirmed =
    verdict.kind === "violated" &&
    (claim.kind !== "violated" || verdict.property === claim.property) &&
    states === trace.states.length;
  return asked(
    confirmed ? "confirmed" : "refused",
    confirmed,
    confirmed ? null : `TLC ends the replay with ${verdict.kind} ${text.split("\n")[0]}`.trim(),
  );
}

/** What TLC can be asked to confirm: a property under the name that the configuration has for it, else only that the
 *  spec allows the trace. */
function claimOf(problem: Problem, input: Model, artefact: Artefact): ReplayClaim {
  const { wrong } = artefact;
  if (wrong === null) return { kind: "reached" };
  if (wrong.kind === "deadlock") return { kind: "deadlock" };
  if (wrong.kind !== "violated") return { kind: "reached" };
  const invariants = input.request.invariants ?? input.config?.invariants.map((n) => n.text) ?? [];
  if (wrong.of === "invariant" && invariants.includes(wrong.property))
    return { kind: "violated", section: "INVARIANTS", property: writtenExpressions(input).nameOf(wrong.property) };
  const whole =
    problem.liveness.every((p) => p.name !== wrong.property) &&
    input.config?.properties.some((n) => n.text === wrong.property) === true;
  return whole ? { kind: "violated", section: "PROPERTIES", property: wrong.property } : { kind: "reached" };
}
