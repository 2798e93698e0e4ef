import fc from "fast-check";
import { seed } from "./long-checks.ts";

fc.configureGlobal({ seed });
