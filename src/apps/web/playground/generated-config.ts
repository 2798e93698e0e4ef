// Generated configurations, as pure functions. A configuration counts as generated while it has the text that Talus
// wrote, so an edit makes it the user's own, and undoing that edit gives it back.
import { configsIn, type Draft, editFile, move, stem, type Workspace } from "./workspace.ts";

/** Stands in for a generated configuration while the spec has errors. Links contain this text, so it must not change. */
const placeholder = "\\* The configuration is generated as soon as the spec has no errors.\n";

/** Whether a file is a generated configuration. */
export const isGenerated = ({ files, generated = [] }: Draft, file: string): boolean =>
  files[file] === placeholder || generated.includes(files[file]);

/** Selects a configuration if none is selected: the root module's own, or else a generated one. */
export function withConfig(workspace: Workspace): Workspace {
  const { files, spec, config } = workspace;
  if (Object.hasOwn(files, config)) return workspace;
  const name = `${stem(spec)}.cfg`;
  const own = configsIn(files)
    .filter((file) => file === name || file === spec)
    .sort()[0];
  return own === undefined ? withGeneratedConfig({ ...workspace, config: name }, null) : { ...workspace, config: own };
}

/** Replaces the selected configuration by a generated one; `text` is null if the spec has errors. */
export function withGeneratedConfig<D extends Draft>(draft: D, text: string | null): D {
  const { files, config, generated = [] } = draft;
  if (files[config] === (text ?? placeholder) && isGenerated(draft, config)) return draft;
  const others = generated.filter((other) => other !== files[config]);
  return {
    ...draft,
    files: { ...files, [config]: text ?? placeholder },
    generated: text === null ? others : [...others, text],
  };
}

/** `editFile` for an edit by the user. An example's configuration does not fit another root module, so a generated one
 *  takes its place until the example's module returns, as it does by Undo. `isSupplied` recognizes the configurations of
 *  the examples. */
export function editOrPaste(workspace: Workspace, text: string, isSupplied: (config: string) => boolean): Workspace {
  const { files, spec, config, active, displaced } = workspace;
  const edited = editFile(workspace, text);
  if (active !== spec || edited.config === spec || !edited.config.endsWith(".cfg")) return edited;
  if (isSupplied(edited.files[edited.config]) && !keepsLines(files[spec], text)) {
    const renamed = move(edited, edited.config, `${stem(edited.spec)}.cfg`);
    const before = { module: files[spec], name: config, text: edited.files[edited.config] };
    return { ...withGeneratedConfig(renamed, null), displaced: config === spec ? displaced : before };
  }
  if (displaced === undefined || !isGenerated(edited, edited.config) || !keepsLines(displaced.module, text))
    return edited;
  const renamed = move(edited, edited.config, displaced.name);
  return { ...renamed, files: { ...renamed.files, [renamed.config]: displaced.text }, displaced: undefined };
}

/** Whether `after` has at least half of the lines of `before`. */
function keepsLines(before: string, after: string): boolean {
  const linesOf = (text: string): ReadonlySet<string> => new Set(text.match(/\S.*\S/g));
  const lines = linesOf(before);
  return 2 * lines.intersection(linesOf(after)).size >= lines.size;
}
