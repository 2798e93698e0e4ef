import { nearest } from "../../base/nearest.ts";
import { isObject } from "../../commands/suite/read-expectations.ts";
import { argumentSchemas, type Tool } from "./tools.ts";

const typeNames = { string: "a string", number: "a number", boolean: "true or false", array: "an array of strings" };

/** Validates the arguments of a call against the tool's schema. Returns a message that names each wrong argument, or
 *  null if there is none. */
export function argumentError(tool: Tool, input: unknown): string | null {
  if (!isObject(input)) return "the arguments must be an object";
  const schemas = argumentSchemas(tool);
  const names = [...schemas.keys()];
  const wrong = Object.entries(input).flatMap(([name, value]) => {
    const type = schemas.get(name)?.type;
    if (type === undefined) {
      const [meant] = nearest(name, names);
      const hint = meant === undefined ? `the arguments are ${names.join(", ")}` : `did you mean '${meant}'?`;
      return [`unknown argument '${name}' (${hint})`];
    }
    const fits =
      type === "array"
        ? Array.isArray(value) && value.every((item) => typeof item === "string")
        : typeof value === type;
    return fits ? [] : [`the argument '${name}' must be ${typeNames[type]}`];
  });
  const missing = tool.needs.filter((name) => !(name in input)).map((name) => `the argument '${name}' is required`);
  return [...wrong, ...missing].join("; ") || null;
}
