// Carries an encoded step over to another program with the same types and the same Next: the spec after a lemma was
// edited. The formulas stay as they are, and the locations and the ids of locals are translated.
import { InternalError } from "../../base/invariant.ts";
import { noSpan, type Span } from "../../base/span.ts";
import { boundLocals } from "../../core/ir/bound-locals.ts";
import { readsOnlyState } from "../../core/ir/effects.ts";
import type { Argument, Expr, LocalId, Program } from "../../core/ir/ir.ts";
import { portableNodes, portableText } from "../../core/ir/portable-text.ts";
import { modelValue, type Value } from "../../core/value/index.ts";
import { currentTable, setForModel } from "../../core/value/model-value-table.ts";
import { isUnsupported, type Machine, type Step } from "../../../encodings/tla/index.ts";
import type { LabelSym } from "../../../encodings/tla/actions/outcome.ts";
import { definitionBodies, orderedStrings } from "../../frontend/value-flow/ordered-strings.ts";
import { isInfinite, type TypedState, typeFormula } from "./candidate-states.ts";
import { EncodedStep, type StepRequest, type Transition } from "./encoded-step.ts";

/** All that the encoding of a request reads, besides its size. */
export interface StepSource {
  /** Equal texts give equal formulas. */
  readonly text: string;
  readonly modelValues: readonly Value[];
  /** Of the nodes of the types and Next, in an order that follows from `text`. */
  readonly spans: readonly Span[];
  readonly locals: readonly LocalId[];
}

/** Returns null if the encoding may depend on more than the text: on a file, a register or a random choice. */
export function sourceOf({ machine, encoding, candidate, next, size }: StepRequest): StepSource | null {
  const { program, limits, strings, innerActions } = machine;
  let roots: readonly Expr[];
  try {
    roots = [typeFormula(machine, candidate, size), next];
  } catch (error) {
    if (isUnsupported(error)) return null;
    throw error;
  }
  if (!roots.every((root) => readsOnlyState(program, root))) return null;
  const nodes = portableNodes(program, roots);
  const settings = [encoding, limits, strings !== null, innerActions !== undefined, program.skipsUndefined];
  const order = orderedStrings(program, definitionBodies(program)) ?? [];
  const names = [program.variables.map(({ name }) => name), nodes.map((e) => shownIn(program, e))];
  return {
    text: JSON.stringify([settings, names, portableText(program, roots), ...order]),
    modelValues: program.modelValues.map((name) => modelValue(name)),
    spans: nodes.map(({ span }) => span),
    locals: nodes.flatMap(boundLocals),
  };
}

/** Returns what `portableText` leaves out of a node, but an encoding depends on, such as the names of a label's arguments. */
function shownIn(program: Program, e: Argument): unknown {
  if (e.kind === "exists") return e.bindings.map(({ variable }) => variable.name);
  if (e.kind === "apply") return program.definitions[e.definition].parameters.map(({ name }) => name);
  return e.kind === "builtin" && [e.isLazy, e.suffix];
}

/** The facts that an encoding leaves in its machine. */
type Effects = Pick<Machine, "m" | "omissions" | "exceeded" | "hasSkippedOperand" | "isTooDeep">;

/** A transition without references to its program. */
export class PortableStep {
  readonly #source: StepSource;
  readonly #typed: TypedState;
  readonly #next: Step;
  readonly #effects: Effects;
  readonly #strings: Omit<NonNullable<Machine["strings"]>, "mentioned"> | null;
  /** The strings that a choice from STRING has ranged over; null if there was none. */
  readonly #mentioned: string | null;
  readonly #restorers = new Map(currentTable().restorers);

  /** Precondition: the machine has encoded nothing but the transition. Returns null if that has failed, if it
   *  depends on the lemmas, or if a variable may get a value that cannot be listed, which is kept as an expression. */
  static of(source: StepSource, machine: Machine, { typed, next }: Transition): PortableStep | null {
    if (typed instanceof Error || next instanceof Error || typed.isExploredWhole) return null;
    return [typed.step, next].some(({ failures }) => failures.some(isInfinite))
      ? null
      : new PortableStep(source, machine, typed, next);
  }

