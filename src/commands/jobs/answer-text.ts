// The text form in which a job's answer travels through a file or a queue.
import type { Checked, Details } from "../answer/index.ts";
import { distinctIds } from "../../semantics/verdict/obligation.ts";
import { revived } from "../portfolio/revive-evidence.ts";
import { isObject } from "../suite/read-expectations.ts";
import { plainJson } from "./job.ts";
import { isError, type Verdict } from "../../semantics/verdict/verdict.ts";
import { type Conclusion, verdictsOf } from "../../semantics/verdict/conclude.ts";
import { type Evidence, evidenceOf } from "../../semantics/verdict/evidence.ts";
import { migrateFindings, migrateVerdict } from "./migrate-answer.ts";
import { type Fact, factsIn } from "../../semantics/verdict/fact.ts";
import { factsBehind } from "../../semantics/verdict/facts-behind.ts";

/** The evidence of a job. If an earlier release has stored it, it has `legacy` verdicts in place of coverage. */
export type StoredEvidence = Evidence<Details> & { readonly legacy?: readonly Verdict[] };

/** Returns the part of a job's answer that is sent and stored: its evidence, and the obligations that it was asked. */
export function storedPart(answer: Checked): Evidence<Details> {
  const { covered, findings, omissions, refuted, obligations, depth, engine, solver, warnings, stats, details } =
    answer;
  const [asked, facts] = [obligations && distinctIds(obligations), factsIn(answer)];
  return { covered, findings, omissions, facts, refuted, asked, depth, engine, solver, warnings, stats, details };
}

/** Serializes evidence as JSON, in the form of an answer with verdicts. They hold the errors, so only the `limits` among
 *  the findings are stored again. A bigint becomes `{$integer}`, and a map `{$map}`. */
export function answerToText(evidence: Evidence<Details>): string {
  const { findings, ...rest } = evidence;
  const [verdict, ...others] = verdictsOf(evidence);
  const limits = findings.filter(({ kind }) => kind === "unknown");
  return plainJson(
    { kind: "checked", command: "check", ...rest, facts: factsIn(rest), verdict, others, limits },
    (_, value) => {
      if (typeof value === "bigint") return { $integer: String(value) };
      if (value instanceof Map) return { $map: [...value] };
      return value;
    },
  );
}

/** For each kind of verdict, the fields that merging reads, each with the result of `typeof`. */
const verdictFields: Readonly<Record<Verdict["kind"], Readonly<Record<string, string>>>> = {
  holds: { depth: "number", complete: "boolean" },
  proved: { invariant: "string", properties: "object" },
  violated: { of: "string", property: "string", trace: "object" },
  deadlock: { trace: "object" },
  assumption: { name: "string", diagnostic: "object" },
  assert: { diagnostic: "object", trace: "object" },
  "evaluation-error": { in: "string", diagnostic: "object", trace: "object" },
  unknown: { depth: "number", reason: "string", detail: "string" },
  error: { diagnostics: "object" },
};

function isVerdict(value: unknown): boolean {
  if (!isObject(value)) return false;
  const fields = Object.entries(verdictFields).find(([kind]) => kind === value["kind"])?.[1];
  return (
    fields !== undefined &&
    Object.entries(fields).every(([name, type]) => typeof value[name] === type && value[name] !== null)
  );
}

const isOmission = (value: unknown): boolean =>
  isObject(value) && typeof value["reason"] === "string" && typeof value["detail"] === "string";

const isListOf = (value: unknown, test: (item: unknown) => boolean): boolean =>
  Array.isArray(value) && value.every(test);

const isNamed = (value: unknown): boolean =>
  isObject(value) && typeof value["kind"] === "string" && typeof value["name"] === "string";

const isFact = (value: unknown): boolean =>
  isObject(value) && typeof value["kind"] === "string" && Object.hasOwn(factKinds, value["kind"]);

const factKinds: Readonly<Record<Fact["kind"], true>> = {
  lack: true,
  "bad prefix": true,
  crash: true,
  "refuted encoding": true,
  "refuted circuit": true,
};

function isCoverage(value: unknown): boolean {
  if (!isObject(value) || !isObject(value["basis"])) return false;
  const { obligations, extent, depth, within, basis } = value;
  const isBasis =
    basis["kind"] === "certificate"
      ? isVerdict({ ...basis, kind: "proved" })
      : ["search", "fixpoint", "diagram"].includes(String(basis["kind"]));
  const isReach = ["all", "bound", "exit", "stopped"].includes(String(extent)) && typeof depth === "number";
  return isBasis && isReach && isListOf(obligations, isNamed) && isListOf(within, isNamed);
}

/** Whether a stored answer has the fields that merging reads. One from an earlier release has no coverage. */
function isAnswer(stored: Readonly<Record<string, unknown>>): boolean {
  const { kind, verdict, others, omissions = [], warnings, stats, covered, limits, refuted = [], asked = [] } = stored;
  if (kind !== "checked" || !isVerdict(verdict) || !isListOf(others, isVerdict)) return false;
  if (!isListOf(omissions, isOmission) || !Array.isArray(warnings) || !isObject(stats)) return false;
  if (!isListOf(stored["facts"] ?? [], isFact)) return false;
  if (covered === undefined) return true;
  const hasNames = isListOf(refuted, isNamed) && isListOf(asked, isNamed);
  return hasNames && isListOf(covered, isCoverage) && isListOf(limits, isVerdict);
}

type Stored = Omit<Evidence<Details>, "findings" | "covered" | "omissions"> &
  Partial<Pick<Evidence, "covered" | "omissions">> &
  Conclusion & { readonly limits?: readonly Verdict[] };

/** Parses the output of `answerToText`; null for any other text. */
export function answerIn(text: string): StoredEvidence | null {
  try {
    const parsed: unknown = JSON.parse(text, (_, value: unknown) => {
      if (!isObject(value)) return value;
      if (typeof value["$integer"] === "string") return BigInt(value["$integer"]);
      if (Array.isArray(value["$map"])) return new Map(value["$map"] as [unknown, unknown][]); // a list of entries
      return value;
    });
    if (!isObject(parsed) || !isAnswer(parsed)) return null;
    // the fields that merging reads were validated
    const { verdict, others, limits = [], covered, omissions, refuted, asked, ...rest } = parsed as unknown as Stored;
    const { depth, engine, solver, warnings, stats, details } = rest;
    const common = { facts: rest.facts ?? factsBehind(warnings), depth, engine, solver, warnings, stats, details };
    const verdicts = [verdict, ...others].map(migrateVerdict);
    if (covered === undefined)
      return revived({ ...common, ...migrateFindings(verdicts, omissions), covered: [], legacy: verdicts });
    const { findings } = evidenceOf([...verdicts.filter(isError), ...limits]);
    return revived({ ...common, covered, findings, omissions: omissions ?? [], refuted, asked });
  } catch {
    return null;
  }
}
