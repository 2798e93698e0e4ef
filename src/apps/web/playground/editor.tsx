import { type Diagnostic, setDiagnostics } from "@codemirror/lint";
import { EditorState } from "@codemirror/state";
import { basicSetup, EditorView } from "codemirror";
import { useEffect, useRef } from "preact/hooks";
import type { JsonDiagnostic } from "../../../core/diagnostic/index.ts";
import { tla } from "./tla-language.ts";

interface Props {
  readonly file: string;
  /** The text to begin with. */
  readonly text: string;
  readonly findings: readonly JsonDiagnostic[];
  readonly onChange: (text: string) => void;
}

/** A text to edit, with findings underlined. Another text needs another editor, by its `key`. */
export function Editor({ file, text, findings, onChange }: Props) {
  const place = useRef<HTMLDivElement>(null);
  const view = useRef<EditorView | null>(null);
  const latest = useRef(onChange);
  latest.current = onChange;
  useEffect(() => {
    if (place.current === null) return;
    const onUpdate = EditorView.updateListener.of((update) => {
      if (update.docChanged) latest.current(update.state.doc.toString());
    });
    const label = EditorView.contentAttributes.of({ "aria-label": file });
    const made = new EditorView({
      parent: place.current,
      state: EditorState.create({ doc: text, extensions: [basicSetup, tla, onUpdate, label] }),
    });
    view.current = made;
    return () => made.destroy();
  }, []);
  useEffect(() => {
    const { current } = view;
    if (current === null) return;
    const { state } = current;
    const here = findings.filter((finding) => finding.file === file);
    current.dispatch(
      setDiagnostics(
        state,
        here.map((finding) => underlined(state, finding)),
      ),
    );
  }, [findings, file]);
  return <div class="editor" ref={place} />;
}

function underlined({ doc }: EditorState, finding: JsonDiagnostic): Diagnostic {
  const { line, column, endLine, endColumn, severity, message, hint } = finding;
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
