import { describePlace, type Sources } from "../../core/diagnostic/index.ts";
import type {
  ChoicesResult,
  DisabledAction,
  Explained,
  MessageFault,
  NamedValue,
  TracePlace,
  Race,
  Reason,
  Refinement,
  Starvation,
  Why,
  Write,
} from "../../analysis/explain/index.ts";
import {
  actionText,
  changeLines,
  changesAt,
  changesOf,
  inReadingOrder,
  placeText,
  shortenAmong,
  type Trace,
} from "../../core/trace/index.ts";
import { fairnessSentences, starvationSentences } from "./fairness.ts";
import type { MessageFaultJson, RaceJson } from "./step-events.ts";
import { printValue, type Value } from "../../core/value/index.ts";

/** What fails, as JSON; values are TLA+ text, places `Spec.tla:279:5`. */
export type WhyJson =
  | {
      readonly kind: "property";
      readonly property: string;
      readonly reason: ReasonJson;
      readonly refinement?: RefinementJson;
    }
  | { readonly kind: "deadlock"; readonly actions: readonly DisabledJson[] }
  | {
      readonly kind: "fair";
      readonly reasons: readonly string[];
      readonly actions: readonly DisabledJson[];
      readonly starvation?: StarvationJson;
      /** The facts that violate the property whatever follows, if there are such. */
      readonly prefix?: readonly { readonly where: string; readonly reason: ReasonJson }[];
    }
  | {
      readonly kind: "error";
      readonly message: string;
      readonly expression: string | null;
      readonly place: string;
      readonly path: readonly string[];
      readonly values: readonly ValueJson[];
      readonly condition: ReasonJson | null;
    };

/** The failing step in terms of the abstract spec; a value is null where the refinement mapping has none. */
export interface RefinementJson {
  readonly module: string;
  readonly variables: readonly {
    readonly name: string;
    readonly before: string | null;
    readonly after: string | null;
    /** The parts that change, such as `[c1]: 0 -> 1`; empty if the value changes as a whole. */
    readonly changes: readonly string[];
  }[];
  readonly action: string;
  readonly reasons: readonly ReasonJson[];
  readonly others: readonly string[];
}

export interface StarvationJson {
  readonly process: string | null;
  readonly goal: string;
  readonly since: number;
  readonly sentences: readonly string[];
}

export type ReasonJson = LeafJson | BecauseJson;

/** A part that is not taken apart further; `truth` is null where it has no value. */
export interface LeafJson {
  readonly text: string;
  readonly truth: boolean | null;
  readonly place: string;
  readonly values: readonly ValueJson[];
  readonly error: string | null;
  readonly note: string;
  /** For a false `\in` or `\subseteq`: sentences that name the part of the value that is outside its set. */
  readonly mismatch?: readonly string[];
}

/** All parts together, for these values of bound variables and `others` more choices of them. */
export interface BecauseJson {
  readonly named: { readonly text: string; readonly truth: boolean } | null;
  readonly bound: readonly { readonly name: string; readonly value: string }[];
  readonly others: number;
  readonly parts: readonly ReasonJson[];
}

export interface DisabledJson {
  readonly action: string;
  readonly choices: DisabledAction["choices"];
  readonly reason: ReasonJson;
}

export interface ValueJson {
  readonly text: string;
  readonly value: string;
  /** Only on a page: a long value, shortened so that it differs from those beside it. */
  readonly brief?: string;
}

/** The `explanation` of the `--json` object; values are TLA+ text. */
export function explanationJson(
  { verdict: { trace }, why, flow, guards }: Explained,
  choices: ChoicesResult,
  sources: Sources,
): unknown {
  return {
    changes: trace.states.slice(1).map((s, i) => ({
      state: i + 1,
      action: s.action === null ? null : actionText(s.action),
      changed: changesAt(trace, i + 1, Infinity).flatMap((c) => c.lines),
    })),
    why: whyJson(why, sources),
    follows: flow.flatMap((s, state) =>
      s.fresh.length === 0
        ? []
        : [
            {
              state,
              action: titleOrNull(trace, state),
              places: s.fresh.map(placeJson),
              when: s.when.map((p) => p.text),
            },
          ],
    ),
    enabling: guards.enabling.map(({ state, writes, inputs }) => ({
      state,
      places: writes.map(writeJson),
      inputs: inputs.map(({ text }) => text),
    })),
    guardsFrom: guards.from,
    races: guards.races.map((race) => raceJson(race)),
    deliveries: guards.deliveries.map((delivery) => ({ ...delivery, message: printValue(delivery.message) })),
    messageFaults: guards.faults.map((fault) => faultJson(fault)),
    places: flow.map((s) => s.places.map((p) => p.text)),
    choices:
      choices.kind === "unknown"
        ? null
        : choices.choices.flatMap((c, state) => {
            const parts = [...(c.action ? [state] : []), ...c.facts];
            return parts.length === 0
              ? []
              : [
                  {
                    state,
                    action: c.action ? (trace.states[state].action?.name ?? null) : null,
                    arguments: c.arguments.map((i) => argumentJson(trace, state, i)),
                    facts: c.facts.map((f) => f.text),
                  },
                ];
          }),
    choicesUnknown: choices.kind === "unknown" ? choices.reason : null,
  };
}

