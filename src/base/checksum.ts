import crc32 from "crc-32";

/**
 * Returns the CRC-32 of the text in UTF-8, in hexadecimal without leading zeros, as the PlusCal translator writes it.
 */
export function checksumOf(text: string): string {
  return (crc32.buf(new TextEncoder().encode(text)) >>> 0).toString(16); // unsigned
}
