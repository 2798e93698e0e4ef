import { noSpan } from "../../base/span.ts";
import { follow } from "../lower/config-overrides.ts";
import type { ModuleScope } from "../lower/module-scope.ts";
import { innermost } from "../lower/symbol.ts";
import type { Launch, LaunchAssignment } from "./parse-launch.ts";

/**
 * Returns the texts of a module `name` that extends `spec`, and of its configuration. They mean the same as the MC.tla
 * and MC.cfg that the Toolbox generates for the launch.
 */
export function translateLaunch(
  launch: Launch,
  name: string,
  spec: ModuleScope,
): { readonly module: string; readonly config: string } {
  const definitions: string[] = [];
  /** Adds a definition and returns its name. The body starts a line, so that its bulleted lists stay aligned. */
  const define = (role: string, body: string, parameters: readonly string[] = []): string => {
    const id = `toolbox_${role.toLowerCase()}_${definitions.length + 1}`;
    definitions.push(`${id}${parameters.length === 0 ? "" : `(${parameters.join(", ")})`} ==\n${body}`);
    return id;
  };
  /** Returns the configuration entry for a constant or an override. */
  const assign = ({ name: label, value, parameters, isModelValue }: LaunchAssignment): string => {
    const unqualified = label.replace(/^.*!/, "");
    const module = qualifier(label, spec);
    if (!isModelValue) return `CONSTANT ${unqualified} <- ${module}${define("constant", value, parameters)}`;
    return `CONSTANT ${unqualified} = ${module}${isSet(value) ? value : unqualified}`;
  };
  /** A configuration can only contain names, so any other formula gets a definition. */
  const nameOf = (section: string, formula: string): string => {
    const kind = spec.entries.get(formula.trim())?.symbol.kind;
    return kind === "definition" || kind === "instanced" ? formula.trim() : define(section, formula);
  };
  const modelValueSets = launch.constants.filter(({ isModelValue, value }) => isModelValue && isSet(value));
  const modelValues = new Set(
    [launch.modelValues, ...modelValueSets.map(({ value }) => value)].join().match(/\w*[A-Za-z]\w*/g),
  );
  const symmetries = modelValueSets.filter(({ isSymmetric }) => isSymmetric).map((set) => `Permutations(${set.name})`);
  const config = [
    ...[...modelValues].map((value) => `CONSTANT ${value} = ${value}`),
    ...[...launch.constants, ...launch.overrides].map(assign),
    ...(symmetries.length === 0 ? [] : [`SYMMETRY ${define("symmetry", symmetries.join(" \\union "))}`]),
    ...Object.entries(launch.sections ?? noBehaviour(spec)).flatMap(([section, formulas]) =>
      formulas.map((formula) => `${section} ${nameOf(section, formula)}`),
    ),
    `CHECK_DEADLOCK ${launch.checkDeadlock ? "TRUE" : "FALSE"}`,
  ];
  const printAssumption = launch.expression === "" ? "" : `ASSUME PrintT(${define("expression", launch.expression)})`;
  const declaration = modelValues.size === 0 ? "" : `CONSTANTS ${[...modelValues].join(", ")}`;
  const units = [`EXTENDS ${spec.name}, TLC`, declaration, launch.definitions, ...definitions, printAssumption];
  return {
    module: `---- MODULE ${name} ----\n${units.filter((unit) => unit !== "").join("\n----\n")}\n====\n`,
    config: `${config.join("\n")}\n`,
  };
}

const isSet = (value: string): boolean => value.trimStart().startsWith("{");

/**
 * Returns `[M] ` if the definition comes from module M through an INSTANCE, where the Toolbox overrides it; else "".
 */
function qualifier(label: string, spec: ModuleScope): string {
  const { symbol, path } = follow(spec, { text: label, span: noSpan });
  const source = symbol === null ? null : innermost(symbol);
  return source?.kind === "definition" && (source !== symbol || path.length > 0) ? `[${source.home.name}] ` : "";
}

/** Returns the sections for "no behavior spec". Without an initial state, only the assumptions are evaluated. */
function noBehaviour({ declarations }: ModuleScope): NonNullable<Launch["sections"]> {
  return declarations.some(({ kind }) => kind === "variable") ? { INIT: ["FALSE"], NEXT: ["FALSE"] } : {};
}
