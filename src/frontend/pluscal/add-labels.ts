import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { plusCalDiagnostic } from "./catalogue.ts";
import { Refusal } from "./reader.ts";
import { type Algorithm, allStatements, mapParts, type Statement } from "./tree.ts";

/**
 * Adds a label to every statement that must begin a step (section "Labels" of the PlusCal manuals): the first statement
 * of a body, a `while`, the statement after a `call`, `return`, `goto` or a statement that contains a label, and a
 * second assignment to a variable.
 *
 * New labels are `root` followed by a number, as in `Lbl_1`. `missing` has a diagnostic for each. Throws a `Refusal` if
 * a step would end inside a `with`.
 */
export function addLabels(
  algorithm: Algorithm,
  root: string,
): { readonly algorithm: Algorithm; readonly missing: readonly Diagnostic[] } {
  const { procedures, processes, body } = algorithm;
  const bodies = [body, ...procedures.map((p) => p.body), ...(processes ?? []).map((p) => p.body)];
  const used = bodies.flatMap(allStatements).flatMap(({ label }) => (label === null ? [] : [label.name]));
  const labeller = new Labeller(root, new Set(used), procedures);
  // in the order of the translator, which numbers the labels that it adds
  const labelledProcesses = processes?.map((p) => ({ ...p, body: labeller.label(p.body, null) })) ?? null;
  const labelledProcedures = procedures.map((p) => ({ ...p, body: labeller.label(p.body, p.name.text) }));
  return {
    algorithm: {
      ...algorithm,
      procedures: labelledProcedures,
      processes: labelledProcesses,
      body: labeller.label(body, null),
    },
    missing: labeller.missing,
  };
}

/** A labelled list of statements, and its effect on the current step. */
interface Labelled {
  readonly statements: readonly Statement[];
  /** Why the statement after the list has to begin a step; null if it need not. */
  readonly next: string | null;
  /** Variables assigned since the last label. */
  readonly assigned: ReadonlySet<string>;
}

const noVariables: ReadonlySet<string> = new Set();
const afterLabels = "it follows a statement that contains a label";

class Labeller {
  readonly missing: Diagnostic[] = [];
  readonly #root: string;
  readonly #used: ReadonlySet<string>;
  readonly #locals: readonly string[]; // the variables of all procedures
  #procedure: string | null = null; // the one being labelled
  #number = 1;

  constructor(root: string, used: ReadonlySet<string>, procedures: Algorithm["procedures"]) {
    this.#root = root;
    this.#used = used;
    this.#locals = procedures.flatMap((p) => [...p.parameters, ...p.variables].map(({ name }) => name.text));
  }

  /** Labels the body of a procedure, a process or the algorithm. */
  label(body: readonly Statement[], procedure: string | null): readonly Statement[] {
    this.#procedure = procedure;
    return this.#list(body, "it is the first statement of a body", false, noVariables).statements;
  }

  /**
   * Labels a list of statements. `first` is the reason why its first statement needs a label, or null. `before` has the
   * variables that the current step has already assigned.
   */
  #list(list: readonly Statement[], first: string | null, inWith: boolean, before: ReadonlySet<string>): Labelled {
    let assigned = before;
    let reason = first;
    let hasLabel = false;
    const statements = list.map((statement) => {
      let current = statement;
      if (current.label !== null && inWith) throw refusal("a label", current);
      if (reason !== null && inWith) throw refusal(`a statement that needs a label (${reason})`, current);
      if (reason !== null) current = this.#requireLabel(current, reason);
      if (current.label !== null) assigned = noVariables;
      const done = this.#statement(current, inWith, before, assigned);
      hasLabel ||= done.statement.label !== null;
      assigned = done.assigned;
      reason = done.next;
      return done.statement;
    });
    return { statements, next: hasLabel ? (reason ?? afterLabels) : reason, assigned };
  }

  /**
   * Labels one statement. `before` has the variables assigned before its list, and `assigned` those before the
   * statement.
   */
  #statement(
    statement: Statement,
    inWith: boolean,
    before: ReadonlySet<string>,
    assigned: ReadonlySet<string>,
  ): Omit<Labelled, "statements"> & { readonly statement: Statement } {
    switch (statement.kind) {
      case "if":
      case "either": {
        const parts: Labelled[] = [];
        const inner = mapParts(statement, (part) => {
          parts.push(this.#list(part, null, inWith, assigned));
          return parts[parts.length - 1].statements;
        });
        const next = parts.find((part) => part.next !== null)?.next ?? null;
        return { statement: inner, next, assigned: new Set(parts.flatMap((part) => [...part.assigned])) };
      }
      case "while": {
        if (inWith) throw refusal("'while'", statement);
        const current = this.#requireLabel(statement, "it is a 'while' statement");
        return {
          statement: mapParts(current, (part) => this.#list(part, null, false, noVariables).statements),
          next: null,
          assigned: noVariables,
        };
      }
      case "with": {
        const {
          statements,
          next,
          assigned: inside,
        } = this.#list(statement.body, null, true, inWith ? before : noVariables);
        const current = { ...statement, body: statements };
        const reassigned = inWith ? undefined : [...inside].find((name) => before.has(name));
        if (reassigned === undefined) return { statement: current, next, assigned: inside };
        return { statement: this.#requireLabel(current, assignedTwice(reassigned)), next, assigned: noVariables };
      }
      default: {
        const names = this.#assignedBy(statement);
        const next = ["call", "return", "goto"].includes(statement.kind) ? `it follows '${statement.kind}'` : null;
        const reassigned = names.find((name) => assigned.has(name));
        if (reassigned === undefined) return { statement, next, assigned: new Set([...assigned, ...names]) };
        if (inWith) throw secondAssignment(reassigned, statement);
        return { statement: this.#requireLabel(statement, assignedTwice(reassigned)), next, assigned: new Set(names) };
      }
    }
  }

  /**
   * Returns the variables that a simple statement assigns, including those that `call` and `return` assign implicitly.
   */
  #assignedBy(statement: Statement): readonly string[] {
    if (statement.kind === "assign") return [...new Set(statement.assignments.map(({ variable }) => variable.text))];
    if (statement.kind === "return") return ["stack", ...this.#locals];
    if (statement.kind !== "call") return [];
    const resetsLocals = statement.procedure === this.#procedure || statement.after.kind === "return";
    return ["stack", ...(resetsLocals ? this.#locals : [])];
  }

  #requireLabel(statement: Statement, reason: string): Statement {
    if (statement.label !== null) return statement;
    const { span } = statement.calledAt ?? statement.at;
    this.missing.push(plusCalDiagnostic("E148", { reason }, span));
    let name: string;
    do name = `${this.#root}${this.#number++}`;
    while (this.#used.has(name));
    return { ...statement, label: { name, fairness: "", span } };
  }
}

function assignedTwice(name: string): string {
  return `'${name}' was already assigned in this step`;
}

/** Two assignments can become one, whereas a second `call` needs a step of its own. */
function secondAssignment(name: string, statement: Statement): Refusal {
  const plain = refusal(`a second assignment to '${name}'`, statement);
  const hint = `assign '${name}' once: join assignments to its parts with ||, or bind the first value in a nested 'with'`;
  return statement.kind === "assign" ? new Refusal({ ...plain.diagnostic, hint }) : plain;
}

function refusal(construct: string, statement: Statement): Refusal {
  return new Refusal(plusCalDiagnostic("E149", { what: construct }, (statement.calledAt ?? statement.at).span));
}
