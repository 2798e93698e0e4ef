// Recognizes the recursions by which a project's copy of Apalache.tla defines its folds. It looks at the IR, where the
// overrides of the configuration are applied, so a replaced `Head` or `Tail` does not match.
import type { Argument, Definition, Expr, Lambda, LocalId } from "./ir.ts";

/** A definition `Fold(F(_, _), a, S)` that folds F over S from the left, starting from `a`. */
export interface FoldRecursion {
  /** A set is folded in the order of CHOOSE. */
  readonly over: "set" | "sequence";
  /** The application of the definition within its own body. */
  readonly call: Expr;
  /** Stands for F within the body. */
  readonly step: Lambda;
}

const step = "lambda(F(#0,#1))";
const normalForms = new Map<string, FoldRecursion["over"]>([
  [`if(=(S,set()),a,self(${step},F(a,any(S)),\\(S,set(any(S)))))`, "set"],
  [`if(=(S,tuple()),a,self(${step},F(a,Head(S)),Tail(S)))`, "sequence"],
]);

/** Longer than the normal forms. Nested LETs could otherwise double the text again and again. */
const maxLength = 200;

const known = new WeakMap<Definition, FoldRecursion | null>();

/** Returns the fold that a definition spells out, up to names and LET without parameters; null if there is none. */
export function foldRecursionOf(definition: Definition): FoldRecursion | null {
  if (!definition.recursive || definition.parameters.length !== 3) return null;
  if (!known.has(definition)) known.set(definition, recognize(definition));
  return known.get(definition) ?? null;
}

function recognize({ id, parameters, body }: Definition): FoldRecursion | null {
  const names = new Map<LocalId, string>(parameters.map((parameter, i) => [parameter.id, "FaS"[i]]));
  const calls: Extract<Expr, { kind: "apply" }>[] = [];
  const applied = (head: string, parts: readonly Argument[]): string => {
    const text = `${head}(${parts.map(printed)})`;
    return text.length > maxLength ? "?" : text;
  };
  // a construct that no fold has is printed as "?"
  const printed = (e: Argument): string => {
    switch (e.kind) {
      case "local":
        return names.get(e.id) ?? "?";
      case "apply-local":
        return applied(names.get(e.id) ?? "?", e.arguments);
      case "apply":
        if (e.definition !== id) return "?";
        calls.push(e);
        return applied("self", e.arguments);
      case "builtin":
        return applied(e.operator, e.arguments);
      case "set":
      case "tuple":
        return applied(e.kind, e.elements);
      case "if":
        return applied(e.kind, [e.condition, e.then, e.else]);
      case "choose": {
        const isAny = e.variable.tuple === null && e.body.kind === "literal" && e.body.value === true;
        return isAny && e.set !== null ? applied("any", [e.set]) : "?";
      }
      case "lambda":
        for (const [i, parameter] of e.parameters.entries()) names.set(parameter.id, `#${i}`);
        return e.body.kind === "apply-local" ? applied(e.kind, [e.body]) : "?";
      case "let":
        for (const local of e.definitions) if (local.parameters.length === 0) names.set(local.id, printed(local.body));
        return printed(e.body);
      default:
        return "?";
    }
  };
  const over = normalForms.get(printed(body));
  if (over === undefined || calls.length !== 1) return null;
  const [call] = calls;
  return call.arguments[0].kind === "lambda" ? { over, call, step: call.arguments[0] } : null;
}
