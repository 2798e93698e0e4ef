import type { Changes } from "../answer/changes.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import { printValue } from "../../core/value/index.ts";
import { disabledJson } from "./explain-json.ts";

/** Returns the field `changes` of a report. */
export function changesJson({ checks, blocked, lost }: Changes, sources: Sources): Readonly<Record<string, unknown>> {
  return {
    checks: checks.map(({ before, beforeWithin, now: { kind, name, result } }) => ({
      kind,
      name,
      before,
      beforeWithin,
      now: result.status,
    })),
    blocked: blocked.map(({ guard, ...step }) => ({
      ...step,
      ...(guard && { guard: disabledJson(guard, sources, printValue) }),
    })),
    lost,
  };
}
