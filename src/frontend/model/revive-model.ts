import { outsideOf } from "../module/outside-of.ts";
import { revive } from "../../core/value/revive.ts";
import type { FileHost } from "../module/loaded.ts";
import type { Model } from "./model.ts";
import type { ModelCopy } from "./model-copy.ts";
import { withoutValueWarnings } from "./value-warnings.ts";
import { modelValue } from "../../core/value/construct.ts";

/** The model of the thread that has sent the copy. The spec may read more files while it is evaluated. The copy is part
 *  of the model: it can be used once. */
export function reviveModel({ model, lowered, texts, disk, environment }: ModelCopy, diskHost: FileHost | null): Model {
  const others = disk ? diskHost : null;
  const known = new Map([...texts, ...model.texts]);
  const host = {
    ...others,
    environment,
    read: (path: string): string | null => (known.has(path) ? (known.get(path) ?? null) : (others?.read(path) ?? null)),
  };
  if (lowered === null) return { ...model, lowered, host };
  const { program: copy, definitions, composite, order, ...rest } = lowered;
  for (const name of order) modelValue(name);
  for (const literal of composite) Object.assign(literal, { value: revive(literal.value) });
  const program = { ...copy, outside: outsideOf(model.files.spec, host) };
  return withoutValueWarnings({
    ...model,
    lowered: { ...rest, program, find: (name) => program.definitions[definitions.get(name) ?? -1] ?? null },
    host,
  });
}
