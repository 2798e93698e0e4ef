// The entry point of the playground page.
import { render } from "preact";
import { startEngine } from "../start-engine.ts";
import { fromLink } from "./link.ts";
import { type Example, Playground } from "./playground.tsx";
import type { PlaygroundQueries } from "./queries.ts";

/** A line of script that tells the engine where Z3 is, since a worker that starts from a blob has no base address. */
const z3Preamble = `globalThis.z3Folder = ${JSON.stringify(new URL("z3/", location.href).href)};\n`;

let engineScript: Promise<string> | null = null;

/** Fetches the engine's script, once for all workers. */
function loadEngine(): Promise<string> {
  engineScript ??= fetch("engine.js").then(async (response) => z3Preamble + (await response.text()));
  return engineScript;
}

/** Shows the model of the link in the address bar, or else the first example. */
async function start(): Promise<void> {
  const examples: readonly Example[] = await (await fetch("examples.json")).json();
  const linked = location.hash === "" ? examples[0].draft : await fromLink(location.hash.slice(1));
  const isBrokenLink = typeof linked === "string";
  const first = isBrokenLink ? examples[0].draft : linked;
  const notice = isBrokenLink ? `The link ${linked}. Showing an example instead.` : "";
  const root = document.getElementById("root");
  if (root === null) return;
  root.replaceChildren(); // the loading message
  const engine = () => startEngine<PlaygroundQueries>(loadEngine);
  render(
    <Playground first={first} firstNotice={notice} examples={examples} typing={engine()} running={engine()} />,
    root,
  );
}

void start();
