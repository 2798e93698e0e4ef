import * as fc from "fast-check";
import { seed } from "./long-checks.ts";

fc.configureGlobal({ seed, endOnFailure: process.env.TALUS_SHRINK === "off" });
