import type { Problem, Definition } from "../../core/ir/ir.ts";
import { certifiedSafety } from "../certify.ts";
import { claimedSets } from "../../../encodings/first-order/claimed-sets.ts";
import { checkAssumptions } from "../../semantics/verdict/check-assumptions.ts";
import type { ProofResult, ProofTask } from "../task.ts";
import { settledAtFirst } from "../settled-at-first.ts";
import { silentReporter } from "../../semantics/verdict/report.ts";
import { checksOf } from "../../core/ir/checks-of.ts";
import { recheckInModel } from "../certificate/validate/recheck-in-model.ts";
import { largeConstants } from "../../../encodings/first-order/resize/large-constants.ts";
import { smallerProblem, type Smaller } from "../../../encodings/first-order/resize/smaller-problem.ts";
import { sizesOf, withSize } from "../sizes/generalize.ts";
import { invariant } from "../../base/invariant.ts";
import { noSpan as span } from "../../base/span.ts";
import { printValue, type Value } from "../../core/value/index.ts";
import type { Config } from "../../frontend/config/config.ts";
import { parseConfig } from "../../frontend/config/parse-config.ts";
import type { Model } from "../../frontend/model/index.ts";
import { withValues } from "../../../encodings/first-order/resize/with-values.ts";
import type { Certified } from "../../semantics/verdict/coverage.ts";
import type { AnySize } from "../../semantics/verdict/verdict.ts";
import type { FreeSet } from "../../../encodings/first-order/free-sets.ts";
import { proofIn } from "../../semantics/verdict/evidence.ts";

/** The set sizes to try, in this order. */
const smallSizes = [3, 4];

/**
 * Proves a model with large constant sets by proving a smaller instance. That proof counts if it holds for sets of any
 * size, or if its certificate is also valid at the configured size. Returns null if there is no such proof.
 *
 * The strategy applies only if `smallerProblem` can shrink the model, and the assumptions hold for the configured
 * constants. Only the certificate carries over; see `transferred`.
 */
export async function proveSmaller<T extends ProofTask>(
  task: T,
  proveInstance: (task: T, goal: { readonly isForAll: true }) => Promise<ProofResult>,
): Promise<ProofResult | null> {
  const { model, problem, run } = task;
  const large = largeConstants(problem.program);
  if (large.length === 0) return null;
  if (checkAssumptions(problem) !== null) return null;
  const names = large.map((c) => c.name);
  let smallerReport: ProofResult | null = null;
  for (const size of smallSizes) {
    const smaller = smallerProblem(problem, large, size);
    if (smaller === null) return null;
    run.reporter.note(`Trying a smaller instance with ${size} elements in ${names.join(" and ")}.`);
    // an error of the smaller instance need not be one of the model, so its progress and listeners are dropped
    const reporter = { ...silentReporter, note: (text: string) => run.reporter.note(`Smaller instance: ${text}`) };
    const instance = { model: smallerModel(model, smaller), problem: smaller.problem, run: { ...run, reporter } };
    smallerReport = await proveInstance({ ...task, ...instance, listeners: {}, bench: undefined }, { isForAll: true });
    const proof = proofIn(smallerReport);
    if (proof === undefined) return null;
    const { anySize } = proof;
    if (anySize !== undefined && coversModel(anySize, smaller.problem, large))
      return transferred(problem, smallerReport, { anySize, restsOn: "first-order-encoding" });
  }
  return smallerReport === null ? null : validateAtConfiguredSize(task, smallerReport);
}

/** Whether the claim of the smaller instance, which has the definitions of the model, covers the model's `large` sets. A
 *  claim about integers is not transferred: the instance makes none. */
function coversModel({ claim, integers }: AnySize, { program }: Problem, large: readonly FreeSet[]): boolean {
  const open = claimedSets(program, claim);
  const isCovered = ({ definition, elements }: FreeSet): boolean => {
    const set = open.find((claimed) => claimed.definition === definition);
    const names = elements.map(printValue);
    if (set?.excludes?.some((name) => names.includes(name)) === true) return false;
    return set !== undefined && set.minSize <= elements.length && set.contains.every((name) => names.includes(name));
  };
  return integers === undefined && large.every(isCovered);
}

