// Sets and domains whose elements no terms identify, such as messages that carry sequences.
//
// NOTE(families): such a set is the image of some values of an uninterpreted sort, its indices. Every real set has a
// model with one index for each element. In that model, two keys of a bag are equal exactly if their indices are, and
// a function of the index gives their number of copies. The query does not say that the indices are unique: that would
// need a quantifier over pairs, and its extra models can only lose proofs.
import { all, type Formula, no } from "./formula.ts";
import { keyIndexIn, withKeyIndex } from "./key-index.ts";
import { each, type Lifted, type LiftedFunction, type LiftedSet, same, test } from "./lifted.ts";
import { setFromTests } from "./sets.ts";
import type { Vocabulary } from "./sorts.ts";

/** The symbols of a family. Each takes the arguments on which the family depends, and then an index. */
interface Indexed {
  isUsed(args: readonly Formula[]): Formula;
  element(args: readonly Formula[]): Lifted;
}

function indexed(type: LiftedSet, parameters: readonly string[], vocabulary: Vocabulary): Indexed {
  const sorts = [...parameters, vocabulary.indexSort()];
  const element = type.arbitrary(sorts);
  return { element, isUsed: vocabulary.auxiliaries.subset(sorts, (args) => type.has(element(args))) };
}

function elementsOf(
  type: LiftedSet,
  isUsed: (index: Formula) => Formula,
  element: (index: Formula) => Lifted,
  vocabulary: Vocabulary,
): LiftedSet {
  const sort = vocabulary.indexSort();
  const passesAt =
    (check: (value: Lifted) => Formula) =>
    (index: Formula): Formula =>
      all([isUsed(index), check(element(index))]);
  const some: LiftedSet["some"] = (check) => vocabulary.exists(sort, passesAt(check));
  return setFromTests({
    some,
    has: (value) => test(value, (v) => (type.has(v) === no ? no : some((x) => same(x, v)))),
    pick(check) {
      const index = vocabulary.declare([], sort)([]);
      return passesAt(check)(index);
    },
    choose: (check, { witness }) => element(witness(sort, passesAt(check))),
  });
}

/** Returns an arbitrary subset of `type` that depends on arguments of the sorts `parameters`. */
export function family(
  type: LiftedSet,
  parameters: readonly string[],
  vocabulary: Vocabulary,
): (args: readonly Formula[]) => LiftedSet {
  const { isUsed, element } = indexed(type, parameters, vocabulary);
  return (args) =>
    elementsOf(
      type,
      (index) => isUsed([...args, index]),
      (index) => element([...args, index]),
      vocabulary,
    );
}

/** Returns an arbitrary function from a subset of `keys`, like `family`. Its values may lie outside `range`. */
export function functionOnFamily(
  keys: LiftedSet,
  range: LiftedSet,
  parameters: readonly string[],
  vocabulary: Vocabulary,
): (args: readonly Formula[]) => LiftedFunction {
  const sort = vocabulary.indexSort();
  const symbols = indexed(keys, parameters, vocabulary);
  const valueAt = range.arbitrary([...parameters, sort]);
  const isFinite = keys.isFinite === true || vocabulary.choosesFiniteSets;
  return (args) => {
    const isUsed = (index: Formula): Formula => symbols.isUsed([...args, index]);
    const name = isUsed("index");
    const keyAt = (index: Formula): Lifted =>
      each(symbols.element([...args, index]), (key) => withKeyIndex(key, { domain: name, index }));
    const elements = elementsOf(keys, isUsed, keyAt, vocabulary);
    const has: LiftedSet["has"] = (value) =>
      test(value, (key) => {
        const index = keyIndexIn(name, key);
        return index === undefined ? elements.has(key) : isUsed(index);
      });
    const lookUp = (key: Lifted): Formula =>
      vocabulary.auxiliaries.choice(
        (index) => all([isUsed(index), same(keyAt(index), key)]),
        (check) => vocabulary.exists(sort, check),
        sort,
      );
    return {
      kind: "function",
      keys: null,
      domain: { ...elements, has, isFinite },
      at: (value) => each(value, (key) => valueAt([...args, keyIndexIn(name, key) ?? lookUp(key)])),
    };
  };
}