  private constructor(source: StepSource, machine: Machine, typed: TypedState, next: Step) {
    const { strings } = machine;
    this.#source = source;
    this.#typed = { ...typed, step: translated(typed.step, unchanged) };
    this.#next = translated(next, unchanged);
    this.#effects = copied(machine, unchanged);
    this.#strings = strings && {
      fresh: new Set(strings.fresh),
      numbered: new Map(strings.numbered),
      chosenAt: strings.chosenAt,
      areInspected: strings.areInspected,
    };
    this.#mentioned = strings?.chosenAt == null ? null : mentionedIn(machine);
  }

  /** Whether encoding this source with this machine would give the same formulas. */
  fits({ text, modelValues }: StepSource, machine: Machine): boolean {
    const own = this.#source;
    return (
      own.text === text &&
      own.modelValues.length === modelValues.length &&
      own.modelValues.every((value, i) => value === modelValues[i]) &&
      (this.#mentioned === null || this.#mentioned === mentionedIn(machine))
    );
  }

  /** Returns the step for a request that it `fits`. The memos are new, since they refer to a program. */
  stepFor(request: StepRequest, source: StepSource): EncodedStep {
    const translation = translationOf(this.#source, source);
    const [own, { strings }] = [this.#strings, request.machine];
    for (const [topic, restore] of this.#restorers) setForModel(topic, restore);
    const machine: Machine = {
      ...request.machine,
      ...copied(this.#effects, translation),
      strings: strings &&
        own && {
          ...strings,
          fresh: new Set(own.fresh),
          numbered: new Map(own.numbered),
          chosenAt: own.chosenAt && translation.span(own.chosenAt),
          areInspected: own.areInspected,
        },
    };
    const typed = { ...this.#typed, step: translated(this.#typed.step, translation) };
    return new EncodedStep({ ...request, machine }, { typed, next: translated(this.#next, translation) });
  }
}

const mentionedIn = ({ strings }: Machine): string => JSON.stringify([...(strings?.mentioned() ?? [])]);

interface Translation {
  readonly span: (span: Span) => Span;
  readonly local: (id: LocalId) => LocalId | undefined;
}

const unchanged: Translation = { span: (span) => span, local: (id) => id };

function translationOf(from: StepSource, to: StepSource): Translation {
  const keyOf = ({ file, start, end }: Span): string => `${start} ${end} ${file}`;
  const spans = new Map(from.spans.map((span, i) => [keyOf(span), to.spans[i]]));
  const locals = new Map(from.locals.map((id, i) => [id, to.locals[i]]));
  return { span: (span) => spans.get(keyOf(span)) ?? noSpan, local: (id) => locals.get(id) };
}

function copied({ m, omissions, exceeded, hasSkippedOperand, isTooDeep }: Effects, { span }: Translation): Effects {
  const moved = omissions.map((omission) => ({ ...omission, ...(omission.span && { span: span(omission.span) }) }));
  return { m, omissions: moved, exceeded: new Set(exceeded), hasSkippedOperand, isTooDeep };
}

/** The result lacks `enabled`, which only the program of the original could compute. */
function translated(step: Step, { span, local }: Translation): Step {
  const label = (value: LabelSym | null): LabelSym | null => value && { ...value, span: span(value.span) };
  const { inputs, age, taken, selectors, state } = step;
  const chosen = [...step.chosen].flatMap(([chooser, values]) => {
    const id = typeof chooser === "string" ? chooser : local(chooser);
    return id === undefined ? [] : [[id, values] as const];
  });
  return {
    ...{ inputs, age, taken, selectors, state },
    labels: step.labels.map(({ guard, value }) => ({ guard, value: label(value) })),
    chosen: new Map(chosen),
    chosenBefore: undefined,
    failures: step.failures.map((failure) => ({ ...failure, span: span(failure.span) })),
    incomplete: step.incomplete.map((outcome) => ({ ...outcome, label: label(outcome.label) })),
    get enabled(): never {
      return noDeadlockCheck();
    },
    get enabledIsDoubtful(): never {
      return noDeadlockCheck();
    },
  };
}

function noDeadlockCheck(): never {
  throw new InternalError("a step from another program is not used to exclude deadlock");
}
