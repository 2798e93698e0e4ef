/** The last line of a module. */
export const moduleEnd = "=".repeat(77);

/** Wraps lines in a module's header and footer. */
export function moduleText(name: string, lines: readonly string[]): string {
  const title = ` MODULE ${name} `;
  // center the title; TLA+ requires at least four dashes on each side
  const [left, right] = [Math.ceil, Math.floor].map((round) => "-".repeat(Math.max(4, 38 - round(title.length / 2))));
  return [`${left}${title}${right}`, ...lines, moduleEnd, ""].join("\n");
}

/** Returns the list after EXTENDS, without redundant modules. */
export const extendsList = (modules: readonly string[]): string =>
  [...new Set(modules)].filter((name) => name !== "Naturals" || !modules.includes("Integers")).join(", ");
