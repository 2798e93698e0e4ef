import * as fc from "fast-check";
import { expect, test } from "vitest";
import { ByteReader, ByteWriter } from "../../../src/engines/bfs/store/byte-writer.ts";
import { FingerprintSet } from "../../../src/engines/bfs/store/fingerprint-set.ts";
import { Predecessors, writeLink } from "../../../src/engines/bfs/store/predecessors.ts";
import { SharedSearch } from "../../../src/engines/shared/states/shared-search.ts";
import { type Batch, BatchReader, BatchWriter } from "../../../src/engines/bfs/store/state-batches.ts";
import { StateCodec } from "../../../src/engines/bfs/store/state-codec.ts";
import {
  makeFunction,
  makeInteger,
  makeRecord,
  makeSet,
  makeTuple,
  modelValue,
  type Value,
} from "../../../src/core/value/index.ts";

const values: fc.Arbitrary<Value> = fc.letrec<{ value: Value }>((tie) => ({
  value: fc.oneof(
    { maxDepth: 3 },
    fc.oneof(
      fc.boolean(),
      fc.integer({ min: -70, max: 70 }),
      fc.maxSafeInteger(),
      fc.bigInt().map((n) => makeInteger(n)),
      fc.string({ unit: "binary", maxLength: 5 }),
      fc.constantFrom("m1", "m2", "T_a").map((name) => modelValue(name)),
    ),
    fc.array(tie("value"), { maxLength: 4 }).map((list) => makeSet(list)),
    fc.array(tie("value"), { maxLength: 4 }).map((list) => makeTuple(list)),
    fc.dictionary(fc.constantFrom("a", "b", "c"), tie("value")).map((fields) => makeRecord(Object.entries(fields))),
    fc.array(fc.tuple(tie("value"), tie("value")), { maxLength: 4 }).map((pairs) => makeFunction(pairs)),
  ),
})).value;

const variables = 3;
const states = fc.array(fc.array(values, { minLength: variables, maxLength: variables }), { maxLength: 40 });

/** The numbers and the values of the states in batches. */
function readAll(batches: readonly Batch[], codec: StateCodec, width: number): readonly (readonly [number, Value[]])[] {
  const reader = new BatchReader();
  return batches.flatMap((batch) => {
    reader.open(batch);
    return Array.from({ length: batch.count }, (): [number, Value[]] => {
      reader.next();
      const state: Value[] = Array.from({ length: width }, () => false);
      codec.readState(reader.bytes, reader.at, state);
      return [reader.state, state];
    });
  });
}

test("a state that was written reads the same, in the thread that wrote it and in another", async () => {
  await fc.assert(
    fc.property(states, (list) => {
      const writing = new StateCodec(0, 2);
      const reading = new StateCodec(1, 2);
      const writer = new BatchWriter(writing);
      list.forEach((state, i) => writer.add(i, state));
      const batches = writer.take();
      reading.learn(0, writing.news());
      for (const codec of [writing, reading])
        expect(readAll(batches, codec, variables)).toEqual(list.map((state, i) => [i, state]));
    }),
    { numRuns: 150, seed: 3 },
  );
});

test("more different values than a dictionary takes at first", () => {
  const codec = new StateCodec(0, 1);
  const read: Value[] = [false];
  for (let i = 0; i < 20_000; i++) {
    const writer = new ByteWriter();
    const state = [makeTuple([i, makeSet([modelValue(`m${i % 7000}`)])])];
    codec.writeState(state, writer);
    codec.readState(writer.bytes, 0, read);
    expect(read).toEqual(state);
  }
  expect(codec.dictionarySize).toBeLessThan(16_000);
});

test("large states get a page of their own", () => {
  const codec = new StateCodec(0, 1);
  const writer = new BatchWriter(codec);
  for (let i = 0; i < 9_000; i++) writer.add(i, [makeTuple([i])]); // fills the dictionary
  writer.take();
  const large = makeTuple(Array.from({ length: 400_000 }, (_, i) => i));
  writer.add(1, [large]);
  writer.add(2, [large]);
  expect(readAll(writer.take(), codec, 1)).toEqual([
    [1, [large]],
    [2, [large]],
  ]);
});

test.each([false, true])("a set of fingerprints keeps what it has when it grows (numbers: %s)", (isNumbered) => {
  const set = new FingerprintSet(isNumbered);
  const prints = Array.from({ length: 6_000 }, (_, i) => [Math.imul(i, 0x9e3779b1) | 0, i % 3 === 0 ? 0 : i]);
  prints.forEach(([low, high], i) => {
    expect([set.insert(low, high, i), set.insert(low, high, 5_000)]).toEqual([i, isNumbered ? i : -1]);
    if (set.isFull) expect(set.grow()).toBe(true);
  });
  expect(prints.map(([low, high]) => set.insert(low, high, 5_000))).toEqual(
    prints.map((_, i) => (isNumbered ? i : -1)),
  );
  expect(set.insert(17, 18, 7_000)).toBe(7_000);
  expect(set.bytes / prints.length).toBeLessThan(isNumbered ? 36 : 24);
});

test("fingerprints that differ in one word only are different", () => {
  const set = new FingerprintSet();
  for (let i = 1; i <= 200; i++) expect([set.insert(5, i, 0), set.insert(i + 5, 1, 0)]).toEqual([0, 0]);
});

test("links lead back to the first state", () => {
  const links = new Predecessors();
  const writer = new ByteWriter();
  for (let i = 0; i < 100_000; i++) writeLink(writer, i * 7, 1, Math.max(-1, i - 40_000));
  links.append(writer.take());
  expect(links.size).toBe(100_000);
  expect(links.pathTo(99_999)).toEqual([19_999 * 7, 59_999 * 7, 99_999 * 7]);
});

test("positions and counts go beyond 32 bits", () => {
  const positions = [2 ** 31, 2 ** 32 + 5, 2 ** 48 - 1];
  const writer = new ByteWriter();
  for (const position of positions) writer.position(position);
  const reader = new ByteReader(writer.take(), 0);
  expect(positions.map(() => reader.position())).toEqual(positions);
  const shared = new SharedSearch(2);
  shared.restore(2 ** 40, 2 ** 33, 0);
  shared.countDistinct(1);
  expect(shared.distinct).toBe(2 ** 33 + 1);
});

test.each([false, true])("a large set adds shards instead of lengthening an array (numbers: %s)", (isNumbered) => {
  const set = new FingerprintSet(isNumbered);
  const insert = (i: number, number: number): number => set.insert(i + 1, Math.imul(i, 0x9e3779b1), number);
  const numbers = Array.from({ length: 2_000 }, (_, i) => insert(i, i));
  while (set.memory.shards.length < 4) set.grow();
  expect(set.memory.slots).toBe(2 ** 18);
  expect(numbers.map((i) => insert(i, -2))).toEqual(numbers.map((i) => (isNumbered ? i : -1)));
});

test("counts of all threads are seen by all threads", () => {
  const first = new SharedSearch(2);
  const second = new SharedSearch(2, first.memory);
  first.countGenerated(0);
  second.countGenerated(1);
  second.countExpanded(1);
  first.countDistinct(0);
  second.countDistinct(1);
  expect([first.distinct, first.generated, second.expanded]).toEqual([2, 2, 1]);
  first.beginLevel(0);
  expect([first.claim(), second.claim(), first.claim()]).toEqual([0, 1, 2]);
  let ran = false;
  first.alone(() => {
    ran = second.roomWanted;
  });
  expect([ran, second.roomWanted]).toEqual([true, false]);
});
