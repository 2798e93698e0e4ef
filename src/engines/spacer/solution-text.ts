import type { Cell } from "../../transforms/integers/cells.ts";
import { comparisonText, type Linear } from "../../transforms/integers/linear.ts";

type SExpr = string | readonly SExpr[];

/** A formula without `let`, whose leaves are cells, numerals and Booleans. */
type Tree = Cell | { readonly operator: string; readonly operands: readonly Tree[] };

class Untranslatable extends Error {}

/** Returns the conjuncts of `reachable` in a model of Z3 as TLA+ texts, without those that use unknown operators. */
export function solutionText(model: string, cells: readonly Cell[]): readonly string[] {
  const definition = parse(model)
    .flat()
    .find((e) => e[0] === "define-fun" && e[1] === "reachable");
  if (definition === undefined) return [];
  const parameters = new Map([...definition[2]].map((parameter, i) => [parameter[0], cells[i]]));
  return operandsOf("and", expand(definition[4], parameters), true).flatMap(([conjunct, sign]) => {
    try {
      return [clauseText(conjunct, sign)];
    } catch (error) {
      if (error instanceof Untranslatable) return [];
      throw error;
    }
  });
}

function parse(text: string): readonly SExpr[] {
  const open: SExpr[][] = [[]];
  for (const [token] of text.matchAll(/[()]|[^\s()]+/g)) {
    if (token === "(") open.push([]);
    else {
      const item = token === ")" ? (open.pop() ?? []) : token;
      open.at(-1)?.push(item);
    }
  }
  return open[0] ?? [];
}

function expand(e: SExpr, bound: ReadonlyMap<SExpr, Tree>): Tree {
  if (typeof e === "string") return bound.get(e) ?? { operator: e, operands: [] };
  const [head, ...rest] = e;
  if (head !== "let") return { operator: String(head), operands: rest.map((x) => expand(x, bound)) };
  const definitions = [...rest[0]].map((one) => [one[0], expand(one[1], bound)] as const);
  return expand(rest[1], new Map([...bound, ...definitions]));
}

type Signed = readonly [formula: Tree, isPositive: boolean];

/** Flattens a conjunction or a disjunction, through negations. */
function operandsOf(junction: "and" | "or", e: Tree, sign: boolean): readonly Signed[] {
  if ("text" in e) return [[e, sign]];
  if (e.operator === "not") return operandsOf(junction, e.operands[0], !sign);
  const isSame = e.operator === ((junction === "and") === sign ? "and" : "or");
  return isSame ? e.operands.flatMap((x) => operandsOf(junction, x, sign)) : [[e, sign]];
}

/** A clause reads best as an implication, with the Boolean cells among its premises. */
function clauseText(e: Tree, sign: boolean): string {
  const rank = ([x, s]: Signed): number => ("text" in x ? Number(s) : 2);
  const literals = operandsOf("or", e, sign).toSorted((a, b) => rank(a) - rank(b));
  const premises = literals.slice(0, -1).map(([x, s]) => formulaText(x, !s));
  const conclusion = formulaText(...literals[literals.length - 1]);
  return premises.length === 0 ? conclusion : `${premises.join(" /\\ ")} => ${conclusion}`;
}

const negations: Readonly<Record<string, string>> = { "<=": ">", ">=": "<", "<": ">=", ">": "<=", "=": "#" };

const isNumber = (e: Tree): boolean =>
  "text" in e
    ? e.sort === "Int"
    : e.operator === "ite"
      ? isNumber(e.operands[1])
      : /^(\d+|[-+*]|mod|div)$/.test(e.operator);

function formulaText(e: Tree, sign: boolean): string {
  if ("text" in e) {
    if (sign) return e.text.includes("/\\") ? `(${e.text})` : e.text;
    return /^\S+ = \S+$/.test(e.text)
      ? e.text.replace(" = ", " # ")
      : e.text.includes(" ")
        ? `~(${e.text})`
        : `~${e.text}`;
  }
  const { operator, operands } = e;
  const [a, b, c] = operands;
  if (operator === "true" || operator === "false") return (operator === "true") === sign ? "TRUE" : "FALSE";
  if (operator === "not") return formulaText(a, !sign);
  if (operator === "and" || operator === "or")
    return `(${operands.map((x) => formulaText(x, sign)).join((operator === "and") === sign ? " /\\ " : " \\/ ")})`;
  if (operator === "ite")
    return `(IF ${formulaText(a, true)} THEN ${formulaText(b, sign)} ELSE ${formulaText(c, sign)})`;
  if (!Object.hasOwn(negations, operator) || operands.length !== 2) throw new Untranslatable();
  if (!isNumber(a)) return `(${formulaText(a, true)} <=> ${formulaText(b, sign)})`;
  const sum = [...linear(a, 1n), ...linear(b, -1n)];
  const relation = sign ? operator : negations[operator];
  // Spacer negates its cubes, so that `x <= 10` arrives as `x < 11`
  const shift = relation === "<" ? 1n : relation === ">" ? -1n : 0n;
  const constant = sum.reduce((total, [text, k]) => (text === "" ? total + k : total), 0n);
  const terms = sum.filter(([text]) => text !== "");
  return constant * shift < 0n
    ? comparisonText([...terms, ["", constant + shift]], `${relation}=`)
    : comparisonText([...terms, ["", constant]], relation);
}

function linear(e: Tree, factor: bigint): Linear {
  if ("text" in e) return [[e.text, factor]];
  const { operator, operands } = e;
  const [a, b, c] = operands;
  if (/^\d+$/.test(operator)) return [["", factor * BigInt(operator)]];
  if (operator === "+") return operands.flatMap((x) => linear(x, factor));
  if (operator === "-") return operands.flatMap((x, i) => linear(x, i === 0 && b !== undefined ? factor : -factor));
  if (operator === "ite") return [[`(IF ${formulaText(a, true)} THEN ${termText(b)} ELSE ${termText(c)})`, factor]];
  if (operator === "mod" || operator === "div")
    return [[`(${termText(a)} ${operator === "mod" ? "%" : "\\div"} ${termText(b)})`, factor]];
  if (operator !== "*") throw new Untranslatable();
  const [[text, k], more] = linear(a, 1n);
  return text === "" && more === undefined && c === undefined
    ? linear(b, factor * k)
    : [[operands.map(termText).join(" * "), factor]];
}

function termText(e: Tree): string {
  const parts = linear(e, 1n).map(([text, k]) =>
    k === 1n && text !== "" ? text : `${k < 0n ? `(${k})` : k}${text && ` * ${text}`}`,
  );
  const sum = parts.join(" + ");
  return sum.includes(" ") ? `(${sum})` : sum;
}
