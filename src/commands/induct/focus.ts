// The user's choice of the failure that `induct` shows and advises on. It has no effect on the verdict, unless
// `selectObligations` restricts the run to it.
import { noSpan } from "../../base/span.ts";
import type { Diagnostic } from "../../core/diagnostic/index.ts";
import type { Program } from "../../core/ir/ir.ts";
import type { Model } from "../../frontend/model/index.ts";
import { evaluable, type Obligation, type Question, statusOf } from "../../proofs/induction/obligation.ts";
import { asOperand } from "../../semantics/problem/as-operand.ts";
import type { Induction } from "../answer/index.ts";
import { runDiagnostic } from "../task/catalogue.ts";
import type { Options } from "../task/options.ts";
import { conjunctNames } from "./conjunct-names.ts";

export type Focus = Pick<Options, "focus" | "focusAction">;

/** The program of the induction, and the names of the root module. */
type Spec = { readonly program: Program } & Pick<Model, "lowered">;

/** W767 names so many lemmas or actions. */
const maxChoices = 8;

export const actionOf = ({ kind, action }: Question): string | undefined =>
  kind === "initiation" ? "Init" : (action ?? undefined);

/** Returns the name that the rows show: `Next` for "Next can be evaluated". */
export const lemmaOf = ({ conjunct: { name } }: Question): string =>
  name.endsWith(evaluable("")) ? name.slice(0, -evaluable("").length) : name;

const withoutSpaces = (text: string): string => text.replaceAll(/\s+/g, "");

/** Returns a test for the obligations in the focus; null without one. A definition stands for all its conjuncts. */
export function inFocus({ program, lowered }: Spec, { focus, focusAction }: Focus): ((o: Question) => boolean) | null {
  if (focus === undefined && focusAction === undefined) return null;
  // an overridden name stands for its replacement
  const partsOf = (name: string): readonly string[] => conjunctNames(program, lowered?.find(name)?.name ?? name) ?? [];
  const names = focus === undefined ? [] : [focus, ...partsOf(focus)].map(withoutSpaces);
  const isOfLemma = (o: Question): boolean => {
    const own = withoutSpaces(lemmaOf(o));
    return focus === undefined || names.includes(own) || own.startsWith(`${withoutSpaces(asOperand(focus))}.`);
  };
  return (o) => isOfLemma(o) && (focusAction === undefined || actionOf(o) === focusAction);
}

/** Returns W767 if some obligation fails, but none in the focus had when the failure to show was chosen. */
export function focusWarnings(spec: Spec, given: Focus, { obligations, first }: Induction): readonly Diagnostic[] {
  const matching = (focus: Focus): readonly Obligation[] => obligations.filter(inFocus(spec, focus) ?? (() => true));
  if (first === undefined || first.focused !== undefined || inFocus(spec, given) === null) return [];
  const { focus: lemma, focusAction: action } = given;
  const failedOfLemma =
    lemma === undefined ? [] : matching({ focus: lemma }).filter(({ answer }) => answer === "fails");
  const failed = obligations.filter(({ answer }) => answer === "fails");
  const choices =
    lemma === undefined || failedOfLemma.length > 0
      ? (lemma === undefined ? failed : failedOfLemma).flatMap((o) => actionOf(o) ?? [])
      : failed.map(lemmaOf);
  const fault = (): string => {
    if (matching({ focus: lemma }).length === 0) return "names no conjunct of the candidate or of a safety property";
    if (matching(given).length === 0) return "names no action of an obligation";
    return matching(given).every((o) => statusOf(o) === "proved") ? "does not fail" : "has no known counterexample";
  };
  const focus = [lemma, action].flatMap((name) => (name === undefined ? [] : `'${name}'`)).join(" under ");
  const others = [...new Set(choices)].slice(0, maxChoices).join(", ");
  return [runDiagnostic("W767", { focus, fault: fault(), others }, noSpan)];
}

/** Returns the focus on the failure after the one that is shown, in a cycle; null if there is no other. */
export function nextFocus({ obligations, first }: Induction): Focus | null {
  const failed = obligations.filter(({ answer }) => answer === "fails");
  if (first === undefined || failed.length < 2) return null;
  const showsTarget = first.focused !== undefined || first.refuted.length === 0;
  const shown = showsTarget ? obligations[first.target] : failed.find((o) => first.refuted.includes(o.conjunct.name));
  const focusOn = (o: Obligation): Focus => ({ focus: lemmaOf(o), focusAction: actionOf(o) });
  const isShown = (o: Obligation): boolean =>
    shown !== undefined && lemmaOf(o) === lemmaOf(shown) && actionOf(o) === actionOf(shown);
  const next = [...failed.slice(failed.findIndex(isShown) + 1), ...failed].find((o) => !isShown(o));
  return next === undefined ? null : focusOn(next);
}
