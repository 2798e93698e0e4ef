import type { Options } from "../../../api/options.ts";
import { type FieldRole, fieldRoles } from "../../../core/log/log-line.ts";
import { UsageError } from "../usage-error.ts";

/** Parses the values of `--field NAME=ROLE`, which tell `talus trace` what the fields of a log line mean. */
export function readFields(words: readonly string[]): Options["fields"] {
  const fields = new Map<string, FieldRole>();
  for (const word of words) {
    const [, name, text] = /^(.+)=(\w+)$/.exec(word) ?? [];
    const role = fieldRoles.find((known) => known === text);
    if (role === undefined)
      throw new UsageError(`--field needs NAME=ROLE, not '${word}'`, `the roles are ${fieldRoles.join(", ")}`);
    if (fields.has(name)) throw new UsageError(`--field names '${name}' twice`);
    fields.set(name, role);
  }
  return Object.fromEntries(fields);
}

/** Parses the values of `--actor ACTION=PARAMETER`, which name the argument that identifies an action's process. An
 *  action may be listed several times; `none` means that it has no process. */
export function readActors(words: readonly string[]): Options["actors"] {
  const actors = new Map<string, readonly string[]>();
  for (const word of words) {
    const [, action, path] = /^([\w!]+)=([\w.]+)$/.exec(word) ?? [];
    if (action === undefined)
      throw new UsageError(
        `--actor needs ACTION=PARAMETER, not '${word}'`,
        "--actor Send=from,Receive=m.dest,Tick=none",
      );
    actors.set(action, [...(actors.get(action) ?? []), ...(path === "none" ? [] : [path])]);
  }
  return Object.fromEntries(actors);
}
