// The text form in which a job's answer travels through a file or a queue.
import { revived, type PlainAnswer } from "../../portfolio/result.ts";
import { isObject } from "../suite/read-expectations.ts";
import { plainJson } from "./plain-json.ts";
import type { Verdict } from "../../eval/verdict/verdict.ts";

/** Serializes an answer as JSON. A bigint becomes `{$integer}`, and a map `{$map}`. */
export function answerToText(answer: PlainAnswer): string {
  return plainJson(answer, (_, value) => {
    if (typeof value === "bigint") return { $integer: String(value) };
    if (value instanceof Map) return { $map: [...value] };
    return value;
  });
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

function isAnswer({ verdict, others, warnings, stats }: Readonly<Record<string, unknown>>): boolean {
  return Array.isArray(others) && [verdict, ...others].every(isVerdict) && Array.isArray(warnings) && isObject(stats);
}

/** Parses the output of `answerToText`; null for any other text. */
export function answerIn(text: string): PlainAnswer | null {
  try {
    const parsed: unknown = JSON.parse(text, (_, value: unknown) => {
      if (!isObject(value)) return value;
      if (typeof value["$integer"] === "string") return BigInt(value["$integer"]);
      if (Array.isArray(value["$map"])) return new Map(value["$map"] as [unknown, unknown][]); // a list of entries
      return value;
    });
    if (!isObject(parsed) || parsed["kind"] !== "checked" || !isAnswer(parsed)) return null;
    return revived(parsed as unknown as PlainAnswer); // the fields that merging reads were validated
  } catch {
    return null;
  }
}
