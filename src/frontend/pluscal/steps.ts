// Cuts the body of a process or procedure into atomic steps, one for each label, and makes control flow explicit:
// `while`, `goto`, `call` and `return` become conditions and assignments to `pc` and `stack`. Steps are listed in the
// order of the standard translator. Throughout, `next` is the label that control reaches after the given statements.
import { noSpan, type Span } from "../../base/span.ts";
import { invariant } from "../../base/invariant.ts";
import { below, beside, type Block, spaced, word } from "./block.ts";
import { lossyTailCalls } from "./known-traps.ts";
import {
  type Action,
  type Algorithm,
  allStatements,
  type Assignment,
  type Label,
  mapParts,
  partsOf,
  type Procedure,
  type Statement,
  type Variable,
} from "./tree.ts";

/**
 * One atomic step, from one label to the next. Its statements no longer jump, call, return or loop; they assign `pc`
 * and `stack` instead.
 */
export interface Step {
  readonly label: Label;
  readonly statements: readonly Statement[];
  /** From the label to the end of the last statement. */
  readonly span: Span;
}

/** The translation of a list of statements within a step. */
interface Flow {
  /** The statements, without jumps. */
  readonly statements: readonly Statement[];
  /** Whether control can reach their end without having assigned `pc`. */
  readonly fallsThrough: boolean;
  /** The steps that begin at labels inside them. */
  readonly later: readonly Step[];
}

/** Statements from one label up to the next. */
export interface Group {
  readonly label: Label;
  readonly statements: readonly Statement[];
}

/** Whether a step begins inside of the statement. */
export function hasLabels(statement: Statement): boolean {
  return partsOf(statement).some((part) => allStatements(part).some(({ label }) => label !== null));
}

/** Splits statements into those before the first label, and one group per label. */
export function groups(statements: readonly Statement[]): {
  readonly head: readonly Statement[];
  readonly tail: readonly Group[];
} {
  const head: Statement[] = [];
  const tail: { label: Label; statements: Statement[] }[] = [];
  for (const statement of statements) {
    if (statement.label !== null) tail.push({ label: statement.label, statements: [statement] });
    else (tail[tail.length - 1]?.statements ?? head).push(statement);
  }
  return { head, tail };
}

/**
 * Splits the body of a procedure (`caller`), a process or the algorithm into steps. Without `pc` there is a single
 * step, which repeats.
 */
export class Splitter {
  readonly #procedures: Algorithm["procedures"];
  readonly #withPc: boolean;
  readonly #caller: Procedure | null;
  /** Whether a tail call restores the caller's parameters, which the standard translation never does. */
  readonly #restoresParameters: boolean;

  constructor(procedures: Algorithm["procedures"], withPc: boolean, caller: Procedure | null, isStandard: boolean) {
    this.#restoresParameters = !isStandard && caller !== null && lossyTailCalls(caller, procedures).length > 0;
    this.#procedures = procedures;
    this.#withPc = withPc;
    this.#caller = caller;
  }

  /** Returns the steps of the groups. `next` is the label after the last group. */
  steps(list: readonly Group[], next: string): readonly Step[] {
    return list.flatMap((group, i) => this.#step(group, list[i + 1]?.label.name ?? next));
  }

  #step({ label, statements }: Group, next: string): readonly Step[] {
    const [first, ...rest] = statements;
    const last = statements[statements.length - 1];
    // a statement from a macro lies elsewhere in the file, so it does not extend the span
    const span = { ...label.span, end: Math.max(label.span.end, last.calledAt === null ? last.span.end : 0) };
    const atLabel = spaced(word("pc", noSpan, "own"), word("=", noSpan), quoted(label.name, noSpan));
    const pcGuard = this.#withPc ? [generated(noSpan, { kind: "await", value: atLabel })] : [];
    if (first.kind !== "while") {
      const flow = this.closed(statements, next, span);
      return [{ label, statements: [...pcGuard, ...flow.statements], span }, ...flow.later];
    }
    const { head, tail } = groups(first.body);
    // a loop becomes an `if` whose body jumps back to the loop's label
    const loopBody = this.closed(head, tail[0]?.label.name ?? label.name, span);
    const inside = this.steps(tail, label.name);
    if (isTrue(first.test))
      return [{ label, statements: [...pcGuard, ...loopBody.statements], span }, ...inside, ...loopBody.later];
    const after = this.closed(rest, next, span);
    const test = generated(first.span, {
      kind: "if",
      test: first.test,
      then: loopBody.statements,
      else: after.statements,
    });
    return [{ label, statements: [...pcGuard, test], span }, ...inside, ...loopBody.later, ...after.later];
  }

