import type { ModuleNode, OperatorDefinition } from "../syntax/tree.ts";
import { isPlaceholder } from "./java-overrides.ts";

const byModule = (table: Readonly<Record<string, string>>): ReadonlyMap<string, readonly string[]> =>
  new Map(Object.entries(table).map(([module, names]) => [module, names.split(" ")]));

/** Operators that TLC or Apalache recognise by module and name, and whose published definitions have another
 *  meaning. */
const alwaysOverridden = byModule({
  Apalache: "Gen Guess",
  CBOR: "CBORDeserialize CBORSerialize FromCBOR ToCBOR",
  CSV: "CSVRead CSVRecords CSVWrite CSVWriteRecord",
  GraphViz: "DotDiGraph",
  IOUtils:
    "Deserialize IODeserialize IOEnv IOEnvExec IOEnvExecTemplate IOExec IOExecTemplate IOSerialize Serialize atoi",
  Json: "JsonDeserialize JsonSerialize ToJson ToJsonArray ToJsonObject ndJsonDeserialize ndJsonSerialize",
  SVG: "NodeOfRingNetwork NodesOfDirectedMultiGraph PointOnLine SVGElemToString",
  Statistics: "ChiSquare",
  TLCExt: "AssertError CounterExample TLCEvalDefinition TLCFP TLCModelValue ToTrace Trace",
  VectorClocks: "CausalOrder",
});

/** Operators that they also recognise, but whose published definitions are faithful. */
const overriddenIfPlaceholder = byModule({
  Apalache: ":= ApaFoldSeqLeft ApaFoldSet MkSeq Repeat SetAsFun",
  BagsExt: "FoldBag",
  Bitwise: "Not shiftR",
  Combinatorics: "choose",
  FiniteSetsExt: "FoldSet Quantify kSubset",
  Folds: "MapThenFoldSet",
  Functions: "AntiFunction FoldFunction FoldFunctionOnSet IsInjective",
  Graphs: "AreConnectedIn IsStronglyConnected SimplePath",
  SequencesExt:
    "AllSubSeqs Contains FoldLeft FoldLeftDomain FoldRight FoldRightDomain FoldSeq IsPrefix LongestCommonPrefix " +
    "RemoveFirst RemoveFirstMatch SelectInSeq SelectInSubSeq SelectLastInSeq SelectLastInSubSeq SetToSeq SetToSeqs Suffixes",
  UndirectedGraphs: "AreConnectedIn ConnectedComponents SimplePath",
  Variants: "Variant VariantFilter VariantGetOrElse VariantGetUnsafe VariantTag",
});

/**
 * Projects often have their own copy of a library module such as Json, in which some bodies only stand in for code of
 * TLC or Apalache. Returns those definitions. Any other definition of the copy is trusted to agree with those tools.
 */
export function overriddenOperators({ name, span, units }: ModuleNode): readonly OperatorDefinition[] {
  if (span.file.startsWith("<")) return []; // our own built-in copy
  const always = alwaysOverridden.get(name.text) ?? [];
  const ifPlaceholder = overriddenIfPlaceholder.get(name.text) ?? [];
  const isOverridden = (operator: OperatorDefinition): boolean =>
    always.includes(operator.name.text) || (ifPlaceholder.includes(operator.name.text) && isPlaceholder(operator));
  return units.filter((unit) => unit.kind === "operator").filter(isOverridden);
}
