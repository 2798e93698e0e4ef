/** A message of TLC; `code` is one of `tlc2.output.EC`. */
export interface TlcMessage {
  readonly code: number;
  /** Absent for an informational message. */
  readonly kind?: "error" | "warning" | "state";
  readonly text: string;
}

const classes = { error: 1, warning: 3, state: 4 } as const;
const prefixes = { error: "Error: ", warning: "Warning: ", state: "State " } as const;

/** Returns the message as TLC prints it, with or without `-tool`. */
export function tlcText({ code, kind, text }: TlcMessage, isTool: boolean): string {
  if (isTool)
    return `@!@!@STARTMSG ${code}:${kind === undefined ? 0 : classes[kind]} @!@!@\n${text}\n@!@!@ENDMSG ${code} @!@!@\n`;
  if (code === 2122) return `${text.replace(/^(\d+): (Back to state)/, "$2 $1")}\n`;
  return `${kind === undefined ? "" : prefixes[kind]}${text}\n`;
}

/** Returns the message that TLC prints last. */
export function finishedMessage(started: Date, finished: Date): TlcMessage {
  return { code: 2186, text: `Finished in ${finished.getTime() - started.getTime()}ms at (${timeText(finished)})` };
}

/** Formats a local time as in `2026-11-21 10:03:47`. */
export function timeText(date: Date): string {
  const two = (n: number): string => String(n).padStart(2, "0");
  const day = `${date.getFullYear()}-${two(date.getMonth() + 1)}-${two(date.getDate())}`;
  return `${day} ${two(date.getHours())}:${two(date.getMinutes())}:${two(date.getSeconds())}`;
}
