import { type Answered, type Asked, type Answers, engineName } from "./questions.ts";

/** Answers the queries of a page if this is the web worker started by `start-engine.ts`; otherwise does nothing. */
export function serve<Q extends { readonly [K in keyof Q]: (question: never) => unknown }>(answers: Answers<Q>): void {
  if ((globalThis as { readonly name?: unknown }).name !== engineName) return;
  const byName = new Map<string, (question: never) => Promise<unknown>>(Object.entries(answers));
  addEventListener("message", ({ data }: MessageEvent<Asked>) => {
    const { id, name, question } = data;
    const tell = (answered: Answered): void => postMessage(answered);
    const answer = byName.get(name);
    if (answer === undefined) return tell({ id, error: `unknown query ${name}` });
    answer(question as never).then(
      (found) => tell({ id, answer: found }),
      (error: unknown) => tell({ id, error: error instanceof Error ? error.message : String(error) }),
    );
  });
}
