import type { Config } from "../../frontend/config/config.ts";
import type { Sources } from "../../core/diagnostic/index.ts";
import type { Verdict } from "../../semantics/verdict/verdict.ts";
import {
  type Algorithm,
  printTrace,
  toItf,
  toTlaLasso,
  toTlaModule,
  toTlcJson,
  toTlcTool,
  type Trace,
  undeclaredModelValues,
  withoutVariables,
} from "../../core/trace/index.ts";
import { headline } from "../answer/headline.ts";
import type { OutFile } from "./out-file.ts";
import { traceOf } from "./to-json.ts";
import { traceConfig } from "../../frontend/config/trace-config.ts";
import { freshNames } from "../../core/trace/fresh-names.ts";
import { builtinsOf } from "../../core/ir/builtins.ts";
import { equalValues } from "../../core/value/compare.ts";
import type { QuintSpec } from "../../core/trace/quint-notation.ts";
import type { Types } from "../../core/trace/type.ts";
import { printValue } from "../../core/value/index.ts";

export interface TraceFileContext {
  readonly spec: string; // module name
  readonly source: string; // path of the spec
  readonly sources: Sources;
  readonly algorithms: readonly Algorithm[];
  readonly types?: Types | undefined;
  readonly quint?: QuintSpec | undefined;
  readonly request?: { readonly portableItf?: boolean };
  readonly files: readonly string[]; // full paths of the modules
  /** Init and Next as the spec's scope names them, null where they have no such text. */
  readonly init: string | null;
  readonly next: string | null;
  readonly declared: ReadonlySet<string>;
  /** Names of the constants that the configuration leaves to `--cinit`. */
  readonly open: ReadonlySet<string>;
  /** Lines of definitions that modules need besides those of the spec. */
  readonly definitions: readonly string[];
  /** The names of these for expressions; see `writtenExpressions`. */
  readonly nameOf: (text: string) => string;
  /** The text of a temporal property `Spec => P` without its premise; null for any other property. */
  readonly conclusionOf?: (property: string) => string | null;
  readonly config: Config | null;
  readonly invariants: readonly string[]; // names, as a configuration lists them
  readonly started: Date;
  readonly finished: Date;
}

/** The files of every counterexample: `Spec_Trace1.txt` (TLC's text), `.itf.json`, `.tla` with `.cfg`, `.json` (TLC's),
 *  `.out` (`TLC -tool`). `shown` is the trace to write for a verdict, after ALIAS where there is one; the TLA+ module
 *  and TLC's JSON replay, so they keep the spec's variables. */
export function traceFiles(
  verdicts: readonly Verdict[],
  shown: (trace: Trace) => Trace,
  context: TraceFileContext,
): readonly OutFile[] {
  const found = verdicts.flatMap((verdict) => {
    const trace = traceOf(verdict);
    return trace === null ? [] : [{ verdict, trace }];
  });
  return found.flatMap(({ verdict, trace }, i) =>
    filesOf(`${context.spec}_Trace${i + 1}`, verdict, trace, shown(trace), context),
  );
}

