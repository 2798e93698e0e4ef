// The oracle. A call under NOTE(interruptions) gives the answer of an undisturbed reference, or an honest `unknown`.
import { readdirSync } from "node:fs";
import { expect } from "vitest";
import { type Checked, headline } from "../../../src/commands/answer/index.ts";
import { check, explore, induct, prove } from "../../../src/commands/api/library.ts";
import type { Options } from "../../../src/commands/task/options.ts";
import { type Model, pose } from "../../../src/frontend/model/index.ts";
import { Budget } from "../../../src/runtime/index.ts";
import { type InterruptionPoint, rateOf } from "../../../src/runtime/interruptions.ts";
import { isAboutInfinity } from "../../../src/semantics/verdict/limit-verdict.ts";
import { scratchFolder } from "../../engines/bfs/stored-search.ts";
import { withTuning } from "../../override-tuning.ts";
import type { Call, Case, Command } from "./draw-case.ts";

/** The points after which `explore` may have no answer. It must survive all others. */
const fatalPoints: readonly InterruptionPoint[] = ["budget", "memory", "thread", "file"];

/** The warnings of a strategy that has crashed, or of a refuted result. */
const bugCodes = ["W630", "W712", "W717"];

/** The work of a reference, beyond which the case is skipped, and the time limit of the commands that may not end. */
const maxWork = 0.4;
const timeoutSeconds = 2;

const after = (workSeconds: number): AbortSignal => new Budget().child({ workSeconds }).signal;

const commands: Readonly<Record<Command, (model: Model, options: Options) => Promise<Checked>>> = {
  explore,
  check: (model, options) => check(model, { ...options, timeoutSeconds }),
  prove: (model, options) => prove(model, { ...options, timeoutSeconds }),
  induct: (model, options) => induct(model, { ...options, timeoutSeconds, candidate: invariantsOf(model) }),
};

const invariantsOf = ({ config }: Model): readonly string[] =>
  config === null || config.invariants.length === 0 ? ["TRUE"] : config.invariants.map(({ text }) => text);

const isSuccess = ({ verdict }: Checked): boolean => verdict.kind === "holds" || verdict.kind === "proved";
const isComplete = ({ verdict }: Checked): boolean =>
  verdict.kind === "proved" || (verdict.kind === "holds" && verdict.complete);
const isOpen = ({ verdict }: Checked): boolean => verdict.kind === "unknown" || verdict.kind === "error";

/** The references without an answer, by command and model. They are costly, so they do not run again. */
const tooLarge = new Map<string, Checked>();

/** Runs the calls of a case, and fails if one of them contradicts the reference. */
export async function runCase(one: Case): Promise<string> {
  const { subject, command, options, tuning, hasCheckpoints, calls } = one;
  const key = `${command === "induct"} ${subject.description}`;
  const plain = { workers: 1, compile: "never", signal: after(maxWork) } as const;
  const reference =
    tooLarge.get(key) ?? (await (command === "induct" ? commands.induct : explore)(subject.read(), plain));
  expect(
    reference.warnings.filter(({ code }) => bugCodes.includes(code)),
    subject.description,
  ).toEqual([]);
  // other engines go on where the explicit search cannot enumerate a set
  if (reference.verdict.kind === "evaluation-error" && isAboutInfinity(reference.verdict.diagnostic))
    return "skipped (infinite)";
  if (reference.verdict.kind === "unknown") tooLarge.set(key, reference);
  if (isOpen(reference))
    return `skipped (${reference.verdict.kind === "error" ? reference.verdict.diagnostics[0].message : "too large"})`;
  const checkpointFolder = hasCheckpoints ? scratchFolder() : undefined;
  let answer = reference;
  let lastDepth: Options["depth"];
  for (const [i, call] of calls.entries()) {
    const { seed, workers } = call;
    const own = { ...options, ...limitsOf(one, call, reference), workers, checkpointFolder };
    if (own.depth !== undefined && own.depth === lastDepth && i < calls.length - 1) continue;
    lastDepth = own.depth;
    const context = `${subject.description}\ncall ${i + 1} of ${JSON.stringify({ ...one, subject: undefined })}`;
    answer = await withTuning({ ...tuning, "interruptions.seed": seed }, () =>
      commands[command](subject.read(), own),
    ).catch((error: unknown) => {
      throw new Error(`a crash on\n${context}`, { cause: error });
    });
    const fault = faultIn(answer, reference, one, call);
    expect(
      fault,
      `${context}\nanswer: ${headline(answer.verdict)}\nreference: ${headline(reference.verdict)}\n`,
    ).toBeNull();
    const losesFiles = calls.some((each) => rateOf("file", each.seed) + rateOf("deletion", each.seed) > 0);
    if (checkpointFolder !== undefined && isComplete(answer) && !losesFiles)
      expect(readdirSync(checkpointFolder), context).toEqual([]);
    // a search that has ended leaves nothing to resume
    if (hasCheckpoints && i > 0 && answer.details.search?.checkpoint === undefined && !isOpen(answer)) break;
  }
  return isOpen(answer) ? "unknown" : "decided";
}

