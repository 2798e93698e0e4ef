import { nearest } from "../../base/nearest.ts";
import { tuning } from "../../runtime/index.ts";
import { isList, isObject, type Json } from "./json.ts";
import { type FieldRole, isCheckable, type LogLine, ownKeys, stepRoles } from "./log-line.ts";

/** The names under which loggers write the time, the more precise first. */
const timeFields = ["timestamp", "@timestamp", "time", "ts", "created", "asctime"];

/** Loggers add these themselves, so `msg` is not a misspelling of a variable `msgs`. */
const loggerFields: ReadonlySet<string> = new Set([
  ...timeFields,
  ..."level msg message pid hostname name logger caller source err error stack thread module args msecs".split(" "),
]);

/** Where a JSON value comes from. */
export interface LineSource {
  readonly file: string;
  readonly line: number;
  /** Whether a logger may have added this field. Other unknown fields are errors. Default: none. */
  readonly mayIgnore?: (field: string) => boolean;
  /** A state of a trace: a variable's name always means the variable. */
  readonly isState?: boolean;
}

/** Gives each field of a line its role, and records how the fields of all lines were used. */
export class LineReader {
  readonly compared = new Set<string>();
  readonly ignored = new Set<string>();
  /** Fields that have the name of a variable but were read in another role, without the user saying so. */
  readonly clashes = new Map<string, FieldRole>();
  /** Time stamps that were used as clocks without the user saying so. */
  readonly inferredClocks = new Set<string>();
  readonly #variables: readonly string[];
  readonly #assignedRoles: ReadonlyMap<string, FieldRole>;
  /** The roles that the user has not assigned. Each goes to the field with the same name. */
  readonly #defaults: readonly FieldRole[];
  readonly #infersClock: boolean;

  /** `needsClock`: a logger's time stamp stands in for a missing clock. */
  constructor(variables: readonly string[], roles: Readonly<Record<string, FieldRole>> = {}, needsClock = false) {
    this.#variables = variables;
    this.#assignedRoles = new Map(Object.entries(roles));
    this.#defaults = stepRoles.filter((role) => !Object.values(roles).includes(role));
    this.#infersClock = needsClock && this.#defaults.includes("clock");
  }

  /** Returns the line; null for a message that is not about the spec; or a problem, as a phrase that follows "line
   *  3". */
  read(json: Json, source: LineSource): LogLine | null | { readonly problem: string } {
    if (!isObject(json)) return { problem: "is not a JSON object" };
    const step: Partial<Record<FieldRole, Json>> = {};
    const entries: [string, Json][] = [];
    const used: string[] = [];
    const extra: string[] = [];
    for (const [field, value] of Object.entries(json)) {
      const role = this.#roleOf(field, source);
      if (role === null) {
        const problem = this.#unknownField(field, json, source);
        if (problem !== null) return { problem };
        extra.push(field);
      }
      if (role === null || role === "ignore" || value === null) continue;
      if (role in step) return { problem: `has two fields for the ${role}` };
      if (role === "variable") entries.push([field, value]);
      else step[role] = value;
      used.push(field);
    }
    const { action = null, arguments: args = null, process = null } = step;
    if (!isAction(action)) return { problem: "has an 'action' that is not a name" };
    const infers = this.#infersClock && step.clock === undefined;
    const time = infers ? timeFields.find((field) => extra.includes(field)) : undefined;
    const clock = time === undefined ? (step.clock ?? null) : json[time];
    const values = Object.fromEntries(entries); // an assignment would lose a variable named __proto__
    const line = { file: source.file, line: source.line, action, arguments: args, process, clock, values };
    // a line that states nothing allows any step, which a logger's "listening on port 80" must not do
    const isMessage =
      extra.length > 0 || Object.keys(json).some((field) => this.#assignedRoles.get(field) === "ignore");
    const isSkipped = isMessage && !isCheckable(line);
    if (time !== undefined && !isSkipped) {
      this.inferredClocks.add(time);
      used.push(time);
    }
    for (const field of Object.keys(json))
      if (!isSkipped && used.includes(field)) this.compared.add(field);
      else this.ignore(field);
    return isSkipped ? null : line;
  }

  /** Records an ignored field. */
  ignore(field: string): void {
    this.ignored.add(this.ignored.size < tuning.logs.maxFieldNames || this.ignored.has(field) ? field : "...");
  }

  #roleOf(field: string, { isState = false }: LineSource): FieldRole | null {
    const assigned = this.#assignedRoles.get(field);
    if (assigned !== undefined) return assigned;
    const reserved = /^[_#]/.test(field) ? "ignore" : (this.#defaults.find((role) => role === field) ?? null);
    if (!this.#variables.includes(field)) return reserved;
    if (reserved === null || isState) return "variable";
    this.clashes.set(field, reserved);
    return reserved;
  }

  #unknownField(field: string, json: Readonly<Record<string, Json>>, { mayIgnore }: LineSource): string | null {
    const isExtra = mayIgnore?.(field) === true;
    if (isExtra && (loggerFields.has(field) || ownKeys.has(field))) return null;
    const names = [...this.#variables, ...this.#defaults.filter((role) => !(role in json))];
    const [stem] = field.trim().split(/[.[']/);
    const suggestion = this.#variables.includes(stem) ? stem : nearest(field, names).at(0);
    if (suggestion === undefined) return isExtra ? null : `has the unknown field '${field}'`;
    return `has the unknown field '${field}' (did you mean '${suggestion}'?)`;
  }
}

function isAction(json: Json): json is LogLine["action"] {
  return json === null || typeof json === "string" || (isList(json) && json.every((name) => typeof name === "string"));
}
