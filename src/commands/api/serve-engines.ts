import { serveStrategy } from "../portfolio/serve-strategy.ts";

/** In a browser, `check` and `prove` start the client's own script as their workers. The script calls this function at
 *  load time, so that such a worker runs its engine. */
export function serveEngines(): void {
  serveStrategy(null);
}
