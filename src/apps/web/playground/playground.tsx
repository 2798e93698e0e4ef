import { useEffect, useMemo, useState } from "preact/hooks";
import type { TracePage } from "../../../api/report/index.ts";
import type { JsonDiagnostic } from "../../../core/diagnostic/index.ts";
import type { PageModel } from "../questions.ts";
import type { Engine } from "../start-engine.ts";
import { TraceView } from "../trace/trace-view.tsx";
import { Editor } from "./editor.tsx";
import { type Draft, toLink } from "./link.ts";
import { type Command, commands, type Found, type PlaygroundQuestions } from "./questions.ts";

export interface Example {
  readonly title: string;
  readonly draft: Draft;
}

interface Props {
  readonly first: Draft;
  readonly examples: readonly Example[];
  /** One for questions while somebody types, one for runs, which may be stopped. */
  readonly typing: Engine<PlaygroundQuestions>;
  readonly running: Engine<PlaygroundQuestions>;
}

/** Milliseconds after the last key until the text is looked at. */
const pause = 150;

const modelOf = ({ files, spec, config }: Draft): PageModel => ({
  files,
  request: config === "" ? { spec } : { spec, config },
});

/** A spec to edit, to check and to step through. */
export function Playground({ first, examples, typing, running }: Props) {
  const [draft, setDraft] = useState(first);
  const [file, setFile] = useState(first.spec);
  const [opened, setOpened] = useState(0); // how many examples
  const [findings, setFindings] = useState<readonly JsonDiagnostic[]>([]);
  const { found, run, begin, stop } = useRuns(draft, running);
  useEffect(() => {
    const look = (): void => void typing.ask("findings", modelOf(draft)).then(setFindings, () => {});
    const timer = setTimeout(look, pause);
    return () => clearTimeout(timer);
  }, [draft, typing]);
  const open = (example: Example | undefined): void => {
    if (example === undefined) return;
    setDraft(example.draft);
    setOpened(opened + 1);
    setFile(example.draft.spec);
  };
  const errors = findings.filter((f) => f.severity === "error").length;
  return (
    <div class="playground">
      <header>
        <h1>Talus</h1>
        <select aria-label="Example" onChange={({ currentTarget }) => open(examples[Number(currentTarget.value)])}>
          <option value="">Examples</option>
          {examples.map(({ title }, i) => (
            <option key={title} value={i}>
              {title}
            </option>
          ))}
        </select>
        {commands.map((command) => (
          <button type="button" class="run" key={command} disabled={found === "running"} onClick={() => run(command)}>
            {command}
          </button>
        ))}
        <button type="button" disabled={found === "running"} onClick={begin}>
          step by hand
        </button>
        {found === "running" && (
          <button type="button" onClick={stop}>
            stop
          </button>
        )}
        <Share draft={draft} />
      </header>
      <div class="files" role="tablist">
        {Object.keys(draft.files).map((name) => (
          <button type="button" role="tab" key={name} aria-selected={name === file} onClick={() => setFile(name)}>
            {name}
          </button>
        ))}
        {errors > 0 && <span class="fails">{errors === 1 ? "1 error" : `${errors} errors`}</span>}
      </div>
      <Editor
        key={`${opened} ${file}`}
        file={file}
        text={draft.files[file] ?? ""}
        findings={findings}
        onChange={(text) => setDraft((now) => ({ ...now, files: { ...now.files, [file]: text } }))}
      />
      <Result found={found} engine={running} />
    </div>
  );
}

type Shown = Found | "running" | null;

/** What was asked last, and what came of it. */
function useRuns(draft: Draft, running: Engine<PlaygroundQuestions>) {
  const [found, setFound] = useState<Shown>(null);
  const failed = (error: Error): void => setFound({ headline: error.message, isGood: false, text: "", page: null });
  const run = (command: Command): void => {
    setFound("running");
    running.ask("run", { command, model: modelOf(draft) }).then(setFound, failed);
  };
  const begin = (): void => {
    setFound("running");
    const show = (page: TracePage | string): void =>
      setFound(
        typeof page === "string"
          ? { headline: page, isGood: false, text: "", page: null }
          : { headline: page.finding, isGood: true, text: "", page },
      );
    running.ask("begin", modelOf(draft)).then(show, failed);
  };
  return { found, run, begin, stop: () => running.end() };
}

function Result({ found, engine }: { readonly found: Shown; readonly engine: Engine<PlaygroundQuestions> }) {
  const page = found === null || found === "running" ? null : found.page;
  const ask = useMemo(() => {
    const opened = page === null ? Promise.resolve([]) : engine.ask("open", page);
    opened.catch(() => {});
    const asked: Engine<PlaygroundQuestions>["ask"] = async (name, question) => {
      await opened;
      return engine.ask(name, question);
    };
    return asked;
  }, [page, engine]);
  if (found === null) return null;
  if (found === "running") return <output class="result">Running…</output>;
  if (page !== null) return <TraceView key={page.finding} page={page} ask={ask} />;
  return (
    <output class="result">
      <strong class={found.isGood ? "holds" : "fails"}>{found.headline}</strong>
      <pre>{found.text.split("\n").slice(1).join("\n").trim()}</pre>
    </output>
  );
}

/** Puts a link to what is on the screen into the address and onto the clipboard. */
function Share({ draft }: { readonly draft: Draft }) {
  const [said, setSaid] = useState("");
  useEffect(() => setSaid(""), [draft]);
  const share = async (): Promise<void> => {
    history.replaceState(null, "", `#${await toLink(draft)}`);
    await navigator.clipboard.writeText(location.href).then(
      () => setSaid("The link is copied."),
      () => setSaid("The link is in the address."),
    );
  };
  return (
    <>
      <button type="button" onClick={() => void share()}>
        link
      </button>
      <span role="status">{said}</span>
    </>
  );
}
