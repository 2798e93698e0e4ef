// Each strategy as a function from a model to an answer. A proof by the prover does not notice that the constraints
// leave no fair behaviour, so these answers accept that, and can be compared.
import type { CommandName } from "../../../src/commands/answer/index.ts";
import type { Model } from "../../../src/frontend/model/index.ts";
import type { Options } from "../../../src/commands/task/options.ts";
import { acceptingVacuity } from "../../../src/commands/runner/answer/answer-of.ts";
import { runAlone } from "../../../src/commands/runner/run-alone.ts";
import { chained as chainedStrategy } from "../../../src/commands/portfolio/strategies/chained.ts";
import { diagrams as diagramsStrategy } from "../../../src/commands/portfolio/strategies/diagrams.ts";
import { explore as exploreStrategy } from "../../../src/commands/portfolio/strategies/explore.ts";
import { prove as proveStrategy } from "../../../src/commands/portfolio/strategies/prove.ts";
import { simulate as simulateStrategy } from "../../../src/commands/portfolio/strategies/simulate.ts";
import type { Strategy } from "../../../src/commands/portfolio/strategy.ts";

export { bounded } from "../../../src/commands/api/bounded.ts";

const alone = (command: CommandName, strategy: Strategy) => (model: Model, options?: Options) =>
  runAlone(command, strategy, model, options).then(acceptingVacuity);

export const chained = alone("check", chainedStrategy);
export const diagrams = alone("check", diagramsStrategy);
export const explore = alone("explore", exploreStrategy);
export const prove = alone("prove", proveStrategy);
export const simulate = alone("simulate", simulateStrategy);