function filesOf(
  name: string,
  verdict: Verdict,
  trace: Trace,
  shown: Trace,
  context: TraceFileContext,
): readonly OutFile[] {
  const { sources, algorithms, files, started, finished } = context;
  const finding = headline(verdict);
  const meta = { source: context.source, description: finding };
  const exact = toItf(trace, { source: context.source });
  const itf = toItf(shown, hidesVariables(shown, trace) ? { ...meta, unaliased: exact } : meta, context);
  const own = freshNames(trace, context.declared);
  const { trace: replayed, definitions, replacements } = chosenConstants(trace, context.open);
  // the replay has a specification of its own, under which the premise would stay
  const isLiveness = verdict.kind === "violated" && verdict.of === "liveness";
  const conclusion = isLiveness ? (context.conclusionOf?.(verdict.property) ?? null) : null;
  const moduleOptions = {
    specName: context.spec,
    moduleName: name,
    init: context.init,
    next: context.next,
    declared: context.declared,
    shadowed: ["TLC", "Integers", "Sequences"].filter((m) => builtinsOf(m).some((name) => own(name) !== name)),
    definitions: [
      ...context.definitions,
      ...definitions,
      ...(conclusion === null ? [] : [`${own("TraceProperty")} == ${conclusion}`]),
    ],
    finding,
  };
  // TLC checks a temporal property only on infinite behaviours, so a bad prefix stutters in its last state
  const isBadPrefix = isLiveness && verdict.queue === undefined;
  const loop = trace.loop ?? (isBadPrefix ? trace.states.length - 1 : undefined);
  const module = loop === undefined ? toTlaModule(replayed, moduleOptions) : toTlaLasso(replayed, loop, moduleOptions);
  const property = verdict.kind === "violated" && loop !== undefined ? context.nameOf(verdict.property) : null;
  return [
    { name: `${name}.txt`, text: `${finding}\n\n${printTrace(shown, { color: false, sources, marks: false })}` },
    { name: `${name}.itf.json`, text: `${JSON.stringify(itf, null, 2)}\n` },
    { name: `${name}.tla`, text: module },
    {
      name: `${name}.cfg`,
      text: traceConfig(
        context.config,
        [...replacements, ...undeclaredModelValues(trace, context.declared).map((model) => `${model} = ${model}`)],
        context.invariants,
        conclusion === null ? property : own("TraceProperty"),
        own,
      ),
    },
    {
      name: `${name}.json`,
      text: `${JSON.stringify({ ...JSON.parse(toTlcJson(replayed, sources, algorithms)), itf: exact })}\n`,
    },
    { name: `${name}.out`, text: toTlcTool(shown, { ...tlcMessage(verdict), started, finished, files }, sources) },
  ];
}

/** Whether an ALIAS omits or changes a variable, so that its states cannot be replayed. */
function hidesVariables(shown: Trace, { variables, states }: Trace): boolean {
  return variables.some((name, v) => {
    const at = shown.variables.indexOf(name);
    return at < 0 || states.some(({ values }, i) => !equalValues(values[v], shown.states[i].values[at]));
  });
}

/** The code and the text with which TLC announces such a finding. */
export function tlcMessage(verdict: Verdict): { readonly code: number; readonly text: string } {
  switch (verdict.kind) {
    case "deadlock":
      return { code: 2114, text: "Deadlock reached." };
    case "violated":
      if (verdict.of === "invariant") return { code: 2110, text: `Invariant ${verdict.property} is violated.` };
      if (verdict.of === "liveness") return { code: 2116, text: `Temporal property ${verdict.property} was violated.` };
      if (verdict.of === "action-property")
        return { code: 2112, text: `Action property ${verdict.property} is violated.` };
      return { code: 2108, text: `Property ${verdict.property} is violated by the initial state.` };
    case "assert":
      return { code: 2132, text: verdict.diagnostic.message };
    case "evaluation-error":
      return {
        code: verdict.in === "invariant" ? 2111 : verdict.in === "property" ? 2113 : 1000,
        text: headline(verdict, { numbersSteps: true }),
      };
    default:
      return { code: 1000, text: headline(verdict, { numbersSteps: true }) };
  }
}

/** With `--cinit`, the search chooses the values of some constants, and treats them as variables of the trace. A module
 *  that reproduces the trace has to turn them back into constants. */
export interface ChosenConstants {
  /** The trace without these constants. */
  readonly trace: Trace;
  /** Definitions for the module, such as `Chosen_N == 3`. */
  readonly definitions: readonly string[];
  /** Overrides for the configuration, such as `N <- Chosen_N`. */
  readonly replacements: readonly string[];
}

/** Splits the chosen constants off a trace. `constants` names those that the configuration leaves unassigned. */
function chosenConstants(trace: Trace, constants: ReadonlySet<string>): ChosenConstants {
  const chosen = trace.variables.filter((name) => constants.has(name));
  if (chosen.length === 0) return { trace, definitions: [], replacements: [] };
  const { values } = trace.states[0];
  return {
    trace: withoutVariables(trace, chosen),
    definitions: chosen.map((name) => `Chosen_${name} == ${printValue(values[trace.variables.indexOf(name)])}`),
    replacements: chosen.map((name) => `${name} <- Chosen_${name}`),
  };
}
