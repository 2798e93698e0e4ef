// The one classification of what a built-in operator reads or does besides computing a value from its arguments.
import { behaviourName, builtin, type BuiltinName, type builtins } from "./builtins.ts";
import type { Argument, Program } from "./ir.ts";
import { evaluatedParts } from "./reachable.ts";
import { reaches } from "./reaches.ts";
import { isPropertyKey } from "./system-property.ts";

export type Effect =
  | "print"
  | "assert"
  | "random"
  /** It reads a file or the environment, which stay the same during a run. */
  | "outside"
  | "write-file"
  /** TLCSet, of a register or of "exit". */
  | "write-register"
  | "exit"
  /** TLCGet, by its key. */
  | "register"
  | "level"
  | "behaviour"
  | "config"
  | "property"
  | "queue"
  | "statistic"
  /** The clock, a computed key, and every effect that is not classified. */
  | "other";

type NoticedName = { [N in BuiltinName]: (typeof builtins)[N] extends { effect: "noticed" } ? N : never }[BuiltinName];

/** The type requires a row for each operator whose effect is noticed. `effectOf` refines those with a literal key. */
const effects: Readonly<Record<NoticedName | "OutsideValue", Effect>> = {
  Print: "print",
  PrintT: "print",
  Assert: "assert",
  OutsideValue: "outside",
  WriteFile: "write-file",
  JavaTime: "other",
  TLCSet: "write-register",
  TLCGet: "other",
  TLCGetOrDefault: "other",
};

const byOperator: ReadonlyMap<string, Effect> = new Map(Object.entries(effects));

const byKey: ReadonlyMap<string, Effect> = new Map([
  ["level", "level"],
  [behaviourName, "behaviour"],
  ["config", "config"],
  ["queue", "queue"],
  ...["duration", "diameter", "generated", "distinct", "stats"].map((key) => [key, "statistic"] as const),
]);

/** Returns the effect of the outermost operator alone; null if it has none. */
export function effectOf(e: Argument): Effect | null {
  if (e.kind !== "builtin") return null;
  const { effect } = builtin(e.operator);
  if (effect !== "noticed") return effect ?? byOperator.get(e.operator) ?? null;
  const first = e.arguments.at(0);
  const key = first?.kind === "literal" ? first.value : undefined;
  if (e.operator === "TLCSet" && key === "exit") return "exit";
  if (key === undefined || (e.operator !== "TLCGet" && e.operator !== "TLCGetOrDefault"))
    return byOperator.get(e.operator) ?? "other";
  if (e.operator === "TLCGet" && isPropertyKey(key)) return "property";
  // the key of a register is a number, or a string that starts with "s:"
  return typeof key !== "string" || key.startsWith("s:") ? "register" : (byKey.get(key) ?? "other");
}

/** Values that are only printed or stored do not influence the result. */
export function influencingParts(e: Argument, program: Program): readonly Argument[] {
  if (e.kind === "builtin" && ["PrintT", "TLCSet", "WriteFile"].includes(e.operator)) return [];
  return e.kind === "builtin" && e.operator === "Print" ? e.arguments.slice(1) : evaluatedParts(e, program);
}

type Test = ReturnType<typeof reaches>;

/** Returns a test of whether evaluating an expression may have one of these effects. See `reaches` for `next`. */
export const mayHave = (effects: readonly Effect[], next?: Parameters<typeof reaches>[1]): Test =>
  reaches((e) => effects.some((effect) => effect === effectOf(e)), next);

/** Like `mayHave`, for all other effects. A precondition uses this, so that a new effect fails closed. */
export const mayHaveOther = (allowed: readonly Effect[], next?: Parameters<typeof reaches>[1]): Test =>
  reaches((e) => {
    const effect = effectOf(e);
    return effect !== null && !allowed.includes(effect);
  }, next);

/** Whether evaluating the expression may call a random operator, other than through its free locals. */
export const mayDraw = mayHave(["random"]);

/** Whether evaluating the expression may read a register, also by a computed key. */
export const mayReadRegister = mayHave(["register", "other"]);

/** Whether evaluating the expression may call TLCSet. */
export const writesRegister = mayHave(["write-register", "exit"]);

/** Whether two evaluations in one run may differ, or be noticed. */
export const hasEffect = mayHaveOther(["outside"]);

const readsOtherInput = mayHaveOther(["print", "assert"]);

/** Whether the value depends only on definitions and variables, and not on a file, register, clock or random choice. */
export const readsOnlyState: Test = (program, e) => !readsOtherInput(program, e);

const isNoticedBeyondPrint = mayHaveOther(["outside", "random", "print"]);

/** Whether the expression is random or prints, but is evaluated only once where it is a constant, as in TLC: TLCEval, or
 *  a definition without parameters. */
export const isDrawnOnce: Test = (program, e) => {
  const isKept =
    (e.kind === "builtin" && e.operator === "TLCEval") ||
    (e.kind === "apply" && e.arguments.length === 0 && e.anew !== true);
  return isKept && hasEffect(program, e) && !isNoticedBeyondPrint(program, e);
};
