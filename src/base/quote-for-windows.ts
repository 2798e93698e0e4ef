/** Quotes a word of a command that the user pastes into cmd.exe or PowerShell, unless all its characters are safe in
 *  both; cross-spawn quotes only for cmd.exe. Inside the quotes, a quote is doubled, and so are the backslashes before a
 *  quote or at the end. No quoting that both accept keeps cmd.exe from expanding `%NAME%`, or PowerShell `$name`. */
export function quoteForWindows(word: string): string {
  return /^(?!@)[\w.:\\/@+-]+$/.test(word) ? word : `"${word.replace(/(\\*)("|$)/g, "$1$1$2$2")}"`;
}
