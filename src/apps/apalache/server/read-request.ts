// The checks that an HTTP request must pass before the explorer sees its body.
import type { IncomingMessage } from "node:http";
import { promisify } from "node:util";
import { gunzip, zstdDecompress } from "node:zlib";
import { tuning } from "../../../runtime/tuning.ts";

/** A request that gets no JSON-RPC response. Clients repeat a call after 429 and 5xx, so no status is one of those. */
export interface Rejection {
  readonly status: 400 | 403 | 404 | 405 | 413 | 415;
  readonly reason: string;
}

type Decoder = (body: Buffer, options: { readonly maxOutputLength: number }) => Promise<Buffer>;

const decoders: ReadonlyMap<string, Decoder> = new Map<string, Decoder>([
  ["identity", async (body) => body],
  ["gzip", promisify(gunzip)],
  ["zstd", promisify(zstdDecompress)],
]);

/** Returns the body of a call. A web page can reach loopback, but it sends `Origin`, cannot send JSON without a preflight,
 *  and has its own name as `Host` after DNS rebinding. With `isPublic`, clients may use any name. */
export async function readRequest(request: IncomingMessage, isPublic: boolean): Promise<string | Rejection> {
  const { host = "", origin, "content-type": type = "", "content-encoding": encoding = "identity" } = request.headers;
  if (origin !== undefined) return { status: 403, reason: "requests from web pages are not allowed" };
  if (!isPublic && !/^(localhost|127\.0\.0\.1|\[::1\])(:\d+)?$/i.test(host))
    return { status: 403, reason: "the Host header must be localhost, 127.0.0.1 or [::1]" };
  if (request.url !== "/rpc") return { status: 404, reason: "the explorer is at /rpc" };
  if (request.method !== "POST") return { status: 405, reason: "a call is a POST request" };
  if (!/^application\/json(-rpc)?\s*(;|$)/i.test(type))
    return { status: 415, reason: "the content type must be application/json" };
  const decode = decoders.get(encoding.toLowerCase());
  if (decode === undefined) return { status: 415, reason: "the content encoding is not supported; use gzip" };
  const { maxBodyMegabytes } = tuning.supervisor.explorer;
  const maxOutputLength = maxBodyMegabytes * 2 ** 20;
  const tooLarge = { status: 413, reason: `the body is larger than ${maxBodyMegabytes} MB` } as const;
  const chunks: Buffer[] = [];
  let size = 0;
  // the rest of a large body is discarded, so that its sender can read the response
  for await (const chunk of request) {
    size += chunk.length;
    if (size <= maxOutputLength) chunks.push(chunk);
  }
  if (size > maxOutputLength) return tooLarge;
  try {
    return (await decode(Buffer.concat(chunks), { maxOutputLength })).toString();
  } catch (error) {
    return error instanceof RangeError ? tooLarge : { status: 400, reason: `the body is not valid ${encoding}` };
  }
}
