// NOTE(dialects): the tools that Talus replaces disagree on a few values. This pass rewrites a program so that the
// evaluators, which round down, compute those of one tool.
//
//   dialect    -7 \div 2   -7 % 2    7 \div -2   Map(k -> 1, k -> 2)
//   tlc        -4          1         an error    2
//   apalache   -4 (-3)     1 (-1)    -3          1
//   quint      -3          -1        -3          2
//
// Apalache 0.63 divides like SMT-LIB, but truncates where both operands are constants after inlining (in parentheses).
import { remember } from "../../base/remember.ts";
import { call, conditional, literal, local } from "../../core/ir/build.ts";
import type { Argument, DefId, Definition, Dialect, Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { mapParts } from "../../core/ir/map-parts.ts";
import { reaches } from "../../core/ir/reaches.ts";
import { localLimit, shiftLocals } from "../../core/ir/shift-locals.ts";
import { makeInteger } from "../../core/value/construct.ts";
import { type Call, entriesOf, isDivision, mayRepeatKey, operandsOf } from "./disputed-expressions.ts";
import { definitionBodies } from "./ordered-strings.ts";

/** The parameters and LET definitions that are integer constants. */
type Constants = ReadonlyMap<LocalId, bigint>;

const reachesDivision = reaches(isDivision);

/** Returns the program in a dialect. Definitions keep their ids, and copies for constant arguments follow them. */
export function toDialect(program: Program, dialect: Dialect, isQuint: boolean): Program {
  const bodies = definitionBodies(program);
  if (!isQuint && !bodies.some((e) => reachesDivision(program, e))) return { ...program, dialect };
  const rewriter = new Rewriter(program, dialect, isQuint);
  const rewritten = (e: Expr): Expr => {
    const { changes } = rewriter;
    const result = rewriter.rewrite(e);
    return rewriter.changes === changes ? e : result;
  };
  const definitions = program.definitions.map((one) => ({ ...one, body: rewritten(one.body) }));
  const assumptions = program.assumptions.map((one) => ({ ...one, expr: rewritten(one.expr) }));
  if (rewriter.changes === 0) return { ...program, dialect };
  return {
    ...program,
    dialect,
    dependsOnDialect: true,
    assumptions,
    definitions: [...definitions, ...rewriter.copies],
  };
}

class Rewriter {
  readonly copies: Definition[] = [];
  /** Counts the expressions that were replaced. */
  changes = 0;
  readonly #program: Program;
  readonly #dialect: Dialect;
  readonly #isQuint: boolean;
  /** Above all locals of the program. */
  readonly #limit: number;
  #nextLocal: number;
  /** Counts the divisions of constants whose value has changed. */
  #truncations = 0;
  readonly #copied = new Map<string, DefId | null>();

  constructor(program: Program, dialect: Dialect, isQuint: boolean) {
    this.#program = program;
    this.#dialect = dialect;
    this.#isQuint = isQuint;
    this.#limit = this.#nextLocal = localLimit(program, definitionBodies(program));
  }

  rewrite(e: Expr, constants: Constants = new Map()): Expr {
    const inside = e.kind === "let" ? this.#withLet(e, constants) : constants;
    const inner = (part: Expr): Expr => this.rewrite(part, inside);
    if (isDivision(e)) return this.#division(e, constants);
    if (this.#dialect === "apalache" && this.#isQuint && mayRepeatKey(this.#program, e)) {
      this.changes++;
      // the translation lists the entries backwards, so that the last one wins
      const entries = (entriesOf(e) ?? []).map((entry) => call(":>", ...entry.map(inner)));
      return { ...entries.reduceRight((left, right) => call("@@", left, right)), span: e.span };
    }
    const result = mapParts(e, inner);
    if (this.#dialect !== "apalache" || e.kind !== "apply" || result.kind !== "apply") return result;
    return { ...result, definition: this.#copyFor(e, constants) ?? e.definition };
  }

  #division(e: Call, constants: Constants): Expr {
    const [a, b] = operandsOf(e).map((operand) => this.#constant(operand, constants));
    const isPositive = b !== null && b > 0n;
    const kept = mapParts(e, (part) => this.rewrite(part, constants));
    if (this.#dialect !== "tlc" && a !== null && b !== null && b !== 0n && (a < 0n || b < 0n)) {
      this.changes++;
      this.#truncations++;
      return { ...literal(makeInteger(e.operator === "%" ? a % b : a / b)), span: e.span };
    }
    const truncates = this.#dialect === "quint" && a === null;
    if (kept.kind !== "builtin" || (isPositive && !truncates) || (this.#dialect === "tlc" && e.operator === "%"))
      return kept;
    this.changes++;
    const divide = (x: Expr, y: Expr): Expr => ({ ...kept, arguments: [x, y] });
    const byPositive = (x: Expr, y: Expr): Expr =>
      this.#dialect === "quint"
        ? conditional(isNegative(x), negated(divide(negated(x), y)), divide(x, y))
        : divide(x, y);
    const byNegative = (x: Expr, y: Expr): Expr => {
      if (this.#dialect === "tlc") return { ...kept, operator: "%", isDivision: true, arguments: [x, y] };
      return e.operator === "%" ? byPositive(x, negated(y)) : negated(byPositive(x, negated(y)));
    };
    return this.#withNames(operandsOf(kept), ([x, y]) =>
      isPositive ? byPositive(x, y) : conditional(isNegative(y), byNegative(x, y), byPositive(x, y)),
    );
  }

  /** Binds the compound operands by a LET, so that `body` can repeat them. */
  #withNames(operands: readonly Expr[], body: (names: readonly Expr[]) => Expr): Expr {
    const named = operands.map((operand, i) => {
      if (["literal", "variable", "local"].includes(operand.kind)) return { use: operand, definitions: [] };
      const [id, name] = [this.#nextLocal++ as LocalId, ["dividend", "divisor"][i]];
      const definition = { id, name, parameters: [], body: operand, recursive: false, span: operand.span };
      return { use: local(definition), definitions: [definition] };
    });
    const result = body(named.map(({ use }) => use));
    const definitions = named.flatMap((one) => one.definitions);
    return definitions.length === 0 ? result : { kind: "let", definitions, body: result, span: result.span };
  }

  /** Returns a copy of the called definition for the constant arguments of a call, if they make it truncate. */
  #copyFor(e: Extract<Expr, { kind: "apply" }>, constants: Constants): DefId | null {
    const called = this.#program.definitions[e.definition];
    if (called.recursive || !reachesDivision(this.#program, called.body)) return null;
    const known = this.#bind(called, e.arguments, constants);
    if (known.size === 0) return null;
    const copy = remember((): DefId | null => {
      const before = this.#truncations;
      const body = this.rewrite(called.body, known);
      if (this.#truncations === before) return null;
      const id = (this.#program.definitions.length + this.copies.length) as DefId;
      const offset = this.#nextLocal;
      this.#nextLocal += this.#limit;
      const isAdded = { has: (local: number): boolean => local >= this.#limit };
      this.copies.push({ ...called, id, ...shiftLocals({ body, parameters: called.parameters }, offset, isAdded) });
      return id;
    }, this.#copied)(`${called.id} ${[...known]}`);
    if (copy === null) return null;
    this.changes++;
    this.#truncations++;
    return copy;
  }

  #bind({ parameters }: Definition, args: readonly Argument[], constants: Constants): Constants {
    const values = args.map((argument) => this.#constant(argument, constants));
    return new Map(values.flatMap((value, i) => (value === null ? [] : [[parameters[i].id, value] as const])));
  }

  #withLet({ definitions }: Extract<Expr, { kind: "let" }>, outer: Constants): Constants {
    const constants = new Map(outer);
    for (const { id, parameters, body } of definitions) {
      const value = parameters.length === 0 ? this.#constant(body, constants) : null;
      if (value !== null) constants.set(id, value);
    }
    return constants;
  }

  /** Returns the value of integer arithmetic on constants, with truncating division; null for anything else. */
  #constant(e: Argument, constants: Constants): bigint | null {
    if (e.kind === "literal")
      return typeof e.value === "number" || typeof e.value === "bigint" ? BigInt(e.value) : null;
    if (e.kind === "local") return constants.get(e.id) ?? null;
    if (e.kind === "let") return this.#constant(e.body, this.#withLet(e, constants));
    if (e.kind === "apply") {
      const called = this.#program.definitions[e.definition];
      if (called.recursive || called.level > 0) return null;
      return this.#constant(called.body, this.#bind(called, e.arguments, constants));
    }
    const operation = e.kind === "builtin" ? arithmetic[e.operator] : undefined;
    if (e.kind !== "builtin" || operation === undefined) return null;
    const [a, b = 0n] = e.arguments.map((operand) => this.#constant(operand, constants));
    return a === null || b === null ? null : operation(a, b);
  }
}

const arithmetic: Partial<Record<Call["operator"], (a: bigint, b: bigint) => bigint | null>> = {
  "+": (a, b) => a + b,
  "-": (a, b) => a - b,
  "-.": (a) => -a,
  "*": (a, b) => a * b,
  "^": (a, b) => (b >= 0n && b <= 1024n && (a !== 0n || b !== 0n) ? a ** b : null),
  "\\div": (a, b) => (b === 0n ? null : a / b),
  "%": (a, b) => (b === 0n ? null : a % b),
};

const isNegative = (e: Expr): Expr => call("<", e, literal(0));
const negated = (e: Expr): Expr => call("-", literal(0), e);
