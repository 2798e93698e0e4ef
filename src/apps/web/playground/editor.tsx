import { type Diagnostic, setDiagnostics } from "@codemirror/lint";
import { EditorState } from "@codemirror/state";
import { basicSetup, EditorView } from "codemirror";
import { useEffect, useLayoutEffect, useRef } from "preact/hooks";
import type { JsonDiagnostic } from "../../../core/diagnostic/index.ts";
import { tla } from "./tla-language.ts";

interface Props {
  readonly file: string;
  readonly text: string;
  readonly findings: readonly JsonDiagnostic[];
  /** The cursor moves to this diagnostic whenever it changes. */
  readonly revealed: JsonDiagnostic | null;
  readonly onChange: (text: string) => void;
}

/** A text editor that underlines diagnostics. Each file keeps its cursor and undo history, also when an edit renames
 *  it. */
export function Editor({ file, text, findings, revealed, onChange }: Props) {
  const container = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView | null>(null);
  const savedStates = useRef(new Map<string, EditorState>()); // by file
  // an editor state outlives a render, so its listener must read the latest callback from a ref
  const onChangeRef = useRef(onChange);
  onChangeRef.current = onChange;
  const newState = (): EditorState => {
    const onUpdate = EditorView.updateListener.of((update) => {
      if (update.docChanged) onChangeRef.current(update.state.doc.toString());
    });
    const label = EditorView.contentAttributes.of({ "aria-label": "File contents" });
    return EditorState.create({ doc: text, extensions: [basicSetup, tla, onUpdate, label] });
  };
  useLayoutEffect(() => {
    if (container.current !== null) view.current = new EditorView({ parent: container.current, state: newState() });
    return () => view.current?.destroy();
  }, []);
  // Shows the file, in its current or saved editor state if that has the right text.
  useLayoutEffect(() => {
    const { current } = view;
    if (current === null) return;
    const candidates = [current.state, savedStates.current.get(file)];
    const state = candidates.find((candidate) => candidate?.doc.eq(candidate.toText(text))) ?? newState();
    if (state !== current.state) {
      current.setState(state);
      current.dispatch({ scrollIntoView: true });
    }
    return () => void savedStates.current.set(file, current.state);
  }, [file, text]);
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