function writeJson({ text, readBy, neededBy, change }: Write): unknown {
  return { text, readBy, neededBy, ...(change && { [change.kind]: printValue(change.element) }) };
}

export function faultJson(fault: MessageFault, print: Print = printValue): MessageFaultJson {
  const { message, overtaker } = fault;
  return {
    ...fault,
    message: print(message),
    overtaker: overtaker && { ...overtaker, message: print(overtaker.message) },
  };
}

function titleOrNull(trace: Trace, state: number): string | null {
  const { action } = trace.states[state];
  return action === null ? null : actionText(action);
}

function argumentJson(trace: Trace, state: number, index: number): unknown {
  const argument = trace.states[state].action?.arguments[index];
  return argument === undefined ? null : { name: argument.name, value: printValue(argument.value) };
}

function placeJson(p: TracePlace): unknown {
  return { text: p.text, chosen: p.chosen };
}

/** Prints a value: with sorted fields for `--json`, in reading order for a page. */
type Print = (value: Value) => string;

/** What went wrong at the end of a counterexample. */
export function whyJson(why: Why, sources: Sources, print: Print = printValue): WhyJson {
  switch (why.kind) {
    case "property":
      return {
        kind: why.kind,
        property: why.property,
        reason: reasonJson(why.reason, sources, print),
        ...(why.refinement && { refinement: refinementJson(why.refinement, sources, print) }),
      };
    case "deadlock":
      return {
        kind: why.kind,
        actions: why.actions.map((a) => disabledJson(a, sources, print)),
      };
    case "fair":
      return {
        kind: why.kind,
        ...(why.starvation && { starvation: starvationJson(why.starvation) }),
        ...(why.prefix && {
          prefix: why.prefix.map(({ where, reason }) => ({ where, reason: reasonJson(reason, sources, print) })),
        }),
        reasons: fairnessSentences(why.fair),
        actions:
          why.fair.kind === "idle"
            ? why.fair.actions.flatMap((a) => a.parts.map((p) => disabledJson(p, sources, print)))
            : [],
      };
    case "error":
      return {
        kind: why.kind,
        message: why.diagnostic.message,
        expression: why.erring?.text ?? null,
        place: describePlace(why.erring?.span ?? why.diagnostic.span, sources),
        path: why.erring?.path ?? [],
        values: valuesJson(why.erring?.values ?? [], print),
        condition: why.erring?.condition == null ? null : reasonJson(why.erring.condition, sources, print),
      };
  }
}

const textOrNull = (value: Value | null, print: Print): string | null => (value === null ? null : print(value));

export function raceJson(race: Race, print: Print = printValue): RaceJson {
  return { ...race, value: print(race.value), written: textOrNull(race.written, print) };
}

export function starvationJson(starvation: Starvation): StarvationJson {
  const { process, goal, since } = starvation;
  return { process, goal, since, sentences: starvationSentences(starvation) };
}

function changedParts(before: Value, after: Value): readonly string[] {
  const parts = changesOf(before, after).filter(({ kind, path }) => kind !== "becomes" || path.length > 0);
  return parts.flatMap((change) => changeLines(placeText("", change.path), change, Infinity));
}

function refinementJson(refinement: Refinement, sources: Sources, print: Print): RefinementJson {
  return {
    ...refinement,
    variables: refinement.variables.map(({ name, before, after }) => ({
      name,
      before: textOrNull(before, print),
      after: textOrNull(after, print),
      changes: before === null || after === null ? [] : changedParts(before, after),
    })),
    reasons: refinement.reasons.map((reason) => reasonJson(reason, sources, print)),
  };
}

export function disabledJson(
  { action, choices, reason }: DisabledAction,
  sources: Sources,
  print: Print,
): DisabledJson {
  return { action, choices, reason: reasonJson(reason, sources, print) };
}

function reasonJson(reason: Reason, sources: Sources, print: Print): ReasonJson {
  if (reason.kind === "leaf") {
    const { text, truth, values, diagnostic, note, span, mismatch } = reason;
    return {
      text,
      truth,
      place: describePlace(span, sources),
      values: valuesJson(values, print),
      error: diagnostic?.message ?? null,
      note,
      ...(mismatch && { mismatch }),
    };
  }
  const bound = reason.bound.map((b) => ({ name: b.name, value: print(b.value) }));
  return {
    named: reason.named && { text: reason.named.text, truth: reason.named.truth },
    bound,
    others: reason.others,
    parts: reason.parts.map((p) => reasonJson(p, sources, print)),
  };
}

const briefWidth = 100;

function valuesJson(values: readonly NamedValue[], print: Print): readonly ValueJson[] {
  const all = print === printValue ? [] : values.map(({ value }) => inReadingOrder(value));
  return values.map(({ text, value }, i) => {
    const whole = { text, value: print(value) };
    return i in all && whole.value.length > briefWidth
      ? { ...whole, brief: shortenAmong(all[i], all, briefWidth) }
      : whole;
  });
}
