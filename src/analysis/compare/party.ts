import { plural } from "../../base/format-count.ts";
import type { TlcRun } from "../tlc/index.ts";
import type { ExploreResult } from "../../engines/bfs/explore-result.ts";
import type { Enumeration, Finding } from "./enumerate.ts";
import { type Fault, faultOf, faultText } from "./fault.ts";
import type { LostState } from "./lost-state.ts";
import type { PartyName } from "./point.ts";
import type { Evidence } from "../../semantics/verdict/evidence.ts";
import { verdictOf } from "../../semantics/verdict/conclude.ts";

/** What one checker says, in the terms that all are compared in. */
export interface Party {
  readonly name: PartyName;
  /** Why it has no verdict that could be compared; null when it has one. */
  readonly open: string | null;
  readonly verdict: string; // "holds", "violated", "deadlock", ...
  readonly wrong: Fault | null;
  /** States of its counterexample, null where it shows none. */
  readonly states: number | null;
  /** States that it counts as distinct after a complete search up to the bound, and what is to be expected. */
  readonly distinct: { readonly found: number; readonly expected: number } | null;
  /** Where the counts differ: the first state that only one side has. */
  readonly lost?: LostState;
  /** What it may rightly report. */
  readonly expected: readonly Finding[];
}

/** The findings at the least depth: what `check` may report. */
export function nearest(findings: readonly Finding[]): readonly Finding[] {
  const least = Math.min(...findings.map((f) => f.depth));
  return findings.filter((f) => f.depth === least);
}

/** The findings that come up first in breadth-first search: what `explore` and TLC may report. */
export function firstRound(findings: readonly Finding[]): readonly Finding[] {
  const least = Math.min(...findings.map((f) => f.round));
  return findings.filter((f) => f.round === least);
}

export function checkParty(report: Evidence, enumeration: Enumeration, length: number): Party {
  const verdict = verdictOf(report);
  const isShort = verdict.kind === "holds" && !verdict.complete && verdict.depth < length;
  const open = isShort && enumeration.findings.length === 0 ? upTo(verdict.depth) : openReason(report);
  const states = "trace" in verdict ? verdict.trace.states.length : null;
  return {
    name: "check",
    open,
    verdict: word(faultOf(verdict), verdict.kind),
    wrong: faultOf(verdict),
    states,
    distinct: null,
    expected: nearest(enumeration.findings),
  };
}

/** The verdict of the enumeration where there is nothing that anyone could look at. */
export const noState = "no state";

export function enumerationParty(enumeration: Enumeration): Party {
  const [first] = nearest(enumeration.findings);
  const open = enumeration.limited
    ? `it reached a limit after ${plural(Math.max(0, enumeration.depth), "step")}`
    : null;
  const wrong = first?.wrong ?? null;
  return {
    name: "enumeration",
    open,
    verdict: word(wrong, open !== null ? "unknown" : enumeration.states.length === 0 ? noState : "holds"),
    wrong,
    states: first === undefined ? null : first.depth + 1,
    distinct: null,
    expected: nearest(enumeration.findings),
  };
}

/** `identified`: VIEW or SYMMETRY make one state of several, so that counts say nothing. */
export function exploreParty(report: ExploreResult, enumeration: Enumeration, identified: boolean): Party {
  const verdict = verdictOf(report);
  const wrong = faultOf(verdict);
  const states = "trace" in verdict ? verdict.trace.states.length : null;
  const distinct =
    identified || wrong !== null
      ? null
      : { found: report.details.search.distinct, expected: enumeration.states.length };
  return unlessHidden(
    {
      name: "explore",
      open: openReason(report),
      verdict: word(wrong, verdict.kind),
      wrong,
      states,
      distinct,
      expected: firstRound([...enumeration.findings, ...enumeration.atBound]),
    },
    identified,
  );
}

/** Where VIEW or SYMMETRY make one state of several, a search may miss what is wrong, or come to it later, and be right
 *  in its own way. */
