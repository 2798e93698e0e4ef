import { spend, ticks } from "../../runtime/index.ts";
import { libraryModules } from "./library/index.ts";
import type { ParseFile } from "./loaded.ts";
import { type ParsedFile, parseFile } from "./parse-file.ts";

const libraryTrees = new Map<string, ParsedFile>();

/** `parseFile`, but a library module, whose file is `<Name>`, is parsed only once in a thread. Its work is counted each
 *  time, so that no call depends on an earlier one; see NOTE(call state). */
export const parseOrRecall: ParseFile = (text, file, choice) => {
  if (!file.startsWith("<") || libraryModules.get(file.slice(1, -1)) !== text) return parseFile(text, file, choice);
  const known = libraryTrees.get(file);
  if (known !== undefined) spend(text.length * ticks.character);
  const parsed = known ?? parseFile(text, file);
  libraryTrees.set(file, parsed);
  return parsed;
};
