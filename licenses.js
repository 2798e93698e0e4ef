import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";

const root = fileURLToPath(new URL(".", import.meta.url));

/** Returns the licence notices of Talus and of the packages that contain `paths`, the inputs of a bundle. Packages with the
 *  same text share one copy. Throws for a package that states no licence. */
export function licensesOf(paths) {
  const folders = new Set(paths.flatMap((path) => /^.*node_modules\/(?:@[^/]+\/)?[^/]+/.exec(path)?.[0] ?? []));
  const packagesByText = new Map();
  for (const folder of [".", ...[...folders].sort()]) {
    const read = (file) =>
      readFileSync(join(root, folder, file), "utf8")
        .replaceAll("\r\n", "\n")
        .trim();
    const files = readdirSync(join(root, folder)).filter((file) =>
      /^(licen[cs]e|notice|thirdpartynotices)(-\w+)?(\.(md|txt))?$/i.test(file),
    );
    const { name, version, license, author } = JSON.parse(read("package.json"));
    if (files.length === 0 && !(license && author)) throw new Error(`${folder} is bundled, but states no licence`);
    const text = files.sort().map(read).join("\n\n") || `By ${author.name ?? author}, licensed under ${license}.`;
    packagesByText.set(text, [...(packagesByText.get(text) ?? []), `== ${name} ${version}`]);
  }
  return [...packagesByText].map(([text, names]) => `${names.join("\n")}\n\n${text}\n`).join("\n\n");
}

/** Returns the notices as a JavaScript comment that minifiers keep. It is safe inside a `<script>` element. */
export function licenseComment(paths) {
  return `/*! Licences\n\n${licensesOf(paths).replace(/\*(?=\/)|<(?=!--|\/?script)/gi, "$& ")}*/\n`;
}
