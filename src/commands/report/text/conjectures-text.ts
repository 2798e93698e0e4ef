import { formatCount } from "../../../base/format-count.ts";
import type { Question } from "../../../proofs/induction/obligation.ts";
import type { Checked, Induction, Suggestions } from "../../answer/answer.ts";
import { falseLemmas } from "../../answer/lemma-test.ts";
import { isProperty } from "../../../proofs/induction/is-property.ts";

type Conjecture = Suggestions["lemmas"][number];

/** How a language writes comments and definitions. */
interface Syntax {
  readonly comment: string;
  readonly define: (name: string, body: string) => string;
}

/** Returns the syntax of the spec's language. */
export const syntaxOf = ({ model }: Checked): Syntax =>
  model.quint === undefined
    ? { comment: "\\*", define: (name, body) => `${name} == ${body}` }
    : { comment: "//", define: (name, body) => `val ${name} = ${body}` };

/** Shows the lemmas that `induct` conjectures, as definitions that can be pasted. A comment says what the solver knows
 *  about a lemma; consecutive lemmas with the same comment share it. */
export function conjectureLines({ suggestions, obligations, first }: Induction, syntax: Syntax): readonly string[] {
  const target = obligations[first?.target ?? -1];
  if (suggestions === undefined || target === undefined) return [];
  const { sampledStates, lemmas, isCutShort, isUnranked, isForSmallStates } = suggestions;
  if (lemmas.length === 0 && isCutShort) return ["", "The search for conjectures ran out of work before it found one."];
  // a false lemma explains the failure
  if (lemmas.length === 0) return first?.refuted.length === 0 ? ["", "No conjecture was found."] : [];
  const claim = `${claimOf(target)}${isForSmallStates === true ? " in small states" : ""}`;
  const together = lemmas.filter(({ suffices }) => suffices === "together").length;
  const comments = lemmas.map(({ suffices, excludes }) => {
    if (suffices === "alone") return `sufficient: with it, ${claim}`;
    if (suffices === "together") return `sufficient together: with these ${together}, ${claim}`;
    const isOwn = excludes.some(
      ({ conjunct, action }) => conjunct === target.conjunct.name && action === target.action,
    );
    const which = isOwn ? "the counterexample" : "other counterexamples";
    return `excludes ${which} for ${target.conjunct.name}${target.action === null ? "" : ` under ${target.action}`}`;
  });
  const states = `${formatCount(sampledStates)} sampled reachable ${sampledStates === 1 ? "state" : "states"}`;
  const hasSufficient = lemmas.some(({ suffices }) => suffices !== undefined);
  const ranking = isUnranked
    ? "The ranking ran out of work, so the first conjecture need not be the best."
    : "The solver has found none of them sufficient.";
  return [
    "",
    `Conjectures, true in ${states} but not proved. ${together > 0 ? "Add them to the spec, and their names" : "Add one to the spec, and its name"} to --inv:`,
    ...lemmas.flatMap((lemma, i) => [
      ...(comments[i] === comments[i - 1] ? [] : ["", `${syntax.comment} ${comments[i]}`]),
      `${textOf(lemma, syntax)}${lemma.action === undefined || together === 0 ? "" : `  ${syntax.comment} from ${lemma.action}`}`,
    ]),
    ...(hasSufficient ? [] : ["", ranking]),
    ...(isCutShort ? ["The search for further conjectures ran out of work."] : []),
  ];
}

/** Returns the line of the closing that repeats the first conjecture. A false lemma has to be corrected first. */
export function firstConjectureLines({ suggestions, lemmaTests }: Induction, syntax: Syntax): readonly string[] {
  const first = suggestions?.lemmas.at(0);
  if (first === undefined || falseLemmas(lemmaTests).length > 0) return [];
  const text = textOf(first, syntax);
  return [`  First conjecture: ${text.length > maxRepeated ? `${first.name}, above` : text}`];
}

/** The length of a conjecture that the closing repeats in full. */
const maxRepeated = 300;

const textOf = ({ name, text, isDefined }: Conjecture, { comment, define }: Syntax): string =>
  isDefined === true ? `${text}  ${comment} already in the spec` : define(name, text);

function claimOf({ kind, conjunct, action }: Question): string {
  const { name } = conjunct;
  if (kind === "consecution") return `${action ?? "Next"} ${isProperty(conjunct) ? "satisfies" : "preserves"} ${name}`;
  return name.endsWith(" can be evaluated") ? name : `the candidate implies ${name}`;
}
