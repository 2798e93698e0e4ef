import { splitMessages, type TlcMessage } from "./messages.ts";

/** What TLC says at the end of a run. */
export type TlcVerdict =
  | { readonly kind: "holds" }
  | {
      readonly kind: "violated";
      readonly of: "invariant" | "action-property" | "initial-property" | "liveness";
      readonly property: string | null;
    }
  | { readonly kind: "deadlock" }
  | { readonly kind: "assumption" }
  | { readonly kind: "assert" }
  /** "initial": of an initial state; TLC does not say whether Init, an invariant or a constraint. */
  | {
      readonly kind: "evaluation-error";
      readonly in: "next" | "invariant" | "property" | "initial";
      readonly property: string | null;
    }
  /** TLC does not take the spec or the configuration. */
  | { readonly kind: "error" }
  /** It ended in another way: memory, an interruption, an exit code that is not known here. */
  | { readonly kind: "unknown" };

/** A behaviour as TLC prints it: its states, one conjunct a variable, and the one that it goes back to, from 0. */
export interface TlcLasso {
  readonly states: readonly string[];
  readonly loop: number;
}

/** One run of TLC. Counts are null where TLC did not come to print them. */
export interface TlcRun {
  readonly verdict: TlcVerdict;
  /** The message that the verdict is taken from, without what TLC says of every exception. Where there is none, as after
   *  a crash of Java, what stands outside of messages, or the last one; "" for `holds`. */
  readonly text: string;
  /** States of the error trace, null without one. */
  readonly states: number | null;
  /** The behaviour that violates a liveness property. */
  readonly lasso: TlcLasso | null;
  readonly generated: number | null;
  readonly distinct: number | null;
  readonly left: number | null;
  /** Depth of the complete search, as TLC counts it: in states. */
  readonly depth: number | null;
}

/** Reads the output of `TLC -tool` (also cut off) and the exit code of the process; null: it was stopped. */
export function parseTlcOutput(output: string, exitCode: number | null): TlcRun {
  const { messages, outside } = splitMessages(output);
  const decisive = messages
    .map((m) => ({ message: m, verdict: verdictOf(m, exitCode) }))
    .find((found) => found.verdict !== null);
  const verdict = decisive?.verdict ?? withoutMessage(messages, exitCode);
  const text = verdict.kind === "holds" ? "" : textOf(decisive?.message ?? null, messages, outside);
  const [generated, distinct, left] = numbers(
    messages,
    2199,
    /([\d,]+) states generated, ([\d,]+) distinct states found, ([\d,]+) states left/,
  );
  const [depth] = numbers(messages, 2194, /search is (\d+)/);
  return {
    verdict,
    text,
    states: statesOf(messages, decisive?.message ?? null),
    lasso: lassoIn(messages),
    generated,
    distinct,
    left,
    depth,
  };
}

/** The verdict that one message tells; null for all other messages. */
function verdictOf(m: TlcMessage, exitCode: number | null): TlcVerdict | null {
  switch (m.code) {
    case 2107:
    case 2110:
      return { kind: "violated", of: "invariant", property: nameIn(m, /Invariant (\S+) is violated/) };
    case 2108:
      return { kind: "violated", of: "initial-property", property: nameIn(m, /Property (\S+) is violated/) };
    case 2112:
      return { kind: "violated", of: "action-property", property: nameIn(m, /Action property (\S+) is violated/) };
    case 2116:
      return { kind: "violated", of: "liveness", property: nameIn(m, /Temporal property (\S+) was violated/) };
    case 2114:
      return { kind: "deadlock" };
    case 2104:
    case 2105:
      return { kind: "assumption" };
    case 2132:
      return { kind: "assert" };
    case 2111:
      return m.nested.includes(2132)
        ? { kind: "assert" }
        : { kind: "evaluation-error", in: "invariant", property: nameIn(m, /invariant (\S+) failed/) };
    case 2113:
      return m.nested.includes(2132)
        ? { kind: "assert" }
        : { kind: "evaluation-error", in: "property", property: nameIn(m, /property (\S+) failed/) };
    case 2102:
      return { kind: "evaluation-error", in: "initial", property: null };
    case 2230: {
      const property = nameIn(m, /invariant of (\S+) is equal to FALSE/); // of constants only
      return property === null ? { kind: "error" } : { kind: "violated", of: "invariant", property };
    }
    case 2106:
    case 2109:
      return { kind: "evaluation-error", in: "next", property: null };
    case 2118:
    case 2256:
      return null; // no initial state: TLC goes on to its end
    case 3002:
      return { kind: "error" };
    case 1000:
      return m.nested.includes(2132) ? { kind: "assert" } : general(exitCode);
    default:
      return m.severity === 1 && exitCode === 151 ? { kind: "error" } : null;
  }
}

