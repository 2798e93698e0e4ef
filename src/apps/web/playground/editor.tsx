import { type Diagnostic, setDiagnostics } from "@codemirror/lint";
import { EditorState, type Text } from "@codemirror/state";
import { basicSetup, EditorView } from "codemirror";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import type { JsonDiagnostic } from "../../../core/diagnostic/index.ts";
import { tla } from "./tla-language.ts";
import type { Files } from "./workspace.ts";

interface Props {
  readonly files: Files;
  /** The file that is shown. */
  readonly file: string;
  /** Whether it is a generated configuration. */
  readonly isGenerated: boolean;
  readonly findings: readonly JsonDiagnostic[];
  /** The cursor moves to this diagnostic whenever it changes. */
  readonly revealed: JsonDiagnostic | null;
  readonly onChange: (text: string) => void;
}

/** The event of a change that the user has not typed. */
const external = "external";

/** A text editor that underlines diagnostics. Each file keeps its cursor and undo history, also when an edit renames
 *  it. A change from outside can be undone like an edit; Undo skips the generated configurations of earlier specs. */
export function Editor({ files, file, isGenerated, findings, revealed, onChange }: Props) {
  const text = files[file];
  const container = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView | null>(null);
  const savedStates = useRef(new Map<string, EditorState>()); // by file
  const earlierFiles = useRef(files); // those of the last render
  // for each generated text, the state that Undo leads to
  const beforeGenerated = useRef(new WeakMap<Text, EditorState | undefined>()).current;
  // an editor state outlives a render, so its listener must read the latest callback from a ref
  const onChangeRef = useRef(onChange);
  onChangeRef.current = onChange;
  const newState = (doc: string): EditorState => {
    const onUpdate = EditorView.updateListener.of(({ docChanged, transactions, state }) => {
      if (docChanged && !transactions.some((one) => one.isUserEvent(external)))
        onChangeRef.current(state.doc.toString());
    });
    const label = EditorView.contentAttributes.of({ "aria-label": "File contents" });
    return EditorState.create({ doc, extensions: [basicSetup, tla, onUpdate, label] });
  };
  useLayoutEffect(() => {
    if (container.current !== null) view.current = new EditorView({ parent: container.current });
    return () => view.current?.destroy();
  }, []);
  // Shows the file, in the current editor state if that has the right text, or else from its saved one.
  useLayoutEffect(() => {
    const { current } = view;
    if (current === null) return;
    const hasText = ({ doc }: EditorState): boolean => doc.eq(current.state.toText(text));
    if (savedStates.current.size === 0 || !hasText(current.state)) {
      const earlier = earlierFiles.current[file] ?? text;
      const saved = savedStates.current.get(file) ?? (earlier === text ? undefined : newState(earlier));
      const base = saved && beforeGenerated.has(saved.doc) ? beforeGenerated.get(saved.doc) : saved;
      current.setState(base ?? newState(text));
      const changes = hasText(current.state) ? [] : { from: 0, to: current.state.doc.length, insert: text };
      current.dispatch({ changes, userEvent: external, scrollIntoView: savedStates.current.size > 0 });
      if (isGenerated && current.state.doc !== base?.doc) beforeGenerated.set(current.state.doc, base);
    }
    return () => void savedStates.current.set(file, current.state);
  }, [file, text]);
  useLayoutEffect(() => {
    earlierFiles.current = files;
  });
  useEffect(() => {
    const { current } = view;
    if (current === null || revealed === null) return;
    current.dispatch({ selection: { anchor: toEditorDiagnostic(current.state, revealed).from }, scrollIntoView: true });
    current.focus();
  }, [revealed]);
  useEffect(() => {
    const { current } = view;
    if (current === null) return;
    const { state } = current;
    const inFile = findings.filter((diagnostic) => diagnostic.file === file);
    const underlined = inFile.map((diagnostic) => toEditorDiagnostic(state, diagnostic));
    current.dispatch(setDiagnostics(state, underlined));
  }, [findings, file]);
  return <div class="editor" ref={container} />;
}

/** Converts one-based lines and columns to offsets. They are clamped, since the text may have changed meanwhile. */
function toEditorDiagnostic({ doc }: EditorState, diagnostic: JsonDiagnostic): Diagnostic {
  const { line, column, endLine, endColumn, severity, message, hint } = diagnostic;
  const offset = (at: number, character: number): number => {
    const { from, to } = doc.line(Math.max(1, Math.min(doc.lines, at)));
    return Math.min(to, from + Math.max(0, character - 1));
  };
  const from = offset(line, column);
  return {
    from,
    to: Math.max(from, offset(endLine, endColumn)),
    severity: severity === "note" ? "info" : severity,
    message: hint === null ? message : `${message}\n${hint}`,
  };
}
