/** Returns the strongly connected components of a graph, each in ascending order and after all those that it leads to.
 *  Tarjan's algorithm, without recursion. */
export function strongComponents(successors: readonly (readonly number[])[]): readonly (readonly number[])[] {
  const index = new Int32Array(successors.length); // 0: not visited
  const low = new Int32Array(successors.length);
  const isClosed = new Uint8Array(successors.length);
  const stack: number[] = [];
  const components: number[][] = [];
  let visited = 0;
  for (let root = 0; root < successors.length; root++) {
    const path = index[root] === 0 ? [{ node: root, children: 0 }] : [];
    for (let top = path.at(-1); top !== undefined; top = path.at(-1)) {
      const { node } = top;
      if (index[node] === 0) {
        index[node] = low[node] = ++visited;
        stack.push(node);
      }
      const child = successors[node].at(top.children);
      if (child === undefined) path.pop();
      else if (index[child] === 0) path.push({ node: child, children: 0 });
      else {
        if (isClosed[child] === 0) low[node] = Math.min(low[node], low[child]);
        top.children++;
      }
      if (child !== undefined || low[node] !== index[node]) continue;
      const component = stack.splice(stack.lastIndexOf(node));
      for (const member of component) isClosed[member] = 1;
      components.push(component.sort((a, b) => a - b));
    }
  }
  return components;
}
