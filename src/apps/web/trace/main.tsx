// The entry point of a stored page: renders the trace, state graph, proof or overview that is embedded in it.
import { render } from "preact";
import type { GraphPage, ProofPage, ResultPage, TracePage } from "../../../commands/report/index.ts";
import { remember } from "../../../base/remember.ts";
import type { Ask, TraceQueries } from "../queries.ts";
import { startEngine } from "../start-engine.ts";
import { GraphView } from "./graph-view.tsx";
import { ProofView } from "./proof-view.tsx";
import { ResultView } from "./result-view.tsx";
import { TraceView } from "./trace-view.tsx";

/** Returns the data that the page embeds in the element with this id. */
const textOf = (id: string): string => document.getElementById(id)?.textContent ?? "";

/** Decompresses the engine's script. It is stored at the end of the page, so it does not delay showing the trace. */
async function loadEngine(): Promise<string> {
  const bytes = Uint8Array.from(atob(textOf("engine")), (character) => character.charCodeAt(0));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"))).text();
}

/** Returns the view of a trace. Its engine starts reading the model once the page has loaded. */
function traceView(page: TracePage) {
  const engine = startEngine<TraceQueries>(loadEngine);
  const opened = new Promise<void>((resolve, reject) => {
    const open = (): void => void engine.ask("open", page).then(() => resolve(), reject);
    if (document.readyState === "complete") setTimeout(open);
    else addEventListener("load", () => setTimeout(open));
  });
  opened.catch(() => {}); // the error is reported when a query is made
  const ask: Ask = async (name, query) => {
    await opened;
    return engine.ask(name, query);
  };
  return <TraceView page={page} ask={ask} />;
}

type Page = TracePage | GraphPage | ProofPage | ResultPage;

function viewOf(page: Page) {
  if ("checks" in page) return <ResultView page={page} traceView={remember(traceView)} />;
  if ("table" in page) return <ProofView page={page} traceView={remember(traceView)} />;
  return "edges" in page ? <GraphView page={page} /> : traceView(page);
}

const page: Page = JSON.parse(textOf("page"));
document.title = `${page.spec}: ${page.finding}`;
const root = document.getElementById("root");
if (root !== null) render(viewOf(page), root);
