// The browser build has no page template; see `page-template.node.ts`.
export function pageTemplate(): null {
  return null;
}
