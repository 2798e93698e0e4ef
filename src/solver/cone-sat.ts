import { spend, ticks } from "../runtime/index.ts";
import { role, type Role } from "./cnf.ts";
import { type Limits, type Options, Sat, type SatAnswer } from "./sat/index.ts";

/** The mark of a variable that is always awake. It exceeds every query number, and is still a small integer for V8. */
const permanent = 2 ** 30 - 1;

/** A SAT solver for a circuit, which searches only the cone of influence of its assertions and of the current query.
 *  The variables in that cone are awake. The others, the gates of other queries and those that only lemmas use, are
 *  dormant: the solver does not decide them.
 *
 *  A model is right for the inputs of the circuit, since the cone contains the definitions of all its gates. */
export class ConeSat {
  /** The underlying solver. Variables, original clauses and `solve` must go through this class instead. */
  readonly sat: Sat;
  readonly #minVariables: number;
  /** For each variable, the variables that must be awake whenever it is. */
  readonly #needed: number[][] = [[]];
  /** For each variable, the number of the last query that needed it, or `permanent`. */
  readonly #marks: number[] = [permanent];
  #query = 1;
  /** The variables that may be awake without being permanent. */
  #awake: number[] = [];
  /** Whether the circuit has grown large enough for variables to be dormant. */
  #isRestricted = false;

  /** With fewer than `minVariables`, it searches the whole circuit. */
  constructor(options: Options, minVariables: number) {
    this.sat = new Sat(options);
    this.#minVariables = minVariables;
  }

  newVariable(): number {
    const variable = this.sat.newVariable();
    this.#needed.push([]);
    this.#marks.push(0);
    if (this.#isRestricted) this.sat.setDormant(variable, true);
    else this.#awake.push(variable);
    return variable;
  }

  /** Adds a clause. An assertion keeps its variables awake. A definition starts with its gate, which needs the other
   *  variables. */
  addClause(literals: readonly number[], as: Role): void {
    this.sat.addClause(literals);
    if (as !== role.lemma) this.#addDependency(as === role.definition ? Math.abs(literals[0]) : 0, literals);
    // a long lemma, such as "some alternative holds", helps only if all its variables are awake: they form a cycle
    else if (literals.length > 2)
      for (const [i, literal] of literals.entries())
        this.#addDependency(Math.abs(literal), [literals.at(i - 1) ?? literal]);
  }

  /** Records that the variables of `literals` are awake whenever `variable` is; 0 is always awake. */
  #addDependency(variable: number, literals: readonly number[]): void {
    if (this.#marks[variable] === permanent) this.#wake(literals, permanent);
    else
      for (const literal of literals)
        if (Math.abs(literal) !== variable) this.#needed[variable].push(Math.abs(literal));
  }

  /** Wakes the cone of the assumptions, puts the rest of the last query's cone to sleep, and solves. */
  solve(assumptions: readonly number[], limits: Limits): SatAnswer {
    if (this.sat.variables >= this.#minVariables) {
      const previouslyAwake = this.#awake;
      this.#isRestricted = true;
      this.#awake = this.#wake(assumptions, ++this.#query);
      for (const variable of previouslyAwake)
        if (this.#marks[variable] < this.#query) this.sat.setDormant(variable, true);
    }
    return this.sat.solve(assumptions, limits);
  }

  /** Wakes the cone of `literals`, down to the variables that have this mark or a later one. Returns its variables. */
  #wake(literals: readonly number[], mark: number): number[] {
    const marks = this.#marks;
    const cone: number[] = [];
    const visit = (variable: number): void => {
      if (marks[variable] >= mark) return;
      marks[variable] = mark;
      cone.push(variable);
    };
    for (const literal of literals) visit(Math.abs(literal));
    for (let i = 0; i < cone.length; i++) {
      if (this.#isRestricted) this.sat.setDormant(cone[i], false);
      for (const variable of this.#needed[cone[i]]) visit(variable);
    }
    if (this.#isRestricted) spend(cone.length * ticks.termVisit);
    return cone;
  }
}
