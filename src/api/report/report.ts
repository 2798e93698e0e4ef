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
    | "accepted" // of `replay` and `trace`
    | "rejected"
    | "covered" // of `tests`
    | "agree" // of `compare`
    | "disagree";
  /** Steps: of the trace where there is one, else those that were searched completely. */
  readonly depth: number;
  readonly property: string | null;
  readonly engine: string | null;
  readonly solver: string | null;
  /** In the Informal Trace Format. */
  readonly trace: unknown;
  readonly replayed: true | null;
  readonly reason: string | null;
  readonly invariant: string | null;
  /** Whether the verdict speaks for all reachable states. */
  readonly complete: boolean;
  /** What the run did not look beyond, where the verdict claims something: "CONSTRAINT Bound", "VIEW Small". */
  readonly within: readonly string[];
  readonly warnings: readonly unknown[];
  readonly stats: Readonly<Record<string, number>>;
  /** What single commands add, see the schema: obligations, failing, violations, profile, explanation, points, ... */
  readonly [detail: string]: unknown;
}

/** The report of a command that could not do anything; `reason` says why. */
export function errorReport(command: string, reason: string): Report {
  return { ...reportOf(command, ""), reason };
}

/** A report that says nothing yet. */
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
