// Share links of the playground: the files and settings, compressed into the URL fragment.
import { damaged, fromStored, toStored } from "./stored-draft.ts";
import type { Draft } from "./workspace.ts";

/** Encodes the draft for a URL fragment: raw deflate in URL-safe Base64. */
export async function toLink(draft: Draft): Promise<string> {
  const stored = toStored(draft);
  const bytes = await pipeBytes(new CompressionStream("deflate-raw"), new TextEncoder().encode(JSON.stringify(stored)));
  return bytes.toBase64({ alphabet: "base64url", omitPadding: true });
}

/** Returns the draft, or why it cannot be read, as a phrase that follows "the link". */
export async function fromLink(link: string): Promise<Draft | string> {
  try {
    const packed = Uint8Array.fromBase64(link, { alphabet: "base64url" });
    const bytes = await pipeBytes(new DecompressionStream("deflate-raw"), packed);
    return fromStored(JSON.parse(new TextDecoder().decode(bytes)));
  } catch {
    return damaged;
  }
}

async function pipeBytes(
  stream: CompressionStream | DecompressionStream,
  bytes: Uint8Array<ArrayBuffer>,
): Promise<Uint8Array> {
  return new Uint8Array(await new Response(new Blob([bytes]).stream().pipeThrough(stream)).arrayBuffer());
}
