// The entry point of the playground page.
import { render } from "preact";
import { startEngine } from "../start-engine.ts";
import { fromLink } from "./link.ts";
import { type Example, Playground } from "./playground.tsx";
import type { PlaygroundQueries } from "./queries.ts";

let loaded: Promise<string> | null = null;
/** Loads the engine's script, prefixed with the location of Z3. */
const loadEngine = (): Promise<string> =>
  (loaded ??= fetch("engine.js").then(async (response) => z3Folder + (await response.text())));
const z3Folder = `globalThis.z3Folder = ${JSON.stringify(new URL("z3/", location.href).href)};\n`;

async function start(): Promise<void> {
  const examples: readonly Example[] = await (await fetch("examples.json")).json();
  const linked = location.hash === "" ? examples[0].draft : await fromLink(location.hash.slice(1));
  const [first, notice] =
    typeof linked === "string" ? [examples[0].draft, `The link ${linked}. Showing an example instead.`] : [linked, ""];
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
