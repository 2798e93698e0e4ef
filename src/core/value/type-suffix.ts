/** Apalache writes a value of the uninterpreted type NODE as a string such as "n1_OF_NODE". Returns its "_OF_NODE", or
 *  "" for any other string. */
export const typeSuffix = (text: string): string => /_OF_[A-Z_][A-Z0-9_]*$/.exec(text)?.[0] ?? "";