function unlessHidden(party: Party, identified: boolean): Party {
  const { wrong, states, expected } = party;
  const found =
    wrong === null
      ? expected.length === 0
      : expected.some((f) => isFinding(wrong, f) && (states === null || f.depth + 1 === states));
  return party.open !== null || !identified || found ? party : { ...party, open: "VIEW or SYMMETRY hides some states" };
}

/** A violation of a property that TLC was not given (`withheld`) is nothing that it can report. */
export function tlcParty(
  run: TlcRun,
  enumeration: Enumeration | null,
  identified: boolean,
  withheld: ReadonlySet<string>,
): Party {
  const { verdict } = run;
  // TLC gets the bound as a further constraint, which may spare it the others
  const atBound = verdict.kind === "holds" ? [] : (enumeration?.atBound ?? []);
  const findings = [...(enumeration?.findings ?? []), ...atBound];
  const expected = firstRound(
    findings.filter(
      (f) =>
        !(
          f.wrong.kind !== "deadlock" &&
          f.wrong.kind !== "assert" &&
          f.wrong.property !== null &&
          withheld.has(f.wrong.property)
        ),
    ),
  );
  const cut = expected.length < firstRound(findings).length;
  const party = { name: "TLC", states: run.states, distinct: null, expected, wrong: null } as const;
  switch (verdict.kind) {
    case "error":
    case "unknown":
      return {
        ...party,
        verdict: verdict.kind,
        open: "it ended without a verdict",
      };
    case "assumption":
      return { ...party, verdict: "assumption", open: null };
    case "holds": {
      const counted =
        !identified && run.distinct !== null && enumeration !== null
          ? { found: run.distinct, expected: enumeration.expanded }
          : null;
      return unlessHidden(
        { ...party, verdict: "holds", open: cut ? "TLC was not given the violated property" : null, distinct: counted },
        identified,
      );
    }
    default: {
      if (verdict.kind === "violated" && verdict.of === "liveness")
        return { ...party, verdict: "liveness", open: "TLC reports a liveness property" };
      const wrong = tlcFault(verdict, expected);
      return unlessHidden({ ...party, verdict: word(wrong, ""), open: null, wrong }, identified);
    }
  }
}

function tlcFault(
  verdict: Exclude<TlcRun["verdict"], { kind: "holds" | "assumption" | "error" | "unknown" }>,
  expected: readonly Finding[],
): Fault {
  switch (verdict.kind) {
    case "violated":
      return {
        kind: "violated",
        of: verdict.of,
        property: verdict.property ?? "",
      };
    case "evaluation-error": {
      if (verdict.in !== "initial") return { kind: "evaluation-error", in: verdict.in, property: verdict.property };
      const inInitialState = expected.find((f) => f.wrong.kind === "evaluation-error" && f.depth <= 0);
      return inInitialState?.wrong ?? { kind: "evaluation-error", in: "next", property: null };
    }
    default:
      return verdict;
  }
}

/** Whether it is that finding. TLC does not say which constraint cannot be evaluated. */
export function isFinding(wrong: Fault, finding: Finding): boolean {
  if (wrong.kind === "evaluation-error" && finding.wrong.kind === "evaluation-error") {
    return (
      wrong.in === finding.wrong.in &&
      (wrong.property === null || finding.wrong.property === null || wrong.property === finding.wrong.property)
    );
  }
  return faultText(wrong) === faultText(finding.wrong);
}

function openReason(report: Evidence): string | null {
  const verdict = verdictOf(report);
  if (verdict.kind === "unknown")
    return `${upTo(report.depth)}: ${verdict.detail === "" || verdict.reason === "interrupted" ? verdict.reason : verdict.detail}`;
  return verdict.kind === "error" ? (verdict.diagnostics[0]?.message ?? "the input is invalid") : null;
}

function upTo(depth: number): string {
  return `up to ${plural(Math.max(0, depth), "step")} only`;
}

function word(wrong: Fault | null, otherwise: string): string {
  if (wrong === null) return otherwise;
  return wrong.kind === "assert" ? "violated" : wrong.kind;
}
