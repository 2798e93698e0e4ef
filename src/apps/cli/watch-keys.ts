import { isInForeground, suspendJob } from "../../base/platform.node.ts";
import { within } from "../../runtime/within.ts";

export type WatchKey = "run" | "explain" | "next" | "quit";

type Input = Pick<NodeJS.ReadStream, "setRawMode" | "on" | "off" | "resume" | "pause">;

/** In raw mode, Ctrl-C, Ctrl-D and Ctrl-Z arrive as characters. */
const keys: ReadonlyMap<string, WatchKey | "suspend"> = new Map([
  ["r", "run"],
  ["\r", "run"],
  ["e", "explain"],
  ["n", "next"],
  ["q", "quit"],
  ["\u0003", "quit"],
  ["\u0004", "quit"],
  ["\u001a", "suspend"],
]);

/** How often a background job looks whether `fg` has given it the terminal, of which no signal tells it. */
const pollMilliseconds = 300;

/** Returns the next key of `--watch`, or null once `until` is settled. A background job leaves the terminal alone, since
 *  the system would stop it. */
export async function nextKey(input: Input, until: Promise<void>): Promise<WatchKey | null> {
  for (;;) {
    if (isInForeground(process.pid)) {
      const key = await readKey(input, until);
      if (key !== "suspend") return key;
      suspendJob();
    }
    const settled = until.then(() => true);
    if (await within(pollMilliseconds, settled, false)) return null;
  }
}

/** The terminal is in raw mode only meanwhile, so that Ctrl-C and Ctrl-Z remain signals during a run. */
async function readKey(input: Input, until: Promise<void>): Promise<WatchKey | "suspend" | null> {
  let listener = (_: Buffer): void => {};
  const pressed = new Promise<WatchKey | "suspend">((resolve) => {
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
