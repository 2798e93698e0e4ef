// Share links of the playground: the files and settings, compressed into the URL fragment.
import { formatVersions, unsupportedFormat } from "../../../base/stored-formats.ts";
import type { Draft } from "./workspace.ts";

/** Encodes the draft for a URL fragment: raw deflate in URL-safe Base64. */
export async function toLink({ files, spec, config, length }: Draft): Promise<string> {
  const stored = { formatVersion: formatVersions.link, files, spec, config, length };
  const bytes = await pipeBytes(new CompressionStream("deflate-raw"), new TextEncoder().encode(JSON.stringify(stored)));
  const text = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
  return btoa(text).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

const damaged = "is damaged or incomplete";

/** Returns the draft, or why it cannot be read, as a phrase that follows "the link". */
export async function fromLink(link: string): Promise<Draft | string> {
  try {
    const text = atob(link.replaceAll("-", "+").replaceAll("_", "/"));
    const packed = Uint8Array.from(text, (character) => character.charCodeAt(0));
    const bytes = await pipeBytes(new DecompressionStream("deflate-raw"), packed);
    const parsed: unknown = JSON.parse(new TextDecoder().decode(bytes));
    const unsupported = unsupportedFormat("link", parsed);
    if (unsupported !== null || !isDraft(parsed)) return unsupported ?? damaged;
    return { files: parsed.files, spec: parsed.spec, config: parsed.config, length: parsed.length };
  } catch {
    return damaged;
  }
}

async function pipeBytes(stream: CompressionStream | DecompressionStream, bytes: BlobPart): Promise<Uint8Array> {
  return new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(stream)).arrayBuffer());
}

function isDraft(parsed: unknown): parsed is Draft {
  if (typeof parsed !== "object" || parsed === null) return false;
  const { files, spec, config, length } = parsed as Partial<Draft>;
  return (
    typeof files === "object" &&
    files !== null &&
    Object.values(files).every((text) => typeof text === "string") &&
    typeof spec === "string" &&
    Object.hasOwn(files, spec) &&
    typeof config === "string" &&
    (length === undefined || typeof length === "number")
  );
}
