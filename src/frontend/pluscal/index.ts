// pluscal: translates a PlusCal algorithm in a comment to TLA+. Input: the text of a file. Output: definitions as
// tokens with spans in the algorithm, the checksum that other tools record, and diagnostics (E14x, E15x, W14x).
// Expressions are not parsed here. `parseAlgorithm`, `expandMacros`, `addLabels` and `rename` prepare the tree,
// `Splitter` cuts it into atomic steps, and the `write-*` files print those. Start reading at `translate.ts`.
export { checksumOf } from "../../base/checksum.ts";
export { findAlgorithm, type Found, hasTranslation } from "./find-algorithm.ts";
export type { Options } from "./options.ts";
export { linesOf, printed } from "./print.ts";
export type { Renaming } from "./rename.ts";
export { readAlgorithm, translate, type Translation } from "./translate.ts";
export { withTranslation } from "./with-translation.ts";
export { algorithmWords } from "./words.ts";
