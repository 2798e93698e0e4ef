/** An infinite behaviour as nodes of a state graph: after the last one it goes on with that at `loop`. No node follows
 *  itself, unless it is repeated forever. */
export interface NodeLasso {
  readonly nodes: readonly number[];
  readonly loop: number;
}

/** The same behaviour without steps that change nothing (no formula of TLA can tell), and with its cycle begun as early
 *  as possible. */
export function withoutStuttering({ nodes, loop }: NodeLasso): NodeLasso {
  const changed = (list: readonly number[]): number[] => list.filter((node, i) => i === 0 || node !== list[i - 1]);
  const cycle = changed(nodes.slice(loop));
  while (cycle.length > 1 && cycle[cycle.length - 1] === cycle[0]) cycle.pop();
  const prefix = changed([...nodes.slice(0, loop), cycle[0]]).slice(0, -1);
  while (prefix.length > 0 && prefix[prefix.length - 1] === cycle[cycle.length - 1]) {
    prefix.pop();
    cycle.unshift(...cycle.splice(-1));
  }
  return { nodes: [...prefix, ...cycle], loop: prefix.length };
}
