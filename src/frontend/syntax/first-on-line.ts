import type { IToken } from "chevrotain";

/** Whether only blanks stand before the token on its line. */
export function firstOnLine(text: string, token: IToken | undefined): boolean {
  if (token === undefined) return true;
  for (let i = token.startOffset - 1; i >= 0 && text[i] !== "\n" && text[i] !== "\r"; i--)
    if (text[i].trim() !== "") return false;
  return true;
}
