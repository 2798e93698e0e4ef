// The standard translator records `chksum(pcal)` in the BEGIN TRANSLATION line, and the Toolbox warns if it does not
// match. It is the CRC of the translator's syntax tree, printed as a TLA+ record. This file reproduces that text byte
// for byte, so every irregular space and line break below is deliberate.
import type { Block } from "./block.ts";
import { checksumOf } from "../../base/checksum.ts";
import { type Group, groups, hasLabels, initialValue, Splitter } from "./steps.ts";
import {
  type Algorithm,
  allStatements,
  callsOf,
  partsOf,
  type Procedure,
  type Process,
  type Statement,
  type Variable,
} from "./tree.ts";
import { sortedByName } from "./write-step.ts";

/**
 * Computes `chksum(pcal)` as the translators of tla2tools 1.8 and of 1.7.1 to 1.7.4 do, in this order. The tree is
 * printed after translation, when jumps have become assignments to `pc` and `stack` in some statement lists but not in
 * others. Comments and locations are not included. Only 1.8 includes the columns of bullets, and it describes a `--fair`
 * algorithm by the word "fair" alone. `withPc` says whether the translation has the variable `pc`.
 */
export function checksumsOfAlgorithm(algorithm: Algorithm, withPc: boolean): readonly string[] {
  const tree = new Describer(algorithm, withPc).algorithm();
  return [algorithm.fair ? "fair" : tree, tree.replace(/"\(col\d+\) (?=\/\\\\"|\\\\\/")/g, '"')].map(checksumOf);
}

const quoted = (names: readonly string[]): string => `<<${names.map((name) => `"${name}"`).join(", ")}>>`;
const relations = { "=": '"="', "\\in": '"\\\\in"' } as const;
const fairness = { none: "unfair", weak: "wf", strong: "sf" } as const;

/**
 * Prints the record. `left` and `at` are the columns at which a value's continuation lines begin. `next` is the label
 * that control reaches after a list of statements.
 */
class Describer {
  readonly #algorithm: Algorithm;
  readonly #withPc: boolean;
  #splitter: Splitter;
  #caller = ""; // the procedure being described

  constructor(algorithm: Algorithm, withPc: boolean) {
    this.#algorithm = algorithm;
    this.#withPc = withPc;
    this.#splitter = new Splitter(algorithm.procedures, withPc, null, true);
  }

  algorithm(): string {
    const { name, variables, definitions, procedures, processes, body } = this.#algorithm;
    const declared = (left: number): string => sequence(variables, left, variable);
    const called = (left: number): string => sequence(procedures, left, (item, at) => this.#procedure(item, at));
    if (processes === null)
      return record(0, [
        '[type     |-> "uniprocess", ',
        ` name  |-> "${name.text}", `,
        [" decls  |-> ", declared, ","],
        [" defs   |-> ", () => expression(definitions), ","],
        [" prcds  |-> ", called, ","],
        [" body  |-> ", (left) => this.#groups(groups(body).tail, "Done", left), "]"],
      ]);
    return record(0, [
      '[type    |-> "multiprocess", ',
      ` name  |-> "${name.text}", `,
      [" decls |-> ", declared, ","],
      [" defs  |-> ", () => expression(definitions), ","],
      [" prcds |-> ", called, ","],
      [" procs |-> ", (left) => sequence(processes, left, (item, at) => this.#process(item, at)), "]"],
    ]);
  }

  #procedure(procedure: Procedure, left: number): string {
    const { name, parameters, variables, body } = procedure;
    this.#splitter = new Splitter(this.#algorithm.procedures, this.#withPc, procedure, true);
    this.#caller = name.text;
    const { plus, minus } = labelsOf(body);
    const { procedures, processes } = this.#algorithm;
    // without processes, the translator attributes the calls of the main body to the last procedure
    const after = processes === null && procedure === procedures[procedures.length - 1] ? this.#algorithm.body : [];
    const called =
      processes === null ? [...new Set([...procedure.calls, ...callsOf(after)])] : this.#reached(procedure.calls);
    return record(left, [
      `[name   |-> "${name.text}", `,
      `minusLabels |-> ${minus}, plusLabels |->${plus}, proceduresCalled |->${quoted(called)},`,
      [" params |-> ", (at) => sequence(parameters, at, variable), ","],
      [" decls  |-> ", (at) => sequence(variables, at, variable), ","],
      [" body   |-> ", (at) => this.#groups(groups(body).tail, "Error", at), "]"],
    ]);
  }

  #process(process: Process, left: number): string {
    const { name, relation, id, variables, body, calls } = process;
    this.#splitter = new Splitter(this.#algorithm.procedures, this.#withPc, null, true);
    const { plus, minus } = labelsOf(body);
    const called = quoted([...new Set([...calls, ...this.#reached(calls)])]);
    return record(left, [
      `[name   |-> "${name.text}",`,
      ` fairness |-> "${fairness[process.fairness]}", minusLabels |-> ${minus}, plusLabels |->${plus}, proceduresCalled |->${called},`,
      ` eqOrIn |-> ${relations[relation]},`,
      ` id     |-> ${expression(id)},`,
      [" decls  |-> ", (at) => sequence(variables, at, variable), ","],
      [" body   |-> ", (at) => this.#groups(groups(body).tail, "Done", at), "]"],
    ]);
  }

  /** Returns the procedures in `names` and all that they call transitively, in definition order. */
  #reached(names: readonly string[]): readonly string[] {
    const reached = new Set(names);
    const { procedures } = this.#algorithm;
    for (const name of reached)
      for (const next of procedures.find((item) => item.name.text === name)?.calls ?? []) reached.add(next);
    return procedures.map((item) => item.name.text).filter((name) => reached.has(name));
  }

  #groups(list: readonly Group[], next: string, left: number): string {
    const following = (i: number): string => list[i + 1]?.label.name ?? next;
    return sequence(list, left, ({ label, statements }, at, i) =>
      record(at, [
        `[label |-> "${label.name}",`,
        [" stmts |-> ", (inner) => this.#list(statements, following(i), label.name, inner), "]"],
      ]),
    );
  }

  /** Prints a list that the translator leaves unchanged, except for the branches of its last statement. */
  #list(statements: readonly Statement[], next: string, label: string, left: number): string {
    return sequence(statements, left, (statement, at, i) => {
      if (statement.kind === "while") return this.#while(statement, label, at);
      return i < statements.length - 1 ? this.#statement(statement, at) : this.#last(statement, next, at);
    });
  }

  #while({ test, body }: Extract<Statement, { kind: "while" }>, label: string, left: number): string {
    const { head, tail } = groups(body);
    return record(left, [
      '[type    |-> "while", ',
      ` test    |-> ${expression(test)},`,
      [" labDo   |-> ", (at) => this.#groups(tail, label, at), ","],
      [" unlabDo |-> ", (at) => this.#list(head, tail[0]?.label.name ?? label, label, at), "]"],
    ]);
  }

  /** Prints the last statement of a list, which the translator has rewritten if it is compound. */
  #last(statement: Statement, next: string, left: number): string {
    const { kind, span } = statement;
    if (kind !== "if" && kind !== "either" && kind !== "with") return this.#statement(statement, left);
    if (!hasLabels(statement)) return this.#statement(this.#splitter.flow([statement], next, span).statements[0], left);
    const parts = partsOf(statement).map((part) => {
      const { head, tail } = groups(part);
      const closed =
        head.length === 0 ? head : this.#splitter.closed(head, tail[0]?.label.name ?? next, span).statements;
      return {
        unlabelled: (at: number) => this.#plain(closed, at),
        labelled: (at: number) => this.#groups(tail, next, at),
      };
    });
    const text = statement.kind === "if" ? labelIf(statement.test, parts, left) : labelEither(parts, left);
    return `${text}\n${" ".repeat(left)}`;
  }

  #plain(statements: readonly Statement[], left: number): string {
    return sequence(statements, left, (item, at) => this.#statement(item, at));
  }

  #statement(statement: Statement, left: number): string {
    switch (statement.kind) {
      case "assign":
        return record(left, [
          '[type |-> "assignment",',
          [" ass  |-> ", (at) => sequence(sortedByName(statement.assignments), at, assignment), "]"],
        ]);
      case "if":
        return record(left, [
          '[type    |-> "if", ',
          ` test    |-> ${expression(statement.test)},`,
          [" then |-> ", (at) => this.#plain(statement.then, at), ","],
          [" else |-> ", (at) => this.#plain(statement.else, at), "]"],
        ]);
      case "either": {
        const branches = (at: number): string =>
          `<< ${statement.branches.map((branch) => this.#plain(branch, at + 3)).join(`, \n${" ".repeat(at + 3)}`)} >>`;
        return record(left, ['[type |-> "either", ', [" ors  |-> ", branches, "]"]]);
      }
      case "with":
        return record(left, [
          '[type   |-> "with", ',
          ` var    |-> "${statement.variable}",`,
          ` eqOrIn |-> ${relations[statement.relation]},`,
          ` exp    |-> ${expression(statement.value)},`,
          [" do     |-> ", (at) => this.#plain(statement.body, at), "]"],
        ]);
      case "await":
      case "print":
      case "assert": {
        const type = statement.kind === "await" ? "when" : statement.kind;
        return record(left, [`[type |-> "${type}", `, ` exp |-> ${expression(statement.value)}]`]);
      }
      case "call":
        return this.#call(statement, left);
      case "return":
        return `[type |-> "return", from |-> "${this.#caller}"]`;
      case "goto":
        return `[type |-> "goto",  to |-> "${statement.target.text}"]`;
      default:
        return `[type |-> "${statement.kind}"]`;
    }
  }

  #call(call: Extract<Statement, { kind: "call" }>, left: number): string {
    const { procedure, after } = call;
    const values = (at: number): string => sequence(call.arguments, at, expression);
    const to = ` to       |-> "${procedure}",`;
    if (after.kind === "next")
      return record(left, ['[type     |-> "call",', ' returnTo |-> "",', to, [" args     |-> ", values, "]"]]);
    const head =
      after.kind === "goto"
        ? ['[type     |-> "callGoto",', ` after    |-> "${after.target.text}",`]
        : ['[type     |-> "callReturn",', ` from     |-> "${this.#caller}",`];
    const key = "args     |-> ";
    return `${record(left, [...head, to, [key, values, "]"]])}\n${" ".repeat(left + key.length)}`;
  }
}

/** Prints a value that starts at this column. */
type Printer = (left: number) => string;

/** A branch that contains labels: its statements before the first label, and the rest. */
interface Branch {
  readonly unlabelled: Printer;
  readonly labelled: Printer;
}

function labelIf(test: Block, [then, otherwise]: readonly Branch[], left: number): string {
  return record(left, [
    '[type      |-> "labelIf",',
    ` test      |-> ${expression(test)},`,
    [" unlabThen |-> ", then.unlabelled, ","],
    [" labThen   |-> ", then.labelled, ","],
    [" unlabElse |-> ", otherwise.unlabelled, ","],
    [" labElse   |-> ", otherwise.labelled, "]"],
  ]);
}

function labelEither(branches: readonly Branch[], left: number): string {
  const clause = ({ unlabelled, labelled }: Branch, at: number): string => {
    const text = record(at, [
      ["[unlabOr |-> ", unlabelled, ","],
      [" labOr   |-> ", labelled, "]"],
    ]);
    return `${text}\n${" ".repeat(at)}`;
  };
  return record(left, ['[type    |-> "labelEither",', [" clauses |-> ", (at) => sequence(branches, at, clause), "]"]]);
}

/** A row of a record: finished text, or a value whose column depends on the length of its key. */
type Row = string | readonly [key: string, value: Printer, suffix: string];

function record(left: number, rows: readonly Row[]): string {
  const textOf = (row: Row): string => {
    if (typeof row === "string") return row;
    const [key, value, suffix] = row;
    return key + value(left + key.length) + suffix;
  };
  return rows.map(textOf).join(`\n${" ".repeat(left)}`);
}

function sequence<T>(
  items: readonly T[],
  left: number,
  write: (item: T, left: number, index: number) => string,
): string {
  return `<<${items.map((item, i) => write(item, left + 2, i)).join(`, \n${" ".repeat(left + 2)}`)}>>`;
}

function variable(declared: Variable): string {
  const { name, relation } = declared;
  return `[var |-> "${name.text}", eqOrIn |-> ${relations[relation]}, val |-> ${expression(initialValue(declared))}]`;
}

function assignment(
  { variable: { text }, part, value }: ReturnType<typeof sortedByName>[number],
  left: number,
): string {
  return record(left, [`[lhs |-> [var |-> "${text}", sub |-> ${expression(part)}],`, ` rhs |-> ${expression(value)}]`]);
}

/** Prints an expression as the sequence of its tokens. Bullets include their columns. */
function expression(block: Block): string {
  let written = "<< ";
  block.forEach(({ text, kind, row, column }, i) => {
    written += "\n".repeat(row - (block[i - 1]?.row ?? 0));
    if (i > 0) written += ", ";
    if (kind === "string") written += `"\\"", "${text.slice(1, -1)}", "\\""`;
    else if (text === "/\\") written += `"(col${column}) /\\\\"`;
    else if (text === "\\/") written += `"(col${column}) \\\\/"`;
    else written += text.startsWith("\\") ? `"\\${text}"` : `"${text}"`;
  });
  return `${written} >>`;
}

function labelsOf(body: readonly Statement[]): { readonly plus: string; readonly minus: string } {
  const labels = allStatements(body).flatMap(({ label }) => (label === null ? [] : [label]));
  const marked = (mark: string): string => quoted(labels.filter((l) => l.fairness === mark).map(({ name }) => name));
  return { plus: marked("+"), minus: marked("-") };
}