/** Returns the smaller instance's proof if its certificate is also valid for the configured model; otherwise null. */
async function validateAtConfiguredSize(task: ProofTask, smallerReport: ProofResult): Promise<ProofResult | null> {
  const { model, problem, options, run } = task;
  if (smallerReport.details.certificate === undefined) return null;
  run.reporter.note("Checking the invariant at the configured size.");
  const limits = { budget: run.budget, crossCheck: run.crossCheck };
  const { proved } = await recheckInModel(smallerReport.details.certificate, problem, model, limits, silentReporter);
  if (!proved) return null;
  if (checksOf(problem, "required", "initial state").length > 0) {
    // a certificate does not cover properties of the initial states
    const search = { ...limits, view: null, seed: options.seed ?? 1, solver: "auto", encoding: "auto" };
    if ((await settledAtFirst(problem, search, silentReporter)) !== null) return null;
  }
  const obstacles = proofIn(smallerReport)?.anySize?.obstacles;
  const report = transferred(problem, smallerReport, {
    anySize: { sets: [], quorums: [], ...(obstacles && { obstacles }) },
  });
  // other sets were generalized with the large ones fixed at the smaller size
  const wasGeneral = proofIn(smallerReport)?.anySize?.claim !== undefined;
  const sizes = wasGeneral ? await sizesOf(task, report, { isOnlySets: true }) : null;
  return sizes === null ? report : withSize(problem, report, sizes);
}

/**
 * Turns the proof of a smaller instance into coverage of the user's problem. Precondition: its certificate holds for any
 * size of every set that was shrunk, or was validated again at the configured size. Nothing else carries over: an
 * action that is dead in the instance may be enabled in the model.
 */
function transferred(
  problem: Problem,
  report: ProofResult,
  sizes: Pick<Certified, "anySize" | "restsOn">,
): ProofResult {
  const { certificate } = report.details;
  invariant(certificate !== undefined, "a proof has a certificate");
  return {
    ...report,
    covered: [certifiedSafety(problem, certificate, sizes)],
    facts: [],
    warnings: [],
    details: { certificate },
  };
}

/** Returns a copy of `model` in which constants have the smaller `values`, such as two nodes for five. A problem alone
 *  is not enough: workers and certificates need the matching configuration. If the two disagreed, the validation of the
 *  certificate would fail. */
function smallerModel(model: Model, { problem, values }: Smaller): Model {
  const { lowered } = model;
  invariant(lowered !== null, "a model with a problem has a program");
  const program = { ...withValues(lowered.program, values), modelValues: problem.program.modelValues };
  const find = (name: string): Definition | null => program.definitions[lowered.find(name)?.id ?? -1] ?? null;
  let config = model.config ?? parseConfig("", "").config;
  for (const [id, value] of values) config = withConstant(config, lowered.program.definitions[id], value);
  return { ...model, config, lowered: { ...lowered, program, find } };
}

/**
 * Returns the configuration in which the definition has this value. An existing entry is changed in place, because the
 * order of the entries determines the order of the model values.
 */
function withConstant(config: Config, { name, body, instance }: Definition, value: Value): Config {
  // the name without its instance prefix: S for `I!S`
  const text = name.slice(name.lastIndexOf("!") + 1);
  // several instances may have a constant of this name, so the old value must match too
  const oldValue = body.kind === "literal" ? printValue(body.value) : null;
  const index = config.constants.findIndex(
    (c) => c.name.text.split("!").at(-1) === text && printValue(c.value) === oldValue,
  );
  if (index >= 0) return { ...config, constants: config.constants.with(index, { ...config.constants[index], value }) };
  const module = instance === undefined ? null : { text: instance.module, span };
  return {
    ...config,
    constants: [...config.constants, { name: { text, span }, module, arguments: null, value, span }],
  };
}
