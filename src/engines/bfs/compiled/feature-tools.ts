// The tools of the compiled search: the interpreter's evaluator, with features, fingerprints and totals of its own.
import type { WidePosition } from "../../../core/trace/hint-path.ts";
import { tuning } from "../../../runtime/index.ts";
import { EvaluationError } from "../../../semantics/evaluator/index.ts";
import type { State } from "../../shared/states/expander.ts";
import type { SearchTools } from "../../shared/states/search-tools.ts";
import { StateIdentity } from "../../shared/states/state-identity.ts";
import { withOwnTotals } from "../expansion/with-own-totals.ts";
import { NoCircuit } from "./failures.ts";
import { FeatureHash, fingerprintOf } from "./feature-hash.ts";
import { type FeatureRecords, Features, type Row } from "./features.ts";
import { View } from "./view.ts";

export interface FeatureTools extends SearchTools {
  readonly features: Features;
  readonly hash: FeatureHash;
}

/** Throws `NoCircuit` if there is no initial state, or the group is too large. */
export function featureTools(
  tools: SearchTools,
  wide: readonly WidePosition[] = [],
  saved?: FeatureRecords,
): FeatureTools {
  const { problem, symmetry } = tools;
  const { maxPermutations } = tuning.compiled;
  if (symmetry.length >= maxPermutations)
    throw new NoCircuit(`the symmetry group has over ${maxPermutations} permutations`, {
      span: problem.symmetry?.span,
      ...(!tools.isDetected && { remedy: "if it saves few states, permute fewer values" }),
    });
  const features = new Features(problem.program.variables, new View(tools, wide), saved ?? firstState(tools));
  const hash = new FeatureHash(features, symmetry, tools.identity.seed);
  return { ...withOwnTotals(tools, 1), features, hash, identity: new FeatureIdentity(tools, features, hash) };
}

/** Ends the enumeration of Init. */
class Found {
  readonly state: State;
  constructor(state: State) {
    this.state = state;
  }
}

/** Throws `NoCircuit` if there is none. */
export function firstState({ problem: { init }, evaluator, muted }: SearchTools): State {
  try {
    if (init !== null)
      muted(() =>
        evaluator.visitInitial(init, (state) => {
          throw new Found(state.slice());
        }),
      );
  } catch (thrown) {
    if (thrown instanceof Found) return thrown.state;
    if (!(thrown instanceof EvaluationError)) throw thrown;
  }
  throw new NoCircuit("there is no initial state");
}

/** Identifies states by NOTE(feature hash), so that a trace can be rebuilt from the fingerprints of the kernel. */
class FeatureIdentity extends StateIdentity {
  readonly #features: Features;
  readonly #hash: FeatureHash;

  constructor({ evaluator, problem, identity }: SearchTools, features: Features, hash: FeatureHash) {
    super(evaluator, problem.view, [], "features", identity.seed);
    this.#features = features;
    this.#hash = hash;
  }

  override of(values: State): void {
    const { view } = this.#features;
    view.evaluate(values);
    const row = this.#coveredRowOf(values);
    // a state that the domains do not cover is on no path, so any other fingerprint will do
    if (row === null) super.of(values);
    else this.words.set(fingerprintOf(this.#hash.of(row)));
  }

  #coveredRowOf(values: State): Row | null {
    try {
      return this.#features.coveredRowOf(this.#features.view.extend(values));
    } catch (error) {
      if (error instanceof NoCircuit) return null;
      throw error;
    }
  }
}
