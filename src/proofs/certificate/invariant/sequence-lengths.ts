import { call, literal, tupled } from "../../../core/ir/build.ts";
import type { Program } from "../../../core/ir/ir.ts";
import type { Clause, Saying } from "./clause.ts";
import { type Guard, guard, keyOf, type Length } from "../../../../encodings/finite-domains/place.ts";
import { hasOperators } from "../../../frontend/print/vocabulary.ts";

/** The clause with one premise about the length of each sequence, where the first of them stands: `1 \in DOMAIN q`
 *  beside `2 \in DOMAIN q` says nothing more. What the premises say is not said again in conclusions. */
export function withLengths(program: Program, { premises, conclusions }: Clause): Clause {
  const about = ({ of }: Length): readonly Saying[] =>
    premises.filter(({ length }) => length !== null && keyOf(length.of) === keyOf(of));
  const least = ({ length }: Guard): number => length?.least ?? 0;
  const written = <T extends Guard>(g: T): T => ({ ...g, ...byLength(program, g) });
  const merged = premises.flatMap((premise): readonly Saying[] => {
    const all = premise.length === null ? [premise] : about(premise.length);
    const longest = all.reduce((a, b) => (least(b) > least(a) ? b : a));
    return premise === all[0] ? [{ ...written(longest), weight: Math.min(...all.map((p) => p.weight)) }] : [];
  });
  const isKnown = (g: Guard): boolean => g.length !== null && about(g.length).some((p) => least(p) >= least(g));
  return {
    premises: merged,
    conclusions: conclusions.map((c) => ({ ...written(c), guards: c.guards.filter((g) => !isKnown(g)).map(written) })),
  };
}

/** Rewrites `2 \in DOMAIN q` as `Len(q) >= 2`. Returns null for other guards, and if the spec lacks the operators. */
export function byLength(program: Program, { length }: Guard): Omit<Saying, "weight"> | null {
  if (length === null || !hasOperators(program, "Len", "\\geq", "<")) return null;
  const { of, least } = length;
  if (least === 1) return { ...guard(call("#", of, tupled([])), length), negated: call("=", of, tupled([])) };
  const operands = [call("Len", of), literal(least)];
  return { ...guard(call("\\geq", ...operands), length), negated: call("<", ...operands) };
}
