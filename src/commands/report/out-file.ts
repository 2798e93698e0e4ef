import type { Written } from "../answer/answer.ts";

/** An output file. Its name has no folder part. */
export interface OutFile {
  readonly name: string;
  readonly text: string;
  /** With "latin1", the file is binary, and each character of `text` is one byte. Default: UTF-8. */
  readonly encoding?: "latin1";
  /** The user maintains this file: keep its encoding and line ends, and follow a symbolic link. */
  readonly isUserFile?: true;
  /** If this is present, back up an existing file first, unless it has this text. */
  readonly replaces?: string | null;
}

/** Whether there is a text to write and it differs from the file's current content. */
export function isNew({ text, path, model }: Written): boolean {
  return text !== null && text !== model.sources.get(path);
}
