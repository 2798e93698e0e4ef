// Joins the parts of one question that must all pass: jobs, the models of a sweep, both texts of a PlusCal file.
import { type Basis, type Coverage, obligationsIn, reachOf, scopeOf, strongest } from "./coverage.ts";
import { type Evidence, refutedIn } from "./evidence.ts";
import { isSame, type ObligationId } from "./obligation.ts";
import { factsIn } from "./fact.ts";

/**
 * Returns each obligation's weakest coverage among the parts that were asked for it, with the violations, omissions
 * and facts of all. Precondition: those parts together have all behaviours. A part without an answer must be listed too.
 */
export function coveredByAll(
  parts: readonly Evidence<unknown>[],
): Pick<Evidence, "covered" | "refuted" | "omissions" | "facts"> {
  const weakest = (id: ObligationId): readonly Coverage[] => {
    const responsible = parts.filter(
      ({ asked }) => id.kind === "evaluation" || (asked ?? [id]).some((one) => isSame(one, id)),
    );
    const each = responsible.flatMap(({ covered }) => strongest(covered, id) ?? []);
    return each.length === 0 || each.length < responsible.length ? [] : [{ ...meet(each), obligations: [id] }];
  };
  return {
    covered: obligationsIn(parts.flatMap(({ covered }) => covered)).flatMap(weakest),
    refuted: parts.flatMap(refutedIn),
    omissions: parts.flatMap(({ omissions }) => omissions),
    facts: factsIn(...parts),
  };
}

const weakestFirst: readonly Coverage["extent"][] = ["stopped", "exit", "bound", "all"];

function meet(each: readonly Coverage[]): Omit<Coverage, "obligations"> {
  const extent = weakestFirst[Math.min(...each.map((coverage) => weakestFirst.indexOf(coverage.extent)))];
  const isComplete = extent === "all";
  return {
    extent,
    depth: isComplete ? Math.max(...each.map(({ depth }) => depth)) : Math.min(...each.map(reachOf)),
    basis: isComplete ? jointBasis(each.map(({ basis }) => basis)) : { kind: "search" },
    ...scopeOf(each),
    ...(!isComplete && each.every((one) => one.extent === "all" || one.isExhausted) ? { isExhausted: true } : {}),
    ...(each.some(({ hasGaps }) => hasGaps) ? { hasGaps: true } : {}),
    ...(each.some(({ isDepthFirst }) => isDepthFirst) ? { isDepthFirst: true } : {}),
  };
}

/** Certificates are joined if every part has one, or if one rests on something that no other basis can state. */
function jointBasis(bases: readonly Basis[]): Basis {
  const proofs = bases.filter((basis) => basis.kind === "certificate");
  const restsOn = proofs.find((proof) => proof.restsOn !== undefined)?.restsOn;
  if (proofs.length < bases.length && restsOn === undefined)
    return {
      kind: (["diagram", "search"] as const).find((one) => bases.some(({ kind }) => kind === one)) ?? "fixpoint",
    };
  return {
    kind: "certificate",
    invariant: proofs.map(({ invariant }) => invariant).join("\n"),
    properties: proofs.flatMap(({ properties }) => properties),
    ...(restsOn === undefined ? {} : { restsOn }),
  };
}
