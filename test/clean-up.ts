// A setup file: it runs again for each test file.
import { afterAll } from "vitest";
import { cleanUps } from "./after-each-file.ts";

afterAll(() => Promise.all(cleanUps.map((cleanUp) => cleanUp())));
