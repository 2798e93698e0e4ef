import { fileName } from "../../base/path.ts";
import { cpuProfile, type Profile } from "../../analysis/profile/index.ts";
import type { Expr, Problem } from "../../core/ir/ir.ts";
import { classifyProperty } from "../../frontend/config/classify-property.ts";
import { logOfTrace } from "../../core/log/index.ts";
import { inLanguageOf } from "../../core/trace/quint-notation.ts";
import { type Model, textInScope, writtenExpressions } from "../../frontend/model/index.ts";
import { printTrace, toItf } from "../../core/trace/index.ts";
import type { Answer, Checked, Compared, Covered, Induction, Stepped, Written } from "../answer/answer.ts";
import { falseLemmas } from "../answer/lemma-test.ts";
import { makesFormulas } from "./profile-json.ts";
import { exportFiles } from "./export-files.ts";
import { isNew, type OutFile } from "./out-file.ts";
import { witnessItf } from "./counterexamples-json.ts";
import { pageFiles } from "./page-files.ts";
import { testItf } from "./test-itf.ts";
import { recordOf } from "./record.ts";
import { type TraceFileContext, traceFiles } from "./trace-files.ts";
import { strykerReport } from "./mutation-json.ts";

/** Returns all output files of an answer: counterexamples in every format and as pages, certificates, explanations,
 *  exported systems, profiles, and comparisons of checkers. TLC's format needs the times at which the run `started` and
 *  `finished`. */
export function filesOf(answer: Answer, started: Date, finished: Date): readonly OutFile[] {
  const own = resultFiles(answer, started, finished);
  const { request, files, sources } = answer.model;
  // The written modules extend the root module. For a Toolbox model or a Quint spec, it exists only in memory, so it
  // has to be written too.
  const root = { name: fileName(files.spec), text: sources.get(files.spec) ?? "" };
  const isInMemory = request.config?.endsWith(".launch") === true || answer.model.quint !== undefined;
  const needsRoot = isInMemory && own.some(({ name }) => name.endsWith(".tla"));
  // no other tool has this module
  const folds = sources.get("<_QuintFolds>");
  const library = folds === undefined ? [] : [{ name: "_QuintFolds.tla", text: folds }];
  return needsRoot ? [...own.filter(({ name }) => name !== root.name), root, ...library] : own;
}

type Times = Pick<TraceFileContext, "started" | "finished">;

function resultFiles(answer: Answer, started: Date, finished: Date): readonly OutFile[] {
  switch (answer.kind) {
    case "compared":
      return comparisonFiles(answer);
    case "written":
      return writtenFiles(answer);
    case "covered":
      return testFiles(answer);
    case "stepped":
      return steppedFiles(answer);
    case "checked":
      return checkedFiles(answer, { started, finished });
    default:
      return pageFiles(answer);
  }
}

/** Returns the result of `init` or `translate`. The translation of a Quint spec consists of the model's own files. */
function writtenFiles(answer: Written): readonly OutFile[] {
  const { quint, files, sources } = answer.model;
  if (quint !== undefined)
    return Object.values(files).map((path) => ({ name: fileName(path), text: sources.get(path) ?? "" }));
  const { path, text, replaces = null } = answer;
  return isNew(answer) ? [{ name: fileName(path), text: text ?? "", isUserFile: true, replaces }] : [];
}

function checkedFiles(answer: Checked, times: Times): readonly OutFile[] {
  const { details, model } = answer;
  const { mutation, induction, exported, horn, profile } = details;
  if (mutation !== undefined)
    return [{ name: `${model.name}_mutation.json`, text: `${JSON.stringify(strykerReport(mutation, model))}\n` }];
  return [
    ...certificateFiles(details),
    ...(induction === undefined ? counterexamples(answer, times) : inductionFiles(answer, induction, times)),
    ...witnessFiles(answer),
    ...recordFiles(answer, times.started),
    ...(exported === undefined ? [] : exportFiles(model.name, exported)),
    ...(horn === undefined ? [] : [{ name: `${model.name}.smt2`, text: horn.text }]),
    ...(profile === undefined ? [] : profileFiles(profile, model)),
    ...pageFiles(answer),
  ];
}

/** Returns the trace of each witness that was reached, numbered by its place among all witnesses. */
function witnessFiles(answer: Checked): readonly OutFile[] {
  return (answer.details.witnesses ?? []).flatMap((witness, i) => {
    if (witness.status !== "reached") return [];
    const text = `${JSON.stringify(witnessItf(witness, answer), null, 2)}\n`;
    return [{ name: `${answer.model.name}_Witness${i + 1}.itf.json`, text }];
  });
}

/** Returns a module and a configuration for each certificate, and the module for TLAPS. */
function certificateFiles({ certificate, liveness = [], theorem }: Checked["details"]): readonly OutFile[] {
  const certificates = certificate === undefined ? liveness : [certificate, ...liveness];
  return [
    ...certificates.flatMap(({ module, text, config }) => [
      { name: `${module}.tla`, text },
      { name: `${module}.cfg`, text: config },
    ]),
    ...(theorem === undefined ? [] : [{ name: `${theorem.module}.tla`, text: theorem.text }]),
  ];
}

/** Returns the explanation of the counterexample as Markdown. A counterexample to induction gets no such file. */
function recordFiles(answer: Checked, date: Date): readonly OutFile[] {
  const { model } = answer;
  const { explanation, induction } = answer.details;
  if (explanation === undefined || "refused" in explanation || induction !== undefined) return [];
  return [{ name: `${model.name}_Record1.md`, text: inLanguageOf(model, () => recordOf(answer, explanation, date)) }];
}

