// The files of the playground, and the operations on them, as pure functions. The operations keep the root module and
// its configuration consistent as files are edited, renamed, added and deleted.
import { configSections } from "../../../frontend/syntax/config-sections.ts";
import { tokenize } from "../tla-tokens.ts";

/** The text of each file, by name, in the order of the tabs. */
export type Files = Readonly<Record<string, string>>;

/** The model in the playground, as a link stores it. */
export interface Draft {
  readonly files: Files;
  /** The root module's file; always among `files`. */
  readonly spec: string;
  /** The configuration's file; "" until `withConfig` has selected one. */
  readonly config: string;
  /** The bound of `check` and `explain`, in steps. */
  readonly length?: number | undefined;
  /** The texts of the generated configurations. */
  readonly generated?: readonly string[] | undefined;
}

/** A draft with the file that is open in the editor. */
export interface Workspace extends Draft {
  readonly active: string;
  /** An example's configuration that a generated one has replaced, with the text of the example's root module. */
  readonly displaced?: { readonly module: string; readonly name: string; readonly text: string } | undefined;
}

/** Whether two drafts have the same files and settings. */
export function isSameDraft(a: Draft, b: Draft): boolean {
  const names = Object.keys(a.files);
  return (
    a.spec === b.spec &&
    a.config === b.config &&
    a.length === b.length &&
    names.length === Object.keys(b.files).length &&
    names.every((name) => a.files[name] === b.files[name])
  );
}

export const stem = (file: string): string => file.replace(/\.\w+$/, "");
/** The start of a module or a CONFIG section. The groups are the text before the name, and the name. */
const header = /^([^\S\r\n]*-{4,}[ \t]*(?:MODULE|CONFIG)\s+)(\w+)/gm;
const moduleNames = (text: string): readonly string[] =>
  [...text.matchAll(header)].flatMap(([, start, name]) => (start.includes("MODULE") ? [name] : []));

export const modulesIn = (files: Files): readonly string[] => Object.keys(files).filter((f) => f.endsWith(".tla"));

/** Configuration files, and modules with a CONFIG section. */
export const configsIn = (files: Files): readonly string[] =>
  Object.keys(files).filter((file) => file.endsWith(".cfg") || configSections(files[file], file).length > 0);

/** Returns the name that TLA+ requires of a file with this text: that of its module. */
export function requiredName(file: string, text: string): string {
  const names = /\.(tla|txt)$/i.test(file) ? moduleNames(text) : [];
  if (names.length === 0) return file.replace(/\.(tla|cfg)$/i, (suffix) => suffix.toLowerCase());
  return `${names.includes(stem(file)) ? stem(file) : names[0]}.tla`;
}

/** Sets the text of the active file. If the module's name changes, the file and its configurations are renamed too,
 *  unless that name is taken. */
export function editFile(workspace: Workspace, text: string): Workspace {
  const { active, spec, config } = workspace;
  const files = { ...workspace.files, [active]: text };
  const hadSection = configsIn(workspace.files).includes(spec);
  const hasSection = configsIn(files).includes(spec);
  // a CONFIG section in the root module is selected when it appears, and deselected when it disappears
  let selected = config;
  if (hadSection !== hasSection) selected = hasSection ? spec : configFor(files, spec);
  const edited = { ...workspace, files, config: selected };
  const name = requiredName(active, text);
  return Object.hasOwn(files, name) ? edited : moveWithConfigs(edited, active, name);
}

/** Renames a file and the configurations that are named after it: A_Small.cfg follows A.tla to B_Small.cfg. */
function moveWithConfigs(workspace: Workspace, from: string, to: string): Workspace {
  const { files } = workspace;
  const configs = Object.keys(files).filter((file) => file.endsWith(".cfg") && moduleFor(files, file) === from);
  let moved = move(workspace, from, to);
  for (const config of configs) moved = move(moved, config, stem(to) + config.slice(stem(from).length));
  return moved;
}

/** Renames a file and keeps the order of the tabs. Does nothing if the new name is taken. */
export function move(workspace: Workspace, from: string, to: string): Workspace {
  const { files, spec, config, active } = workspace;
  if (Object.hasOwn(files, to)) return workspace;
  const moved = (file: string): string => (file === from ? to : file);
  return {
    ...workspace,
    files: Object.fromEntries(Object.entries(files).map(([file, text]) => [moved(file), text])),
    spec: moved(spec),
    config: moved(config),
    active: moved(active),
  };
}

