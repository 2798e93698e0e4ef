// Prints one atomic step as a TLA+ action. Its statements are sequential, so a variable that an earlier statement has
// assigned is read primed. Precondition: `steps.ts` has replaced all jumps by assignments.
import { invariant } from "../../base/invariant.ts";
import { noSpan, type Span } from "../../base/span.ts";
import { below, beside, type Block, isField, rewrite, spaced, type Token, word } from "./block.ts";
import { plusCalDiagnostic } from "./catalogue.ts";
import { Refusal } from "./reader.ts";
import type { Step } from "./steps.ts";
import type { Assignment, Statement } from "./tree.ts";

/** The context for translating the statements of one process or procedure. */
export interface StepContext {
  /** All variables, in the order of their declaration. */
  readonly variables: readonly string[];
  /** The variables that are indexed by the process. */
  readonly local: ReadonlySet<string>;
  /** The process that takes the step, as an expression; null for an algorithm without processes. */
  readonly self: Block | null;
}

/** The variables that the step has assigned so far. Later statements read them primed. */
type Assigned = ReadonlySet<string>;

/** The translation of one statement, and the variables that are assigned after it. */
type WrittenStatement = readonly [conjunct: Block, assigned: Assigned];

/** As in the standard translation, a longer name is written `UNCHANGED name`, and a shorter one `x' = x`. */
const maxShortNameLength = 5;
/** The width in columns at which the names after UNCHANGED are wrapped. */
const unchangedWidth = 50;

/** The translation of a list of statements. */
interface Written {
  readonly conjuncts: readonly Block[];
  readonly assigned: Assigned;
}

/** Prints the action of a step as a conjunction. Throws a `Refusal` if a variable is assigned twice (E154). */
export function writeStep({ statements, span }: Step, context: StepContext): Block {
  const { conjuncts, assigned } = writeList(statements, new Set(), context);
  const rest = unchanged(context.variables.filter((name) => !assigned.has(name)));
  return conjunction([...conjuncts, ...rest], span);
}

/** A single conjunct has no bullet. */
function conjunction(conjuncts: readonly Block[], span: Span): Block {
  return conjuncts.length === 1 ? conjuncts[0] : bullets("/\\", conjuncts, span);
}

/** Prints a bulleted list. Each bullet takes the span of its item, or `span` if the item is generated. */
export function bullets(symbol: string, items: readonly Block[], span: Span): Block {
  return below(...items.map((item) => spaced(word(symbol, item[0].span === noSpan ? span : item[0].span), item)));
}

function writeList(statements: readonly Statement[], before: Assigned, context: StepContext): Written {
  let assigned = before;
  const conjuncts = statements.map((statement) => {
    const [conjunct, after] = writeStatement(statement, assigned, context);
    assigned = after;
    return conjunct;
  });
  // a tail-recursive call of a procedure without variables assigns nothing but pc
  return { conjuncts: conjuncts.filter((conjunct) => conjunct.length > 0), assigned };
}

function writeStatement(statement: Statement, before: Assigned, context: StepContext): WrittenStatement {
  const { span } = statement;
  const translated = (expression: Block): Block => inStep(expression, before, context);
  const sign = (text: string): Block => word(text, statement.at.span);
  switch (statement.kind) {
    case "assign":
      return writeAssignments(statement.assignments, before, context, span);
    case "await":
      return [translated(statement.value), before];
    case "skip":
      return [sign("TRUE"), before];
    case "print":
      return [beside(sign("PrintT("), translated(statement.value), sign(")")), before];
    case "assert":
      return [
        beside(
          sign("Assert("),
          translated(statement.value),
          sign(`, "Failure of assertion at ${placeOf(statement)}.")`),
        ),
        before,
      ];
    case "with": {
      const { conjuncts, assigned } = writeList(statement.body, before, context);
      const { variable, relation, value } = statement;
      const head =
        relation === "="
          ? beside(spaced(sign("LET"), sign(variable), sign("=="), translated(value)), sign(" IN"))
          : beside(spaced(sign("\\E"), sign(variable), sign("\\in"), translated(value)), sign(":"));
      return [below(head, beside(sign("  "), conjunction(conjuncts, span))), assigned];
    }
    case "if":
    case "either":
      return writeBranches(statement, before, context);
    default:
      invariant(false, "a step has no jumps, loops and calls", span);
  }
}

/** Prints an `if` or `either`. Each branch gets UNCHANGED for the variables that only other branches assign. */
function writeBranches(
  statement: Extract<Statement, { kind: "if" | "either" }>,
  before: Assigned,
  context: StepContext,
): WrittenStatement {
  const { span } = statement.at;
  const parts = statement.kind === "if" ? [statement.then, statement.else] : statement.branches;
  const branches = parts.map((part) => writeList(part, before, context));
  const assigned = new Set(branches.flatMap((branch) => [...branch.assigned]));
  const completed = branches.map((branch) => {
    const conjuncts = branch.conjuncts.length === 0 ? [word("TRUE", span)] : branch.conjuncts;
    const kept = context.variables.filter((name) => assigned.has(name) && !branch.assigned.has(name));
    return bullets("/\\", [...conjuncts, ...unchanged(kept)], span);
  });
  if (statement.kind === "either") return [bullets("\\/", completed, span), assigned];
  const test = inStep(statement.test, before, context);
  const sign = (text: string): Block => word(text, span);
  const arms = below(spaced(sign("THEN"), completed[0]), spaced(sign("ELSE"), completed[1]));
  return [below(spaced(sign("IF"), test), beside(sign("   "), arms)), assigned];
}

