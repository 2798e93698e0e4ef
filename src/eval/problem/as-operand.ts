/**
 * Formats a predicate as an operand of a larger formula. An expression from the command line gets parentheses; a name,
 * a numbered conjunct, a phrase such as "there is a successor", and a conjunction of these do not.
 */
export function asOperand(text: string): string {
  const part = String.raw`(?:[\w!.]+(?: [\w!.]+)*|\([^()]*\)\.[\d.]+)`;
  return new RegExp(String.raw`^${part}(?: /\\ ${part})*$`).test(text) ? text : `(${text})`;
}
