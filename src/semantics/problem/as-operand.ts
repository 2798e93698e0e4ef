const words = String.raw`[\w!.]+(?: [\w!.]+)*`; // `Inv`, `M!Inv.2`, `there is a successor`
const numberedConjunct = String.raw`\([^()]*\)\.[\d.]+`; // `(x > 0 /\ y > 0).2`
const part = `(?:${words}|${numberedConjunct})`;
const conjunction = new RegExp(String.raw`^${part}(?: /\\ ${part})*$`);

/**
 * Formats a predicate as an operand of a larger formula. An expression from the command line gets parentheses; a name,
 * a numbered conjunct, a phrase such as "there is a successor", and a conjunction of these do not.
 */
export function asOperand(text: string): string {
  return conjunction.test(text) ? text : `(${text})`;
}
