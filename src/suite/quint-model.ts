// A Quint spec has no configuration. Its models are entries of `talus.json`, which hold the options of the command line.
import type { ModelRequest } from "../frontend/model/index.ts";
import type { Expectation } from "./expectation.ts";

/** The fields of an entry that only a Quint model has. */
export const quintFields = ["main", "init", "next", "invariants", "properties", "constants"] as const;

/** Returns the spec of the model `lease.qnt` or `lease.qnt#label`; null for the name of any other model. */
export const quintSpecOf = (model: string): string | null => /^(.*\.qnt)(?:#[^/]*)?$/.exec(model)?.[1] ?? null;

/** Returns the file that defines a model: its configuration, or its Quint spec. */
export const fileOf = (model: string): string => quintSpecOf(model) ?? model;

/** Returns the request for a model. */
export function requestOf(spec: string, config: string, expected: Expectation | null): ModelRequest {
  const { main, init, next, invariants, properties, constants, deadlock } = expected ?? {};
  if (quintSpecOf(config) === null) return { spec, config, deadlock };
  return { spec, main, init, next, invariants, properties, constants, deadlock };
}
