// The completion scripts for bash, zsh and fish, generated from the tables of commands and options.
import type { CommandName } from "../../commands/answer/index.ts";
import { commands } from "./commands.ts";
import { type OptionEntry, options, optionsOf } from "./options.ts";
import { UsageError } from "./usage-error.ts";
import { commandWord } from "./command-word.ts";
import { listCommands } from "./help.ts";

/** Returns the completion script for a shell. Throws `UsageError` for an unknown shell. */
export function completionScript(shell: string): string {
  switch (shell) {
    case "bash":
      return bash;
    case "zsh":
      return `autoload -Uz compinit bashcompinit && compinit && bashcompinit\n${bash}`;
    case "fish":
      return fish;
    default:
      throw new UsageError("talus completion supports bash, zsh and fish", "talus completion bash >> ~/.bashrc");
  }
}

const names = Object.keys(commands) as readonly CommandName[]; // the keys of a literal table
const words = listCommands().map(({ word }) => word);
const entries = Object.entries<OptionEntry>(options);
const withChoices = entries.filter(([, entry]) => entry.choices !== undefined);

/** The arms of a `case` on the previous word, which complete the value of an option. */
const choiceArms = withChoices.map(([name, { choices }]) => `    --${name}) words="${choices?.join(" ")}" ;;`);

/** The arms of a `case` on the command, which complete the name of an option. */
const optionArms = names.map((name) => {
  const flags = optionsOf(name).map(([option]) => `--${option}`);
  return `      ${commandWord(name)}) words="${flags.join(" ")}" ;;`;
});

/** If no word matches, `-o default` completes file names. */
const bash = `_talus() {
  local word=\${COMP_WORDS[COMP_CWORD]} words=
  if [ "$COMP_CWORD" = 1 ]; then words="${words.join(" ")} help"
  else case "\${COMP_WORDS[COMP_CWORD-1]}" in
${choiceArms.join("\n")}
    *) case "$word" in -*) case "\${COMP_WORDS[1]}" in
${optionArms.join("\n")}
      esac ;; esac ;;
  esac; fi
  COMPREPLY=($(compgen -W "$words" -- "$word"))
}
complete -o default -F _talus talus
`;

const quoted = (text: string): string => `'${text.replace(/[\\']/g, "\\$&")}'`;

/** Returns fish's `complete` command for one option. */
function fishOption(name: string, { commands: acceptedBy, value, choices, text, alias }: OptionEntry): string {
  const parts = [
    "complete -c talus",
    acceptedBy === undefined ? "" : `-n '__fish_seen_subcommand_from ${acceptedBy.map(commandWord).join(" ")}'`,
    `-l ${name}`,
    alias === undefined ? "" : `-s ${alias}`,
    value === null ? "" : "-r",
    choices === undefined ? "" : `-f -a '${choices.join(" ")}'`,
    `-d ${quoted(text)}`,
  ];
  return parts.filter((part) => part !== "").join(" ");
}

const fish = [
  ...listCommands().map(
    ({ word, summary }) => `complete -c talus -n __fish_use_subcommand -a ${word} -d ${quoted(summary)}`,
  ),
  ...entries.map(([name, entry]) => fishOption(name, entry)),
  "",
].join("\n");
