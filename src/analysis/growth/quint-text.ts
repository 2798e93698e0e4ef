import type { QuintSpec } from "../../core/trace/quint-notation.ts";
import type { Type } from "../../core/trace/type.ts";
import type { MeasureText } from "./measure-text.ts";
import { type Measure, stepsTo } from "./measures.ts";

/** Adds Quint's notation to the text of a measure of `variable`. There is no bound if the main module does not see the
 *  variable, or for a part of a variant, or for all parts of a tuple. */
export function inQuint(
  quint: QuintSpec,
  variable: string,
  { location, kind }: Measure,
  text: MeasureText,
): MeasureText {
  const unwritable = { ...text, boundPrefix: null };
  let term = visibleName(quint, variable);
  if (term === undefined || text.boundPrefix === null) return unwritable;
  let type: Type | undefined = quint.types.get(variable);
  const quantifiers: string[] = [];
  const ranges: string[] = [];
  for (const { selector } of stepsTo(location)) {
    const name = `${selector === "entry" ? "i" : "e"}_${quantifiers.length + 1}`;
    const quantify = (set: string): void => {
      quantifiers.push(`${set}.forall(${name} => `);
      if (selector !== "entry") ranges.push(`${name} in ${set}`);
    };
    if (typeof selector === "number") {
      [term, type] = [`${term}._${selector}`, type?.kind === "tuple" ? type.elements[selector - 1] : undefined];
    } else if (selector.startsWith(".")) {
      [term, type] = [term + selector, type?.kind === "record" ? type.fields.get(selector.slice(1)) : undefined];
    } else if (type?.kind === "function") {
      quantify(`${term}.keys()`);
      [term, type] = selector === "key" ? [name, type.key] : [`${term}.get(${name})`, type.value];
    } else if (type?.kind === "Seq") {
      quantify(`${term}.indices()`);
      [term, type] = [`${term}[${name}]`, type.element];
    } else if (type?.kind === "Set") {
      quantify(term);
      [term, type] = [name, type.element];
    } else return unwritable;
  }
  if (type === undefined) return unwritable;
  const amount = term + (sizeOperators[type.kind] ?? "");
  return {
    ...text,
    expression: amount + (ranges.length === 0 ? "" : ` for ${ranges.join(", ")}`),
    quintBound: {
      before: `${quantifiers.join("")}${kind === "negative" ? "0 - " : ""}${amount} <=`,
      after: ")".repeat(quantifiers.length),
    },
  };
}

const sizeOperators: Partial<Record<Type["kind"], string>> = {
  Seq: ".length()",
  Set: ".size()",
  function: ".keys().size()",
};

/** Returns the name that the main module has for a variable: a suffix of its full name, and of no other. */
function visibleName({ names, visibleVariables = [] }: QuintSpec, variable: string): string | undefined {
  return visibleVariables.find((visible) => {
    const meant = [...names].filter(([, full]) => `::${full}`.endsWith(`::${visible}`));
    return visible === names.get(variable) || (meant.length === 1 && meant[0][0] === variable);
  });
}
