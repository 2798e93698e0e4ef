// The playground's storage, with several tabs, and with browsers whose storage is full or forbidden.
import { expect, test } from "vitest";
import { type KeyValueStorage, ProjectStore } from "../../../src/apps/web/playground/project-store.ts";
import { type Project, projectOf } from "../../../src/apps/web/playground/state.ts";

/** A storage that takes texts of up to `maxLength` characters. */
function storageOf(items = new Map<string, string>(), maxLength = Infinity): KeyValueStorage {
  return {
    get length() {
      return items.size;
    },
    key: (index) => [...items.keys()][index] ?? null,
    getItem: (key) => items.get(key) ?? null,
    setItem: (key, text) => {
      if (text.length > maxLength) throw new Error("QuotaExceededError");
      items.set(key, text);
    },
    removeItem: (key) => void items.delete(key),
  };
}

let count = 0;
const clock = { newId: () => `id${++count}`, now: () => ++count };
const tabOf = (local: KeyValueStorage, session = storageOf()): ProjectStore =>
  new ProjectStore({ local: () => local, session: () => session, ...clock });

function edited(text: string, { id }: { id?: string } = {}): Project {
  const draft = { files: { "A.tla": text, "A.cfg": "" }, spec: "A.tla", config: "A.cfg", length: 3 };
  return { ...projectOf(draft, id ?? "first"), isEdited: true };
}

const textOf = (project: Project | undefined): string | undefined => project?.workspace.files["A.tla"];
const textsIn = (local: KeyValueStorage) =>
  tabOf(local)
    .list()
    .map(({ project }) => textOf(project));

test("a reloaded tab goes on with its own entry", () => {
  const [local, session] = [storageOf(), storageOf()];
  tabOf(local, session).save(edited("one"));
  const reloaded = tabOf(local, session);
  expect(reloaded.restore()).toEqual(edited("one"));
  reloaded.save(edited("two"));
  expect(textsIn(local)).toEqual(["two"]);
});

test("a new tab starts with the latest files, and edits a copy", () => {
  const [local, session] = [storageOf(), storageOf()];
  tabOf(local, session).save(edited("one"));
  const second = tabOf(local);
  const copy = second.restore();
  expect(textOf(copy)).toBe("one");
  second.save(edited("two", copy));
  expect([textsIn(local), textOf(tabOf(local, session).restore())]).toEqual([["two", "one"], "one"]);
});

test("a duplicated tab and its original both keep their text", () => {
  const [local, items] = [storageOf(), new Map<string, string>()];
  const original = tabOf(local, storageOf(items));
  original.save(edited("one"));
  const duplicate = tabOf(local, storageOf(new Map(items)));
  duplicate.save(edited("two", duplicate.restore()));
  original.save(edited("three"));
  expect(textsIn(local)).toEqual(["three", "two"]);
});

test("only edited projects are listed, until they are removed", () => {
  const local = storageOf();
  const tab = tabOf(local);
  tab.save(edited("mine"));
  tab.save({ ...edited("example", { id: "second" }), isEdited: false });
  expect(textsIn(local)).toEqual(["mine"]);
  tab.remove(tab.list()[0]);
  expect([tab.list(), local.length]).toEqual([[], 0]);
});

test("damaged entries, and those of a later version, are skipped and kept", () => {
  const texts = ["{", "null", '{"files":{"A.tla":1},"spec":"A.tla","config":""}', '{"formatVersion":99}'];
  const local = storageOf(new Map(texts.map((text, i) => [`talus-playground/${i}`, text])));
  const tab = tabOf(local, storageOf(new Map([["talus-playground/current", "{"]])));
  expect([tab.restore(), tab.save(edited("one")), local.length]).toEqual([undefined, null, 5]);
});

test("a full storage is reported while any project does not fit", () => {
  const tab = tabOf(storageOf(new Map(), 500));
  const long = edited("x".repeat(500));
  const failures = [long, edited("other", { id: "second" }), edited("short")].map((project) => tab.save(project));
  expect(failures).toEqual(["The browser's storage is full", "The browser's storage is full", null]);
});

test("without storage, a tab still has the way back", () => {
  const forbidden = (): never => {
    throw new Error("SecurityError");
  };
  const tab = new ProjectStore({ local: forbidden, session: forbidden, ...clock });
  expect([tab.restore(), tab.hasEdits]).toEqual([undefined, false]);
  expect(tab.save(edited("one"))).toBe("This browser allows no storage");
  tab.save(edited("two", { id: "second" }));
  expect([textOf(tab.find("first")), tab.list().length, tab.hasEdits]).toEqual(["one", 2, true]);
});
