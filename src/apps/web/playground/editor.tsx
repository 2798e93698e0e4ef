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
  const saved = useRef(new Map<string, EditorState>());
  const onChangeRef = useRef(onChange);
  onChangeRef.current = onChange;
  useLayoutEffect(() => {
    if (container.current !== null) view.current = new EditorView({ parent: container.current, state: create() });
    return () => view.current?.destroy();
  }, []);
  const create = (): EditorState => {
    const onUpdate = EditorView.updateListener.of((update) => {
      if (update.docChanged) onChangeRef.current(update.state.doc.toString());
    });
    const label = EditorView.contentAttributes.of({ "aria-label": "File contents" });
    return EditorState.create({ doc: text, extensions: [basicSetup, tla, onUpdate, label] });
  };
  useLayoutEffect(() => {
    const { current } = view;
    if (current === null) return;
    const state = [current.state, saved.current.get(file)].find((s) => s?.doc.eq(s.toText(text))) ?? create();
    if (state !== current.state) {
      current.setState(state);
      current.dispatch({ scrollIntoView: true });
    }
    return () => void saved.current.set(file, current.state);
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
    current.dispatch(
      setDiagnostics(
        state,
        inFile.map((diagnostic) => toEditorDiagnostic(state, diagnostic)),
      ),
    );
  }, [findings, file]);
  return <div class="editor" ref={container} />;
}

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
