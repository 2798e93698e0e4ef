/** The modules of which Talus itself is the text, with those that they extend (*Specifying Systems*, chapter 18 and section
 *  14.4). What they export are built-in operators. */
export const standardModules: ReadonlyMap<string, readonly string[]> = new Map([
  ["Naturals", []],
  ["Integers", ["Naturals"]],
  ["Reals", ["Integers"]],
  ["Sequences", []],
  ["FiniteSets", []],
  ["TLC", []],
  ["TalusFolds", []], // what the texts in `library/` build on
]);

const partlyText: readonly string[] = ["Bags", "Randomization", "TLCExt"];

/** Does what is built in stand for the definitions in a file of the user that has the name of this module? It does in
 *  TLC for the modules that come with it. */
export const isAlwaysBuiltIn = (module: string): boolean => standardModules.has(module) || partlyText.includes(module);
