import { useEffect, useRef } from "preact/hooks";

/** Lines of a file to look at, from 1. */
export interface Lines {
  readonly file: string;
  readonly from: number;
  readonly to: number;
}

interface Props {
  readonly files: Readonly<Record<string, string>>;
  readonly lines: Lines | null;
  /** Places of parts that fail, `Spec.tla:279:5`. */
  readonly failing: readonly string[];
}

/** The text of the spec, scrolled to some lines of it. An editor that shows the page follows `data-place`. */
export function Source({ files, lines, failing }: Props) {
  const pane = useRef<HTMLDivElement>(null);
  const text = lines === null ? undefined : files[lines.file];
  useEffect(() => {
    const marked = pane.current?.querySelector<HTMLElement>(".marked");
    if (pane.current !== null && marked) pane.current.scrollTop = marked.offsetTop - pane.current.clientHeight / 3;
  }, [lines?.file, lines?.from]);
  if (lines === null || text === undefined) return null;
  const wrong = new Set(failing.map((place) => place.replace(/:\d+$/, "")));
  return (
    <section class="source" aria-label="Spec">
      <h2>{lines.file.replace(/^.*[/\\]/, "")}</h2>
      {/* biome-ignore lint/a11y/noNoninteractiveTabindex: a scrollable text has to be reachable by keyboard */}
      <div class="code" ref={pane} tabIndex={0}>
        {text.split("\n").map((line, i) => (
          <div
            key={i}
            class={`${i + 1 >= lines.from && i + 1 <= lines.to ? "marked" : ""} ${wrong.has(`${lines.file}:${i + 1}`) ? "wrong" : ""}`}
            data-line={i + 1}
            data-place={`${lines.file}:${i + 1}`}
          >
            {line}
          </div>
        ))}
      </div>
    </section>
  );
}
