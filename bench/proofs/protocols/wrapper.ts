import { basename } from "node:path";
import { builtin, isBuiltin } from "../../../src/core/ir/builtins.ts";
import { lower } from "../../../src/frontend/lower/index.ts";
import { diskHost } from "../../../src/frontend/model/disk-host.ts";
import { load } from "../../../src/frontend/module/index.ts";

/** Returns the module `Wrapper`, which only instantiates a spec, and the configuration of the same model. "named" is `M ==
 *  INSTANCE Spec`; "renaming" is an INSTANCE without a name that renames every variable. */
export function wrapperOf(spec: string, config: string, kind: "named" | "renaming"): { text: string; config: string } {
  const { loaded } = load(spec, diskHost());
  const lowered = loaded === null ? null : lower(loaded, null).lowered;
  if (lowered === null) throw new Error(`${spec} has errors`);
  const { program, unassignedConstants, find } = lowered;
  const constants = unassignedConstants.map(({ name }) => name);
  const outer = program.variables.map(({ name }) => (kind === "named" ? name : `outer_${name}`));
  const words = [...new Set(config.match(/\w+/g))];
  const modules = new Set(words.flatMap((word) => (isBuiltin(word) ? (builtin(word).module ?? []) : [])));
  const forwarded = words.flatMap((name) => {
    const parameters = constants.includes(name) ? undefined : find(name)?.parameters.map((_, i) => `arg${i}`);
    const head = parameters?.length ? `${name}(${parameters.join(", ")})` : name;
    return parameters === undefined ? [] : [`${head} == M!${head}`];
  });
  const renamings = program.variables.map(({ name }, i) => `${name} <- ${outer[i]}`);
  const text = [
    "---- MODULE Wrapper ----",
    ...(modules.size === 0 ? [] : [`EXTENDS ${[...modules].join(", ")}`]),
    ...constants.map((name) => `CONSTANT ${name}`),
    `VARIABLES ${outer.join(", ")}`,
    ...(kind === "named"
      ? [`M == INSTANCE ${program.name}`, ...forwarded]
      : [`INSTANCE ${program.name} WITH ${renamings.join(", ")}`]),
    "====",
    "",
  ].join("\n");
  // as in TLC, an override reaches the uses inside an instantiated module only if it names that module
  const scoped = config.replace(/(\w+)\s*(?:=|<-)(?!\s*\[)/g, (entry, name: string) => {
    const file = constants.includes(name) || isBuiltin(name) ? undefined : find(name)?.span.file;
    return file === undefined ? entry : `${entry} [${basename(file, ".tla")}] `;
  });
  return { text, config: scoped };
}
