import { remember } from "../../base/remember.ts";
import type { Program } from "./ir.ts";

/** Memoizes `make` per program. */
export function perProgram<T extends object>(make: (program: Program) => T): (program: Program) => T {
  return remember(make, new WeakMap());
}
