// Reports and hints are written for the command line. The playground has no options, so its texts name its controls
// and the entries of the configuration instead.

/** Phrases of the command line, and their counterparts on the page. */
const phrases: readonly (readonly [RegExp, string])[] = [
  [
    /name invariants with --inv, or under INVARIANT in the configuration/g,
    "name invariants under INVARIANT in the configuration, or press Generate config",
  ],
  [
    /give it one with --const name=value, or in the \.cfg file/g,
    "press Generate config, or give it one in the configuration",
  ],
  [/, or --(?:init and --)?next on the command line/g, ", or press Generate config"],
  [/ with PROPERTY or --temporal/g, " with PROPERTY"],
  [/--library DIR adds a directory/g, "add the module with Open files… or New file"],
  [/`talus check` with --inv shows a trace/g, "list it under INVARIANT, and check shows a trace"],
  [/may stop there, add --no-deadlock/g, "may stop there, add CHECK_DEADLOCK FALSE to the configuration"],
  [/\(--no-deadlock skips/g, "(CHECK_DEADLOCK FALSE skips"],
  [/(?:use talus check|add) --keep-going/g, "remove the violated check from the configuration"],
  [
    /press Ctrl-C, and add (?:--fit or )?--constraint '(.*)'$/gm,
    "press Stop, define Bound == $1 in the spec, and add CONSTRAINT Bound to the configuration.",
  ],
  [
    /press Ctrl-C, and add (?:--fit or )?a --constraint on (.*)$/gm,
    "press Stop, and add a CONSTRAINT on $1 to the configuration.",
  ],
  [
    /^To continue\b.*: talus (?:prove|induct) .*$/gm,
    "To continue, define a lemma that helps, and list it under INVARIANT in the configuration.",
  ],
  [/state one for talus induct/g, "list one under INVARIANT"],
  [/^Unknown: interrupted\b/gm, "Stopped"],
  [/; --explain shows them/g, "; explain shows them"],
  [/ \(--full shows them\)|--full shows all \d+ states\.|: --out DIR writes it|--out DIR writes every trace\./g, ""],
  [/^ *To skip the steps that need this value, .* --undefined skip\.\n/gm, ""],
  [/`talus (check|explore|prove|explain)`/g, "$1"],
  [/(?<=\((?:try )?)talus (?=explore)/g, ""],
];

const reworded = (text: string): string => phrases.reduce((result, [from, to]) => result.replace(from, to), text);

/** Rewords a hint. A clause that only the command line can follow is dropped, so the result may be empty. */
export function hintForPage(hint: string): string {
  return reworded(hint)
    .split("; ")
    .map((clause) => clause.replace(/\btalus (check|explore|prove|explain)\b/g, "$1"))
    .filter((clause) => !/--(?!algorithm|fair)[a-z]|\btalus [a-z]/.test(clause))
    .join("; ");
}

/** Rewords a report or a note, with the hints of its diagnostics. */
export function textForPage(text: string): string {
  return reworded(text).replace(/\n {2}hint: (.*)/g, (_, hint: string) => {
    const kept = hintForPage(hint);
    return kept === "" ? "" : `\n  hint: ${kept}`;
  });
}