/** Returns flame graphs for a browser's profiler: one by time, and one by term count if the run built formulas. */
export function profileFiles(profile: Profile, { name, sources, algorithms }: Model): readonly OutFile[] {
  const time = { name: `${name}_Time.cpuprofile`, text: cpuProfile(profile.root, "seconds", sources, algorithms) };
  if (!makesFormulas(profile)) return [time];
  return [{ name: `${name}_Terms.cpuprofile`, text: cpuProfile(profile.root, "terms", sources, algorithms) }, time];
}

function counterexamples(answer: Checked, times: Times): readonly OutFile[] {
  const { command, verdict, others, shown, details } = answer;
  // `explain` explains only the first counterexample
  const verdicts =
    command === "explain" && details.explanation !== undefined
      ? [verdict]
      : [verdict, ...others, ...(details.furtherErrors ?? [])];
  return traceFiles(verdicts, shown, contextOf(answer, answer.problem?.init ?? null, times));
}

/** Collects what the trace files need to know about the model, to write a module that reproduces a trace. */
function contextOf({ model, problem }: Checked, init: Expr | null, times: Times): TraceFileContext {
  const { definitions, names, nameOf, config } = writtenExpressions(model);
  const invariants = model.request.invariants ?? config?.invariants.map((name) => name.text) ?? [];
  return {
    ...times,
    spec: model.name,
    source: model.request.spec,
    sources: model.sources,
    algorithms: model.algorithms,
    types: model.types,
    quint: model.quint,
    request: model.request,
    files: filesOfModules(model),
    init: problem && textInScope(model, problem, init),
    next: problem && textInScope(model, problem, problem.next),
    declared: new Set([...(model.lowered?.names ?? []), ...names]),
    open: new Set(model.lowered?.unassignedConstants.map((c) => c.name)),
    definitions,
    nameOf,
    conclusionOf: (property) => problem && conclusionText(model, problem, property),
    config,
    invariants: invariants.map(nameOf),
  };
}

function conclusionText(model: Model, problem: Problem, property: string): string | null {
  const [definition, specification] = [property, model.config?.specification?.text ?? "Spec"].map(
    (name) => model.lowered?.find(name) ?? null,
  );
  if (definition === null || model.lowered === null) return null;
  const { classified } = classifyProperty(model.lowered.program, property, definition.body, specification);
  const items = problem.liveness.flatMap(({ name, expr }) => (name === property ? expr : []));
  return classified.needsSpecification
    ? textInScope(model, problem, { kind: "and", items, span: definition.span })
    : null;
}

/** Returns the paths of the modules on disk. Built-in modules have no file. */
function filesOfModules({ modules, host }: Model): readonly string[] {
  const files = [...new Set(modules.map((m) => m.file))].filter((file) => !file.startsWith("<"));
  return files.map((file) => host.fullPath?.(file) ?? file);
}

/** A counterexample to induction starts in a state that satisfies the candidate, so its files use the candidate as
 *  Init. The behaviours that refute lemmas are ordinary traces. */
function inductionFiles(answer: Checked, induction: Induction, times: Times): readonly OutFile[] {
  const { parts, safety, obligations, lemmaTests } = induction;
  const { name } = answer.model;
  const context = contextOf(answer, answer.problem?.init ?? null, times);
  const invariants = parts.map(context.nameOf);
  const found = obligations.flatMap((obligation) =>
    obligation.counterexamples.map((verdict) => ({
      verdict,
      init: obligation.kind === "initiation" ? context.init : invariants.join(" /\\ "),
    })),
  );
  // Each counterexample to induction (CTI) is written as trace 1, and then renamed.
  const inductive = found.flatMap(({ verdict, init }, i) =>
    traceFiles([verdict], answer.shown, { ...context, invariants, init }).map((file) => ({
      ...file,
      name: file.name.replace("_Trace1", `_CTI${i + 1}`),
      text: file.text.replaceAll(`${name}_Trace1`, `${name}_CTI${i + 1}`),
    })),
  );
  const behaviours = falseLemmas(lemmaTests).map(({ counterexample }) => counterexample);
  const violated = [...invariants, ...safety.map((property) => context.nameOf(property.name))];
  return [...inductive, ...traceFiles(behaviours, answer.shown, { ...context, invariants: violated })];
}

function steppedFiles({ model, trace }: Stepped): readonly OutFile[] {
  if (trace.states.length === 0) return [];
  const itf = toItf(trace, { source: model.request.spec }, model);
  return [{ name: `${model.name}_Steps.itf.json`, text: `${JSON.stringify(itf, null, 2)}\n` }];
}

/** Returns each generated behaviour as ITF, and as a log that `talus trace` reads. */
function testFiles({ model, report }: Covered): readonly OutFile[] {
  return report.behaviours.flatMap((behaviour, i) => {
    const name = `${model.name}_Test${i + 1}`;
    const itf = testItf(behaviour, model);
    return [
      { name: `${name}.itf.json`, text: `${JSON.stringify(itf, null, 2)}\n` },
      { name: `${name}.ndjson`, text: logOfTrace(behaviour.trace) },
    ];
  });
}

/** Returns each checker's traces, as text and as ITF, and the comparison table as JSON. */
function comparisonFiles({ model, artefacts, points }: Compared): readonly OutFile[] {
  const { name: spec, sources, request } = model;
  const traces = artefacts.flatMap(({ name, finding, trace }) => [
    {
      name: `${spec}_${name}.txt`,
      text: `${finding}\n\n${printTrace(trace, { color: false, sources, marks: false })}`,
    },
    {
      name: `${spec}_${name}.itf.json`,
      text: `${JSON.stringify(toItf(trace, { source: request.spec, description: finding }, model), null, 2)}\n`,
    },
  ]);
  return [...traces, { name: `${spec}_compare.json`, text: `${JSON.stringify(points, null, 2)}\n` }];
}
