import { apiCatalogue } from "../../../api/catalogue.ts";
import type { Catalogue } from "../../../core/diagnostic/diagnostic.ts";
import { cliCatalogue } from "../catalogue.ts";

/** Every diagnostic that Talus can report, by its code. */
export const codeEntries: Catalogue = { ...apiCatalogue, ...cliCatalogue };