  /** Translates an unlabelled list so that every path assigns `pc`; one that falls through goes to `next`. */
  closed(statements: readonly Statement[], next: string, at: Span): Flow {
    const flow = this.flow(statements, next, at);
    return flow.fallsThrough
      ? { ...flow, statements: [...flow.statements, setPc(next, at)], fallsThrough: false }
      : flow;
  }

  /** Translates an unlabelled list. Only its last statement can jump. */
  flow(list: readonly Statement[], next: string, at: Span): Flow {
    const last = list[list.length - 1];
    const flow = last === undefined ? null : this.#last(last, next, at);
    if (flow === null) return { statements: list, fallsThrough: this.#withPc, later: [] };
    return { ...flow, statements: [...list.slice(0, -1), ...flow.statements] };
  }

  /** Translates the last statement of a list; null if it is a simple statement that does not jump. */
  #last(last: Statement, next: string, at: Span): Flow | null {
    const jump = (statements: readonly Statement[]): Flow => ({ statements, fallsThrough: false, later: [] });
    switch (last.kind) {
      case "goto":
        return jump([setPc(last.target.text, last.span)]);
      case "call":
        return jump(this.#call(last, next));
      case "return":
        return jump(this.#return(last.span));
      case "with":
      case "if":
      case "either":
        return hasLabels(last) ? this.#withLabels(last, next, at) : this.#withoutLabels(last, next, at);
      default:
        return null;
    }
  }

  /** Translates a compound statement without labels. If all its branches fall through, `pc` is assigned after it. */
  #withoutLabels(last: Statement, next: string, at: Span): Flow {
    const flows = partsOf(last).map((part) => this.flow(part, next, at));
    const fallsThrough = flows.every((flow) => flow.fallsThrough);
    let i = 0;
    const statement = mapParts(last, () => {
      const flow = flows[i++];
      return fallsThrough || !flow.fallsThrough ? flow.statements : [...flow.statements, setPc(next, at)];
    });
    return { statements: [statement], fallsThrough, later: [] };
  }

  /** Translates a compound statement that contains labels. Each branch ends at its first label. */
  #withLabels(last: Statement, next: string, at: Span): Flow {
    const parts = partsOf(last).map((part) => {
      const { head, tail } = groups(part);
      return { ...this.closed(head, tail[0]?.label.name ?? next, at), inside: this.steps(tail, next) };
    });
    let i = 0;
    const statement = mapParts(last, () => parts[i++].statements);
    // the order in which the translator writes the steps
    const later =
      last.kind === "if"
        ? [...parts.flatMap((part) => part.inside), ...parts.flatMap((part) => part.later)]
        : parts.flatMap((part) => [...part.later, ...part.inside]);
    return { statements: [statement], fallsThrough: false, later };
  }