/** Returns why a new file, or the file `renamed`, cannot have this name; "" if it can. */
export function nameError(files: Files, name: string, renamed: string | null): string {
  if (name !== renamed && Object.hasOwn(files, name)) return `${name} already exists.`;
  if (!/^[^\\]+\.\w+$/.test(name)) return "Enter a name with an extension, such as Spec.tla or Spec.cfg.";
  if (name.endsWith(".tla") && !/^\w+$/.test(stem(name))) return "Use letters, digits and underscores for a module.";
  const extension = /\.(tla|cfg)$/.exec(renamed ?? "")?.[0] ?? "";
  return name.endsWith(extension) ? "" : `Keep the extension ${extension}.`;
}

/** Renames the active file, with its module and CONFIG section. */
export function renameFile(workspace: Workspace, name: string): Workspace {
  const { files, active } = workspace;
  const text = files[active].replace(header, (all, start, old) => (old === stem(active) ? start + stem(name) : all));
  const edited = editFile(workspace, text);
  return move(edited, edited.active, name);
}

/** Adds an empty file or module, and opens it. A new configuration is also selected. */
export function createFile(workspace: Workspace, name: string): Workspace {
  const text = name.endsWith(".tla") ? `---- MODULE ${stem(name)} ----\n\n====\n` : "";
  const created = { ...workspace, files: { ...workspace.files, [name]: text }, active: name };
  return name.endsWith(".cfg") ? selectConfig(created, name) : created;
}

/** Deletes the active file, which must not be the only module. */
export function deleteFile(workspace: Workspace): Workspace {
  const { [workspace.active]: _, ...files } = workspace.files;
  const spec = Object.hasOwn(files, workspace.spec) ? workspace.spec : rootOf(files, modulesIn(files));
  const isIntact = spec === workspace.spec && Object.hasOwn(files, workspace.config);
  return { ...workspace, files, spec, config: isIntact ? workspace.config : configFor(files, spec), active: spec };
}

/** Adds or replaces at least one file. The root module changes only for a new module that no other one imports. */
export function addFiles(draft: Draft, added: Files): Workspace {
  const files = { ...draft.files, ...added };
  const hasRoot = Object.hasOwn(draft.files, draft.spec);
  const isNewRoot = (file: string): boolean => !Object.hasOwn(draft.files, file) && !isImported(files, file);
  const roots = modulesIn(added).filter((file) => !hasRoot || isNewRoot(file));
  const configs = configsIn(added);
  if (roots.length > 0) {
    const spec = rootOf(files, roots);
    return { ...draft, files, spec, config: configFor(files, spec) || (configs[0] ?? ""), active: spec };
  }
  const merged = { ...draft, files, active: Object.keys(added)[0] };
  return configs.length === 0 || configs.includes(draft.config) ? merged : selectConfig(merged, configs[0]);
}

/** Selects the root module, and its configuration. One that is named after another module does not stay selected. */
export function selectSpec(workspace: Workspace, spec: string): Workspace {
  const { files, config } = workspace;
  return { ...workspace, spec, config: configFor(files, spec) || (moduleFor(files, config) ? "" : config) };
}

/** Selects a configuration, and the module that it is named after. */
function selectConfig(workspace: Workspace, config: string): Workspace {
  return { ...workspace, config, spec: moduleFor(workspace.files, config) ?? workspace.spec };
}

/** Chooses the root module. It prefers a module with a configuration, then one that no other imports. */
function rootOf(files: Files, candidates: readonly string[]): string {
  const rank = (file: string): number => 2 * Number(configFor(files, file) !== "") + Number(!isImported(files, file));
  const ranks = candidates.map(rank);
  return candidates[ranks.indexOf(Math.max(...ranks))];
}

/** Whether another module names this one after EXTENDS or INSTANCE, outside comments. */
function isImported(files: Files, module: string): boolean {
  return modulesIn(files).some((file) => {
    if (file === module || !files[file].includes(stem(module))) return false;
    const tokens = tokenize(files[file]).flat();
    const code = tokens.flatMap(({ kind, text }) => (kind === "comment" ? [] : [text])).join(" ");
    const lists = [...code.matchAll(/\b(?:EXTENDS|INSTANCE)\s+(\w+(?:\s*,\s*\w+)*)/g)];
    return lists.some(([, names]) => names.split(/\W+/).includes(stem(module)));
  });
}

/** The module whose name is the longest prefix of the configuration's: Raft.tla for Raft_Small.cfg. */
const moduleFor = (files: Files, config: string): string | undefined =>
  modulesIn(files)
    .filter((file) => config.startsWith(stem(file)))
    .sort((a, b) => b.length - a.length)[0];

/** The configuration with the shortest name among those of a module; "" if it has none. */
const configFor = (files: Files, spec: string): string =>
  configsIn(files)
    .filter((config) => moduleFor(files, config) === spec)
    .sort((a, b) => a.length - b.length)[0] ?? "";
