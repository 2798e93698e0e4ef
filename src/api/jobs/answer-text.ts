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

/** The fields that merging reads, for each kind of verdict, with their types. */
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
    const read: unknown = JSON.parse(text, (_, value: unknown) => {
      if (!isObject(value)) return value;
      if (typeof value["$integer"] === "string") return BigInt(value["$integer"]);
      // written by `answerToText`
      if (Array.isArray(value["$map"])) return new Map(value["$map"] as [unknown, unknown][]);
      return value;
    });
    return isObject(read) && read["kind"] === "checked" && isAnswer(read)
      ? revived(read as unknown as PlainAnswer)
      : null;
  } catch {
    return null;
  }
}
