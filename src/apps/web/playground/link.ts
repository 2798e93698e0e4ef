import { formatVersions, unsupportedFormat } from "../../../base/stored-formats.ts";

/** Everything that the playground shows, as a link holds it. */
export interface Draft {
  readonly files: Readonly<Record<string, string>>;
  /** Names of the root module's file and of its configuration. */
  readonly spec: string;
  readonly config: string;
}

/** The draft as a text for the end of an address: raw deflate in Base64, with characters that addresses may have. */
export async function toLink(draft: Draft): Promise<string> {
  const stored = { formatVersion: formatVersions.link, ...draft };
  const bytes = await through(new CompressionStream("deflate-raw"), new TextEncoder().encode(JSON.stringify(stored)));
  const text = Array.from(bytes, (byte) => String.fromCharCode(byte)).join("");
  return btoa(text).replaceAll("+", "-").replaceAll("/", "_").replaceAll("=", "");
}

/** Null for a link that is not one of `toLink`. */
export async function fromLink(link: string): Promise<Draft | null> {
  try {
    const text = atob(link.replaceAll("-", "+").replaceAll("_", "/"));
    const packed = Uint8Array.from(text, (character) => character.charCodeAt(0));
    const bytes = await through(new DecompressionStream("deflate-raw"), packed);
    const read: unknown = JSON.parse(new TextDecoder().decode(bytes));
    if (unsupportedFormat("link", read) !== null || !isDraft(read)) return null;
    return { files: read.files, spec: read.spec, config: read.config };
  } catch {
    return null;
  }
}

async function through(stream: CompressionStream | DecompressionStream, bytes: BlobPart): Promise<Uint8Array> {
  return new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(stream)).arrayBuffer());
}

function isDraft(read: unknown): read is Draft {
  if (typeof read !== "object" || read === null) return false;
  const { files, spec, config } = read as Partial<Draft>;
  return (
    typeof files === "object" &&
    files !== null &&
    Object.values(files).every((text) => typeof text === "string") &&
    typeof spec === "string" &&
    spec in files &&
    typeof config === "string"
  );
}
