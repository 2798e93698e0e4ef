import type { Span } from "../../base/span.ts";
import type { Block, Token } from "./block.ts";

/** A PlusCal algorithm. The passes of this folder expand its macros and add its missing labels. */
export interface Algorithm {
  readonly name: Token;
  /** `--fair algorithm` */
  readonly fair: boolean;
  /** `fair` before the body, which means the same. */
  readonly fairBody: boolean;
  readonly variables: readonly Variable[];
  /** The text of `define`; empty where there is none. */
  readonly definitions: Block;
  readonly macros: readonly Macro[];
  readonly procedures: readonly Procedure[];
  /** Null for an algorithm without processes, which has a `body` instead. */
  readonly processes: readonly Process[] | null;
  readonly body: readonly Statement[];
}

/** `x = e`, `x \in S`, or a bare `x`, whose initial value is `defaultInitValue`. */
export interface Variable {
  readonly name: Token;
  readonly relation: "=" | "\\in";
  readonly value: Block | null;
}

export interface Macro {
  readonly name: Token;
  readonly parameters: readonly Token[];
  readonly body: readonly Statement[];
}

export interface Procedure {
  /** The word `procedure`. */
  readonly at: Token;
  readonly name: Token;
  readonly parameters: readonly Variable[];
  readonly variables: readonly Variable[];
  readonly body: readonly Statement[];
  /** Names of the procedures that its text calls, not counting macros. */
  readonly calls: readonly string[];
}

export interface Process {
  /** The word `process`. */
  readonly at: Token;
  readonly name: Token;
  readonly fairness: "none" | "weak" | "strong";
  /** "=": `id` identifies one process. "\in": it is a set of processes. */
  readonly relation: "=" | "\\in";
  readonly id: Block;
  readonly variables: readonly Variable[];
  readonly body: readonly Statement[];
  readonly calls: readonly string[];
}

/** `L:`; `L:+`, which makes its step strongly fair; or `L:-`, which exempts its step from fairness. */
export interface Label {
  readonly name: string;
  readonly fairness: "" | "+" | "-";
  readonly span: Span;
}

export interface Assignment {
  readonly variable: Token;
  /** `[i].f` of `x[i].f := e`; empty for a whole variable. */
  readonly part: Block;
  readonly value: Block;
}

export type Statement = {
  readonly label: Label | null;
  /** The first token. For a statement from a macro, `calledAt` is the first token of the outermost call. */
  readonly at: Token;
  readonly calledAt: Token | null;
  readonly span: Span;
} & Action;

/** The part of a statement that depends on its kind. This is not a TLA+ action. */
export type Action =
  | { readonly kind: "assign"; readonly assignments: readonly Assignment[] }
  | {
      readonly kind: "if";
      readonly test: Block;
      readonly then: readonly Statement[];
      readonly else: readonly Statement[];
    }
  | { readonly kind: "either"; readonly branches: readonly (readonly Statement[])[] }
  | {
      readonly kind: "with";
      readonly variable: string;
      readonly relation: "=" | "\\in";
      readonly value: Block;
      readonly body: readonly Statement[];
    }
  | { readonly kind: "while"; readonly test: Block; readonly body: readonly Statement[] }
  | { readonly kind: "await" | "print" | "assert"; readonly value: Block }
  | { readonly kind: "skip" }
  /** `after` is the `return` or `goto` that directly follows the call, in the same step. */
  | {
      readonly kind: "call";
      readonly procedure: string;
      readonly arguments: readonly Block[];
      readonly after: { readonly kind: "next" | "return" } | { readonly kind: "goto"; readonly target: Token };
    }
  | { readonly kind: "return" }
  | { readonly kind: "goto"; readonly target: Token }
  | { readonly kind: "macro"; readonly macro: Token; readonly arguments: readonly Block[] };

/** Returns the statement lists directly inside a statement, in source order. */
export function partsOf(statement: Statement): readonly (readonly Statement[])[] {
  switch (statement.kind) {
    case "if":
      return [statement.then, statement.else];
    case "either":
      return statement.branches;
    case "with":
    case "while":
      return [statement.body];
    default:
      return [];
  }
}

/** Returns the statement with `change` applied to each list directly inside it. */
export function mapParts(
  statement: Statement,
  change: (part: readonly Statement[]) => readonly Statement[],
): Statement {
  switch (statement.kind) {
    case "if":
      return { ...statement, then: change(statement.then), else: change(statement.else) };
    case "either":
      return { ...statement, branches: statement.branches.map(change) };
    case "with":
    case "while":
      return { ...statement, body: change(statement.body) };
    default:
      return statement;
  }
}

/**
 * Returns the statement with `change` applied to its own expressions, and `assigned` to the left sides of its
 * assignments.
 */
export function mapExpressions(
  statement: Statement,
  change: (expression: Block) => Block,
  assigned: (assignment: Assignment) => Assignment,
): Statement {
  switch (statement.kind) {
    case "assign":
      return {
        ...statement,
        assignments: statement.assignments.map((assignment) => {
          const { variable, part } = assigned(assignment);
          return { variable, part, value: change(assignment.value) };
        }),
      };
    case "if":
    case "while":
      return { ...statement, test: change(statement.test) };
    case "with":
    case "await":
    case "print":
    case "assert":
      return { ...statement, value: change(statement.value) };
    case "call":
    case "macro":
      return { ...statement, arguments: statement.arguments.map(change) };
    default:
      return statement;
  }
}

/** Returns all expressions of an algorithm, except those of `define`. */
export function expressionsOf({ variables, macros, procedures, processes, body }: Algorithm): readonly Block[] {
  const declared = [
    ...variables,
    ...procedures.flatMap((p) => [...p.parameters, ...p.variables]),
    ...(processes ?? []).flatMap((p) => p.variables),
  ];
  const all: Block[] = declared.flatMap(({ value }) => (value === null ? [] : [value]));
  const collect = (expression: Block): Block => {
    all.push(expression);
    return expression;
  };
  for (const { id } of processes ?? []) all.push(id);
  for (const part of [...macros, ...procedures, ...(processes ?? []), { body }])
    for (const statement of allStatements(part.body)) mapExpressions(statement, collect, (assignment) => assignment);
  return all;
}

/** Returns all statements of a list, including nested ones, in preorder. */
export function allStatements(statements: readonly Statement[]): readonly Statement[] {
  return statements.flatMap((statement) => [statement, ...partsOf(statement).flatMap(allStatements)]);
}

/** Returns the distinct names of the procedures that the statements call. */
export function callsOf(statements: readonly Statement[]): readonly string[] {
  return [...new Set(allStatements(statements).flatMap((s) => (s.kind === "call" ? [s.procedure] : [])))];
}
