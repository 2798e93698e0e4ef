// ir: the program that both evaluators and all engines read. Made by `lower/` and `config/`; never changed afterwards.
// Start reading at `ir.ts`: `Program`, then `Expr`, then `Problem`. What can be said of the text of expressions without
// evaluating them is here too, for everyone: parts (`children.ts`), free locals, what a formula leads to
// (`reaches.ts`).
export type * from "./ir.ts";
