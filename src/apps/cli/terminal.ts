import { styleText } from "node:util";
import { terminalText } from "../../core/diagnostic/terminal-text.ts";
import { escapeGithubLog } from "../../base/escape.ts";
import { isInForeground } from "../../base/platform.node.ts";
import { addressRedactor } from "../../commands/cluster/address.ts";
import { epochMilliseconds } from "../../runtime/clock.ts";

/** The streams of the process and what they can show. */
export interface Terminal {
  /** Results: stdout. Colours and control characters: see NOTE(marks). */
  print(text: string): void;
  /** Workflow commands for GitHub Actions: stdout. All other output is escaped there. */
  printCommands(text: string): void;
  /** Diagnostics and progress: stderr. */
  tell(text: string): void;
  /** Writes over the last line of stderr, which has no line break yet. A background job writes only whole lines. */
  overwrite(text: string): void;
  readonly color: boolean; // of stdout
  readonly errorColor: boolean; // of stderr
  /** Whether the locale or the terminal may lack Unicode. */
  readonly ascii: boolean;
  /** Clears the screen, if stdout is one and the job is in the foreground. */
  clear(): void;
  /** Does a person watch stderr? Then the progress is live. */
  readonly live: boolean;
  /** Columns that results are laid out for. */
  readonly width: number;
  /** Columns of stdout now, which change when a person resizes the window; Infinity where it is not a terminal. */
  columns(): number;
  /** The same of stderr. */
  errorColumns(): number;
  /** Why results could not be printed (a full disk behind `>`), null while all went well or the reader just went
   *  away. */
  failure(): string | null;
}

/** The terminal of this process. FORCE_COLOR switches colours on, NO_COLOR off, else they follow whether the stream is
 *  a terminal. A reader that goes away (`talus ... | head`) is not an error: what is printed afterwards is dropped, and the
 *  exit code stays that of the verdict. */
export function processTerminal(): Terminal {
  let failure: string | null = null;
  const quietly = (stream: NodeJS.WriteStream): ((text: string) => void) => {
    let open = true;
    stream.on("error", (error: NodeJS.ErrnoException) => {
      open = false;
      if (error.code !== "EPIPE" && stream === process.stdout)
        failure = error.code === "ENOSPC" ? "the disk is full" : error.message;
    });
    return (text) => {
      if (open && text !== "") stream.write(text);
    };
  };
  const [out, errors] = [quietly(process.stdout), quietly(process.stderr)];
  const [color, errorColor] = [wantsColor(process.stdout), wantsColor(process.stderr)];
  const redact = addressRedactor(process.argv.slice(2));
  const escaped = (text: string): string =>
    process.env.GITHUB_ACTIONS === "true" ? escapeGithubLog(redact(text)) : redact(text);
  const ownsScreen = foregroundTest();
  const isScreen = process.stdout.isTTY === true && process.env.TERM !== "dumb";
  return {
    print: (text) => out(escaped(terminalText(text, color))),
    printCommands: (text) => out(terminalText(text, false)),
    tell: (text) => errors(escaped(terminalText(text, errorColor))),
    overwrite: (text) => {
      if (ownsScreen()) errors(`\r\u001b[K${terminalText(text, errorColor)}`);
      else if (text.endsWith("\n")) errors(terminalText(text, errorColor));
    },
    color,
    errorColor,
    ascii: lacksUnicode(),
    clear: () => out(isScreen && ownsScreen() ? "\u001b[H\u001b[2J\u001b[3J" : ""),
    live: process.stderr.isTTY === true && process.env.TERM !== "dumb",
    failure: () => failure,
    width: Math.max(40, Math.min(process.stdout.columns ?? 100, 140)),
    columns: () => columnsOf(process.stdout),
    errorColumns: () => columnsOf(process.stderr),
  };
}

/** The answer is kept for this long, since a program has to be started for it outside Linux. */
const foregroundMilliseconds = 500;

/** Returns a function that tells whether this process is in the foreground, which `fg` and `bg` change at any time. */
function foregroundTest(): () => boolean {
  let [isForeground, testedAt] = [true, -Infinity];
  return () => {
    if (epochMilliseconds() - testedAt >= foregroundMilliseconds)
      [isForeground, testedAt] = [isInForeground(process.pid), epochMilliseconds()];
    return isForeground;
  };
}

function columnsOf({ columns }: NodeJS.WriteStream): number {
  return columns > 0 ? columns : Infinity; // undefined where it is not a terminal
}

/** is-unicode-supported ignores the locale, and would let UTF-8 reach a terminal in Latin-1. */
function lacksUnicode(): boolean {
  const { LC_ALL, LC_CTYPE, LANG, TERM } = process.env;
  const locale = LC_ALL || LC_CTYPE || LANG || "UTF-8";
  return !/utf-?8/i.test(locale) || TERM === "linux" || TERM === "dumb";
}

/** Asks Node whether it would colour the stream. The colours themselves come from marks: see NOTE(marks). */
function wantsColor(stream: NodeJS.WriteStream): boolean {
  return styleText("bold", "x", { stream }) !== "x";
}
