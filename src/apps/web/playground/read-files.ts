import { encodingOf } from "../../../base/encoding-of.ts";
import { type Files, requiredName } from "./workspace.ts";

/** The size limit of a file. It is low because every file is sent to the parser after each edit. */
const maxMegabytes = 16;

/** Decodes dropped or chosen files as the command line does. `notices` names each file that is skipped or renamed. */
export async function readFiles(chosen: readonly File[]): Promise<{ files: Files; notices: readonly string[] }> {
  const files = new Map<string, string>();
  const notices: string[] = [];
  for (const file of chosen) {
    const text = await readText(file);
    if (typeof text !== "string") {
      notices.push(`Skipped ${file.name}: ${text.reason}.`);
      continue;
    }
    const name = requiredName(file.name, text);
    const isRenamed = name !== file.name;
    const isTaken = files.has(name) || (isRenamed && chosen.some((other) => other.name === name));
    if (isTaken) {
      notices.push(`Skipped ${file.name}: another file is also ${name}.`);
      continue;
    }
    if (isRenamed) notices.push(`Opened ${file.name} as ${name}.`);
    files.set(name, text);
  }
  return { files: Object.fromEntries(files), notices };
}

async function readText(file: File): Promise<string | { readonly reason: string }> {
  if (file.size > maxMegabytes * 2 ** 20) return { reason: `it is larger than ${maxMegabytes} MB` };
  const buffer = await file.arrayBuffer().catch(() => null);
  if (buffer === null) return { reason: "it cannot be read; if it is a folder, drop the files in it" };
  const text = new TextDecoder(encodingOf(new Uint8Array(buffer))).decode(buffer);
  return text.includes("\0") ? { reason: "it is not UTF-8 text" } : text;
}
