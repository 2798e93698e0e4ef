export function pageTemplate(): null {
  return null;
}
