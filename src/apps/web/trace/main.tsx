// The entry point of a stored page: renders the trace, state graph, proof or overview that is embedded in it.
import { render } from "preact";
import type { GraphPage, ProofPage, ResultPage, TracePage } from "../../../commands/report/index.ts";
import { remember } from "../../../base/remember.ts";
import { sharedScript } from "../start-engine.ts";
import { GraphView } from "./graph-view.tsx";
import { ProofView } from "./proof-view.tsx";
import { ResultView } from "./result-view.tsx";
import { TraceView } from "./trace-view.tsx";

/** Returns the data that the page embeds in the element with this id. */
const textOf = (id: string): string => document.getElementById(id)?.textContent ?? "";

/** Decompresses the engine's script. It is stored at the end of the page, so it does not delay showing the trace. */
const locateScript = sharedScript(async () => {
  if (document.readyState === "loading")
    await new Promise((resolve) => addEventListener("DOMContentLoaded", resolve, { once: true }));
  const bytes = Uint8Array.fromBase64(textOf("engine"));
  return new Response(new Blob([bytes]).stream().pipeThrough(new DecompressionStream("deflate-raw"))).text();
});

const traceView = (page: TracePage) => <TraceView page={page} locateScript={locateScript} />;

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
