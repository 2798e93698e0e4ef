/** The current version of each format that Talus stores and reads back. Files record it in `formatVersion`. */
export const formatVersions = {
  /** Jobs, their answers and `run.json`. Version 2 adds the build's identity. */
  jobs: 2,
  /** `talus.json`. */
  expectations: 1,
  /** The cache of `talus test`. */
  results: 1,
  /** Links to the playground. */
  link: 1,
  /** The file of `--hints`. */
  hints: 1,
} as const;

/** Returns why this build cannot read the parsed file, as a phrase that follows its name; null if it can. A file
 *  without a number is version 1. */
export function unsupportedFormat(format: keyof typeof formatVersions, json: unknown): string | null {
  const found = typeof json === "object" && json !== null && "formatVersion" in json ? json.formatVersion : 1;
  if (typeof found !== "number" || !Number.isInteger(found) || found < 1)
    return `has an invalid formatVersion: ${JSON.stringify(found)}`;
  const current = formatVersions[format];
  return found > current ? `has format version ${found}, and this Talus reads up to ${current}: upgrade Talus` : null;
}
