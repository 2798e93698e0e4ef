import type { Follower } from "../../../analysis/trace-validation/index.ts";
import { noSpan } from "../../../base/span.ts";
import type { Diagnostic } from "../../../core/diagnostic/index.ts";
import type { Program } from "../../../core/ir/ir.ts";
import { isCheckable, isList, isObject, type Json, LineReader } from "../../../core/log/index.ts";
import type { Model } from "../../../frontend/model/index.ts";
import { runDiagnostic } from "../../task/catalogue.ts";
import { FromLog } from "./from-log.ts";
import type { Options } from "../options.ts";

/** Turns the records of a logger into the lines that trace validation checks. It first applies the spec's operator
 *  `FromLog`, if there is one. Then it interprets each field by its role: action, arguments, process, clock or
 *  variable. */
export class StepReader {
  /** Interprets the fields, and records which of them were compared or ignored. */
  readonly fields: LineReader;
  readonly #fromLog: FromLog | null;
  /** The fields to which the options assign a special role. Some line must have each of them. */
  readonly #required: readonly string[];
  /** False if steps may precede the first line: unlogged ones, or those of another log. */
  readonly #startsAtInit: boolean;

  constructor(model: Model, program: Program, { fields = {}, unlogged = 0 }: Options, needsClock = false) {
    this.#startsAtInit = unlogged === 0 && !needsClock;
    this.fields = new LineReader(
      program.variables.map(({ name }) => name),
      fields,
      needsClock,
    );
    this.#required = Object.keys(fields).filter((field) => fields[field] !== "ignore" && fields[field] !== "variable");
    const operator = model.lowered?.find("FromLog") ?? null;
    this.#fromLog = operator?.parameters.length === 1 ? new FromLog(program, operator) : null;
  }

  /** Returns the line for a record, a `problem` if it is malformed, or null if it is not a step. `isState` says that
   *  the record is a state of a trace file. */
  read(record: Json, file: string, line: number, isState = false): ReturnType<LineReader["read"]> {
    const json = this.#fromLog === null ? record : this.#fromLog.apply(record);
    if (json instanceof Error) return { problem: json.message };
    const logged = isObject(record) ? Object.keys(record) : [];
    // `FromLog` cannot have read a field whose name it never mentions.
    for (const field of logged) if (this.#fromLog?.mentioned.has(field) === false) this.fields.ignore(field);
    if (isList(json) && json.length === 0) return null; // `FromLog` returns `<<>>` to skip a record
    const mayIgnore = (field: string): boolean => logged.includes(field);
    const source = { file, line, mayIgnore, isState: isState && this.#fromLog === null };
    const read = this.fields.read(json, source);
    if (read === null || "problem" in read) return read;
    // a trace lists states, not steps, so its first entry is an initial state
    const isInitial = this.#startsAtInit && source.isState && line === 1 && read.action === null && isCheckable(read);
    return isInitial ? { ...read, action: "Init" } : read;
  }

  /** Returns E770 if no line had a field that the options name: a misspelled name would silently disable its check. */
  missingField(): Diagnostic | null {
    const field = this.#required.find((name) => !this.fields.compared.has(name));
    if (field === undefined) return null;
    return runDiagnostic("E770", { option: "--field", problem: `no checked line has the field '${field}'` }, noSpan);
  }

  /** Returns the fields that no line has used so far, sorted. */
  ignored(): readonly string[] {
    return [...this.fields.ignored].filter((field) => !this.fields.compared.has(field)).sort();
  }

  /** Warns about the assumptions made while reading and matching the lines, except name clashes. */
  warnings({ unclearActors }: Pick<Follower, "unclearActors">): readonly Diagnostic[] {
    return [
      ...[...unclearActors].map(([action, parameters]) =>
        parameters.length === 0
          ? runDiagnostic("W773", { action }, noSpan)
          : runDiagnostic("W772", { action, parameters }, noSpan),
      ),
      ...[...this.fields.inferredClocks].map((field) => runDiagnostic("W775", { field }, noSpan)),
    ];
  }
}

/** Returns the message for a log line that names an unknown process. */
export const unknownProcess = (name: string): string =>
  `the spec has no process ${name}: correct the name, or use --field process=ignore if the spec's actions have no process argument`;

export const hiddenAction = (name: string): string =>
  `the log names the action ${name}, but some of its calls cannot be told apart, as within a recursive operator, a function or \\cdot: log the action around it`;

export const changingRegister = "whether a step fits may depend on a register that is written outside the ASSUMEs";

export const randomValue =
  "no step fits, but that may depend on a random value of which only one was tried: draw it in Init or Next, outside ENABLED and recursion";
