import { useMemo } from "preact/hooks";
import { fileName } from "../../../base/path.ts";
import type { Trace } from "../../../core/trace/index.ts";
import { Pane } from "../pane.tsx";
import { type Token, tokenize } from "../tla-tokens.ts";
import { useKeepInView } from "./keep-in-view.ts";

type Files = Readonly<Record<string, string>>;

/** A range of one-based lines in a file. */
export interface Lines {
  readonly file: string;
  readonly from: number;
  readonly to: number;
}

interface Props {
  readonly files: Files;
  /** Null: the root module, with no line marked. */
  readonly lines: Lines | null;
  /** The lines that the user has asked for last. Whenever they change, the pane comes into view. */
  readonly requested?: Lines | null;
  /** The source locations of the failing subformulas, such as `Spec.tla:279:5`. */
  readonly failing: readonly string[];
}

/** Shows the spec, scrolled to `lines`. An editor that embeds the page uses `data-place` to jump to the source. */
export function Source({ files, lines, requested = null, failing }: Props) {
  const { file, from, to } = lines ?? { file: firstModule(files), from: 0, to: 0 };
  const container = useKeepInView(".marked", "top", [file, from]);
  const highlighted = useMemo(() => tokenize(files[file] ?? "").map((line) => line.map(colored)), [files, file]);
  const failingLines = new Set(failing.map((place) => place.replace(/:\d+$/, ""))); // without the column
  const classOf = (line: number): string =>
    `${from <= line && line <= to ? "marked" : ""} ${failingLines.has(`${file}:${line}`) ? "wrong" : ""}`;
  return (
    <Pane title="Spec" class="source" caption={fileName(file)} revealedFor={requested}>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable text has to be reachable by keyboard */}
      <div class="code scroll" ref={container} tabIndex={0}>
        <div>
          {highlighted.map((line, i) => (
            <div key={i} class={classOf(i + 1)} data-line={i + 1} data-place={`${file}:${i + 1}`}>
              {line}
            </div>
          ))}
        </div>
      </div>
    </Pane>
  );
}

const firstModule = (files: Files): string => Object.keys(files).find((file) => file.endsWith(".tla")) ?? "";

const colored = ({ text, kind }: Token) => (kind === null ? text : <span class={`tla-${kind}`}>{text}</span>);

/** Returns the source lines of the action that leads to state `at`. */
export function linesOfStep(files: Files, { states }: Trace, at: number): Lines | null {
  const span = states[at].action?.span;
  const text = span && files[span.file];
  if (span === undefined || text === undefined) return null;
  const lineOf = (offset: number): number => text.slice(0, offset).split(/\r\n?|\n/).length;
  return { file: span.file, from: lineOf(span.start), to: lineOf(Math.max(span.start, span.end - 1)) };
}

/** Parses `Spec.tla:279:5`. */
export function linesAt(files: Files, place: string): Lines | null {
  const [, file = "", line = ""] = /^(.*):(\d+):\d+$/.exec(place) ?? [];
  return Object.hasOwn(files, file) ? { file, from: Number(line), to: Number(line) } : null;
}
