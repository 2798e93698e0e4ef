import type { Span } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/diagnostic.ts";
import { type Block, isField, rewrite, type Token, word } from "./block.ts";
import { plusCalDiagnostic } from "./catalogue.ts";
import {
  type Algorithm,
  allStatements,
  type Assignment,
  mapExpressions,
  mapParts,
  type Procedure,
  type Process,
  type Statement,
  type Variable,
} from "./tree.ts";

/** The kinds of names, by priority: if two names clash, the one of the later kind is renamed. */
const kinds = [
  "Global variable",
  "Label",
  "Procedure",
  "Process",
  "Process variable",
  "Procedure variable",
  "Parameter",
] as const;

/** One declaration. */
interface Entry {
  readonly kind: (typeof kinds)[number];
  /** The name as written in the algorithm. */
  readonly id: string;
  /** The name of the procedure or process that declares it; empty for the algorithm. */
  readonly scope: string;
  /** Null for `pc` and `stack`, which are implicit. */
  readonly at: Token | null;
  /** The name in the translation, which `makeUnique` may change. */
  name: string;
}

/** A label or variable that has another name in the translation. */
export interface Renaming {
  readonly kind: "label" | "variable";
  readonly from: string;
  readonly to: string;
  /** The process or procedure that declares it, as in "process left"; empty for the algorithm. */
  readonly owner: string;
  readonly span: Span;
}

/**
 * Makes the names of an algorithm unique, since they all share one TLA+ module. `report` has a comment for each
 * renaming. Two declarations of a name in one scope are an error (E150). With `forChecksum`, the label in
 * `call P(); goto L` is not renamed: the standard translator overlooks it, and its checksums depend on that.
 */
export function rename(
  algorithm: Algorithm,
  forChecksum = false,
): {
  readonly algorithm: Algorithm;
  readonly report: readonly string[];
  readonly renamings: readonly Renaming[];
  /** Whether such a label was renamed. */
  readonly deviates: boolean;
  readonly diagnostics: readonly Diagnostic[];
} {
  const table = new NameTable(forChecksum);
  const { procedures, processes, variables } = algorithm;
  table.add("Global variable", "pc", "", null);
  if (procedures.length > 0) table.add("Global variable", "stack", "", null);
  table.addVariables("Global variable", variables, "");
  for (const { at, name, parameters, variables: own, body } of procedures) {
    table.add("Procedure", name.text, "", at);
    table.addVariables("Procedure variable", own, name.text);
    table.addVariables("Parameter", parameters, name.text);
    table.addLabels(body, name.text);
  }
  for (const { at, name, variables: own, body } of processes ?? []) {
    table.add("Process", name.text, "", at);
    table.addVariables("Process variable", own, name.text);
    table.addLabels(body, name.text);
  }
  table.addLabels(algorithm.body, "");
  const report = table.makeUnique(new Set(procedures.map(({ name }) => name.text)));
  const renamed = {
    ...algorithm,
    variables: table.variables(variables, ""),
    procedures: procedures.map((p) => ({
      ...table.part(p),
      name: table.token("Procedure", p.name, ""),
      parameters: table.variables(p.parameters, p.name.text),
    })),
    processes: processes?.map((p) => ({ ...table.part(p), name: table.token("Process", p.name, "") })) ?? null,
    body: table.statements(algorithm.body, ""),
  };
  const { renamings, deviates, diagnostics } = table;
  return { algorithm: renamed, report, renamings, deviates, diagnostics };
}

/** Used in three phases: add all declarations, call `makeUnique`, and then rewrite the parts of the algorithm. */
class NameTable {
  readonly diagnostics: Diagnostic[] = [];
  readonly renamings: Renaming[] = [];
  deviates = false;
  readonly #entries: Entry[] = [];
  readonly #forChecksum: boolean;
  #changed: readonly Entry[] = []; // the entries that were renamed

  constructor(forChecksum: boolean) {
    this.#forChecksum = forChecksum;
  }

  add(kind: Entry["kind"], id: string, scope: string, at: Token | null): void {
    const isLocal = kind === "Process variable" || kind === "Procedure variable" || kind === "Parameter";
    const clashesWith = (other: Entry): boolean =>
      isLocal
        ? other.scope === scope || other.kind === "Global variable"
        : other.scope === scope && other.kind === kind;
    const clash = this.#entries.some((other) => other.id === id && clashesWith(other));
    if (clash && at !== null)
      this.diagnostics.push(plusCalDiagnostic("E150", { kind: kind.toLowerCase(), name: id }, at.span));
    this.#entries.push({ kind, id, scope, at, name: id });
  }

