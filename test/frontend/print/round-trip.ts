// Prints IR as TLA+, parses it again, and compares the two.
import { expect } from "vitest";
import { noSpan as span } from "../../../src/base/span.ts";
import { literal } from "../../../src/core/ir/build.ts";
import type { Definition, Expr, LocalId, Program } from "../../../src/core/ir/ir.ts";
import { ProgramComparison } from "../../../src/core/ir/program-comparison.ts";
import type { Config } from "../../../src/frontend/config/config.ts";
import { parseConfig } from "../../../src/frontend/config/parse-config.ts";
import { lower } from "../../../src/frontend/lower/index.ts";
import { type Model, takenNames } from "../../../src/frontend/model/index.ts";
import { withLocalOverrides } from "../../../src/frontend/model/local-names.ts";
import { memoryHost } from "../../../src/frontend/model/memory-host.ts";
import { readModel } from "../../../src/frontend/model/read-model.ts";
import { load } from "../../../src/frontend/module/index.ts";
import { printDefinitions, printExpression, type PrintOptions } from "../../../src/frontend/print/index.ts";
import { inlineHidden } from "../../../src/frontend/print/inline-hidden.ts";

export interface RoundTrip {
  /** The module that extends the spec and defines `Printed0`, `Printed1`, and so on. */
  readonly text: string;
  readonly program: Program | null;
  /** Each expression after parsing; null if it is unprintable. */
  readonly parsed: readonly (Expr | null)[];
  readonly unprintable: readonly string[];
  /** Errors of the module, and expressions that came back changed. */
  readonly faults: readonly string[];
}

/** Reads `Spec.tla` and `Spec.cfg` from texts by module name; a text without a head gets one. */
export function modelOf(modules: Readonly<Record<string, string>>, config = ""): Model {
  const files = Object.entries(modules).map(([name, text]) => [
    `${name}.tla`,
    text.startsWith("--") ? text : `---- MODULE ${name} ----\n${text}\n====\n`,
  ]);
  return readModel({ spec: "Spec.tla" }, memoryHost({ ...Object.fromEntries(files), "Spec.cfg": config }));
}

/**
 * Returns the body of a definition as an expression without free locals. An operator is wrapped as `LET
 * OwnOp(parameters) == body IN TRUE`.
 */
export function closedBody({ name, parameters, body }: Definition): Expr {
  const definition = {
    id: -1e6 as LocalId, // far from the ids of the program, and from the negative ones of `inlineHidden`
    name: `Own${name.replace(/\W/g, "")}`,
    parameters,
    body,
    recursive: false,
    span,
  };
  return parameters.length === 0 ? body : { kind: "let", definitions: [definition], body: literal(true), span };
}

/** The definitions of the user's modules. Values of the configuration are left out: they are parsed as constructors. */
export const writtenDefinitions = ({ definitions }: Program): readonly Definition[] =>
  definitions.filter(({ body, span }) => body.span.file.endsWith(".tla") && !span.file.startsWith("<"));

/** Prints the expressions into a module that extends the spec, parses it, and compares. */
export function roundTrip(model: Model, exprs: readonly Expr[], options: PrintOptions = {}): RoundTrip {
  if (model.lowered === null) throw new Error(model.diagnostics.map(({ message }) => message).join("\n"));
  const { program } = model.lowered;
  const results = exprs.map((e, i) => printExpression(program, e, { ...options, prefix: `Printed${i} == ` }));
  const printed = results.filter((result) => result.kind === "printed");
  const unprintable = results.flatMap((result) => (result.kind === "printed" ? [] : [result.reason]));
  const modules = new Set([program.name, ...printed.flatMap((result) => result.modules)]);
  const lines = [
    `---- MODULE RoundTrip ----`,
    `EXTENDS ${[...modules].join(", ")}`,
    ...printed.map((result) => result.text),
  ];
  const text = [...lines, "====", ""].join("\n");
  const { lowered, errors } = readBeside(model, text, model.config);
  if (lowered === null) return { text, program: null, parsed: [], unprintable, faults: errors };
  const parsed = exprs.map((_, i) => lowered.find(`Printed${i}`)?.body ?? null);
  const comparison = new ProgramComparison(program, lowered.program);
  const faults = results.flatMap((result, i) => {
    const again = parsed[i];
    if (result.kind !== "printed") return [];
    const isSame = again !== null && comparison.difference(inlineHidden(program, exprs[i]), again) === null;
    return isSame ? [] : [result.text];
  });
  return { text, program: lowered.program, parsed, unprintable, faults };
}

/**
 * Prints the definitions under new names, with the hidden ones that they reach, and returns the errors and differences.
 */
export function definitionFaults(model: Model, definitions: readonly Definition[]): readonly string[] {
  const { program } = model.lowered ?? expect.unreachable("the model is valid");
  const wanted = new Map(definitions.map(({ id }, i) => [`Printed${i}`, id]));
  const printed = printDefinitions(program, wanted, new Set(takenNames(model)));
  if (printed.kind !== "printed") return [printed.reason];
  const text = ["---- MODULE RoundTrip ----", `EXTENDS ${program.name}`, ...printed.lines, "====", ""].join("\n");
  const declared = printed.constants.map(({ name, value }) => `${name} = ${value.name}`);
  const { constants } = parseConfig(`CONSTANTS ${declared.join(" ")}`, "").config;
  const config = model.config && withLocalOverrides(model, model.config);
  const { lowered, errors } = readBeside(
    model,
    text,
    config && { ...config, constants: [...config.constants, ...constants] },
  );
  if (lowered === null) return errors;
  const comparison = new ProgramComparison(program, lowered.program);
  return definitions.flatMap(({ name, parameters, body }, i) => {
    const again = lowered.find(`Printed${i}`) ?? expect.unreachable("it is defined");
    const locals = new Map(parameters.map(({ id }, j) => [id, again.parameters[j].id]));
    return comparison.difference(body, again.body, locals) === null ? [] : [`${name} differs`];
  });
}

/** Loads and lowers `text` as the module RoundTrip, in the directory of the model's spec. */
function readBeside({ files, host, request }: Model, text: string, config: Config | null) {
  const path = files.spec.replace(/[^/\\]*$/, "RoundTrip.tla");
  const read = (file: string): string | null => (file === path ? text : host.read(file));
  const { loaded, diagnostics } = load(path, { ...host, read }, { libraryPaths: request.libraries });
  const result = loaded === null ? null : lower(loaded, config);
  const errors = [...diagnostics, ...(result?.diagnostics ?? [])]
    .filter(({ severity }) => severity === "error")
    .map(
      ({ code, message, span }) =>
        `${code} ${message}: ${span.file === path ? text.slice(span.start, span.start + 80) : span.file}`,
    );
  return { lowered: result?.lowered ?? null, errors };
}
