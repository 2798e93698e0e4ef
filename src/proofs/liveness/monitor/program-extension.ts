import type { Span } from "../../../base/span.ts";
import { reference, variable, type VariableUse } from "../../../core/ir/build.ts";
import type {
  BoundVariable,
  Check,
  DefId,
  Definition,
  Expr,
  Level,
  LocalId,
  Program,
  Variable,
  VariableId,
} from "../../../core/ir/ir.ts";
import { localLimit, shiftLocals } from "../../../core/ir/shift-locals.ts";
import { NameSupply } from "../../../frontend/print/name-supply.ts";

type Operator = Pick<Definition, "level" | "parameters" | "body">;

/** Adds variables and definitions to a program, as a module that extends it would. Ids and names stay unique. */
export class ProgramExtension {
  readonly #base: Program;
  readonly #variables: Variable[];
  readonly #definitions: Definition[];
  /** The added definitions that are visible in the namespace. */
  readonly #named: Definition[] = [];
  readonly #supply: NameSupply;
  readonly #span: Span;
  /** The locals of the program and the formulas are below this number. Each new definition gets a range of that
   *  size. */
  readonly #localRange: number;
  #nextLocal: number;

  /**
   * `formulas` are the expressions outside the program whose parts may be copied. New names avoid those of the program
   * and those in `taken`. `span` is the location of everything that is added.
   */
  constructor(program: Program, formulas: readonly Expr[], taken: readonly string[], span: Span) {
    this.#base = program;
    this.#variables = [...program.variables];
    this.#definitions = [...program.definitions];
    // an entry `v = v` of the configuration would override a definition v
    this.#supply = new NameSupply(new Set([...taken, ...program.namespace.taken, ...program.modelValues]));
    this.#span = span;
    this.#localRange = localLimit(program, formulas);
    this.#nextLocal = this.#localRange;
  }

  /** Declares a variable, and returns a use of it. */
  variable(preferredName: string): VariableUse {
    const id = this.#variables.length as VariableId; // ids are indices
    this.#variables.push({ id, name: this.#supply.global(preferredName), span: this.#span });
    return variable({ id });
  }

  /** Returns a bound variable with a fresh id. */
  bound(name: string): BoundVariable {
    return { id: this.#nextLocal++ as LocalId, name, tuple: null }; // a number that no local has
  }

  /** Defines a formula whose bound variables come from `bound`, and returns a use of it. */
  define(preferredName: string, level: Level, body: Expr): Expr {
    return reference(this.#addNamed(preferredName, { level, body, parameters: [] }));
  }

  /** Defines a state predicate, and returns the check that it is an invariant. */
  invariant(preferredName: string, body: Expr): Check {
    const definition = this.#addNamed(preferredName, { level: 1, body, parameters: [] });
    return { name: definition.name, expr: reference(definition), span: this.#span, about: "state", role: "required" };
  }

  /** Defines an operator that consists of parts of the program and the formulas. */
  copy(preferredName: string, parts: Operator): Definition {
    return this.#addNamed(preferredName, this.#withOwnLocals(parts));
  }

  /** Like `copy`, but the operator is not added to the namespace. */
  hiddenCopy(name: string, parts: Operator): Definition {
    return this.#add(name, this.#withOwnLocals(parts));
  }

  /** Returns the extended program. */
  program(): Program {
    const { namespace } = this.#base;
    const paths = this.#named.map(({ id, name, parameters }) => [id, [{ name, arity: parameters.length }]] as const);
    const names = [...this.#named, ...this.#variables].map(({ name }) => name);
    return {
      ...this.#base,
      variables: [...this.#variables],
      definitions: [...this.#definitions],
      namespace: {
        ...namespace,
        taken: new Set([...namespace.taken, ...names]),
        definitions: new Map([...namespace.definitions, ...paths]),
      },
    };
  }

  /** Renumbers the locals of the parts into a fresh range, so that no two definitions share a local. */
  #withOwnLocals<T>(parts: T): T {
    this.#nextLocal += this.#localRange;
    return shiftLocals(parts, this.#nextLocal - this.#localRange);
  }

  #addNamed(preferredName: string, parts: Operator): Definition {
    const definition = this.#add(this.#supply.global(preferredName), parts);
    this.#named.push(definition);
    return definition;
  }

  #add(name: string, parts: Operator): Definition {
    const id = this.#definitions.length as DefId; // ids are indices
    this.#definitions.push({ ...parts, id, name, captured: 0, recursive: false, span: this.#span });
    return this.#definitions[id];
  }
}
