// The entry point of the playground page.
import { render } from "preact";
import { epochMilliseconds } from "../../../runtime/clock.ts";
import { sharedScript, startEngine } from "../start-engine.ts";
import { fromLink } from "./link.ts";
import { newId } from "./new-id.ts";
import { Playground } from "./playground.tsx";
import { ProjectStore } from "./project-store.ts";
import type { PlaygroundQueries } from "./queries.ts";
import { type Example, initialState, projectOf, reduce } from "./state.ts";

const z3Channel = newId();

/** The globals that `z3-in-page.ts` reads. A worker that starts from a blob has no base address. */
const z3Preamble = `globalThis.z3Folder = ${JSON.stringify(new URL("z3/", location.href).href)};
globalThis.onZ3Failure = (message) => new BroadcastChannel("${z3Channel}").postMessage(message);
`;

/** Fetches a file beside the page, and decodes it with `read`. Rejects with a sentence. */
async function download<T>(file: string, read: (response: Response) => Promise<T>): Promise<T> {
  try {
    const response = await fetch(file);
    if (!response.ok) throw new Error(`HTTP status ${response.status}`);
    // a proxy or a sign-in page answers every request with success
    if (response.headers.get("content-type")?.startsWith("text/html")) throw new Error("a web page came instead");
    return await read(response);
  } catch (error) {
    throw new Error(`Cannot download ${file} (${error instanceof Error ? error.message : String(error)}).`);
  }
}

const locateScript = sharedScript(async () => z3Preamble + (await download("engine.js", (body) => body.text())));

const retryMilliseconds = 2000;

async function loadExamples(status: HTMLElement): Promise<readonly Example[]> {
  for (;;) {
    const examples = await download("examples.json", (body) => body.json()).catch((error: Error) => error);
    if (!(examples instanceof Error)) return examples;
    status.textContent = `${examples.message} Trying again…`;
    await new Promise((resolve) => setTimeout(resolve, retryMilliseconds));
  }
}

/** Shows the model of the link in the address bar, or else the user's last files, or else the first example. */
async function start(root: HTMLElement): Promise<void> {
  const examples = await loadExamples(root);
  const linked = location.hash === "" ? null : await fromLink(location.hash.slice(1));
  const store = new ProjectStore({
    local: () => localStorage,
    session: () => sessionStorage,
    newId,
    now: epochMilliseconds,
  });
  const restored = initialState(examples, store.restore() ?? projectOf(examples[0].draft, newId()));
  const first = linked === null ? restored : reduce(restored, { kind: "open link", draft: linked, id: newId() });
  const engine = () => startEngine<PlaygroundQueries>(locateScript);
  root.replaceChildren(); // the loading message
  render(
    <Playground {...{ first, store, locateScript }} typing={engine()} runner={{ engine: engine(), z3Channel }} />,
    root,
  );
}

const root = document.getElementById("root");
if (root !== null) void start(root);
