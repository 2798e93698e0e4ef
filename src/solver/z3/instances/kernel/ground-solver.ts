import { invariant } from "../../../../base/invariant.ts";
import { createContext, symbol, type Z3Module } from "../../z3-api.ts";
import type { FunctionSymbol, Node } from "./formula-table.ts";
import type { Query } from "./read-query.ts";

/** The value of `arith.solver` for the older of Z3's two simplex solvers. */
const simplex = 2;

/** An incremental Z3 for ground formulas, in a context of its own. The predicate of a quantifier is uninterpreted here.
 *  Invariant: every Z3 object that it has made stays alive until `dispose`. */
export class GroundSolver {
  readonly #z3: Z3Module;
  readonly #context: number;
  readonly #solver: number;
  readonly #sorts = new Map<string, number>();
  readonly #functions = new Map<FunctionSymbol, number>();
  readonly #asts = new Map<Node, number>();
  /** The number for each value that a model has given. */
  readonly #values = new Map<number, number>();
  #names = 0;
  #model = 0;
  #maxSteps = 0;
  #buffer = { pointer: 0, words: 0 };

  constructor(z3: Z3Module, enumerations: Query["enumerations"], seed: number) {
    const c = createContext(z3);
    this.#z3 = z3;
    this.#context = c;
    this.#sorts.set("Bool", this.#kept(z3._Z3_mk_bool_sort(c)));
    this.#sorts.set("Int", this.#kept(z3._Z3_mk_int_sort(c)));
    for (const [sort, constants] of enumerations) this.#enumerate(sort, constants);
    this.#solver = this.#checked(z3._Z3_mk_simple_solver(c));
    z3._Z3_solver_inc_ref(c, this.#solver);
    this.#configure({ random_seed: seed, "arith.solver": simplex });
  }

  assert(formula: Node): void {
    this.#z3._Z3_solver_assert(this.#context, this.#solver, this.#ast(formula));
  }

  /** Returns the assumptions that a refutation needs, or why there is none. */
  check(assumptions: readonly Node[], maxSteps: number): readonly Node[] | "sat" | "unknown" {
    const [z3, c] = [this.#z3, this.#context];
    this.#dropModel();
    if (maxSteps !== this.#maxSteps) this.#configure({ rlimit: maxSteps });
    this.#maxSteps = maxSteps;
    const asts = assumptions.map((assumption) => this.#ast(assumption));
    const answer = z3._Z3_solver_check_assumptions(c, this.#solver, asts.length, this.#array(asts));
    if (answer === -1) {
      const core = this.#core();
      return assumptions.filter((_, i) => core.has(asts[i]));
    }
    if (answer === 1) this.#model = z3._Z3_solver_get_model(c, this.#solver);
    if (this.#model === 0) return "unknown";
    z3._Z3_model_inc_ref(c, this.#model);
    return "sat";
  }

  /** Returns the value in the last model: 0 or 1 for a formula, an integer, which may be rounded, or a number that
   *  identifies an element. NaN if Z3 gives none. */
  valueOf(node: Node): number {
    const [z3, c, ast] = [this.#z3, this.#context, this.#ast(node)];
    const result = this.#array([0]);
    if (z3._Z3_model_eval(c, this.#model, ast, 1, result) === 0) return Number.NaN;
    return this.#values.getOrInsertComputed(this.#wordAt(result), (value) => {
      this.#kept(value);
      if (node.sort === "Bool") return z3._Z3_get_bool_value(c, value) === 1 ? 1 : 0;
      if (node.sort !== "Int") return this.#values.size;
      return Number.parseInt(z3.UTF8ToString(z3._Z3_get_numeral_string(c, value)), 10);
    });
  }

  /** Z3's count of its steps so far. */
  steps(): number {
    const [z3, c] = [this.#z3, this.#context];
    const statistics = this.#checked(z3._Z3_solver_get_statistics(c, this.#solver));
    z3._Z3_stats_inc_ref(c, statistics);
    let at = z3._Z3_stats_size(c, statistics) - 1;
    while (at >= 0 && z3.UTF8ToString(z3._Z3_stats_get_key(c, statistics, at)) !== "rlimit count") at--;
    const steps = at < 0 ? 0 : z3._Z3_stats_get_uint_value(c, statistics, at) >>> 0;
    z3._Z3_stats_dec_ref(c, statistics);
    return steps;
  }

  dispose(): void {
    this.#dropModel();
    this.#z3._Z3_solver_dec_ref(this.#context, this.#solver);
    this.#z3._Z3_del_context(this.#context);
    this.#z3._free(this.#buffer.pointer);
  }

  #core(): ReadonlySet<number> {
    const [z3, c] = [this.#z3, this.#context];
    const vector = this.#checked(z3._Z3_solver_get_unsat_core(c, this.#solver));
    z3._Z3_ast_vector_inc_ref(c, vector);
    const length = z3._Z3_ast_vector_size(c, vector);
    const core = new Set(Array.from({ length }, (_, i) => z3._Z3_ast_vector_get(c, vector, i)));
    z3._Z3_ast_vector_dec_ref(c, vector);
    return core;
  }

  #dropModel(): void {
    if (this.#model !== 0) this.#z3._Z3_model_dec_ref(this.#context, this.#model);
    this.#model = 0;
  }

  #ast(node: Node): number {
    const ast = this.#asts.get(node) ?? this.#kept(this.#translate(node));
    this.#asts.set(node, ast);
    return ast;
  }

  #translate(node: Node): number {
    const [z3, c] = [this.#z3, this.#context];
    const operands = node.operands.map((operand) => this.#ast(operand));
    const [a, b, other] = operands;
    switch (node.operator) {
      case "not":
        return z3._Z3_mk_not(c, a);
      case "and":
        return operands.length === 0 ? z3._Z3_mk_true(c) : z3._Z3_mk_and(c, operands.length, this.#array(operands));
      case "ite":
        return z3._Z3_mk_ite(c, a, b, other);
      case "=":
        return z3._Z3_mk_eq(c, a, b);
      case "<=":
        return z3._Z3_mk_le(c, a, b);
      case "abs":
        return z3._Z3_mk_ite(c, this.#kept(z3._Z3_mk_le(c, this.#numeral(0), a)), a, this.#multiple(-1, a));
      case "*":
        return z3._Z3_mk_mul(c, 2, this.#array(operands));
      case "div":
        return z3._Z3_mk_div(c, a, b);
      case "mod":
        return z3._Z3_mk_mod(c, a, b);
      case "sum": {
        const summands = [
          this.#numeral(node.number),
          ...operands.map((x, i) => this.#multiple(node.coefficients[i], x)),
        ];
        return summands.length === 1 ? summands[0] : z3._Z3_mk_add(c, summands.length, this.#array(summands));
      }
      default:
        invariant(node.symbol !== null, "a ground formula has no variable");
        return z3._Z3_mk_app(c, this.#function(node.symbol), operands.length, this.#array(operands));
    }
  }

  #numeral(n: number): number {
    const parameters = [this.#context, String(n), this.#sort("Int")];
    return this.#kept(this.#z3.ccall("Z3_mk_numeral", "number", ["number", "string", "number"], parameters));
  }

  #multiple(factor: number, ast: number): number {
    if (factor === 1) return ast;
    return this.#kept(this.#z3._Z3_mk_mul(this.#context, 2, this.#array([this.#numeral(factor), ast])));
  }

  #function(declared: FunctionSymbol): number {
    return this.#functions.getOrInsertComputed(declared, () => {
      const [range, ...domain] = [declared.range, ...declared.domain].map((sort) => this.#sort(sort));
      return this.#kept(
        this.#z3._Z3_mk_func_decl(this.#context, this.#name(), domain.length, this.#array(domain), range),
      );
    });
  }

  #sort(name: string): number {
    const create = (): number => this.#kept(this.#z3._Z3_mk_uninterpreted_sort(this.#context, this.#name()));
    return this.#sorts.getOrInsertComputed(name, create);
  }

  /** Z3 takes an array of names, and fills one of constants and one of their tests. */
  #enumerate(sort: string, constants: readonly FunctionSymbol[]): void {
    const { length } = constants;
    const names = this.#array([...constants.map(() => this.#name()), ...Array.from({ length: 2 * length }, () => 0)]);
    const [made, tests] = [names + 4 * length, names + 8 * length];
    const created = this.#z3._Z3_mk_enumeration_sort(this.#context, this.#name(), length, names, made, tests);
    this.#sorts.set(sort, this.#kept(created));
    constants.forEach((constant, i) => this.#functions.set(constant, this.#kept(this.#wordAt(made + 4 * i))));
  }

  #configure(settings: Readonly<Record<string, number>>): void {
    const [z3, c] = [this.#z3, this.#context];
    const parameters = this.#checked(z3._Z3_mk_params(c));
    z3._Z3_params_inc_ref(c, parameters);
    for (const [key, value] of Object.entries(settings))
      z3._Z3_params_set_uint(c, parameters, symbol(z3, c, key), value);
    z3._Z3_solver_set_params(c, this.#solver, parameters);
    z3._Z3_params_dec_ref(c, parameters);
  }

  /** Returns a name that nothing else has. */
  #name(): number {
    return symbol(this.#z3, this.#context, `n${this.#names++}`);
  }

  /** Copies words to Z3's memory; valid until the next call. */
  #array(words: readonly number[]): number {
    if (words.length > this.#buffer.words) {
      this.#z3._free(this.#buffer.pointer);
      this.#buffer = { pointer: this.#z3._malloc(8 * words.length) >>> 0, words: 2 * words.length };
      if (this.#buffer.pointer === 0) throw new Error("out of memory");
    }
    this.#z3.HEAPU32.set(words, this.#buffer.pointer >>> 2);
    return this.#buffer.pointer;
  }

  #wordAt(pointer: number): number {
    return this.#z3.HEAPU32[pointer >>> 2];
  }

  #kept(ast: number): number {
    this.#z3._Z3_inc_ref(this.#context, this.#checked(ast));
    return ast;
  }

  #checked(pointer: number): number {
    if (pointer !== 0) return pointer;
    const [z3, c] = [this.#z3, this.#context];
    throw new Error(z3.UTF8ToString(z3._Z3_get_error_msg(c, z3._Z3_get_error_code(c))));
  }
}
