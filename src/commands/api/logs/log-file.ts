import { noSpan } from "../../../base/span.ts";
import type { Diagnostic } from "../../../core/diagnostic/index.ts";
import type { FileHost, TextStream } from "../../../frontend/module/loaded.ts";
import { runDiagnostic } from "../../task/catalogue.ts";

/** Aborts a pass over the logs because one is unreadable or malformed. */
export class LogError extends Error {
  readonly diagnostic: Diagnostic;

  constructor(diagnostic: Diagnostic) {
    super(diagnostic.message);
    this.diagnostic = diagnostic;
  }
}

export interface LogFile extends TextStream {
  readonly path: string;
}

/**
 * Returns a log that is opened when it is first read, as a stream if the host can. Reading throws `LogError` (E715).
 */
export function logFile(host: FileHost, path: string): LogFile {
  let stream: TextStream | null | undefined;
  return {
    path,
    async *chunks() {
      try {
        stream ??= await host.open?.(path);
        if (stream) return yield* stream.chunks();
        const text = host.read(path);
        if (text === null) throw new Error(host.why?.(path) ?? "there is no such file");
        yield text;
      } catch (error) {
        if (!(error instanceof Error)) throw error;
        const isGzip = "code" in error && String(error.code).startsWith("Z_"); // the error codes of zlib
        const reason = isGzip ? `the gzip data is damaged (${error.message})` : error.message;
        throw new LogError(runDiagnostic("E715", { path, reason }, noSpan));
      }
    },
    close: async () => stream?.close(),
  };
}
