// A register that only ASSUMEs write is a constant. Any other is called changing: its value depends on what has been
// evaluated before, so only the evaluator of the search knows it.
import type { Value } from "../value/value.ts";
import { effectOf, influencingParts } from "./effects.ts";
import type { Argument, Program } from "./ir.ts";
import { perProgram } from "./per-program.ts";
import { evaluatedParts, reachable } from "./reachable.ts";
import { reaches } from "./reaches.ts";
import { throughNames } from "./through-names.ts";

/** The key of a TLCGet or TLCSet; null if it is computed, and so may be any. */
function keyOf(program: Program, e: Argument): Value | null {
  const first = e.kind === "builtin" ? e.arguments[0] : undefined;
  const key = first === undefined || first.kind === "lambda" ? undefined : throughNames(program, first);
  return key?.kind === "literal" && key.value !== "all" && key.value !== "all:named" ? key.value : null;
}

/** The calls of TLCSet that may be evaluated after the ASSUMEs: those that a definition reaches, unless it has
 *  parameters and an ASSUME uses it. A configuration may name any definition without parameters. This needs no problem,
 *  since a search may be given only some of the checks. */
const laterWrites = perProgram((program): readonly Argument[] => {
  const partsOf = (e: Argument): Argument[] => [...reachable(e, (part) => evaluatedParts(part, program))];
  const assumed = new Set(program.assumptions.flatMap(({ expr }) => partsOf(expr)));
  const others = program.definitions.filter(({ parameters, body }) => parameters.length === 0 || !assumed.has(body));
  const writers = others.map(({ body }) => body).filter((body) => mayWrite(program, body));
  return [...new Set(writers.flatMap((body) => partsOf(body).filter(isWrite)))];
});

const isWrite = (e: Argument): boolean => effectOf(e) === "write-register";
const mayWrite = reaches(isWrite);

/** The calls of TLCSet that may change the register after the ASSUMEs. Null stands for any register. */
export const writesTo = (program: Program, key: Value | null): readonly Argument[] =>
  laterWrites(program).filter((write) => key === null || (keyOf(program, write) ?? key) === key);

/** Whether the register may be changing. */
export const isChangingRegister = (program: Program, key: Value | null): boolean => writesTo(program, key).length > 0;

/** Whether the value of an expression may depend on a changing register. */
export const readsChangingRegister = reaches((e, program) => {
  const isRead = e.kind === "builtin" && (e.operator === "TLCGet" || e.operator === "TLCGetOrDefault");
  const effect = isRead ? effectOf(e) : null;
  return (effect === "register" || effect === "other") && isChangingRegister(program, keyOf(program, e));
}, influencingParts);

/** Whether the changing registers are only stored or printed, as counters for statistics are. */
export const onlyRecordsInRegisters = (program: Program): boolean =>
  !program.definitions.some(({ body }) => readsChangingRegister(program, body));