  /** Pushes a frame, assigns the parameters, initializes the procedure's variables, and jumps to its first label. */
  #call(call: Extract<Statement, { kind: "call" }>, next: string): readonly Statement[] {
    const { after, span } = call;
    const target = this.#procedures.find(({ name }) => name.text === call.procedure);
    const first = target?.body[0]?.label;
    invariant(target !== undefined && first != null, "calls name procedures of the algorithm", span);
    const saved: Assignment[] = [];
    const stack = word("stack", span, "own");
    if (after.kind !== "return") {
      const returnLabel = quoted(after.kind === "goto" ? after.target.text : next, span);
      saved.push(assignment("stack", below(frame(target, returnLabel, span), spaced(word("\\o", span), stack)), span));
    } else if (this.#caller !== null && this.#caller.name.text !== call.procedure) {
      // a tail call pops the caller's frame, and the new frame returns to where that one would have
      const { variables, parameters } = this.#caller;
      const own = this.#restoresParameters ? [...variables, ...parameters] : variables;
      saved.push(...own.map(({ name }) => restored(name.text, span)));
      const rest = spaced(word("\\o", span), applied("Tail", stack));
      saved.push(assignment("stack", below(frame(target, fromFrame("pc", span), span), rest), span));
    }
    const parameterAssignments = target.parameters.map(({ name }, i) => assignment(name.text, call.arguments[i], span));
    return [
      generated(span, { kind: "assign", assignments: [...saved, ...parameterAssignments] }),
      ...target.variables.map((variable) => assign(assignment(variable.name.text, initialValue(variable), span))),
      setPc(first.name, span),
    ];
  }

  /** Restores `pc` and the procedure's variables from the top frame, and pops it. */
  #return(span: Span): readonly Statement[] {
    invariant(this.#caller !== null, "'return' stands in a procedure", span);
    const { variables, parameters } = this.#caller;
    const rest = applied("Tail", word("stack", span, "own"));
    const savedNames = ["pc", ...[...variables, ...parameters].map(({ name }) => name.text)];
    return [...savedNames.map((name) => assign(restored(name, span))), assign(assignment("stack", rest, span))];
  }
}

/** Whether the statement is `while TRUE`, which needs no exit branch. */
export function isForever(statement: Statement): boolean {
  return statement.kind === "while" && statement.test.length === 1 && isTrue(statement.test);
}

function isTrue(test: Block): boolean {
  return /^(?:TRUE|\(TRUE\))$/.test(test.map(({ text }) => text).join(""));
}

/** Returns the initial value of a variable. */
export function initialValue({ name, value }: Variable): Block {
  return value ?? word("defaultInitValue", name.span);
}

function generated(span: Span, action: Action): Statement {
  return { label: null, at: word("", span)[0], calledAt: null, span, ...action };
}

function assign(single: Assignment): Statement {
  return generated(single.variable.span, { kind: "assign", assignments: [single] });
}

function assignment(name: string, value: Block, span: Span): Assignment {
  return { variable: word(name, span, "word")[0], part: [], value };
}

function setPc(label: string, span: Span): Statement {
  return assign(assignment("pc", quoted(label, span), span));
}

function quoted(text: string, span: Span): Block {
  return word(`"${text}"`, span, "string");
}

function applied(operator: string, argument: Block): Block {
  const { span } = argument[0];
  return beside(word(operator, span, "word"), word("(", span), argument, word(")", span));
}

/** Builds `Head(stack).name`. */
function fromFrame(name: string, span: Span): Block {
  return beside(applied("Head", word("stack", span, "own")), word(".", span), word(name, span, "word"));
}

function restored(name: string, span: Span): Assignment {
  return assignment(name, fromFrame(name, span), span);
}

/** Builds the stack frame of a call: the return label, and the current values of the procedure's variables. */
function frame({ name, variables, parameters }: Procedure, returnLabel: Block, span: Span): Block {
  const field = (key: string, value: Block): Block => spaced(word(key, span, "word"), word("|->", span), value);
  const fields = [
    field("procedure", quoted(name.text, span)),
    field("pc", returnLabel),
    ...[...variables, ...parameters].map(({ name: { text } }) => field(text, word(text, span, "word"))),
  ];
  const rows = fields.map((row, i) => (i < fields.length - 1 ? beside(row, word(",", span)) : row));
  return spaced(word("<<", span), word("[", span), below(...rows), word("]", span), word(">>", span));
}
