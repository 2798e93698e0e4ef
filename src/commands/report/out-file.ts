import type { Written } from "../answer/answer.ts";

/** An output file. Its name has no folder part. */
export interface OutFile {
  readonly name: string;
  readonly text: string;
  /** With "latin1", the file is binary, and each character of `text` is one byte. Default: UTF-8. */
  readonly encoding?: "latin1";
  /** The user maintains this file: keep its encoding and line ends, and follow a symbolic link. */
  readonly isUserFile?: true;
  /** Only Talus reads this file, and it updates it: an existing one needs no backup. */
  readonly isStore?: true;
  /** An existing file with this text needs no backup. A user's file is backed up only if this is present. */
  readonly replaces?: string | null;
}

/** Whether there is a text to write and it differs from the file's current content. */
export function isNew({ text, path, model }: Written): boolean {
  return text !== null && text !== model.sources.get(path);
}
