// Puts a `Flow`, the set of values that an expression can have, into words for a warning. Its scalars are encoded as
// atoms: `"text` is a string, `@name` a model value, `#` any integer and `?` any Boolean.
import { printValue } from "../../core/value/print.ts";
import { anyValue, type Atom, type Fields, type Flow, isString, noValue } from "./flow.ts";

const maxListed = 8;
const maxListedInComponent = 3;

/** Describes the values of a flow, as in `"idle", "busy" or an integer`. Those in `first` are always listed. */
export function describeFlow(flow: Flow, first: readonly Atom[] = []): string {
  const atoms = [...new Set([...first, ...[...flow.atoms].sort()])].map(describeAtom);
  const all = [...atoms, ...composites(flow, describeRecord)];
  const listed =
    all.length > maxListed ? [...all.slice(0, maxListed - 1), `${all.length - maxListed + 1} others`] : all;
  return listed.length < 2 ? listed.join("") : `${listed.slice(0, -1).join(", ")} or ${listed.at(-1)}`;
}

function describeAtom(atom: Atom): string {
  if (atom === "#") return "an integer";
  if (atom === "?") return "a Boolean";
  return isString(atom) ? printValue(atom.slice(1)) : atom.slice(1);
}

/** Describes the records, tuples, functions and sets of a flow; `record` describes each record or tuple. */
function composites(flow: Flow, record: (fields: Fields) => string): readonly string[] {
  return [
    ...[...flow.records.values()].map(record).sort(),
    ...(flow.mapping === null ? [] : ["a function"]),
    ...(flow.element === null ? [] : ["a set"]),
  ];
}

const isRecord = (fields: Fields): boolean => [...fields.keys()].some(isString);

function describeRecord(fields: Fields): string {
  if (!isRecord(fields)) return `a tuple <<${[...fields.values()].map(describePart).join(", ")}>>`;
  const entries = [...fields].map(([name, part]) => `${name.slice(1)}: ${describePart(part)}`);
  return `a record [${entries.sort().join(", ")}]`;
}

/** A short form for a component, such as `n1|n2`. */
function describePart(flow: Flow): string {
  if (flow === anyValue || flow === noValue) return "_";
  const nested = composites(flow, (fields) => (isRecord(fields) ? "a record" : "a tuple"));
  const all = [...new Set([...[...flow.atoms].sort().map(describeAtom), ...nested])];
  const listed = all.length > maxListedInComponent ? [...all.slice(0, maxListedInComponent), "..."] : all;
  return listed.map((text) => text.replace(/^an? /, "")).join("|");
}
