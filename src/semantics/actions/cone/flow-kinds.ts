// Tests that hold for every value of a `Flow`. All are false for `anyValue`.
import { modelType, modelValue } from "../../../core/value/construct.ts";
import {
  anyValue,
  type Atom,
  type Flow,
  isModelValue,
  keysOf,
  noValue,
  valuesOf,
} from "../../../frontend/value-flow/flow.ts";

/** Whether all values are scalars that pass the test. */
export const hasOnlyAtoms = (flow: Flow, test: (atom: Atom) => boolean): boolean =>
  flow !== anyValue && flow.element === null && !mayBeFunction(flow) && flow.atoms.values().every(test);

export const isInteger = (flow: Flow): boolean => hasOnlyAtoms(flow, (atom) => atom === "#");
export const isBoolean = (flow: Flow): boolean => hasOnlyAtoms(flow, (atom) => atom === "?");
export const isSet = (flow: Flow): boolean => flow !== anyValue && flow.atoms.size === 0 && !mayBeFunction(flow);

const mayBeFunction = ({ records, mapping }: Flow): boolean => records.size > 0 || mapping !== null;

/** Whether no comparison of two of its values is an error. An untyped model value is comparable with everything. */
export function isComparable(flow: Flow): boolean {
  if (flow === anyValue) return false;
  const { atoms, element, records, mapping } = flow;
  const kinds = new Set<string>(atoms.values().flatMap(kindsOf));
  if (element !== null) kinds.add("set");
  if (mayBeFunction(flow)) kinds.add("function");
  if (kinds.size > 1) return false;
  if (!mayBeFunction(flow)) return element === null || isComparable(element);
  // records with different fields differ before their values are compared
  const hasOnlyRecords = mapping === null || mapping.key === noValue;
  const values = hasOnlyRecords ? records.values().flatMap((fields) => fields.values()) : [valuesOf(flow)];
  return isComparable(keysOf(flow)) && values.every(isComparable);
}

function kindsOf(atom: Atom): readonly string[] {
  if (!isModelValue(atom)) return [atom[0]];
  const type = modelType(modelValue(atom.slice(1)));
  return type === null ? [] : [`model ${type}`];
}
