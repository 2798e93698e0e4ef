import { outsideOf } from "../module/outside-of.ts";
import type { Definition } from "../../core/ir/ir.ts";
import { revive } from "../../core/value/revive.ts";
import type { FileHost } from "../module/loaded.ts";
import type { Model } from "./model.ts";
import type { ModelCopy } from "./model-copy.ts";
import { withoutValueWarnings } from "./value-warnings.ts";
import { modelValue } from "../../core/value/construct.ts";

/**
 * Rebuilds a model from the copy that another thread has sent. The spec may read further files during evaluation. The
 * copy becomes part of the model, so it can be used only once.
 */
export function reviveModel(
  { model, lowered, problem, texts, disk, environment }: ModelCopy,
  diskHost: FileHost | null,
): Model {
  const others = disk ? diskHost : null;
  const knownTexts = new Map([...texts, ...model.texts]);
  const host = {
    ...others,
    environment,
    read: (path: string): string | null =>
      knownTexts.has(path) ? (knownTexts.get(path) ?? null) : (others?.read(path) ?? null),
  };
  if (lowered === null) return { ...model, lowered, host };
  const { program: copy, definitions, composite, order, ...rest } = lowered;
  // create the model values in the sender's order before any literal uses them
  for (const name of order) modelValue(name);
  // cloning keeps object identity, so these literals are nodes of the copied program, and are repaired in place
  for (const literal of composite) Object.assign(literal, { value: revive(literal.value) });
  const program = { ...copy, outside: outsideOf(model.files.spec, host, model.request.systemProperties) };
  const find = (name: string): Definition | null => program.definitions[definitions.get(name) ?? -1] ?? null;
  const own = problem && { problem: { ...problem, program: { ...problem.program, outside: program.outside } } };
  return withoutValueWarnings({ ...model, ...own, lowered: { ...rest, program, find }, host });
}
