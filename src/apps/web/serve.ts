import { type ReplyMessage, type QueryMessage, type Handlers, type QueriesOf, engineName } from "./queries.ts";

/** Answers the queries of a page if this is the web worker started by `start-engine.ts`; otherwise does nothing. */
export function serve<Q extends QueriesOf<Q>>(handlers: Handlers<Q>): void {
  if ((globalThis as { readonly name?: unknown }).name !== engineName) return;
  const byName = new Map<string, (query: never, report: (progress: unknown) => void) => Promise<unknown>>(
    Object.entries(handlers),
  );
  addEventListener("message", ({ data }: MessageEvent<QueryMessage>) => {
    const { id, name, question } = data;
    const reply = (message: ReplyMessage): void => postMessage(message);
    const handler = byName.get(name);
    if (handler === undefined) return reply({ id, error: `unknown query ${name}` });
    handler(question as never, (progress) => reply({ id, progress })).then(
      (result) => reply({ id, answer: result }),
      (error: unknown) => reply({ id, error: error instanceof Error ? error.message : String(error) }),
    );
  });
}
