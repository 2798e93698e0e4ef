import { nextTurn } from "../runtime/next-turn.ts";
import type { ProveReport } from "../engines/prove/prove-options.ts";
import { silentReporter } from "../engines/report.ts";
import type { Problem } from "../ir/ir.ts";
import type { Model } from "../model/index.ts";
import { certificateText } from "./certificate-text.ts";
import { firstDecided, rest, restFactor } from "./first-decided.ts";
import type { Run } from "./options.ts";
import type { ProveOptions } from "./prove.ts";
import { canBeSent, proveInThread } from "./machine.node.ts";
import { generalCertificate } from "./general-certificate.ts";
import { proveByStated } from "./prove-by-stated.ts";
import { proveOneWay, proveWithGuards } from "./prove-one-way.ts";
import { type ProvedSizes, provedSizes } from "./proved-sizes.ts";
import { recheckInModel } from "./recheck-in-model.ts";

/** Seconds in which another invariant is looked for that holds for more constants, twice: as long as the first proof took,
 *  within these. */
const secondsForGeneral = { least: 4, most: 10 };

/** Seconds after which a proof by what the spec says of its states is tried. */
const secondsBeforeStated = 2;

interface ProveModelOptions {
  /** Threads that it may use. */
  readonly workers: number;
  /** Ends it early. */
  readonly stop?: AbortSignal;
  /** Lets others work after so many milliseconds. */
  readonly pause?: (milliseconds: number) => Promise<void>;
  /** Only a proof for all sizes is of use: it is looked for longer. */
  readonly isForAll?: boolean;
  /** Called with the report of a complete search and with the first proof, before the search for a better answer. */
  readonly onKnown?: (report: ProveReport) => void;
}

/** Proves the model as it is, and finds out for which other sizes of constants the proof holds. */
export async function proveModel(
  model: Model,
  problem: Problem,
  options: ProveOptions,
  run: Run,
  { workers, stop = run.signal, pause = nextTurn, isForAll = false, onKnown = () => {} }: ProveModelOptions,
): Promise<ProveReport> {
  const began = performance.now();
  const isBeside = workers > 2 && canBeSent(model); // with two threads, both look for the usual proof
  let shares = false; // the processor, with what the spec says
  const report = await run.engine(problem.program, ({ profiler, ...common }) => {
    const alone = { searching: 1, workers: 1, reporter: silentReporter };
    const usual = async (signal: AbortSignal): Promise<ProveReport> => {
      const found = await proveOneWay(model, problem, options, null, {
        ...common,
        profiler,
        signal: AbortSignal.any([common.signal, signal]),
        pause: (milliseconds) => (shares ? rest(milliseconds * restFactor) : pause(milliseconds)),
        searching: isBeside ? workers - 1 : workers,
        workers,
        reporter: run.reporter,
        onSeen: onKnown,
      });
      if (found.verdicts[0].kind === "proved") onKnown(found);
      return found;
    };
    // without the profiler, which measures one program
    const guarded = async (signal: AbortSignal, isAlone: () => boolean): Promise<ProveReport | null> =>
      isBeside
        ? proveInThread("guards", model, options, run, 1, signal, silentReporter)
        : proveWithGuards(model, problem, options, {
            ...common,
            ...alone,
            timeoutSeconds: run.left(),
            signal: AbortSignal.any([common.signal, signal]),
            pause: (milliseconds) => rest(isAlone() ? 0 : milliseconds * restFactor),
          });
    const stated = async (signal: AbortSignal): Promise<ProveReport | null> => {
      const own = { ...common, ...alone, signal: AbortSignal.any([common.signal, signal]) };
      shares = true;
      const { report: proof, lemmas } = await proveByStated(model, problem, options, {
        ...own,
        timeoutSeconds: run.left(),
      }).finally(() => {
        shares = false;
      });
      if (proof !== null || lemmas.length === 0) return proof;
      return proveWithGuards(model, problem, options, { ...own, timeoutSeconds: run.left(), pause: rest }, lemmas);
    };
    return firstDecided(
      stop,
      { mayHelp: true, isBeside: false, startsAfter: secondsBeforeStated },
      (signal) => firstDecided(signal, { mayHelp: false, isBeside }, usual, guarded),
      stated,
    );
  });
  if (options.besideOthers === true) return report; // others wait for it
  const { least, most } = secondsForGeneral;
  const patience = Math.min(most, Math.max(least, (performance.now() - began) / 1000));
  const end = performance.now() + 1500 * patience;
  return forAnySize(model, problem, report, run, patience, async () => {
    if (options.profile === true || (performance.now() > end && !isForAll)) return null; // a profile is of one search
    const seconds = isForAll ? Math.min(6 * most, (run.left() ?? Infinity) / 2) : patience;
    return run.engine(problem.program, ({ profiler: _, ...common }) =>
      proveWithGuards(model, problem, options, {
        ...common,
        timeoutSeconds: Math.min(seconds, run.left() ?? Infinity),
        signal: AbortSignal.any([common.signal, stop]),
        pause,
        searching: workers,
        workers,
        reporter: silentReporter,
      }),
    );
  });
}

