import { writeSync } from "node:fs";
import { deserialize, serialize } from "node:v8";

/** A frame is one message in a byte stream: a header with the length of the body, then the body, a structured clone. */
const headerBytes = 4;

/**
 * Writes a message to a blocking pipe. On return the message has left the process, so a later crash cannot lose it. A
 * slow reader blocks the writer.
 */
export function writeFrame(pipe: number, message: unknown): void {
  const body = serialize(message);
  const frame = Buffer.concat([Buffer.alloc(headerBytes), body]);
  frame.writeUInt32LE(body.length);
  for (let written = 0; written < frame.length;) written += writeSync(pipe, frame, written);
}

/** Returns a function that consumes the chunks of a stream, and calls `receive` for each complete frame. */
export function frameReader<Message>(receive: (message: Message) => void): (chunk: Buffer) => void {
  let chunks: Buffer[] = [];
  let missing = headerBytes; // the bytes that must still arrive before it is worth joining the chunks
  return (chunk) => {
    chunks.push(chunk);
    missing -= chunk.length;
    if (missing > 0) return;
    let bytes = Buffer.concat(chunks);
    // the size of the first frame in `bytes`, or of a header if that is still incomplete
    const needed = (): number => headerBytes + (bytes.length < headerBytes ? 0 : bytes.readUInt32LE());
    while (bytes.length >= needed()) {
      receive(deserialize(bytes.subarray(headerBytes, needed())));
      bytes = bytes.subarray(needed());
    }
    chunks = [bytes];
    missing = needed() - bytes.length;
  };
}
