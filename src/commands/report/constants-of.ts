import { printValue } from "../../core/value/index.ts";
import type { Model } from "../../frontend/model/index.ts";
import type { Details } from "../answer/index.ts";

/** Lists the constants. Those that are model values share a line, and a swept one has all its values. */
export function constantsOf({ config, request }: Model, sweep: Details["sweep"] = []): readonly string[] {
  const swept = [...new Set(sweep.flatMap(({ constants }) => constants))];
  const nameIn = (entry: string): string => /^[\w!]*/.exec(entry)?.[0] ?? "";
  const entries = [
    ...(config?.constants ?? []).map(({ name, arguments: given, value }) => {
      const applied = given === null ? "" : `(${given.map(printValue).join(", ")})`;
      return `${name.text}${applied} = ${printValue(value)}`;
    }),
    ...(config?.replacements ?? []).map(({ name, target }) => `${name.text} <- ${target.text}`),
  ].filter((entry) => !swept.some((other) => nameIn(other) === nameIn(entry)));
  const isModelValue = (entry: string): boolean => entry === `${nameIn(entry)} = ${nameIn(entry)}`;
  const modelValues = entries.filter(isModelValue).map(nameIn);
  return [
    ...[...new Set(swept.map(nameIn))].map((name) => swept.filter((entry) => nameIn(entry) === name).join(" or ")),
    ...entries.filter((entry) => !isModelValue(entry)),
    ...(modelValues.length === 0 ? [] : [`model values: ${modelValues.join(", ")}`]),
    ...(request.constantInit === undefined ? [] : [`others: any that satisfy ${request.constantInit}`]),
  ];
}
