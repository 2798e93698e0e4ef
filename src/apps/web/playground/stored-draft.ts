// The JSON of a draft, which links and the browser's storage share.
import { formatVersions, unsupportedFormat } from "../../../base/stored-formats.ts";
import type { Draft } from "./workspace.ts";

export const damaged = "is damaged or incomplete";

export function toStored({ files, spec, config, length, generated }: Draft): object {
  return { formatVersion: formatVersions.link, files, spec, config, length, generated };
}

/** Returns the draft, or why it cannot be read, as a phrase that follows its name. */
export function fromStored(parsed: unknown): Draft | string {
  const unsupported = unsupportedFormat("link", parsed);
  if (unsupported !== null || !isDraft(parsed)) return unsupported ?? damaged;
  const { files, spec, config, length, generated } = parsed;
  return { files, spec, config, length, generated };
}

function isDraft(parsed: unknown): parsed is Draft {
  if (typeof parsed !== "object" || parsed === null) return false;
  const { files, spec, config, length, generated = [] } = parsed as Partial<Draft>;
  return (
    typeof files === "object" &&
    files !== null &&
    Array.isArray(generated) &&
    [...Object.values(files), ...generated].every((text) => typeof text === "string") &&
    typeof spec === "string" &&
    Object.hasOwn(files, spec) &&
    typeof config === "string" &&
    (length === undefined || typeof length === "number")
  );
}
