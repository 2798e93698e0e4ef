import { nearest } from "../../base/nearest.ts";
import { isList, isObject, type Json } from "./json.ts";
import { type FieldRole, isCheckable, type LogLine, ownKeys, stepRoles } from "./log-line.ts";

/** Ignored fields that are listed by name: a logger may use ids as keys. */
const maxFieldNames = 100;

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
  /** Whether the value is a state of a trace. There, a variable named like a role, such as `clock`, is a variable. */
  readonly isState?: boolean;
}

/** Why a line cannot be read, as a phrase that follows "line 3". */
interface LineProblem {
  readonly problem: string;
}

/** The fields of one line, sorted by role. */
interface ClassifiedFields {
  /** The values of the fields that describe the step. */
  readonly step: Partial<Record<FieldRole, Json>>;
  readonly variables: [name: string, value: Json][];
  /** The names of the fields in `step` and `variables`. */
  readonly used: string[];
  /** The names of the fields that have no role, but are tolerated. */
  readonly unknown: string[];
}

/**
 * Turns the JSON objects of a log into `LogLine`s for trace validation. Each field gets a role: the action, its
 * arguments, the process, the clock, a variable of the spec, or "ignore". The public sets accumulate how the fields of
 * all lines were used, so that the report can tell the user.
 */
export class LineReader {
  /** Fields that were used in at least one line. */
  readonly compared = new Set<string>();
  /** Fields that were ignored in at least one line. "..." stands for all names beyond a limit. */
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

  /**
   * `roles` are the user's assignments, by field. With `needsClock`, a logger's time stamp replaces a missing clock.
   */
  constructor(variables: readonly string[], roles: Readonly<Record<string, FieldRole>> = {}, needsClock = false) {
    this.#variables = variables;
    this.#assignedRoles = new Map(Object.entries(roles));
    this.#defaults = stepRoles.filter((role) => !Object.values(roles).includes(role));
    this.#infersClock = needsClock && this.#defaults.includes("clock");
  }

  /** Reads one line. Returns null for a message of the logger that says nothing about the spec. */
  read(json: Json, source: LineSource): LogLine | null | LineProblem {
    if (!isObject(json)) return { problem: "is not a JSON object" };
    const fields = this.#classify(json, source);
    if ("problem" in fields) return fields;
    const { step, variables, used, unknown } = fields;
    const { action = null, arguments: args = null, process = null } = step;
    if (!isAction(action)) return { problem: "has an 'action' that is not a name" };
    const infersClock = this.#infersClock && step.clock === undefined;
    const timeField = infersClock ? timeFields.find((field) => unknown.includes(field)) : undefined;
    const clock = timeField === undefined ? (step.clock ?? null) : json[timeField];
    const values = Object.fromEntries(variables); // an assignment would lose a variable named __proto__
    const line = { file: source.file, line: source.line, action, arguments: args, process, clock, values };

    // a line that states nothing allows any step, which a logger's "listening on port 80" must not do
    const isMessage =
      unknown.length > 0 || Object.keys(json).some((field) => this.#assignedRoles.get(field) === "ignore");
    const isSkipped = isMessage && !isCheckable(line);
    if (timeField !== undefined && !isSkipped) {
      this.inferredClocks.add(timeField);
      used.push(timeField);
    }
    for (const field of Object.keys(json))
      if (!isSkipped && used.includes(field)) this.compared.add(field);
      else this.ignore(field);
    return isSkipped ? null : line;
  }

  #classify(json: Readonly<Record<string, Json>>, source: LineSource): ClassifiedFields | LineProblem {
    const fields: ClassifiedFields = { step: {}, variables: [], used: [], unknown: [] };
    for (const [field, value] of Object.entries(json)) {
      const role = this.#roleOf(field, source);
      if (role === null) {
        const problem = this.#unknownField(field, json, source);
        if (problem !== null) return { problem };
        fields.unknown.push(field);
      }
      if (role === null || role === "ignore" || value === null) continue;
      if (role in fields.step) return { problem: `has two fields for the ${role}` };
      if (role === "variable") fields.variables.push([field, value]);
      else fields.step[role] = value;
      fields.used.push(field);
    }
    return fields;
  }

  /** Records an ignored field. */
  ignore(field: string): void {
    this.ignored.add(this.ignored.size < maxFieldNames || this.ignored.has(field) ? field : "...");
  }

  /** The user's assignment wins, then a reserved name, then the name of a variable. Null if the field is unknown. */
  #roleOf(field: string, { isState = false }: LineSource): FieldRole | null {
    const assigned = this.#assignedRoles.get(field);
    if (assigned !== undefined) return assigned;
    const reserved = /^[_#]/.test(field) ? "ignore" : (this.#defaults.find((role) => role === field) ?? null);
    if (!this.#variables.includes(field)) return reserved;
    if (reserved === null || isState) return "variable";
    this.clashes.set(field, reserved);
    return reserved;
  }

  /** Returns the problem with a field that has no role, or null to tolerate it. A likely typo is never tolerated. */
  #unknownField(field: string, json: Readonly<Record<string, Json>>, { mayIgnore }: LineSource): string | null {
    const isExtra = mayIgnore?.(field) === true;
    if (isExtra && (loggerFields.has(field) || ownKeys.has(field))) return null;
    const names = [...this.#variables, ...this.#defaults.filter((role) => !(role in json))];
    const [stem] = field.trim().split(/[.[']/); // `x` of `x.f`, `x[1]` or `x'`
    const suggestion = this.#variables.includes(stem) ? stem : nearest(field, names).at(0);
    if (suggestion === undefined) return isExtra ? null : `has the unknown field '${field}'`;
    return `has the unknown field '${field}' (did you mean '${suggestion}'?)`;
  }
}

function isAction(json: Json): json is LogLine["action"] {
  return json === null || typeof json === "string" || (isList(json) && json.every((name) => typeof name === "string"));
}
