// Lambda lifting for the arguments of recursive actions. An action such as `Send(p)` has to be inlined into the function
// that is generated for the recursion, where p is out of scope. So its free locals become parameters of that function.
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type { Argument, LocalId } from "../../../core/ir/ir.ts";
import { passedOn } from "./arguments.ts";
import { type Access, type CompileContext, type Entry, type Environment, valueEntry } from "./context.ts";
import { isUnrepeatable } from "./inputs.ts";

/** How an argument is passed: inlined into a specialized function, as JavaScript arguments, or both. */
export interface PassedArgument {
  /** Distinguishes the specializations. */
  readonly key: string;
  /** The meaning of the parameter inside the function. */
  readonly entry: Entry;
  /** The JavaScript parameters, and the generator of the matching arguments at a call. */
  readonly names: readonly string[];
  readonly codes: () => readonly string[];
}

/**
 * Returns an argument for inlining, with the values that it takes from the scope of the call. `outer` are the arguments
 * that use this one. Returns null if it uses itself, as `A /\ B` does in `R(A) == R(A /\ B)`: each depth of that
 * recursion would need a function of its own.
 */
export function liftArgument(
  argument: Argument,
  environment: Environment,
  context: CompileContext,
  outer: readonly Argument[] = [],
): PassedArgument | null {
  const lift = (id: LocalId, users: readonly Argument[]): PassedArgument | null => {
    const entry = environment.get(id);
    return entry === undefined ? null : liftEntry(entry, context, users);
  };
  // a parameter that is only passed on must keep its key
  const name = argument.kind === "local" ? argument.id : argument.kind === "lambda" ? passedOn(argument) : null;
  if (name !== null && environment.get(name)?.kind === "inlined") return lift(name, outer);
  const identity = argument.kind === "lambda" ? argument.body : argument;
  if (outer.includes(identity)) return null;
  const ids = [...freeLocals(argument).keys()];
  const parts = ids.flatMap((id) => lift(id, [...outer, identity]) ?? []);
  if (parts.length < ids.length) return null;
  return {
    key: `l${context.unit.base.shared(identity)}_${parts.map(({ key }) => key).join("_")}`,
    entry: { kind: "inlined", argument, environment: new Map(ids.map((id, i) => [id, parts[i].entry])) },
    names: parts.flatMap(({ names }) => names),
    codes: () => parts.flatMap(({ codes }) => codes()),
  };
}

function liftEntry(entry: Entry, context: CompileContext, outer: readonly Argument[]): PassedArgument | null {
  const { base, analysis } = context.unit;
  switch (entry.kind) {
    case "value": {
      const [name, { code, type }] = [base.fresh("p"), entry.piece];
      return { key: type, entry: valueEntry(name, type), names: [name], codes: () => [code] };
    }
    case "parameter": {
      if (entry.action !== undefined) return null;
      const given = [entry.current, entry.next];
      const [current, next] = given.map((access) => access && { ...access, name: base.fresh("p") });
      const namesOf = (accesses: readonly (Access | null)[]) => accesses.flatMap((access) => access?.name ?? []);
      const forms = given.map((access) => `${access?.form.replaceAll("-", "")}${access?.type}`);
      return {
        key: `p${entry.mode}${entry.fixed === true}${forms.join("")}`,
        entry: { ...entry, current, next },
        names: namesOf([current, next]),
        codes: () => namesOf(given),
      };
    }
    case "inlined":
      return liftArgument(entry.argument, entry.environment, context, outer);
    case "let": {
      const { parameters, body, span, recursive } = entry.definition;
      // an inlined value would be drawn or read again at each use
      if (recursive || (parameters.length === 0 && isUnrepeatable(analysis.program, body))) return null;
      const argument: Argument = parameters.length === 0 ? body : { kind: "lambda", parameters, body, span };
      return liftArgument(argument, entry.context().environment, context, outer);
    }
  }
}
