import {
  type AlternationLookahead,
  type BaseParser,
  type ILookaheadStrategy,
  LLkLookaheadStrategy,
  type OptionalLookahead,
} from "chevrotain";

/** Returns Chevrotain's LL(1) strategy, which here builds each lookahead at its first use. Building all takes longer
 *  than checking a small model, and most specs use a fraction of the grammar. A lookahead is a function, or it is
 *  looked up by `nextType`, the index of the next token's type. */
export function lazyLookahead(nextType: () => number): ILookaheadStrategy {
  const eager = new LLkLookaheadStrategy({ maxLookahead: 1 });
  return {
    validate: (options) => eager.validate(options),
    buildLookaheadForAlternation: (options) => {
      let built: AlternationLookahead | undefined;
      return function (this: BaseParser, alternatives) {
        built ??= eager.buildLookaheadForAlternation(options);
        return typeof built === "function" ? built.call(this, alternatives) : built[nextType()];
      };
    },
    buildLookaheadForOptional: (options) => {
      let built: OptionalLookahead | undefined;
      return function (this: BaseParser) {
        built ??= eager.buildLookaheadForOptional(options);
        if (typeof built === "function") return built.call(this);
        return typeof built === "number" ? built === nextType() : built[nextType()] === true;
      };
    },
  };
}