/** Prints `x' = x`, `UNCHANGED name`, `UNCHANGED << a, b >>`, or nothing. */
function unchanged(names: readonly string[], span = noSpan): readonly Block[] {
  const [name] = names;
  if (names.length > 1)
    return [spaced(word("UNCHANGED", span), word("<<", span), wrapped(names, unchangedWidth, span), word(">>", span))];
  if (name === undefined) return [];
  return [word(name.length > maxShortNameLength ? `UNCHANGED ${name}` : `${name}' = ${name}`, span)];
}

/** Prints comma-separated names in rows of about `width` columns. */
export function wrapped(names: readonly string[], width: number, span: Span | ((name: string) => Span)): Block {
  const rows: Block[][] = [[]];
  let used = 0;
  names.forEach((name, i) => {
    if (used > 0 && used + name.length > width) {
      rows.push([]);
      used = 0;
    }
    used += name.length + 2;
    const at = typeof span === "function" ? span(name) : span;
    rows[rows.length - 1].push(i < names.length - 1 ? beside(word(name, at), word(",", at)) : word(name, at));
  });
  return below(...rows.map((row) => spaced(...row)));
}

/**
 * Translates an expression within a step: assigned variables are primed, and process-local ones are indexed by `self`.
 */
export function inStep(expression: Block, assigned: Assigned, { local, self }: StepContext): Block {
  return rewrite(expression, (token, i) => {
    const isControlVariable = token.kind === "own";
    if (!isControlVariable && (token.kind !== "word" || isField(expression, i))) return null;
    const isPrimed = !isControlVariable && assigned.has(token.text);
    const index = self !== null && (isControlVariable || local.has(token.text)) ? indexed(self, token.span) : [];
    if (!isPrimed && index.length === 0) return null;
    return beside(word(token.text, token.span, "word"), isPrimed ? word("'", token.span) : [], index);
  });
}

function indexed(index: Block, span: Span): Block {
  return beside(
    word("[", span),
    index.map((token): Token => ({ ...token, span })),
    word("]", span),
  );
}

/** Prints simultaneous assignments, whose right sides all read the values from before them. */
function writeAssignments(
  assignments: readonly Assignment[],
  before: Assigned,
  context: StepContext,
  span: Span,
): WrittenStatement {
  const byName = Map.groupBy(sortedByName(assignments), ({ variable }) => variable.text);
  const conjuncts = [...byName].map(([name, parts]) => {
    if (before.has(name) || (parts.length > 1 && parts.some(({ part }) => part.length === 0)))
      throw new Refusal(plusCalDiagnostic("E154", { name }, parts[parts.length - 1].variable.span));
    return writeAssignment(parts, before, context);
  });
  return [conjunction(conjuncts, span), new Set([...before, ...byName.keys()])];
}

/** Sorts simultaneous assignments by variable, as the standard translator does. */
export function sortedByName(assignments: readonly Assignment[]): readonly Assignment[] {
  const name = (assignment: Assignment): string => assignment.variable.text;
  return [...assignments].sort((a, b) => (name(a) < name(b) ? -1 : name(a) > name(b) ? 1 : 0));
}

/** Prints `x' = e` or `x' = [x EXCEPT ![i] = e, ![j] = f]`. */
function writeAssignment(parts: readonly Assignment[], before: Assigned, context: StepContext): Block {
  const { text: name, span } = parts[0].variable;
  const sign = (text: string): Block => word(text, span);
  const { self, local } = context;
  const index = self !== null && (local.has(name) || name === "pc" || name === "stack") ? indexed(self, span) : [];
  const value = (assignment: Assignment): Block => inStep(assignment.value, before, context);
  if (index.length === 0 && parts[0].part.length === 0)
    return spaced(sign(`${name}'`), sign("="), inParentheses(value(parts[0])));
  const updates = parts.map((assignment, i) => {
    const path = beside(sign("!"), index, inStep(assignment.part, before, context));
    return beside(spaced(path, sign("="), value(assignment)), sign(i < parts.length - 1 ? "," : "]"));
  });
  return spaced(sign(`${name}' = [${name} EXCEPT`), below(...updates));
}

/** Parenthesizes an expression that has a top-level operator which may bind more weakly than '='. */
export function inParentheses(expression: Block): Block {
  let depth = 0;
  const hasWeakOperator = expression.some(({ kind, text }) => {
    if (kind === "string") return false;
    if (/^(?:[([{⟨]|<<)$/.test(text)) depth += 1;
    else if (/^(?:[)\]}⟩]_?|>>_?)$/.test(text)) depth -= 1;
    // a relation, a junction, a backslash operator other than \o and \X, or any Unicode operator
    else if (depth === 0) return /[=#<>]|\|-|-\||\/\\|\\[^oX]/.test(text) || /[^\u0000-\u007f]/.test(text);
    return false;
  });
  const { span } = expression[0];
  return hasWeakOperator ? beside(word("(", span), expression, word(")", span)) : expression;
}

/** Describes a statement's location as the standard translator does in the message of an assertion. */
function placeOf({ at, calledAt }: Statement): string {
  const place = ({ row, column }: Token): string => `line ${row + 1}, column ${column + 1}`;
  return calledAt === null ? place(at) : `${place(at)} of macro called at ${place(calledAt)}`;
}
