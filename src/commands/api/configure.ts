// `talus init`: drafts a configuration from the text of a spec, and then tests the draft on the initial states, so that
// the invariants that would fail at once are commented out.
import { tuning } from "../../runtime/index.ts";
import { fileName } from "../../base/path.ts";
import { noSpan, type Span } from "../../base/span.ts";
import type { Written } from "../answer/index.ts";
import { customaryNames } from "../../frontend/config/customary-names.ts";
import { type Diagnostic, hasErrors } from "../../core/diagnostic/index.ts";
import { propertyCandidates } from "../../frontend/config/property-candidates.ts";
import { Probe } from "../../engines/shared/cross-check/probe.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import { isUnlistable, truthOf } from "../../semantics/evaluator/index.ts";
import type { Check, Expr, Problem } from "../../core/ir/ir.ts";
import { modelValueEntry } from "../../core/ir/model-value-entry.ts";
import { sampleConstants } from "../../frontend/generate/index.ts";
import type { Lowered } from "../../frontend/lower/lowered.ts";
import { memoryHost } from "../../frontend/model/memory-host.ts";
import type { Model } from "../../frontend/model/index.ts";
import { readModel } from "../../frontend/model/read-model.ts";
import { valueWarningsOfSpec } from "../../frontend/model/value-warnings.ts";
import { parse } from "../../frontend/syntax/parse.ts";
import { printValue } from "../../core/value/index.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import { bounded } from "./bounded.ts";
import { chooseSamples } from "./choose-samples.ts";
import { type Constant, draftConfig, type Draft } from "./draft-config.ts";
import { begin, type Run } from "../task/run.ts";
import type { OptionsOf } from "./options.ts";

export interface ConfigureOptions extends OptionsOf<"force"> {}

/** Generates a configuration: sample CONSTANTS that satisfy the ASSUMEs where possible, the behaviour spec and
 *  candidate properties. The answer has its text, and `filesOf` returns it as a file. */
export async function configure(given: Model, options: ConfigureOptions = {}): Promise<Written> {
  const run = begin(options);
  const answer = (model: Model, text: string | null, warnings: readonly Diagnostic[]): Written => ({
    kind: "written",
    verdict: "configured",
    command: "init",
    model,
    path: pathFor(model),
    text,
    warnings,
    stats: run.measured({}),
  });
  const { config: existing } = given.files;
  if (existing !== null && options.force !== true)
    return answer(given, null, [runDiagnostic("E713", { path: existing }, noSpan)]);
  const model = withConfig(given, "");
  const { lowered, config, files } = model;
  const [root] = parse(model.sources.get(files.spec) ?? "", files.spec).modules;
  if (lowered === null || config === null || root === undefined || hasErrors(model.diagnostics))
    return answer(model, null, model.diagnostics);
  const constants = [...samplesOf(lowered), ...unboundedChoices(lowered)];
  const names = customaryNames(lowered, root, config);
  const behaviourFormulas = [names.specification, names.init, names.next].flatMap((name): Expr[] => {
    const found = name === null ? null : lowered.find(name);
    return found === null ? [] : [{ kind: "apply", definition: found.id, arguments: [], span: found.span }];
  });
  const candidates = propertyCandidates(lowered, behaviourFormulas);
  const { draft, violatedAssume } = await testDraft(
    { spec: fileName(files.spec), constants, names, candidates },
    model,
    run,
  );
  const missing = constants.filter((c) => c.value === null).map((c) => c.name);
  return answer(model, draftConfig(draft), [
    ...model.diagnostics,
    ...valueWarningsOfSpec(lowered, model.sources),
    ...(missing.length === 0 ? [] : [runDiagnostic("W714", { names: missing }, noSpan)]),
    ...(violatedAssume === null ? [] : [runDiagnostic("W720", {}, violatedAssume)]),
  ]);
}

const pathFor = ({ files }: Model): string => files.spec.replace(/(?:\.tla)?$/, ".cfg");

/** Reads the model's spec again with this configuration text. */
function withConfig({ request, host }: Model, text: string): Model {
  const { spec, libraries = [] } = request;
  const config = `${spec}.draft.cfg`;
  return readModel({ spec, libraries, config }, memoryHost({ [config]: text }, host));
}

function samplesOf({ program, unassignedConstants, names }: Lowered): readonly Constant[] {
  const values = chooseSamples(program, sampleConstants(program, unassignedConstants, new Set(names)));
  return unassignedConstants.map(({ definition, name }) => {
    const value = values.get(definition);
    return { name, value: value === undefined ? null : printValue(value) };
  });
}

/**
 * Returns entries for definitions such as `None == CHOOSE v : v \notin Value`, which must be replaced by a model value.
 */
function unboundedChoices({ program }: Lowered): readonly Constant[] {
  const entries = program.definitions.flatMap((definition) => {
    const isStandard = definition.span.file.startsWith("<");
    return isStandard ? [] : (modelValueEntry(definition) ?? []);
  });
  return [...new Map(entries.map((entry) => [`${entry.name} ${entry.value}`, entry])).values()];
}

interface DraftTest {
  readonly draft: Draft;
  /** The ASSUME that the sample values violate. */
  readonly violatedAssume: Span | null;
}

/** Marks as doubtful the invariants that cannot be evaluated in an initial state, and the undeclared ones that are
 *  false there: those usually describe a goal. Each check finds one such invariant, so it repeats until none fails. */
async function testDraft(draft: Draft, model: Model, run: Run): Promise<DraftTest> {
  const invariants = draft.candidates.filter(({ kind, doubt }) => kind === "invariant" && doubt === null);
  const drafted = withConfig(model, draftConfig({ ...draft, candidates: invariants }));
  const { verdict, problem } = await bounded(drafted, {
    length: 0,
    findVacuous: false,
    signal: run.budget.child({ workSeconds: tuning.budgets.configure }).signal,
    timeoutSeconds: run.budget.deadline.left() ?? undefined,
  });
  if (verdict.kind === "assumption") return { draft, violatedAssume: verdict.diagnostic.span };
  const isFalse = verdict.kind === "violated";
  const property = isFalse || verdict.kind === "evaluation-error" ? verdict.property : enumeratingInvariant(problem);
  const failed = invariants.find(({ name }) => name === property);
  if (failed === undefined || (isFalse && failed.isDeclared)) return { draft, violatedAssume: null };
  const doubt = isFalse ? "is false in an initial state" : "cannot be evaluated";
  const candidates = draft.candidates.map((item) => (item === failed ? { ...item, doubt } : item));
  return testDraft({ ...draft, candidates }, model, run);
}

/** Returns an invariant that enumerates an infinite set in an initial state, which stops `explore` and TLC. */
function enumeratingInvariant(problem: Problem | null): string | null {
  if (problem?.init == null) return null;
  const probe = new Probe(problem);
  const state = probe.successor(problem.init, 0, null);
  if (state == null || !("values" in state)) return null;
  const enumerates = (check: Check): boolean => {
    const truth = truthOf(probe.levelled.evaluator, check, state.values, null);
    return typeof truth !== "boolean" && isUnlistable(truth.diagnostic);
  };
  const invariants = checksOf(problem, "required", "state");
  return invariants.find((check) => probe.attempt(check.expr, () => enumerates(check)) === true)?.name ?? null;
}
