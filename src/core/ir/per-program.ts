import { remember } from "../../base/remember.ts";
import type { Program } from "./ir.ts";

/** `make`, called once for each program. */
export function perProgram<T extends object>(make: (program: Program) => T): (program: Program) => T {
  return remember(make, new WeakMap());
}
