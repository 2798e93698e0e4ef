// `verify` may run several searches. The spec is compiled once, and translated for each of them.
import { existsSync } from "node:fs";
import { falseAssumptions, isTrueAtEnd } from "../../commands/api/quint-queries.ts";
import type { Trace } from "../../core/trace/index.ts";
import { diskHost } from "../../frontend/model/disk-host.ts";
import type { Model } from "../../frontend/model/index.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import {
  compileSpec,
  isName,
  Rejection,
  type Selection,
  selectFormulas,
  toTranslatedSpec,
  withStepInvariants,
} from "../../frontend/quint/index.ts";
import { UsageError } from "../cli/usage-error.ts";
import type { VerifyRequest } from "./arguments.ts";

/** A compiled spec. Its methods take the formulas of the command line, and throw `Rejection`. */
export interface OpenSpec {
  readonly main: string;
  /** The invariants of the command line, or else the declared ones. */
  readonly invariants: readonly string[];
  /** The declared observations. */
  readonly observations: readonly string[];
  /** The formulas of the command line that are names, but not of the main module. */
  readonly unknownNames: readonly string[];
  /** Returns a model, and the names that the `further` formulas have in it. */
  translate(
    selection: Selection,
    further?: readonly string[],
  ): { readonly model: Model; readonly names: readonly string[] };
  /** Returns the names of the assumptions, in any module, that are known to be false. */
  falseAssumptions(): readonly string[];
  /** Evaluates invariants at the end of a trace, and returns those that are true and those that are false. */
  evaluate(invariants: readonly string[], trace: Trace): Readonly<Record<"satisfied" | "violated", readonly string[]>>;
}

/** Returns the invariant that an observation violates. */
export const never = (observation: string): string => `not(${observation})`;

/** Returns the formulas of a comma-separated list. Only the compiler can tell the commas of expressions apart. */
export function formulasIn(list: string): readonly string[] {
  if (list === "false") return ["not(true)"]; // this asks for an initial state, but the literal would be E334
  const parts = list.split(",").map((part) => part.trim());
  return parts.length === 1 || parts.every(isName) ? parts : [`and(${list})`];
}

/** Compiles the spec of a command line. Throws `Rejection`, and `UsageError` if the file is missing. */
export async function openSpec(request: VerifyRequest): Promise<OpenSpec> {
  const { spec, main, init, step: next, invariants, inductiveInvariant, temporal, observations } = request;
  const { synthesizeInvariant, stateConstraints } = request;
  if (!existsSync(spec)) throw new UsageError(`file ${spec} does not exist`);
  const dialect = request.backend.kind === "veil" ? "quint" : request.backend.kind;
  const host = diskHost();
  const base = { spec, main, init, next };
  const given = [
    invariants,
    inductiveInvariant,
    synthesizeInvariant,
    stateConstraints,
    temporal,
    observations.map(never),
  ]
    .flatMap((lists) => lists ?? [])
    .flatMap(formulasIn);
  const compilation = await compileSpec(base, host, given, () => {});
  const { module, scope } = compilation;
  const translate: OpenSpec["translate"] = (lists, further = []) => {
    const selection: Selection = {
      ...base,
      // Quint passes on only the assumptions of the main module
      assumptions: lists.assumptions ?? "main",
      invariants: lists.invariants?.flatMap(formulasIn),
      properties: lists.properties?.flatMap(formulasIn),
      within: lists.within ?? stateConstraints,
      initialStates: lists.initialStates?.flatMap(formulasIn),
    };
    const compiled = withStepInvariants(selectFormulas(compilation, selection, further));
    const translated = toTranslatedSpec(compiled, base, host, further);
    const model = readModel({ ...translated.request, dialect }, translated.host);
    return {
      model: Object.assign(model, { diagnostics: [...translated.warnings, ...model.diagnostics] }),
      names: further.map((text) => translated.names.get(text) ?? text),
    };
  };
  return {
    main: module.name,
    invariants: invariants ?? scope.declared("invariant"),
    observations: scope.declared("observation"),
    unknownNames: [init, next, ...given].filter((text) => isName(text) && scope.declarationOf(text) === undefined),
    translate,
    falseAssumptions: () => {
      try {
        return falseAssumptions(translate({ assumptions: "all" }).model);
      } catch (error) {
        if (error instanceof Rejection) return [];
        throw error;
      }
    },
    evaluate: (lists, trace) => {
      const formulas = lists.flatMap(formulasIn);
      const { model, names } = translate({}, formulas);
      const truths = new Map(formulas.map((formula, i) => [formula, isTrueAtEnd(model, names[i], trace)]));
      return {
        satisfied: lists.filter((list) => formulasIn(list).every((formula) => truths.get(formula) === true)),
        violated: lists.filter((list) => formulasIn(list).some((formula) => truths.get(formula) === false)),
      };
    },
  };
}
