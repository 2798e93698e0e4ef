// Keeps the playground's projects in the browser. Session storage has the project that a tab shows, for a reload. Local
// storage has every edited project, for a closed tab and the list of recent files. A tab only overwrites an entry that
// it has written itself and that is unchanged since, so tabs cannot destroy each other's text.
import { type Project, projectOf } from "./state.ts";
import { fromStored, toStored } from "./stored-draft.ts";
import type { Workspace } from "./workspace.ts";

/** The part of the Web Storage API that is used. */
export interface KeyValueStorage {
  readonly length: number;
  key(index: number): string | null;
  getItem(key: string): string | null;
  setItem(key: string, value: string): void;
  removeItem(key: string): void;
}

/** A browser that forbids storage throws when `local` or `session` is called, and a full one in `setItem`. */
export interface Browser {
  local(): KeyValueStorage;
  session(): KeyValueStorage;
  /** Returns a text that no other call in any tab returns. */
  newId(): string;
  /** Returns the milliseconds since 1970. */
  now(): number;
}

export interface Entry {
  readonly key: string;
  readonly project: Project;
  /** The time of the last change, in milliseconds since 1970. */
  readonly time: number;
}

/** A project of this tab. `written` is the text that it has last put under its key. */
interface OwnEntry extends Entry {
  readonly written: string | null;
}

const prefix = "talus-playground/";
const currentKey = `${prefix}current`;

export class ProjectStore {
  readonly #browser: Browser;
  /** By the project's id. It is also the way back in a browser without storage. */
  readonly #own = new Map<string, OwnEntry>();

  constructor(browser: Browser) {
    this.#browser = browser;
  }

  /** Returns the project that this tab has shown last, or else the latest one of any tab. */
  restore(): Project | undefined {
    const text = attempt(() => this.#browser.session().getItem(currentKey)) ?? "";
    const stored = parse(text);
    if (stored === undefined) return this.list()[0]?.project;
    const { id, key, isEdited } = JSON.parse(text);
    const project = { ...projectOf(stored.workspace, String(id)), isEdited: isEdited === true };
    const entry = { key: String(key), project, time: stored.time };
    this.#own.set(project.id, { ...entry, written: JSON.stringify(toJson(entry)) });
    return project;
  }

  /** Stores the project that the tab shows, and any other of its edited projects that the storage lacks. Returns why an
   *  edit would be lost with the tab; null if none would. */
  save(project: Project): string | null {
    const known = this.#own.get(project.id) ?? { key: this.#newKey(), written: null, project: null };
    if (known.project !== project) this.#own.set(project.id, { ...known, project, time: this.#timeOf(project) });
    const local = attempt(() => this.#browser.local()) ?? null;
    const failures = [...this.#own.values()].filter((entry) => entry.project.isEdited && !this.#write(entry, local));
    const entry = this.#own.get(project.id);
    attempt(() => {
      const session = this.#browser.session();
      session.removeItem(currentKey); // if the new text does not fit, a reload must not show the old one
      const { id, isEdited } = project;
      if (entry) session.setItem(currentKey, JSON.stringify({ ...toJson(entry), id, isEdited, key: entry.key }));
    });
    if (local === null) return "This browser allows no storage";
    return failures.length > 0 ? "The browser's storage is full" : null;
  }

  /** Whether this tab has edited any project. */
  get hasEdits(): boolean {
    return this.#own.values().some(({ project }) => project.isEdited);
  }

  /** Returns a project that this tab has shown since it was loaded. */
  find(id: unknown): Project | undefined {
    return this.#own.get(String(id))?.project;
  }

  /** Returns the edited projects of all tabs, the latest first. Those of other tabs are copies with new ids. */
  list(): readonly Entry[] {
    const own = [...this.#own.values()].filter(({ project }) => project.isEdited);
    const local = attempt(() => this.#browser.local());
    const others = Array.from({ length: local?.length ?? 0 }, (_, i) => local?.key(i) ?? "").flatMap((key): Entry[] => {
      const isOther = key.startsWith(prefix) && !own.some((entry) => entry.key === key);
      const stored = isOther ? parse(local?.getItem(key) ?? "") : undefined;
      return stored ? [{ key, time: stored.time, project: projectOf(stored.workspace, this.#browser.newId()) }] : [];
    });
    return [...own, ...others].sort((a, b) => b.time - a.time);
  }

  remove({ key, project }: Entry): void {
    this.#own.delete(project.id);
    attempt(() => this.#browser.local().removeItem(key));
  }

  #newKey(): string {
    return prefix + this.#browser.newId();
  }

  /** A project that is only shown again keeps its time. */
  #timeOf({ id, workspace }: Project): number {
    const known = this.#own.get(id);
    return known?.project.workspace === workspace ? known.time : this.#browser.now();
  }

  /** Returns whether the storage has the entry afterwards. */
  #write(entry: OwnEntry, local: KeyValueStorage | null): boolean {
    if (local === null) return false;
    const [text, found] = [JSON.stringify(toJson(entry)), local.getItem(entry.key)];
    // a duplicated tab starts with the same key
    const key = found === null || found === entry.written ? entry.key : this.#newKey();
    try {
      if (key !== entry.key || found !== text) local.setItem(key, text);
    } catch {
      return false;
    }
    this.#own.set(entry.project.id, { ...entry, key, written: text });
    return true;
  }
}

function toJson({ project: { workspace }, time }: Entry): object {
  return { ...toStored(workspace), active: workspace.active, time };
}

/** Returns undefined for a text that is damaged, or of a later version. Such an entry is left alone. */
function parse(text: string): { readonly workspace: Workspace; readonly time: number } | undefined {
  const parsed = attempt(() => JSON.parse(text));
  const draft = fromStored(parsed);
  if (typeof draft === "string") return undefined;
  const active = Object.hasOwn(draft.files, parsed.active) ? parsed.active : draft.spec;
  return { workspace: { ...draft, active }, time: Number(parsed.time) || 0 };
}

function attempt<T>(action: () => T): T | undefined {
  try {
    return action();
  } catch {
    return undefined;
  }
}