/** Finds out for which other constants a proof holds. Where another invariant may say more, one is made from this one, or
 *  `again` looks for one. */
async function forAnySize(
  model: Model,
  problem: Problem,
  report: ProveReport,
  run: Run,
  seconds: number,
  again: () => Promise<ProveReport | null>,
): Promise<ProveReport> {
  const sizes = await sizesOf(model, problem, report, seconds, run);
  if (sizes === null) return report;
  const known = withSize(report, sizes);
  if (sizes.possible.length === sizes.anySize.sets.length) return known;
  run.reporter.note(`Proved. Looking for an invariant for any number of elements in ${sizes.possible.join(" and ")}.`);
  const general = (): Promise<ProveReport | null> =>
    proveGenerally(model, problem, report, sizes.possible, seconds, run);
  for (const other of sizes.isOpen ? [general, again] : [general]) {
    const found = await other();
    const more = found === null ? null : await sizesOf(model, problem, found, seconds, run);
    if (found !== null && more !== null && more.anySize.sets.length > sizes.anySize.sets.length)
      return withSize(found, more);
  }
  return known;
}

/** The proof with an invariant that holds for any size of these sets; null where none can be made from that of `report`. */
async function proveGenerally(
  model: Model,
  problem: Problem,
  report: ProveReport,
  sets: readonly string[],
  seconds: number,
  run: Run,
): Promise<ProveReport | null> {
  const { certificate } = report;
  const general =
    certificate === null ? null : await generalCertificate(model, problem, certificate, sets, seconds, run);
  if (general === null) return null;
  const limits = { signal: run.signal, timeoutSeconds: run.left(), crossCheck: run.crossCheck };
  if (!(await recheckInModel(general, problem, model, limits, silentReporter)).proved) return null;
  const verdicts = report.verdicts.map((v) => (v.kind === "proved" ? { ...v, invariant: general.text } : v));
  return { ...report, verdicts, certificate: general, stats: { ...report.stats, clauses: general.clauses } };
}

/** Adds the sets that may have any size to the proof in a report. */
export const withSize = (report: ProveReport, { anySize }: ProvedSizes): ProveReport => ({
  ...report,
  verdicts: report.verdicts.map((v) => (v.kind === "proved" ? { ...v, anySize } : v)),
});

/** Null where there is no proof by an invariant that is inductive in one step. */
export async function sizesOf(
  model: Model,
  problem: Problem,
  report: ProveReport,
  patience: number,
  run: Run,
): Promise<ProvedSizes | null> {
  const { certificate } = report;
  if (certificate?.length !== 1 || !report.verdicts.some((v) => v.kind === "proved")) return null;
  const { readCertificate } = await import("./recheck-certificate.ts"); // with the parser
  const { again, candidate, claims } = readCertificate(certificateText(certificate, problem, model), model.host);
  const named = certificate.constants.map(({ value }) => value.name);
  return provedSizes(again, candidate, run, { types: claims[0], named, patience });
}
