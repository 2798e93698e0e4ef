// print: IR -> TLA+. Input: an expression over a program. Output: text that means the same in a module that extends
// the root module under the same configuration, or the reason why there is none. No name is ever captured.
// Start reading at `print-expression.ts`. `inline-hidden.ts` removes the definitions that have no name there,
// `expression-doc.ts` chooses names and syntax, `precedence.ts` the parentheses, and `doc.ts` the line breaks.
// `print-definitions.ts` writes whole definitions, whose structure survives parsing.
export { filled, render } from "./doc.ts";
export { inlineText } from "./inline-text.ts";
export { type PrintedDefinitions, printDefinitions } from "./print-definitions.ts";
export { isPrintable, printExpression, type PrintOptions } from "./print-expression.ts";
