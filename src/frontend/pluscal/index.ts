// pluscal: an algorithm in a comment -> the TLA+ that it means. Input: the text of a file. Output: definitions as tokens that
// know their place in the algorithm, the checksum that other tools note, and findings (E14x, E15x, W14x). Expressions are
// not parsed here. `parseAlgorithm`, `expandMacros`, `addLabels` and `rename` prepare the tree, `Splitter` cuts it into
// atomic steps, the `write-*` files write these. Start reading at `translate.ts`.
export { checksumOf } from "./checksum.ts";
export { findAlgorithm, type Found, hasTranslation } from "./find-algorithm.ts";
export type { Options } from "./options.ts";
export { linesOf, printed } from "./print.ts";
export { readAlgorithm, translate, type Translation } from "./translate.ts";
export { withTranslation } from "./with-translation.ts";
export { algorithmWords } from "./words.ts";
