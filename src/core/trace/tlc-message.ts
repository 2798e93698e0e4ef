import type { Span } from "../../base/span.ts";

/** A message of TLC; `code` is one of `tlc2.output.EC`. */
export interface TlcMessage {
  readonly code: number;
  /** Absent for an informational message. */
  readonly kind?: "error" | "warning" | "state";
  readonly text: string;
  /** The expressions that it is about, innermost first. */
  readonly spans?: readonly Span[];
}

/** The code of the line that closes a lasso. Without `-tool`, TLC prints "3: Back to state" as "Back to state 3". */
const backToStateCode = 2122;
const finishedCode = 2186;

/** TLC's numbers for the kinds of message; an informational message has 0. */
const classes = { error: 1, warning: 3, state: 4 } as const;
const prefixes = { error: "Error: ", warning: "Warning: ", state: "State " } as const;

/** Returns the message as TLC prints it, with or without `-tool`. */
export function tlcText({ code, kind, text }: TlcMessage, isTool: boolean): string {
  if (isTool)
    return `@!@!@STARTMSG ${code}:${kind === undefined ? 0 : classes[kind]} @!@!@\n${text}\n@!@!@ENDMSG ${code} @!@!@\n`;
  if (code === backToStateCode) return `${text.replace(/^(\d+): (Back to state)/, "$2 $1")}\n`;
  return `${kind === undefined ? "" : prefixes[kind]}${text}\n`;
}

/** Returns the message that TLC prints last. */
export function finishedMessage(started: Date, finished: Date): TlcMessage {
  return {
    code: finishedCode,
    text: `Finished in ${finished.getTime() - started.getTime()}ms at (${timeText(finished)})`,
  };
}

/** Formats a local time as in `2026-11-21 10:03:47`. */
export function timeText(date: Date): string {
  const twoDigits = (n: number): string => String(n).padStart(2, "0");
  const day = `${date.getFullYear()}-${twoDigits(date.getMonth() + 1)}-${twoDigits(date.getDate())}`;
  return `${day} ${twoDigits(date.getHours())}:${twoDigits(date.getMinutes())}:${twoDigits(date.getSeconds())}`;
}
