/** What the operating system refused, with the file or program and the cause: "cannot open 'x.js': too many open files
 *  (EMFILE)"; null where the error is of another kind. Errors of other threads arrive as their message alone, so the
 *  message decides. */
export function systemRefusal(error: unknown): string | null {
  const message = error instanceof Error ? error.message : String(error);
  const call = /^(E[A-Z0-9]+): (.+?), (\w+)(?: '([^]*)')?$/.exec(message);
  if (call !== null) {
    const [, code, cause, name, file] = call;
    return `cannot ${name}${file === undefined ? "" : ` '${file}'`}: ${cause} (${code})`;
  }
  const start = /^spawn (.*) (E[A-Z0-9]+)$/.exec(message);
  if (start !== null) return `cannot start '${start[1]}': ${start[2]}`;
  // a name alone is how Node says that there is no thread left
  const thread = /^(?:Worker initialization failure: )?(E[A-Z0-9]+)$/.exec(message);
  return thread === null
    ? null
    : `cannot start a thread: the system's thread or memory limit was reached (${thread[1]})`;
}
