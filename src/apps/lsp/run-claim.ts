import { terminalText } from "../../core/diagnostic/terminal-text.ts";
import { reportBug } from "../cli/bug-report.ts";
import { noteVerdict } from "../cli/note-verdict.ts";
import type { Outcome } from "../cli/outcome.ts";
import { runSupervised } from "../cli/run-supervised.ts";
import { noSettings, type Settings } from "../cli/settings.ts";
import { systemRefusal } from "../cli/system-refusal.ts";
import { epochMilliseconds } from "../../runtime/clock.ts";
import type { Reporter } from "../../commands/api/options.ts";
import { newInductionSession } from "../cli/induction-session.ts";

/** The commands that an editor can run. */
export const editorCommands = ["check", "prove", "induct", "explain"] as const;

/** The request of a code lens: run a command on one invariant or property of a file, or on all if `name` is null. */
export interface RunRequest {
  readonly command: (typeof editorCommands)[number];
  readonly uri: string;
  readonly name: string | null;
}

/** The reply to the command `talus.run`. */
export interface RunAnswer {
  readonly verdict: string;
  /** The sentence that says what was found. */
  readonly headline: string;
  /** The text that the command line would print. */
  readonly text: string;
  /** A page in HTML that shows the counterexample, or the table of an induction. */
  readonly page: string | null;
}

/** An answer with a short summary for the code lens, such as "violated after 3 steps". */
export interface ClaimResult extends RunAnswer {
  readonly brief: string;
  readonly vacuous?: Outcome["vacuous"];
}

/** The invariant or property that a request names, as resolved in the workspace. */
interface Target {
  readonly path: string;
  readonly isProperty: boolean;
  /** The invariants of the configuration, which are the candidate of `induct` if the request names no claim. */
  readonly configured: readonly string[];
}

/** The default time limit. */
const timeoutSeconds = 60;

const session = newInductionSession();

/** Runs a command in a child process, with `texts` replacing the files at their paths. A named claim is checked alone,
 *  without a deadlock check. `server` holds the options of `talus lsp`. */
export async function runClaim(
  { command, name }: RunRequest,
  claim: Target,
  server: Settings,
  texts: Readonly<Record<string, string>>,
  reporter: Reporter,
  signal: AbortSignal,
): Promise<ClaimResult> {
  const singleClaim = name === null ? {} : checkOnly(name, claim.isProperty);
  const candidate = name === null ? claim.configured : [name];
  if (command === "induct" && candidate.length === 0)
    return resultWithoutRun(
      "error",
      "The configuration names no INVARIANT: list the conjuncts of the candidate there.",
    );
  const settings: Settings = {
    ...noSettings,
    request: { ...server.request, spec: claim.path, ...singleClaim },
    options: { timeoutSeconds, ...server.options, ...(command === "induct" ? { candidate } : {}) },
    html: true,
  };
  const job = { command, settings, color: false, width: 100, startedAt: epochMilliseconds(), texts };
  try {
    const hooks = { session, hints: session.hints, onDraft: noteVerdict(reporter) };
    return answerOf(await runSupervised(job, reporter, { soon: signal, now: signal }, hooks));
  } catch (error) {
    const headline = systemRefusal(error) ?? reportBug(error, ["lsp", command, claim.path]).message.trim();
    return resultWithoutRun("unknown", headline);
  }
}

/** Returns the overrides that replace all checks of the configuration by one invariant or temporal property. */
function checkOnly(name: string, isProperty: boolean): Partial<Settings["request"]> {
  return { invariants: isProperty ? [] : [name], properties: isProperty ? [name] : [], deadlock: false };
}

function resultWithoutRun(verdict: string, headline: string): ClaimResult {
  return { verdict, headline, text: headline, page: null, brief: verdict };
}

function answerOf({ json, text, messages, files, vacuous }: Outcome): ClaimResult {
  const plain = terminalText(text, false).trim();
  const findings = terminalText(messages, false).trim();
  const [first = ""] = (json.verdict === "error" ? findings : plain).split("\n");
  return {
    verdict: json.verdict,
    headline: first,
    text: [findings, plain].filter((part) => part !== "").join("\n\n"),
    page: files.find((file) => /(?<!_Result)\.html$/.test(file.name))?.text ?? null,
    brief: summaryOf(json),
    vacuous,
  };
}

function summaryOf({ command, verdict, depth, complete, reason }: Outcome["json"]): string {
  if (command === "induct" && verdict === "violated") return reason?.split(":")[0] ?? "not inductive";
  const steps = depth === 1 ? "1 step" : `${depth} steps`;
  switch (verdict) {
    case "holds":
      return complete ? "holds in every reachable state" : `holds up to ${steps}`;
    case "violated":
      return `violated after ${steps}`;
    case "evaluation-error":
      return `cannot be evaluated after ${steps}`;
    default:
      return verdict;
  }
}
