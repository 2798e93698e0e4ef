/** Ends the printing of an expression; `printExpression` returns its message as the reason. */
export class UnprintableError extends Error {}
