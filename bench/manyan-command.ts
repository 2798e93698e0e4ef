import { resolve } from "node:path";

/** Returns the command that starts Manyan in any folder, with action composition, which some of the Examples use. */
export const manyanCommand = (file: string): readonly string[] => [
  resolve(file),
  "-Dtlc2.tool.impl.Tool.cdot=true",
  "-noGenerateSpecTE",
];
