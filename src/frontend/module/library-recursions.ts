// Recognizes the recursive definitions of folds in a project's copy of a library module. A symbolic engine must unfold a
// recursion over a set once for each of its sizes, whereas a built-in fold visits each possible element once.
//
// The comparison is syntactic, because the replay of a counterexample shares the replacement and cannot catch a wrong one.
import { parseUnits } from "../syntax/parse.ts";
import type { ExprNode, ModuleNode, OperatorDefinition } from "../syntax/tree.ts";

interface Recursion {
  /** The built-in operator, as a recursion. */
  readonly text: string;
  /** The standard modules of which one must supply its operators; absent: it has only those of TLA+ itself. */
  readonly needs?: readonly string[];
}

const recursions: ReadonlyMap<string, Recursion> = new Map([
  [
    "Apalache!ApaFoldSet",
    {
      text: String.raw`ApaFoldSet(F(_, _), a, S) ==
        IF S = {} THEN a ELSE ApaFoldSet(F, F(a, CHOOSE x \in S : TRUE), S \ {CHOOSE x \in S : TRUE})`,
    },
  ],
  [
    "Apalache!ApaFoldSeqLeft",
    {
      text: "ApaFoldSeqLeft(F(_, _), a, s) == IF s = <<>> THEN a ELSE ApaFoldSeqLeft(F, F(a, Head(s)), Tail(s))",
      needs: ["Sequences"],
    },
  ],
  [
    "Apalache!Repeat",
    {
      text: "Repeat(F(_, _), n, a) == IF n <= 0 THEN a ELSE F(Repeat(F, n - 1, a), n)",
      needs: ["Naturals", "Integers"],
    },
  ],
  [
    "Folds!MapThenFoldSet",
    {
      text: String.raw`MapThenFoldSet(F(_, _), a, G(_), Next(_), S) ==
        LET of[T \in SUBSET S] == IF T = {} THEN a ELSE F(G(Next(T)), of[T \ {Next(T)}]) IN of[S]`,
    },
  ],
]);

/** Compares a definition of the module with the recursion of the built-in operator of its name, up to the names of bound
 *  variables and LET without parameters. Null if there is no such operator. */
export function compareRecursion(module: ModuleNode, definition: OperatorDefinition): "same" | "different" | null {
  const recursion = recursions.get(`${module.name.text}!${definition.name.text}`);
  if (recursion === undefined) return null;
  const [known] = parseUnits(recursion.text, "<recursion>").units;
  const isSame = known.kind === "operator" && normalForm(definition) === normalForm(known);
  return isSame && (recursion.needs?.some((name) => imports(module, name)) ?? true) ? "same" : "different";
}

/** No other definition may then have the name of one of that module's operators. */
function imports({ extends: bases, units }: ModuleNode, name: string): boolean {
  const instances = units.flatMap((unit) => (unit.kind === "instance" ? [unit.instance.module] : []));
  return [...bases, ...instances].some(({ text }) => text === name);
}

/** Maps each local name to its normal form. */
type Scope = ReadonlyMap<string, string>;

/** Longer than the normal form of any of the recursions. Nested LETs could otherwise double the text again and again. */
const maxLength = 2000;

/** Prints a definition with its LETs inlined, and each bound name as the number of the binders around its own. A construct
 *  that none of the recursions has is printed as "?". */
function normalForm({ parameters, body }: OperatorDefinition): string {
  const scope = new Map(parameters.map(({ name }, i) => [name.text, `#parameter${i}`]));
  return `${parameters.map(({ arity }) => arity)}: ${printed(body, scope, 0)}`;
}

/** `depth` counts the enclosing recursive functions. A CHOOSE has the body TRUE, so its variable does not occur. */
function printed(e: ExprNode, scope: Scope, depth: number): string {
  const call = (head: string, parts: readonly ExprNode[]): string => {
    const text = `${head}(${parts.map((part) => printed(part, scope, depth))})`;
    return text.length > maxLength ? "?" : text;
  };
  switch (e.kind) {
    case "number":
      return e.text;
    case "name": {
      const [{ name, arguments: args }] = e.path;
      const head = e.path.length > 1 ? "?" : (scope.get(name.text) ?? `name ${name.text}`);
      return args.length === 0 ? head : call(head, args);
    }
    case "operator-application":
      return call(scope.get(e.operator.text) ?? e.operator.text, e.arguments);
    case "set":
    case "tuple":
      return call(e.kind, e.elements);
    case "if":
      return call(e.kind, [e.condition, e.then, e.else]);
    case "function-application":
      return call(e.kind, [e.function, ...e.arguments]);
    case "choose":
      return e.set !== null && e.pattern.kind === "name" && e.body.kind === "boolean" && e.body.value
        ? call(e.kind, [e.set])
        : "?";
    case "let":
      return printedLet(e, scope, depth);
    default:
      return "?";
  }
}

function printedLet({ units, body }: Extract<ExprNode, { kind: "let" }>, outer: Scope, depth: number): string {
  const scope = new Map(outer);
  for (const unit of units) {
    if (unit.kind === "operator" && unit.parameters.length === 0) {
      scope.set(unit.name.text, printed(unit.body, scope, depth));
      continue;
    }
    if (unit.kind !== "function" || unit.bounds.length > 1) return "?";
    const [{ patterns, set }] = unit.bounds;
    if (patterns.length > 1 || patterns[0].kind !== "name") return "?";
    const inside = new Map(scope).set(unit.name.text, `#function${depth}`).set(patterns[0].name.text, `#key${depth}`);
    scope.set(unit.name.text, `function(${printed(set, scope, depth)},${printed(unit.body, inside, depth + 1)})`);
  }
  return printed(body, scope, depth);
}