/** What "unexpected exception" means is told by the exit code only. */
function general(exitCode: number | null): TlcVerdict {
  switch (exitCode) {
    case 14:
      return { kind: "assert" };
    case 75:
      return { kind: "evaluation-error", in: "next", property: null };
    case 76:
      return { kind: "evaluation-error", in: "invariant", property: null };
    case 77:
      return { kind: "evaluation-error", in: "property", property: null };
    case 150:
    case 151:
    case 255:
      return { kind: "error" };
    default:
      return { kind: "unknown" };
  }
}

function withoutMessage(messages: readonly TlcMessage[], exitCode: number | null): TlcVerdict {
  if (exitCode === 0 && messages.some((m) => m.code === 2193)) return { kind: "holds" };
  return exitCode === null ? { kind: "unknown" } : general(exitCode);
}

function nameIn(m: TlcMessage, pattern: RegExp): string | null {
  return pattern.exec(m.text)?.[1] ?? null;
}

function numbers(messages: readonly TlcMessage[], code: number, pattern: RegExp): readonly (number | null)[] {
  const match = messages
    .filter((m) => m.code === code)
    .map((m) => pattern.exec(m.text))
    .findLast((found) => found !== null);
  return match === undefined || match === null
    ? [null, null, null]
    : match.slice(1).map((text) => Number(text.replaceAll(",", "")));
}

/** States of the trace: printed ones without a state that lacks values (2109), or the one in the message about an
 *  initial state. */
function statesOf(messages: readonly TlcMessage[], decisive: TlcMessage | null): number | null {
  const printed = messages.filter((m) => m.code === 2217).length;
  if (decisive?.code === 2107 || decisive?.code === 2108) return 1;
  if (printed === 0) return null;
  return decisive?.code === 2109 ? printed - 1 : printed;
}

function lassoIn(messages: readonly TlcMessage[]): TlcLasso | null {
  const states = messages.filter((m) => m.code === 2217).map((m) => m.text.replace(/^.*\n/, ""));
  if (messages.some((m) => m.code === 2218)) return { states, loop: states.length - 1 };
  const back = messages.find((m) => m.code === 2122);
  return back === undefined ? null : { states, loop: Number.parseInt(back.text, 10) - 1 };
}

/** The lines that say what is wrong. */
function textOf(decisive: TlcMessage | null, messages: readonly TlcMessage[], outside: string): string {
  const isFromParser = decisive === null || decisive.code === 3002;
  const told = isFromParser ? complaint(outside) : "";
  const error = decisive ?? messages.find((m) => m.severity === 1 || m.severity === 2) ?? messages.at(-1);
  return told === "" ? (error?.text.replace(ofEveryException, "") ?? "") : told;
}

const ofEveryException =
  /^TLC threw an unexpected exception\.\nThis was probably caused by [^\n]*\nSee the User Output [^\n]*\nThe exception was an? [^\n]*\n(: )?/;

/** The complaint of the parser or of Java, without what it read and did before, warnings and the stack. */
function complaint(outside: string): string {
  const lines = outside
    .replace(/^Linting of module[^]*?(?=^Exception in thread|$(?![^]))/gm, "")
    .split("\n")
    .filter(
      (line) =>
        line.trim() !== "" &&
        !/^(Parsing file|Semantic processing|Starting|Residual stack|[\w ]+ starting at line|\s+at )/.test(line),
    );
  return lines.slice(0, 6).join("\n");
}
