import { hasEffect, isDrawnOnce } from "../../../core/ir/effects.ts";
import { children } from "../../../core/ir/children.ts";
import { freeLocals } from "../../../core/ir/free-locals.ts";
import type {
  Argument,
  DefId,
  Expr,
  Lambda,
  LocalDefinition,
  LocalId,
  Program,
  VariableId,
} from "../../../core/ir/ir.ts";
import { mentionsPrime } from "../../../core/ir/mentions-prime.ts";
import { evaluatedParts, reachable } from "../../../core/ir/reachable.ts";
import { reaches } from "../../../core/ir/reaches.ts";
import { strictParameters } from "./strictness.ts";

/** Facts about the expressions of one program that the code generator asks for; each is computed once. */
export class Analysis {
  readonly program: Program;
  readonly #read = new WeakMap<object, ReadonlySet<VariableId>>();
  readonly #primed = new Map<DefId, ReadonlySet<LocalId>>();
  #strict: ReadonlySet<LocalId> | null = null;
  #hasSearch: boolean | undefined;

  constructor(program: Program) {
    this.program = program;
  }

  /** Whether its value depends on the next state. */
  mentionsPrime(e: Argument): boolean {
    return mentionsPrime(this.program, e);
  }

  /** Whether its value depends on a state (apart from what its free locals stand for). */
  mentionsVariable(e: Argument): boolean {
    return mentionsVariable(this.program, e);
  }

  /** Whether it mentions a variable of an instance whose next value an ENABLED around it looks for. */
  mentionsUnknown(e: Argument): boolean {
    return mentionsUnknown(this.program, e);
  }

  /** Whether two evaluations may differ, or are noticed by the user. */
  isImpure(e: Argument): boolean {
    return hasEffect(this.program, e);
  }

  /** Whether evaluating it may evaluate an ENABLED or a composition of actions. */
  mentionsSearch(e: Argument): boolean {
    return mentionsSearch(this.program, e);
  }

  /** Whether the program has an ENABLED or a composition anywhere. */
  get hasSearch(): boolean {
    this.#hasSearch ??= this.program.definitions.some(({ body }) => this.mentionsSearch(body));
    return this.#hasSearch;
  }

  /** Whether evaluating it may compute the values of a function that is written somewhere. */
  makesFunction(e: Argument): boolean {
    return makesFunction(this.program, e);
  }

  /** Whether evaluating it may visit the elements of a set, one by one. */
  goesThroughSet(e: Argument): boolean {
    return goesThroughSet(this.program, e);
  }

  /** Whether the value is one and the same in the whole run: then it is computed once. */
  isConstant(e: Expr): boolean {
    return (
      !this.mentionsVariable(e) &&
      !this.mentionsPrime(e) &&
      (!this.isImpure(e) || this.isDrawnOnce(e)) &&
      freeLocals(e).size === 0
    );
  }

  /** Something random or printing that TLC evaluates once where it is a constant: TLCEval of it, or a definition without
   *  parameters. */
  isDrawnOnce(e: Expr): boolean {
    return isDrawnOnce(this.program, e);
  }

  /** Parameters of a definition whose argument is also needed in the next state, because they are used under a
   *  prime. */
  primedParameters(id: DefId): ReadonlySet<LocalId> {
    if (this.#primed.size === 0) this.#findPrimedParameters();
    return this.#primed.get(id) ?? noLocals;
  }

  /** The least solution: starts from none and adds until nothing changes, because definitions pass their parameters on
   *  to each other. */
  #findPrimedParameters(): void {
    const { definitions } = this.program;
    for (const { id } of definitions) this.#primed.set(id, noLocals);
    const candidates = definitions.filter((d) => d.parameters.length > 0 && this.mentionsPrime(d.body));
    for (let changed = true; changed;) {
      changed = false;
      for (const { id, parameters, body } of candidates) {
        const used = this.usedUnderPrime(body);
        const found = new Set(parameters.map((p) => p.id).filter((p) => used.has(p)));
        changed ||= found.size !== this.primedParameters(id).size;
        this.#primed.set(id, found);
      }
    }
  }

  /** Locals that are used under a prime, or under a composition, where they may mean another state; directly or as an
   *  argument that is. */
  usedUnderPrime(e: Expr): ReadonlySet<LocalId> {
    const found = new Set<LocalId>();
    const lets = new Map<LocalId, LocalDefinition>();
    const seen = new Set<LocalId>();
    const primesOwn = ({ parameters, body }: Lambda): boolean => {
      const used = this.usedUnderPrime(body);
      return parameters.some(({ id }) => used.has(id));
    };
    const walk = (x: Argument, primed: boolean): void => {
      if (x.kind === "let") x.definitions.forEach((d) => lets.set(d.id, d));
      if ((x.kind === "local" || x.kind === "apply-local") && primed) {
        found.add(x.id);
        const definition = lets.get(x.id);
        if (definition !== undefined && !seen.has(x.id)) {
          seen.add(x.id);
          walk(definition.body, true);
        }
      }
      if (x.kind === "prime" || x.kind === "unchanged") return walk(x.body, true);
      if (isComposition(x)) return children(x).forEach((child) => walk(child, true));
      if (x.kind === "box-action" || x.kind === "angle-action") walk(x.subscript, true);
      if (x.kind === "apply") {
        const primedHere = this.primedParameters(x.definition);
        // `Apply(F(_), v) == F(v)` has no prime, but primes v if F does
        const mayPrimeAll =
          !primed && x.arguments.some((a) => a.kind === "lambda" && this.mentionsPrime(e) && primesOwn(a));
        this.program.definitions[x.definition].parameters.forEach((p, i) => {
          if (primedHere.has(p.id) || (mayPrimeAll && p.arity === 0)) walk(x.arguments[i], true);
        });
      }
      // What a local operator does with its arguments is not followed: where anything is primed, they may be.
      if (x.kind === "apply-local" && !primed) x.arguments.forEach((a) => walk(a, true));
      for (const child of children(x)) walk(child, primed);
    };
    walk(e, false);
    return found;
  }

  /** Variables that it may read in the state that it is evaluated in, apart from what its free locals stand for. */
  variablesRead(e: Argument): ReadonlySet<VariableId> {
    const known = this.#read.get(e);
    if (known !== undefined) return known;
    const found = new Set<VariableId>();
    const next = (x: Argument): readonly Argument[] => (x.kind === "prime" ? [] : evaluatedParts(x, this.program));
    for (const x of reachable(e, next)) if (x.kind === "variable") found.add(x.variable);
    this.#read.set(e, found);
    return found;
  }

  /** Parameters and LET definitions that are evaluated whenever the body they belong to is: no thunk is needed for
   *  them. */
  isStrict(id: LocalId): boolean {
    this.#strict ??= strictParameters(this.program);
    return this.#strict.has(id);
  }
}

const noLocals: ReadonlySet<LocalId> = new Set();

const mentionsSearch = reaches((e) => e.kind === "enabled" || isComposition(e));
const makesFunction = reaches((e) => e.kind === "function");
const goesThroughSet = reaches((e) => ["forall", "exists", "choose", "filter", "map", "function"].includes(e.kind));
const mentionsUnknown = reaches((e) => e.kind === "replaced");
const mentionsVariable = reaches(
  (e) => e.kind === "variable" || e.kind === "replaced" || e.kind === "enabled" || isComposition(e),
);

function isComposition(e: Argument): boolean {
  return e.kind === "builtin" && e.operator === "\\cdot";
}
