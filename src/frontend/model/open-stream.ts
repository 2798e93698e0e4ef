import { createReadStream, createWriteStream } from "node:fs";
import { type FileHandle, open, stat } from "node:fs/promises";
import { join } from "node:path";
import { pipeline as connect } from "node:stream";
import { pipeline } from "node:stream/promises";
import { createGunzip } from "node:zlib";
import { temporaryFolder } from "../../base/temporary-folder.node.ts";
import type { TextStream } from "../module/loaded.ts";
import { encodingOf } from "../../base/encoding-of.ts";

/** Opens a text of any size, which may be compressed with gzip; "-" is standard input. Null for anything but a readable
 *  regular file: `readText` gives the reason. */
export async function openStream(path: string): Promise<TextStream | null> {
  if (path === "-") return openStandardInput();
  const status = await stat(path).catch(() => null);
  const file = status?.isFile() ? await open(path).catch(() => null) : null;
  if (status === null || file === null) return null;
  // the size and the descriptor are fixed, so every pass reads the same bytes, even if the file grows or is rotated
  return { chunks: () => decode(file, status.size), close: () => file.close() };
}

/** Copies standard input to a temporary file, because a pipe can be read only once. */
async function openStandardInput(): Promise<TextStream> {
  await using resources = new AsyncDisposableStack();
  const path = join(resources.use(temporaryFolder("log")).path, "input");
  const copy = createWriteStream(path);
  await pipeline(createReadStream("", { fd: 0, autoClose: false }), copy);
  const file = resources.use(await open(path));
  const kept = resources.move();
  return { chunks: () => decode(file, copy.bytesWritten), close: () => kept.disposeAsync() };
}

/** Yields the text of the first `size` bytes of the file, decompressed if they start with gzip's magic number. */
async function* decode(file: FileHandle, size: number): AsyncGenerator<string, void> {
  const { buffer: magic } = await file.read(Buffer.alloc(2), 0, 2, 0);
  const isGzip = magic[0] === 0x1f && magic[1] === 0x8b;
  // an error of the pipeline also destroys its last stream, which throws it below
  const source: AsyncIterable<Uint8Array> = isGzip
    ? connect(bytesOf(file, size), createGunzip(), () => {})
    : bytesOf(file, size);
  let decoder: InstanceType<typeof TextDecoder> | undefined;
  for await (const bytes of source) {
    decoder ??= new TextDecoder(encodingOf(bytes));
    const text = decoder.decode(bytes, { stream: true });
    if (text.includes("\0")) throw new Error("it is not valid UTF-8");
    yield text;
  }
  yield decoder?.decode() ?? "";
}

async function* bytesOf(file: FileHandle, size: number): AsyncGenerator<Uint8Array, void> {
  for (let position = 0; position < size;) {
    const { buffer, bytesRead } = await file.read({ position });
    if (bytesRead === 0) throw new Error("it was truncated while being read");
    yield buffer.subarray(0, Math.min(bytesRead, size - position));
    position += bytesRead;
  }
}
