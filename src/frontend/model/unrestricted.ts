import type { Config } from "../config/config.ts";
import { modelDiagnostic } from "./catalogue.ts";
import type { ReadConfig } from "./read-config.ts";

/** Returns the configuration without the sections that only TLC honours, and W761 for each name in them. The behaviours
 *  are then a superset of the configured ones, and all are behaviours of the spec. */
export function unrestricted(reading: ReadConfig): ReadConfig {
  if (reading.config === null) return reading;
  const { constraints, actionConstraints, symmetry, view, alias, postconditions } = reading.config;
  const warnings = [...constraints, ...actionConstraints, symmetry, view, alias, ...postconditions].flatMap((name) =>
    name === null ? [] : [modelDiagnostic("W761", { name: name.text }, name.span)],
  );
  const lists = { constraints: [], actionConstraints: [], postconditions: [] };
  const config: Config = { ...reading.config, ...lists, symmetry: null, view: null, alias: null };
  return { ...reading, config, diagnostics: [...reading.diagnostics, ...warnings] };
}