  addVariables(kind: Entry["kind"], variables: readonly Variable[], scope: string): void {
    for (const { name } of variables) this.add(kind, name.text, scope, name);
  }

  addLabels(body: readonly Statement[], scope: string): void {
    for (const { label, at } of allStatements(body)) if (label !== null) this.add("Label", label.name, scope, at);
  }

  /**
   * Makes all names unique as the standard translator does: it appends '_', then the letters of the scope one by one,
   * and then the number of the kind. Global variables keep their names. Returns a comment for each renaming.
   */
  makeUnique(procedures: ReadonlySet<string>): readonly string[] {
    const uses = new Map<string, number>();
    const count = (name: string, by: number): void => void uses.set(name, (uses.get(name) ?? 0) + by);
    for (const { name } of this.#entries) count(name, 1);
    const report: string[] = [];
    kinds.forEach((kind, rank) => {
      for (const entry of this.#entries) {
        if (entry.kind !== kind || rank === 0) continue;
        for (let added = 0; (uses.get(entry.name) ?? 0) > 1; added++) {
          count(entry.name, -1);
          entry.name += added === 0 ? "_" : (entry.scope[added - 1] ?? String(rank));
          count(entry.name, 1);
        }
        if (entry.name === entry.id || entry.at === null) continue;
        const owner =
          entry.scope === "" ? "" : ` of ${procedures.has(entry.scope) ? "procedure" : "process"} ${entry.scope}`;
        const { row, column, span } = entry.at;
        const renaming = { from: entry.id, to: entry.name, owner: owner.slice(" of ".length), span };
        if (kind !== "Procedure" && kind !== "Process")
          this.renamings.push({ kind: kind === "Label" ? "label" : "variable", ...renaming });
        report.push(`\\* ${kind} ${entry.id}${owner} at line ${row + 1} col ${column + 1} changed to ${entry.name}`);
      }
    });
    this.#changed = this.#entries.filter(({ id, name }) => name !== id);
    return report;
  }

  #nameOf(id: string, scope: string, ...ofKinds: readonly Entry["kind"][]): string {
    return this.#changed.find((e) => e.id === id && e.scope === scope && ofKinds.includes(e.kind))?.name ?? id;
  }

  token(kind: Entry["kind"], token: Token, scope: string): Token {
    return { ...token, text: this.#nameOf(token.text, scope, kind) };
  }

  #variable(token: Token, scope: string): Token {
    const kindsOfVariables = ["Process variable", "Procedure variable", "Parameter"] as const;
    return { ...token, text: this.#nameOf(token.text, scope, ...kindsOfVariables) };
  }

  #expression(block: Block, scope: string): Block {
    return rewrite(block, (token, i) => {
      if (token.kind !== "word" || isField(block, i)) return null;
      const { text } = this.#variable(token, scope);
      return text === token.text ? null : word(text, token.span, "word");
    });
  }

  variables(variables: readonly Variable[], scope: string): readonly Variable[] {
    return variables.map(({ name, relation, value }) => ({
      name: this.#variable(name, scope),
      relation,
      value: value === null ? null : this.#expression(value, scope),
    }));
  }

  /** Renames the variables, statements and calls of a procedure or process. */
  part<P extends Procedure | Process>(part: P): P {
    const scope = part.name.text;
    return {
      ...part,
      variables: this.variables(part.variables, scope),
      body: this.statements(part.body, scope),
      calls: part.calls.map((name) => this.#nameOf(name, "", "Procedure")),
    };
  }

  statements(statements: readonly Statement[], scope: string): readonly Statement[] {
    const label = (name: string): string => this.#nameOf(name, scope, "Label");
    const goto = (target: Token): Token => ({ ...target, text: label(target.text) });
    const renameTarget = ({ variable, part, value }: Assignment): Assignment => ({
      variable: this.#variable(variable, scope),
      part: this.#expression(part, scope),
      value,
    });
    return statements.map((statement) => {
      const withExpressions = mapExpressions(
        statement,
        (expression) => this.#expression(expression, scope),
        renameTarget,
      );
      const own = mapParts(withExpressions, (inner) => this.statements(inner, scope));
      const named = own.label === null ? own : { ...own, label: { ...own.label, name: label(own.label.name) } };
      if (named.kind === "goto") return { ...named, target: goto(named.target) };
      if (named.kind !== "call") return named;
      const { after } = named;
      const procedure = this.#nameOf(named.procedure, "", "Procedure");
      if (after.kind !== "goto" || this.#forChecksum) return { ...named, procedure };
      this.deviates ||= label(after.target.text) !== after.target.text;
      return { ...named, procedure, after: { ...after, target: goto(after.target) } };
    });
  }
}
