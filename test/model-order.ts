import { modelValue } from "../src/core/value/construct.ts";

// Model values are ordered as a thread first meets them, and test files share their modules. With the usual names made
// here, no test depends on which files ran before it.
for (const letter of "abcdefghijklmnopqrstuvwxyz") {
  modelValue(letter);
  for (let i = 0; i <= 20; i++) modelValue(`${letter}${i}`);
}
