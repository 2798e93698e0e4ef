import type { StartEngine } from "../../portfolio/remote-executor.ts";

/** Returns a starter that defers each engine until `starting` resolves. If that gives null, the engine reports a
 *  failure. */
export function whenReady(starting: Promise<StartEngine | null>): StartEngine {
  return (engine, options, emit, awaited) => {
    let isOver = false;
    let end = async (): Promise<void> => {};
    void starting.then((start) => {
      if (isOver) return;
      if (start === null) emit({ kind: "failure", failure: "memory", message: "" });
      else end = start(engine, options, emit, awaited);
    });
    return async () => {
      isOver = true;
      await end();
    };
  };
}
