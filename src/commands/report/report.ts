import { version } from "./version.ts";

/** An answer as one JSON object: what `--json` prints. docs/report.schema.json describes it. */
export interface Report {
  readonly tool: "talus";
  readonly version: string;
  readonly command: string;
  readonly spec: string;
  readonly verdict:
    | "holds"
    | "proved"
    | "violated"
    | "deadlock"
    | "assumption"
    | "evaluation-error"
    | "unknown"
    | "error"
    | "parsed" // of `parse`
    | "evaluated" // of `eval`
    | "configured" // of `init`
    | "translated" // of `translate`
    | "accepted" // of `replay`, `step` and `trace`
    | "rejected"
    | "covered" // of `tests`
    | "agree" // of `compare`
    | "disagree";
  /** The number of steps of the trace if there is one, otherwise the depth that was searched exhaustively. */
  readonly depth: number;
  readonly property: string | null;
  readonly engine: string | null;
  readonly solver: string | null;
  /** The counterexample or behaviour, in the Informal Trace Format (ITF); null without one. */
  readonly trace: unknown;
  /** True if the explicit evaluator has replayed the trace. */
  readonly replayed: true | null;
  /** The violated conjunct, the error message, or why the verdict is "unknown". */
  readonly reason: string | null;
  /** The inductive invariant of a proof. */
  readonly invariant: string | null;
  /** Whether the verdict covers all reachable states. */
  readonly complete: boolean;
  /** The restrictions under which a positive verdict holds, such as "CONSTRAINT Bound" or "VIEW Small". */
  readonly within: readonly string[];
  readonly warnings: readonly unknown[];
  readonly stats: Readonly<Record<string, number>>;
  /** Command-specific fields (see the schema): obligations, failing, violations, profile, explanation, points, ... */
  readonly [detail: string]: unknown;
}

/** Returns the report of a command that could not run; `reason` says why. */
export function errorReport(command: string, reason: string): Report {
  return { ...reportOf(command, ""), reason };
}

/** Returns a report with default values, for the caller to fill in. */
export function reportOf(command: string, spec: string): Report {
  return {
    tool: "talus",
    version,
    command,
    spec,
    verdict: "error",
    depth: 0,
    property: null,
    engine: null,
    solver: null,
    trace: null,
    replayed: null,
    reason: null,
    invariant: null,
    complete: false,
    within: [],
    warnings: [],
    stats: {},
  };
}
