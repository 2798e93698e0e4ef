import type { Config } from "../../frontend/config/config.ts";
import { assignmentText, replacementText, section } from "../../frontend/config/trace-config.ts";

/** What the copy of a configuration says differently. */
export interface ConfigChanges {
  /** In place of INIT and NEXT, or SPECIFICATION. */
  readonly init: string | null;
  readonly next: string | null;
  /** SPECIFICATION, where `config` names no behaviour. */
  readonly specification?: string | null;
  readonly invariants: readonly string[] | null;
  readonly properties: readonly string[];
  readonly constraints: readonly string[]; // more of them, in front
  readonly view: string | null; // in place of VIEW
  readonly symmetry: boolean; // false: leave SYMMETRY out
  readonly checkDeadlock: boolean;
}

/** A configuration in TLC's language: the constants, behaviour, invariants, constraints, symmetry and view of `config`
 *  with the changes. ALIAS, POSTCONDITION and _POSSIBLE are left out: they say nothing about the
 *  verdict up to a bound. */
export function configText(config: Config | null, changes: ConfigChanges): string {
  const names = (list: readonly { readonly text: string }[] | undefined): readonly string[] =>
    (list ?? []).map((name) => name.text);
  return [
    ...section("CONSTANTS", [
      ...(config?.constants ?? []).map(assignmentText),
      ...(config?.replacements ?? []).map(replacementText),
    ]),
    ...behaviour(config, changes),
    ...section("INVARIANTS", changes.invariants ?? names(config?.invariants)),
    ...section("PROPERTIES", changes.properties),
    ...section("CONSTRAINTS", [...changes.constraints, ...names(config?.constraints)]),
    ...section("ACTION_CONSTRAINTS", names(config?.actionConstraints)),
    ...section(
      "SYMMETRY",
      config === null || config.symmetry === null || !changes.symmetry ? [] : [config.symmetry.text],
    ),
    ...section(
      "VIEW",
      [changes.view ?? config?.view?.text ?? ""].filter((name) => name !== ""),
    ),
    `CHECK_DEADLOCK ${changes.checkDeadlock ? "TRUE" : "FALSE"}`,
    "",
  ].join("\n");
}

function behaviour(config: Config | null, changes: ConfigChanges): readonly string[] {
  const init = changes.init ?? config?.init?.text ?? null;
  const next = changes.next ?? config?.next?.text ?? null;
  const specification = config?.specification?.text ?? changes.specification ?? null;
  if (specification !== null && changes.init === null && changes.next === null)
    return [`SPECIFICATION ${specification}`];
  return [...(init === null ? [] : [`INIT ${init}`]), ...(next === null ? [] : [`NEXT ${next}`])];
}
