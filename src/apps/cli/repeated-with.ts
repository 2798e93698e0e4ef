import { talusLine } from "../../commands/report/index.ts";

/** Returns the command line `words` with one more option, which replaces an earlier value. Without a command line, as
 *  in an editor, it only names the option. */
export function repeatedWith(words: readonly string[] | undefined, name: string, value?: string): string {
  const flag = `--${name}`;
  if (words === undefined || words.length === 0) return value === undefined ? `add ${flag}` : `use ${flag} ${value}`;
  return talusLine(withOption(words, name, value));
}

/** Like `repeatedWith`, as words. */
export function withOption(words: readonly string[], name: string, value?: string): readonly string[] {
  const flag = `--${name}`;
  const [command, ...rest] = withoutOption(words, name, value !== undefined);
  // all words after `--` are operands
  const end = rest.includes("--") ? rest.indexOf("--") : rest.length;
  return [command, ...rest.toSpliced(end, 0, flag, ...(value === undefined ? [] : [value]))];
}

export function withoutOption(words: readonly string[], name: string, takesValue: boolean): readonly string[] {
  const flag = `--${name}`;
  return words.filter(
    (word, i) => !(word === flag || word.startsWith(`${flag}=`) || (takesValue && words[i - 1] === flag)),
  );
}
