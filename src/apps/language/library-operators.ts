import { builtin, builtinsOf } from "../../core/ir/builtins.ts";
import { libraryModules } from "../../frontend/module/library/index.ts";
import { standardModules } from "../../frontend/module/standard-modules.ts";
import { definitionsIn } from "./definitions-in.ts";
import { docOf } from "./builtin-docs.ts";
import { commentAt } from "./comment-at.ts";

/** An operator of a module that comes with Talus. */
export interface LibraryOperator {
  readonly name: string;
  readonly module: string;
  /** How it is written: `Append(s, e)`. */
  readonly usage: string;
  readonly comment: string;
}

let cache: readonly LibraryOperator[] | undefined;

/** Returns the operators of all standard and library modules whose names are identifiers, except those of theorem
 *  libraries. They are found once, by pattern matching, because parsing all modules takes too long. */
export function libraryOperators(): readonly LibraryOperator[] {
  cache ??= [...builtIn(), ...defined()];
  return cache;
}

function builtIn(): readonly LibraryOperator[] {
  return [...standardModules.keys(), "Bags", "TLCExt", "Randomization"].flatMap((module) =>
    builtinsOf(module).flatMap((name) => {
      const doc = docOf(name);
      if (doc === null || !/^\w+$/.test(name)) return [];
      return [{ name, module: builtin(name).module ?? module, usage: doc[0], comment: doc[1] }];
    }),
  );
}

function defined(): readonly LibraryOperator[] {
  return [...libraryModules]
    .filter(([module]) => !/^_|Theorems$|Induction$|^TLAPS$/.test(module))
    .flatMap(([module, text]) =>
      definitionsIn(text).map(({ name, parameters, start }) => ({
        name,
        module,
        usage: name + parameters,
        comment: commentAt(text, start),
      })),
    );
}
