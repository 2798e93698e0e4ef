// The tools of the compiled search: the interpreter's evaluator, with features, fingerprints and totals of its own.
import { tuning } from "../../../runtime/index.ts";
import { EvaluationError } from "../../../semantics/evaluator/index.ts";
import type { State } from "../../shared/states/expander.ts";
import type { SearchTools } from "../../shared/states/search-tools.ts";
import { SharedSearch } from "../../shared/states/shared-search.ts";
import { StateIdentity } from "../../shared/states/state-identity.ts";
import { NoCircuit } from "./failures.ts";
import { FeatureHash, fingerprintOf } from "./feature-hash.ts";
import { Features } from "./features.ts";
import { View } from "./view.ts";

export interface FeatureTools extends SearchTools {
  readonly features: Features;
  readonly hash: FeatureHash;
}

/** Throws `NoCircuit` if there is no initial state, or the group is too large. */
export function featureTools(tools: SearchTools): FeatureTools {
  const { problem, symmetry, facts } = tools;
  if (symmetry.length >= tuning.compiled.maxPermutations) throw new NoCircuit("the symmetry group is too large");
  const features = new Features(problem.program.variables, new View(tools), firstState(tools));
  const hash = new FeatureHash(features, symmetry);
  const own = { ...facts, diameter: 1, shared: new SharedSearch(1) };
  return { ...tools, features, hash, facts: own, identity: new FeatureIdentity(tools, features, hash) };
}

/** Ends the enumeration of Init. */
class Found {
  readonly state: State;
  constructor(state: State) {
    this.state = state;
  }
}

function firstState({ problem: { init }, evaluator }: SearchTools): State {
  try {
    if (init !== null)
      evaluator.visitInitial(init, (state) => {
        throw new Found(state.slice());
      });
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

  constructor({ evaluator, problem }: SearchTools, features: Features, hash: FeatureHash) {
    super(evaluator, problem.view, []);
    this.#features = features;
    this.#hash = hash;
  }

  override of(values: State): void {
    const { view } = this.#features;
    view.evaluate(values);
    const row = this.#features.rowOf(view.extend(values));
    this.words.set(fingerprintOf(this.#hash.of(row)));
  }
}
