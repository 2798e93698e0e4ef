import { noSpan } from "../../../base/span.ts";
import { describePlace, type Diagnostic, sortDiagnostics, type Sources } from "../../../core/diagnostic/index.ts";
import { missingConfigCodes } from "../../../frontend/model/overrides-of.ts";

/** The maximum number of further places that a repeated warning names. */
const maxPlaces = 8;

/** Returns the diagnostics as a person should read them: the errors that follow from a missing configuration become
 *  one, and so do warnings with the same text. JSON keeps them apart. */
export function condenseDiagnostics(diagnostics: readonly Diagnostic[], sources: Sources): readonly Diagnostic[] {
  const sorted = sortDiagnostics(withMissingConfig(diagnostics));
  const keyOf = (one: Diagnostic): string =>
    one.severity === "error" || one.related?.length
      ? String(sorted.indexOf(one))
      : JSON.stringify([one.code, one.message, one.hint]);
  return [...Map.groupBy(sorted, keyOf).values()].map(([first, ...others]) => {
    const places = others.map(({ span }) => describePlace(span, sources)).filter((place) => place !== "");
    if (places.length === 0) return first;
    const more = places.length > maxPlaces ? ` and ${places.length - maxPlaces} more` : "";
    const message = `also at ${places.slice(0, maxPlaces).join(", ")}${more}`;
    return { ...first, related: [{ message, span: noSpan }] };
  });
}

/** Replaces N701, and the errors that it explains, by one error with its hint. */
function withMissingConfig(diagnostics: readonly Diagnostic[]): readonly Diagnostic[] {
  const note = diagnostics.find(({ code }) => code === "N701");
  const errors = sortDiagnostics(diagnostics.filter(({ code }) => missingConfigCodes.has(code)));
  if (note === undefined || errors.length === 0) return diagnostics;
  const constants = errors.flatMap(({ code, message }) => (code === "E390" ? (/'(.+)'/.exec(message)?.[1] ?? []) : []));
  const needs = `${new Intl.ListFormat("en-GB").format(constants)} ${constants.length === 1 ? "needs a value" : "need values"}`;
  const faults = [
    ...errors.filter(({ code }) => code !== "E390").map(({ message }) => message),
    ...(constants.length === 0 ? [] : [needs]),
  ];
  const merged = { ...errors[0], message: `no configuration found: ${faults.join("; ")}`, hint: note.hint };
  // N302 and N303 name the behaviours that would have been checked
  const isReplaced = ({ code }: Diagnostic): boolean =>
    missingConfigCodes.has(code) || ["N701", "N302", "N303"].includes(code);
  return [merged, ...diagnostics.filter((one) => !isReplaced(one))];
}
