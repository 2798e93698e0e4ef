import { builtin, builtinsOf } from "../../core/ir/builtins.ts";
import { libraryModules } from "../../frontend/module/library/index.ts";
import { standardModules } from "../../frontend/module/standard-modules.ts";
import { definitionsIn } from "../../frontend/syntax/definitions-in.ts";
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
  cache ??= [...builtInOperators(), ...definedOperators()];
  return cache;
}

/** The operators that Talus implements itself, which are documented in `builtin-docs.ts`. */
function builtInOperators(): readonly LibraryOperator[] {
  return [...standardModules.keys(), "Bags", "TLCExt", "Randomization"].flatMap((module) =>
    builtinsOf(module).flatMap((name) => {
      const doc = docOf(name);
      if (doc === null || !/^\w+$/.test(name)) return [];
      const [usage, comment] = doc;
      return [{ name, module: builtin(name).module ?? module, usage, comment }];
    }),
  );
}

/** Internal modules, whose names begin with an underscore, and the libraries of TLAPS. */
const skippedModules = /^_|Theorems$|Induction$|^TLAPS$/;

/** The operators that library modules define in TLA+, which are documented by their comments. */
function definedOperators(): readonly LibraryOperator[] {
  return [...libraryModules]
    .filter(([module]) => !skippedModules.test(module))
    .flatMap(([module, text]) =>
      definitionsIn(text).map(({ name, parameters, start }) => ({
        name,
        module,
        usage: name + parameters,
        comment: commentAt(text, start),
      })),
    );
}
