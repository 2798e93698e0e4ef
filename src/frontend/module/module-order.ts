// The orders in which SANY, TLC's parser, reads and then analyses modules. After `SpecObj.loadSpec`.

/** The modules that one module names, each in source order. */
export interface Imports {
  readonly extends: readonly string[];
  readonly instances: readonly string[];
}

/** Returns the modules in the order of parsing: every EXTENDS that is known comes before the next INSTANCE, and the
 *  imports of a module before those of its imports. */
export function parsingOrder(root: string, importsOf: (name: string) => Imports): readonly string[] {
  const parsed = new Set([root]);
  const followed = new Set<string>(); // edges, as "from to"
  const nextEdge = (kind: keyof Imports, from: string, seen: Set<string>): readonly [string, string] | undefined => {
    if (seen.has(from)) return undefined;
    seen.add(from);
    const imports = importsOf(from);
    const isFollowed = (to: string): boolean => followed.has(`${from} ${to}`);
    const open = imports[kind].find((to) => !isFollowed(to));
    if (open !== undefined) return [from, open];
    const edges = [...imports.extends, ...imports.instances].values().filter(isFollowed);
    return edges.map((to) => nextEdge(kind, to, seen)).find((edge) => edge !== undefined);
  };
  for (;;) {
    const edge = nextEdge("extends", root, new Set()) ?? nextEdge("instances", root, new Set());
    if (edge === undefined) return [...parsed];
    followed.add(edge.join(" "));
    parsed.add(edge[1]);
  }
}

/** Returns the modules in the order of semantic analysis: each after those that it extends, and then instantiates. */
export function analysisOrder(root: string, importsOf: (name: string) => Imports): readonly string[] {
  const seen = new Set<string>();
  const visit = (name: string): readonly string[] => {
    if (seen.has(name)) return [];
    seen.add(name);
    const imports = importsOf(name);
    return [...[...imports.extends, ...imports.instances].flatMap(visit), name];
  };
  return visit(root);
}
