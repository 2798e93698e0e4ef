// Most stages only advise: they explain, count or warn. Such a stage is written as an `Advisor`, whose results have no
// place for evidence. So it cannot change a verdict, and a crash in it costs only its advice.
import type { Checked, Details } from "../answer/index.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import { bugReport, orBugReport } from "../task/or-bug-report.ts";
import type { Options } from "../task/options.ts";
import type { Command, Part, Query, Stage, Work } from "./stage.ts";
import { type Fact, factsIn, type NoState } from "../../semantics/verdict/fact.ts";

/** The details on which no verdict and no exit code depends. */
type AdviceDetail =
  "changes" | "diagnosis" | "explanation" | "fairnessTrial" | "goals" | "untaken" | "innerActions" | "values";

/** An addition to an answer. */
export interface Advice {
  readonly details?: Pick<Details, AdviceDetail> & { readonly [K in Exclude<keyof Details, AdviceDetail>]?: never };
  readonly warnings?: readonly Diagnostic[];
  /** No verdict depends on a lack of states. */
  readonly facts?: readonly NoState[];
  /** The codes of the answer's warnings that `warnings` renew. */
  readonly renews?: readonly ("W603" | "W366")[];
}

/** Like `Part`, with `advise` in place of `join`, and without a way to answer or change the main query. */
export interface AdvisoryPart extends Pick<Part, "before" | "during" | "after" | "reserve" | "onDraft" | "statistic"> {
  /** Options of the main query that may change its speed, but not its question. */
  readonly hints?: Pick<
    Options,
    | "hints"
    | "knownHints"
    | "reportsRarePaths"
    | "circuitSample"
    | "keepsSample"
    | "watchGoals"
    | "watchesPremises"
    | "watchesDisputes"
    | "onProgress"
  >;
  /** Returns the advice so far for an answer to the main query, partial or final; null if there is none. */
  readonly advise: (main: Checked) => Advice | null;
}

/** Returns the part that a stage plays in advising on a query; null if it has none. */
export type Advisor = (query: Query, command: Command) => AdvisoryPart | null;

/** Returns the stage of an advisor. An exception in any of its functions becomes a fact with this name. */
export function advisory(name: string, advisor: Advisor): Stage {
  return (query, command) => {
    const crashes: Fact[] = [];
    const record = (reports: readonly Fact[]): void => void crashes.push(...reports);
    const guarded = <T>(call: () => T): T | null => {
      try {
        return call();
      } catch (error) {
        record(bugReport(error, name));
        return null;
      }
    };
    const guardedWork = (work: Work | null | undefined): Work | undefined =>
      work == null ? undefined : async (turn) => record(await orBugReport(() => work(turn), name));
    const part = guarded(() => advisor(query, command));
    const join = (main: Checked): Checked => {
      const { details, facts, warnings = [], renews = [] } = guarded(() => part?.advise(main)) ?? {};
      const kept = main.warnings.filter(({ code }) => !renews.some((renewed) => renewed === code));
      return {
        ...main,
        details: { ...main.details, ...details },
        facts: factsIn(main, { facts }, { facts: crashes }),
        warnings: [...kept, ...warnings],
      };
    };
    if (part === null) return crashes.length === 0 ? null : { join };
    return {
      mainQuery: { ...query, options: { ...query.options, ...part.hints } },
      before: guardedWork(part.before),
      during: guardedWork(part.during),
      after: (main) => guardedWork(guarded(() => part.after?.(main))) ?? null,
      onDraft: (main) => void guarded(() => part.onDraft?.(main)),
      reserve: part.reserve,
      statistic: part.statistic,
      join,
    };
  };
}