function limitsOf({ command, options }: Case, { cut }: Call, reference: Checked): Options {
  const { stats, details } = reference;
  // the reference stops at its first error, beyond which the model may be infinite
  if (cut === null) return options.continue === true && !isSuccess(reference) ? { signal: after(10 * maxWork) } : {};
  if (cut.by === "depth" && command === "explore")
    return { depth: Math.floor(cut.share * (details.search?.depth ?? 0)) };
  return { signal: after(2 * cut.share * (stats.workSeconds ?? 0)) };
}

function faultIn(answer: Checked, reference: Checked, one: Case, call: Call): string | null {
  const { verdict, warnings } = answer;
  const crash = warnings.find(({ code }) => bugCodes.includes(code));
  if (crash !== undefined) return crash.message;
  const isDisturbed = call.cut !== null || fatalPoints.some((point) => rateOf(point, call.seed) > 0);
  if (verdict.kind === "error") {
    const [{ code, message }] = verdict.diagnostics.filter(({ severity }) => severity === "error");
    const isRefusal =
      code === "E781" ? one.calls.some(({ seed }) => rateOf("file", seed) > 0) : message.includes("beyond the bound");
    return isRefusal || (one.command !== "explore" && code !== "E780") ? null : `${code}: ${message}`;
  }
  if (one.command === "induct") {
    // with wider types, the same candidate may have a true counterexample to induction
    const hasOtherTypes = [answer, reference].some((each) => each.warnings.some(({ code }) => code === "W791"));
    return isOpen(answer) || hasOtherTypes || verdict.kind === reference.verdict.kind ? null : "another verdict";
  }
  if (verdict.kind === "unknown" && one.command === "explore" && !isDisturbed) return "no answer, without a cause";
  // the other engines see the states that a VIEW hides
  if (one.command !== "explore" && pose(one.subject.read(), {}).problem?.view != null) return null;
  if (!isOpen(answer) && !isSuccess(answer)) return faultInError(answer, reference, one, call);
  if (!isSuccess(reference)) {
    // `prove` leaves the POSTCONDITION aside
    if (reference.verdict.kind === "assumption" && one.command !== "explore") return null;
    const depth = isComplete(answer) ? Infinity : "depth" in verdict ? verdict.depth : -1;
    return depth >= stepsToError(reference) && (isComplete(answer) || stepsToError(reference) < Infinity)
      ? "an error is missed"
      : null;
  }
  return isComplete(answer) && one.command === "explore" ? faultInCounts(answer, reference, one) : null;
}

/** The least depth of a claim that contradicts the reference's error; Infinity if only a complete one does. */
function stepsToError({ verdict, problem }: Checked): number {
  // it may be the error of a temporal property
  if (verdict.kind === "evaluation-error" && problem?.liveness.length !== 0) return Infinity;
  if (!("trace" in verdict) || (verdict.kind === "violated" && verdict.of === "liveness")) return Infinity;
  // the states at a bound are not expanded
  return verdict.trace.states.length - (verdict.kind === "violated" ? 1 : 0);
}

function faultInError(answer: Checked, reference: Checked, { command, options }: Case, { cut }: Call): string | null {
  // a POSTCONDITION may fail on a part of the states
  if (answer.verdict.kind === "assumption" && cut !== null) return null;
  if (isSuccess(reference)) return "a false error";
  const [found, shortest] = [stepsToError(answer), stepsToError(reference)];
  // a model with several errors may show any of one level
  const isLonger = found < Infinity && found > shortest + 1;
  return command === "explore" && options.depthFirst !== true && isLonger ? "a longer trace" : null;
}

function faultInCounts(answer: Checked, reference: Checked, { options, subject }: Case): string | null {
  const { view, symmetry } = pose(subject.read(), {}).problem ?? {};
  // another order may choose other representatives
  if (options.depthFirst === true && view != null) return null;
  // an interrupted probe gives up NOTE(twins)
  const hasDroppedSymmetry = ({ warnings }: Checked): boolean => warnings.some(({ code }) => code === "W607");
  if (hasDroppedSymmetry(answer) && !hasDroppedSymmetry(reference)) return null;
  const countsOf = ({ details: { search } }: Checked): string =>
    [search?.distinct, symmetry == null && search?.generated, options.depthFirst !== true && search?.depth].join();
  return countsOf(answer) === countsOf(reference) ? null : `the counts ${countsOf(answer)}, not ${countsOf(reference)}`;
}
