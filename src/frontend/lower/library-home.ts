import { libraryModules } from "../module/library/index.ts";
import { definitionsIn } from "../syntax/definitions-in.ts";

/** Internal modules, and those that only state theorems. */
const skippedModules = /^_|Theorems$|Induction$/;

/** Modules for another tool, whose names a community module may have too. */
const lastModules = /^(?:Apalache|TLAPS)$/;

/** Returns a built-in library module that exports this name; null if there is none. `isApplied` says whether it has
 *  arguments, so that an undeclared constant `Max` is not taken for the operator. */
export function libraryHome(name: string, isApplied: boolean): string | null {
  const defines = (text: string): boolean =>
    definitionsIn(text).some(
      (one) => one.name === name && one.parameters.startsWith("(") === isApplied && !text.endsWith("LOCAL ", one.start),
    ) || text.includes(`\nx ${name} y ==`);
  const homes = [...libraryModules].flatMap(([module, text]) =>
    !skippedModules.test(module) && defines(text) ? [module] : [],
  );
  return homes.find((module) => !lastModules.test(module)) ?? homes[0] ?? null;
}
