export type WatchKey = "run" | "explain" | "quit";

/** In raw mode, Ctrl-C and Ctrl-D arrive as characters. */
const keys: ReadonlyMap<string, WatchKey> = new Map([
  ["r", "run"],
  ["\r", "run"],
  ["e", "explain"],
  ["q", "quit"],
  ["\u0003", "quit"],
  ["\u0004", "quit"],
]);

/** Returns the next key of `--watch`, or null once `until` is settled. The terminal is in raw mode only meanwhile, so
 *  that Ctrl-C remains a signal during a run. */
export async function nextKey(
  input: Pick<NodeJS.ReadStream, "setRawMode" | "on" | "off" | "resume" | "pause">,
  until: Promise<void>,
): Promise<WatchKey | null> {
  let listener = (_: Buffer): void => {};
  const pressed = new Promise<WatchKey>((resolve) => {
    listener = (data) => {
      const [key] = [...data.toString()].flatMap((character) => keys.get(character) ?? []);
      if (key !== undefined) resolve(key);
    };
  });
  input.setRawMode(true);
  input.on("data", listener);
  input.resume();
  try {
    return await Promise.race([pressed, until.then(() => null)]);
  } finally {
    input.off("data", listener);
    input.pause();
    input.setRawMode(false);
  }
}
