import type { Config } from "../../frontend/config/config.ts";
import { configText } from "./config-text.ts";
import type { TlcModel } from "./run-tlc.ts";

export interface BoundedContext {
  /** Modules and their texts by file names. */
  readonly files: ReadonlyMap<string, string>;
  readonly specName: string;
  readonly config: Config | null;
  /** Lines of definitions that the configuration names besides those of the spec. */
  readonly definitions: readonly string[];
  /** What the command line puts in place of the configuration's. */
  readonly init: string | null;
  readonly next: string | null;
  /** The SPECIFICATION, where the configuration names no behaviour. */
  readonly specification: string | null;
  readonly invariants: readonly string[] | null;
  readonly checkDeadlock: boolean;
  /** Without those about whole behaviours: TLC would look for them in a part of the states. */
  readonly properties: readonly string[];
}

/** A module of its own, so that nothing is defined twice and nothing is missing: the spec may extend TLC and Naturals,
 *  or not. */
const levels = [
  "---- MODULE TalusLevels ----",
  "LOCAL INSTANCE TLC",
  "LOCAL INSTANCE Naturals",
  'UpTo(n) == TLCGet("level") <= n',
  "====",
  "",
].join("\n");

/** The model as given, with one more constraint: states that are `depth` steps away are looked at and not expanded.
 *  TLC's own `-depth` is for simulation only. The constraint comes first, so that no other one is evaluated there. */
export function boundedModel(depth: number, context: BoundedContext): TlcModel {
  const name = `${context.specName}_Bounded`;
  const module = [
    `---- MODULE ${name} ----`,
    `EXTENDS ${context.specName}`,
    ...context.definitions,
    "TalusLevel == INSTANCE TalusLevels",
    `TalusBound == TalusLevel!UpTo(${depth})`,
    "====",
    "",
  ].join("\n");
  const { config, init, next, specification, invariants, checkDeadlock, properties } = context;
  const text = configText(config, {
    init,
    next,
    specification,
    invariants,
    checkDeadlock,
    properties,
    constraints: ["TalusBound"],
    view: null,
    symmetry: true,
  });
  return {
    files: new Map([...context.files, ["TalusLevels.tla", levels], [`${name}.tla`, module], [`${name}.cfg`, text]]),
    root: `${name}.tla`,
    config: `${name}.cfg`,
    arguments: [],
  };
}

/** The model without a bound that asks about the properties alone. VIEW and SYMMETRY are left out: TLC may miss
 *  violations with them. */
export function livenessModel(context: Omit<BoundedContext, "invariants" | "checkDeadlock">): TlcModel {
  const name = `${context.specName}_Liveness`;
  const module = [`---- MODULE ${name} ----`, `EXTENDS ${context.specName}`, ...context.definitions, "====", ""];
  const { config, init, next, specification, properties } = context;
  const text = configText(config === null ? null : { ...config, view: null }, {
    init,
    next,
    specification,
    properties,
    invariants: [],
    checkDeadlock: false,
    constraints: [],
    view: null,
    symmetry: false,
  });
  return {
    files: new Map([...context.files, [`${name}.tla`, module.join("\n")], [`${name}.cfg`, text]]),
    root: `${name}.tla`,
    config: `${name}.cfg`,
    arguments: [],
  };
}
