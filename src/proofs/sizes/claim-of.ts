import { counterpartIn, freeSets, listedQuorums } from "../../../encodings/first-order/free-sets.ts";
import { integersAmong, type OpenConstant, setsAmong } from "../../../encodings/first-order/open-constants.ts";
import type { SizePremises } from "../../../encodings/first-order/size-questions.ts";
import type { Program } from "../../core/ir/ir.ts";
import { printValue } from "../../core/value/index.ts";
import type { AnySize, IntegerClaim } from "../../semantics/verdict/verdict.ts";

/** States the claim of a proof for the `open` constants of `program`, with the names that its sets have in `posed`. The
 *  premises may also be about sets that were closed later. `fixedWith` returns the constants that keep their values. */
export function claimOf(
  open: readonly OpenConstant[],
  premises: readonly SizePremises[],
  program: Program,
  posed: Program,
  fixedWith: (changing: readonly OpenConstant[]) => readonly string[],
): AnySize {
  const openSets = setsAmong(open);
  const ofClosed = listedQuorums(program, freeSets(program))
    .filter(({ of }) => !openSets.some(({ definition }) => definition === of.definition))
    .map(({ name }) => name);
  const ofOpen = listedQuorums(program, openSets).map(({ name }) => name);
  const quorums = [...new Set(premises.flatMap((premise) => premise.quorums))].filter(
    (name) => ofOpen.includes(name) || !ofClosed.includes(name),
  );
  const named = new Set(premises.flatMap((premise) => premise.elements));
  const sets = openSets.map((set) => {
    const { name } = counterpartIn(posed, set) ?? set;
    const contains = set.elements.map(printValue).filter((element) => named.has(element));
    const strings = premises.flatMap(({ excluded }) => excluded).filter((one) => one.set === set.definition);
    const excludes = [...new Set(strings.map(({ text }) => printValue(text)))].sort();
    const minSize = Math.max(set.minSize ?? 1, contains.length);
    return { name, minSize, contains, ...(excludes.length > 0 && { excludes }) };
  });
  const integers = openSets.length === open.length ? {} : { integers: integerClaim(open, fixedWith(open)) };
  if (sets.length === 0) return { sets: [], quorums: [], ...integers };
  // by itself, the claim about the sets holds for the configured integers
  const claim = { sets, quorums, fixed: fixedWith(openSets) };
  return sets.every(({ minSize }) => minSize === 1)
    ? { sets: sets.map(({ name }) => name), quorums, claim, ...integers }
    : { sets: [], quorums: [], claim, ...integers };
}

function integerClaim(open: readonly OpenConstant[], fixed: readonly string[]): IntegerClaim {
  const constants = integersAmong(open);
  return {
    values: constants.flatMap(({ kind, name, min }) => (kind === "integer" ? [{ name, min }] : [])),
    sets: constants.flatMap((c) => {
      if (c.kind === "integer") return [];
      const { name, min, contains } = c;
      return [{ name, min, minSize: Math.max(c.minSize, contains.length), contains }];
    }),
    fixed,
  };
}
