/** How a larger formula says a predicate: an expression of the command line in parentheses; a name, a numbered part, a
 *  phrase such as "there is a successor", and a conjunction of these as they are. */
export function asOperand(text: string): string {
  const part = String.raw`(?:[\w!.]+(?: [\w!.]+)*|\([^()]*\)\.[\d.]+)`;
  return new RegExp(String.raw`^${part}(?: /\\ ${part})*$`).test(text) ? text : `(${text})`;
}
