/** Returns the encoding given by the byte-order mark, or UTF-8 if there is none. `TextDecoder` skips the mark of
 *  the encoding that it is given, but does not choose one by it. */
export function encodingOf(bytes: Uint8Array): "utf-8" | "utf-16le" | "utf-16be" {
  if (bytes[0] === 0xff && bytes[1] === 0xfe) return "utf-16le";
  return bytes[0] === 0xfe && bytes[1] === 0xff ? "utf-16be" : "utf-8";
}
