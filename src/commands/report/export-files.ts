import { asciiAiger, binaryAiger, hornClauses } from "../../analysis/export/index.ts";
import type { Details } from "../answer/answer.ts";
import type { OutFile } from "./out-file.ts";
import { version } from "./version.ts";

/** Returns the files of an exported transition system. The first one is printed if no files are written. */
export function exportFiles(spec: string, { circuit, format }: NonNullable<Details["exported"]>): readonly OutFile[] {
  const comment = `${spec}, written by talus ${version}`;
  if (format === "smtlib") return [{ name: `${spec}.smt2`, text: hornClauses(circuit, comment) }];
  return [
    { name: `${spec}.aag`, text: asciiAiger(circuit, comment) },
    { name: `${spec}.aig`, text: binaryAiger(circuit, comment), encoding: "latin1" },
  ];
}
