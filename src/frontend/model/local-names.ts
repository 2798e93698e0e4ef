import { noSpan } from "../../base/span.ts";
import type { Config, ConstantAssignment, ConstantReplacement } from "../config/config.ts";
import { canonicalName } from "../lower/operator-names.ts";
import type { Model } from "./model.ts";

/** What a module that extends the root module needs to pose the same problem, although it sees no LOCAL name. */
export interface WithLocalNames {
  /** A copy of the root module's LOCAL units, if the configuration or the request refers to one of them. */
  readonly lines: readonly string[];
  /** The configuration, in which each override of a LOCAL name has the form `C = [Root] v`, and also applies to the copy. */
  readonly config: Config | null;
}

/** The copies are source text, so a caller that relies on their meaning must check it with `problemDifference`. */
export function withLocalNames(model: Model): WithLocalNames {
  const { lowered, config, sources } = model;
  if (lowered === null) return { lines: [], config };
  const { names, spans } = lowered.local;
  const defines = (path: string): boolean => names.has(canonicalName(path.replace(/^(\w+)!.*/, "$1")));
  const isCopied = namesUsedBy(model).some(defines);
  const lines = (isCopied ? spans : []).flatMap(({ file, start, end }) => {
    const source = sources.get(file) ?? "";
    const column = start - (source.lastIndexOf("\n", start) + 1); // bulleted lists depend on it
    return (" ".repeat(column) + source.slice(start, end).replace(/^LOCAL/, "     ")).split("\n");
  });
  const qualified = <T extends ConstantAssignment | ConstantReplacement>(entry: T): readonly T[] =>
    entry.module === null && defines(entry.name.text)
      ? [{ ...entry, module: { text: model.name, span: noSpan } }, ...(isCopied ? [entry] : [])]
      : [entry];
  return {
    lines,
    config: config && {
      ...config,
      constants: config.constants.flatMap(qualified),
      replacements: config.replacements.flatMap(qualified),
    },
  };
}

/** The names that the configuration and the request may look up in the root module, except the overridden ones. */
function namesUsedBy({ config, request, expressions }: Model): readonly string[] {
  const behaviour = [config?.specification, config?.init, config?.next].flatMap((name) => name?.text ?? []);
  const configured =
    config === null
      ? []
      : [
          ...config.invariants,
          ...config.properties,
          ...config.constraints,
          ...config.actionConstraints,
          ...config.replacements.map(({ target }) => target),
        ];
  return [
    ...(behaviour.length === 0 ? ["Init", "Next", "Spec"] : behaviour),
    ...configured.map(({ text }) => text),
    ...[request.init, request.next, request.constantInit, request.invariants, request.properties].flatMap(
      (given) => given ?? [],
    ),
    ...expressions.flatMap((text) => text.match(/\\?\w+|[^\w\s(){}[\],]+/g) ?? []),
  ];
}
