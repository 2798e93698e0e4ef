import { isUnsupported } from "../../../encodings/tla/index.ts";

/** Returns undefined if `run` throws `Unsupported`. That can happen because a bound variable is named after the text of
 *  its set, which may be unprintable. */
export function unlessUnsupported<T>(run: () => T): T | undefined {
  try {
    return run();
  } catch (error) {
    if (isUnsupported(error)) return undefined;
    throw error;
  }
}
