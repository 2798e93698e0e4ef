import { pageTemplate } from "./page-template.node.ts";

/** The page with what it shows, as JSON; no text of a spec can end the script that holds it. Null where the template is
 *  not at hand. */
export function fillPage(page: object): string | null {
  const template = pageTemplate();
  if (template === null) return null;
  const json = JSON.stringify(page).replaceAll("<", "\\u003c");
  return template.html.replace(">PAGE<", () => `>${json}<`).replace(">ENGINE<", () => `>${template.engine}<`);
}
