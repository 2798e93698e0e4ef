import type { ActionContext, Assigned, Continuation } from "./action-context.ts";

/** Lets several paths go on with `next` without generating it for each: it becomes a function, unless it is short. The
 *  paths may have assigned different variables. */
export function joined(context: ActionContext, next: Continuation, paths: (each: Continuation) => void): void {
  if (next.tail) return paths(next);
  const name = context.unit.base.fresh("k");
  const home = context.block.child();
  const ends: ActionContext[] = [];
  const isEnabled = context.target === "enabled";
  paths({
    tail: true,
    generate: (at) => {
      ends.push(at);
      at.block.line(isEnabled ? `if (${name}()) ${at.block.found}` : `${name}();`);
    },
  });
  if (ends.length === 0) return;
  const body = home.braced(`const ${name} = () =>`, "};");
  body.returnsFound = isEnabled;
  next.generate({
    ...context,
    block: body,
    known: meet(ends.map((end) => end.known)),
    environment: context.environment,
  });
}

/** What is known at the meeting of several paths. */
export function meet(all: readonly Assigned[]): Assigned {
  return all.reduce((a, b) => ({ surely: a.surely & b.surely, possibly: a.possibly | b.possibly }));
}
