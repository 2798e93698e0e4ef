/**
 * Describes an error of the operating system with its file or program and its cause, as in "cannot open 'x.js': too
 * many open files (EMFILE)"; null for any other error. It parses the message, since that is all that arrives from
 * other threads.
 */
export function systemRefusal(error: unknown): string | null {
  const message = error instanceof Error ? error.message : String(error);
  // as in "EMFILE: too many open files, open 'x.js'"
  const call = /^(E[A-Z0-9]+): (.+?), (\w+)(?: '([^]*)')?$/.exec(message);
  if (call !== null) {
    const [, code, cause, name, file] = call;
    return `cannot ${name}${file === undefined ? "" : ` '${file}'`}: ${cause} (${code})`;
  }
  const start = /^spawn (.*) (E[A-Z0-9]+)$/.exec(message);
  if (start !== null) {
    const [, program, code] = start;
    return `cannot start '${program}': ${code}`;
  }
  // Node reports a failure to start a thread as a bare error code
  const thread = /^(?:Worker initialization failure: )?(E[A-Z0-9]+)$/.exec(message);
  return thread === null
    ? null
    : `cannot start a thread: the system's thread or memory limit was reached (${thread[1]})`;
}
