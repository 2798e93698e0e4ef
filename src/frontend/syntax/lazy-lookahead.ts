import { type BaseParser, type ILookaheadStrategy, LLkLookaheadStrategy } from "chevrotain";

/** Returns Chevrotain's LL(1) strategy, which here builds each lookahead function at its first use. Building all takes
 *  longer than checking a small model, and most specs use a fraction of the grammar. */
export function lazyLookahead(): ILookaheadStrategy {
  const eager = new LLkLookaheadStrategy({ maxLookahead: 1 });
  return {
    validate: (options) => eager.validate(options),
    buildLookaheadForAlternation: (options) => builtOnUse(() => eager.buildLookaheadForAlternation(options)),
    buildLookaheadForOptional: (options) => builtOnUse(() => eager.buildLookaheadForOptional(options)),
  };
}

type Lookahead<Argument, Result> = (this: BaseParser, argument?: Argument) => Result;

function builtOnUse<Argument, Result>(build: () => Lookahead<Argument, Result>): Lookahead<Argument, Result> {
  let built: Lookahead<Argument, Result> | undefined;
  return function (argument) {
    return (built ??= build()).call(this, argument);
  };
}
