import { expect, test } from "vitest";
import { Account } from "../../src/runtime/work.ts";

test("an observer that removes itself, even twice, leaves the others in force", () => {
  const account = new Account(null);
  const calls: string[] = [];
  const stop = account.observe(() => {
    calls.push("once");
    stop();
    stop();
  });
  account.observe(() => calls.push("always"));
  account.notify();
  account.notify();
  expect(calls).toEqual(["once", "always", "always"]);
});
