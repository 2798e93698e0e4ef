// The HTML page of a counterexample, in Chromium.
import { readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import { expect, test } from "vitest";
import { type Files, talus } from "../cli/talus.ts";
import { bank } from "./bank.ts";
import { hasBrowser, open } from "./browser.ts";
import { expectPicture } from "./picture.ts";

const folder = new URL("../../../specs/cluster-membership/", import.meta.url);
const spec = readFileSync(new URL("ClusterMembership.tla", folder), "utf8");
const config = readFileSync(new URL("ClusterMembership_Buggy.cfg", folder), "utf8");

/** Writes the page of a counterexample, and returns its path. */
async function pageOf(files: Files, ...more: readonly string[]): Promise<string> {
  const [name] = Object.keys(files);
  const { stdout, stderr, directory } = await talus.run(
    ["check", name, "--html", "--engine", "bounded", ...more],
    files,
  );
  const written = /^Wrote (\S+\.html),/m.exec(stdout);
  expect(written, stdout + stderr).not.toBeNull();
  return join(directory, written?.[1] ?? "");
}

const addressOf = (path: string): string => pathToFileURL(path).href;

test.runIf(hasBrowser)("the page of a counterexample shows the cause, and finds other behaviours to it", async () => {
  const path = await pageOf({ "ClusterMembership.tla": spec, "ClusterMembership.cfg": config });
  expect(statSync(path).size).toBeLessThan(1_140_000);
  const { page, complaints } = await open(addressOf(path));
  expect(await page.innerText("h1")).toBe("Invariant NoSplitBrain is violated after 7 steps.");
  expect(await page.innerText(".why")).toContain("n1 = n2");
  expect(await page.innerText(".changes")).toBe("believesPrimary[n1]: FALSE -> TRUE");
  expectPicture(await page.screenshot(), "trace");

  // steps, by mouse and by keyboard
  await page.click("text=NodeLeaveComplete(n1)");
  expect(await page.textContent("[aria-current=step]")).toContain("NodeLeaveComplete(n1)");
  await page.keyboard.press("ArrowUp");
  expect(await page.textContent("[aria-current=step]")).toContain("NodeJoin(n2)");
  expect(await page.innerText(".code .marked")).toContain("nodeState[n] = Left");
  await page.selectOption("select", "changed");
  const headers = await page.locator("th[scope=row]").allInnerTexts();
  expect(headers.map((text) => text.split("\n")[0]).join(" ")).toBe(
    "nodeState membershipView viewNum believesPrimary primaryTerm",
  );
  await page.click("text=All states");
  expect(await page.innerText(".over-time")).toContain("believesPrimary[n1]");

  // an expression with the names of model values
  await page.fill(".expressions input", "nodeState[n1] = nodeState[n2]");
  await page.keyboard.press("Enter");
  expect(await page.innerText("tr:has-text('nodeState[n1] =') .current")).toBe("FALSE"); // one leaves, one joins
  await page.click("[role=tab] >> nth=0");

  await page.fill(".expressions input", "FALSE /\\");
  await page.keyboard.press("Enter");
  await page.waitForSelector(".watches li >> nth=1");
  expect(await page.innerText(".watches li >> nth=1")).toContain("expected an expression");

  // what if n1 had not come back?
  await page.click("text=NodeJoin(n1) >> nth=1");
  await page.click("text=What if");
  await page.click(".options >> text=ResetHeartbeats");
  expect(await page.innerText("h1")).toBe("Modified trace: 5 steps.");
  expect(await page.locator(".state .absent").count()).toBe(0); // the new state has the same model values as keys
  await page.click("text=Continue to the same");
  await page.waitForSelector(".why", { timeout: 60_000 });
  expect(await page.innerText("h1")).toBe("Invariant NoSplitBrain is violated after 8 steps.");
  expect(await page.locator(".steps li").nth(5).innerText()).toContain("ResetHeartbeats");
  await page.click("text=Back to the original");
  expect(await page.innerText("h1")).toContain("7 steps");
  expect(complaints).toEqual([]);
});

test.runIf(hasBrowser)("the page fits on a phone, also in dark mode", async () => {
  const path = await pageOf({ "ClusterMembership.tla": spec, "ClusterMembership.cfg": config });
  const { page, complaints } = await open(addressOf(path), { width: 390, dark: true });
  expectPicture(await page.screenshot(), "trace-narrow");
  expect(await page.evaluate("document.documentElement.scrollWidth")).toBe(390);
  const cutTexts = `[...document.querySelectorAll(".model, th.label, .steps .caption")]
    .filter((one) => one.scrollWidth > one.clientWidth).map((one) => one.textContent)`;
  await page.click("text=All states");
  expect(await page.evaluate(cutTexts)).toEqual([]);
  await page.click(".why .place");
  const isInWindow = `(({ top, bottom }) => top >= 0 && bottom <= innerHeight)(document.querySelector(".code .marked").getBoundingClientRect())`;
  await expect.poll(() => page.evaluate(isInWindow)).toBe(true);
  expect(complaints).toEqual([]);
});

test.runIf(hasBrowser)("text from a spec is never executed", async () => {
  const evil = `</script><img src=x onerror="document.title='run'"><!--`;
  const text = `---- MODULE Evil ----
\\* ${evil}
VARIABLE x
Init == x = "</script><script>document.title = 'run'</script>"
Next == x' = "<img src=x onerror=alert(1)>"
Fine == x # "<img src=x onerror=alert(1)>"
====`;
  const path = await pageOf({ "Evil.tla": text }, "--inv", "Fine");
  const { page, complaints } = await open(addressOf(path));
  expect(await page.title()).toBe("Evil: Invariant Fine is violated after 1 step.");
  expect(await page.locator("img").count()).toBe(0);
  expect(await page.innerText(".code")).toContain(evil);
  expect(complaints).toEqual([]);
});

test.runIf(hasBrowser)("messages are arrows, and the graph of a small model marks the path to the error", async () => {
  const text = `---- MODULE Ping ----
VARIABLES sent, done
Init == sent = {} /\\ done = FALSE
Ask == sent = {} /\\ sent' = {[type |-> "ask", from |-> "a", to |-> "b"]} /\\ UNCHANGED done
Take(m) == sent' = sent \\ {m} /\\ done' = TRUE
Next == Ask \\/ \\E m \\in sent : Take(m)
Never == ~done
====`;
  const path = await pageOf({ "Ping.tla": text }, "--inv", "Never");
  const { page, complaints } = await open(addressOf(path));
  await page.click("text=Messages");
  expect(await page.locator(".sent span").allTextContents()).toEqual(["ask"]);
  expect(await page.locator(".message:not(.open)").count()).toBe(1);
  expect(await page.textContent("[aria-current=step]")).toContain("Take(a → b)");
  const run = await talus.run(["explore", "Ping.tla", "--inv", "Never", "--graph"], { "Ping.tla": text });
  expect(readFileSync(join(run.directory, "Ping_Graph.dot"), "utf8")).toContain('1 -> 2 [label="Ask", color=red];');
  const graph = await open(addressOf(join(run.directory, "Ping_Graph.html")));
  expect(await graph.page.locator(".node.bad").count()).toBe(3);
  expect([...complaints, ...graph.complaints]).toEqual([]);
});

const poster = (client: string): string => String.raw`---- MODULE Post ----
EXTENDS Naturals
(* --algorithm post
variables inbox = {}, count = 0;
process client \in {"c1", "c2"} begin Send: ${client} end process;
process server = "srv" begin Serve: while TRUE do
  with m \in inbox do inbox := inbox \ {m}; count := count + 1; end with;
end while; end process;
end algorithm; *)
Few == count < 1
====`;
const send = 'inbox := inbox \\cup {[from |-> self, op |-> "inc"]};';

test.runIf(hasBrowser).each([
  ["with pc", send],
  ["without pc", `while TRUE do ${send} end while;`],
])("the steps of a single process are on its lane, in an algorithm %s", async (_, client) => {
  const { page } = await open(addressOf(await pageOf({ "Post.tla": poster(client) }, "--inv", "Few")));
  await page.click("text=Messages");
  const lanes = await page.locator(".lanes strong").allInnerTexts();
  expect([lanes.at(-1), lanes.includes("(global)")]).toEqual(["srv", false]);
  expect(await page.locator(".message:not(.open)").count()).toBe(1);
  // every step contributes, so none is marked
  expect(await page.locator(".steps .mark").count()).toBe(0);
});

test.runIf(hasBrowser)("a lasso has its closing step, and its loop in the diagram", async () => {
  const text = String.raw`---- MODULE Echo ----
VARIABLES net, up
Start == ~up /\ up' = TRUE /\ net' = net
Ask == up /\ net = {} /\ net' = {[type |-> "ask", from |-> "a", to |-> "b"]} /\ up' = up
Take == \E m \in net : net' = net \ {m} /\ up' = up
Next == Start \/ Ask \/ Take
Spec == net = {} /\ up = FALSE /\ [][Next]_<<net, up>> /\ WF_<<net, up>>(Next)
Settles == <>[](net = {})
====`;
  const path = await pageOf({ "Echo.tla": text, "Echo.cfg": "SPECIFICATION Spec PROPERTY Settles" });
  const { page, complaints } = await open(addressOf(path));
  await page.keyboard.press("End");
  expect(await page.textContent("[aria-current=step]")).toBe("↺2Take(a → b)");
  expect(await page.innerText(".diff")).toMatch(/Back to state 2: Take[^]*net: loses/);
  const backgrounds = `["td.changed", "td.changed del"].map((one) => getComputedStyle(document.querySelector(one)).backgroundColor)`;
  expect(await page.evaluate(backgrounds)).not.toContain("rgb(217, 242, 223)"); // the green of new values
  await page.click("text=Messages");
  expect(await page.locator(".sequence :is(.loop, .closing) .action").allInnerTexts()).toEqual(["Ask", "Take"]);
  expect(await page.locator(".message:not(.open)").count()).toBe(1);
  await page.click("text=What if");
  await page.waitForSelector(".options li");
  expect(await page.locator(".options li > button > span").allInnerTexts()).toEqual(["Take(a → b) (this trace)"]);
  await page.click(".options li button");
  expect(await page.innerText("h1")).toBe("Modified trace: 3 steps.");
  expect(complaints).toEqual([]);
});

test.runIf(hasBrowser)("a modified trace marks its violation, and a slow expression can be stopped", async () => {
  const path = await pageOf({ "Bank.tla": bank }, "--inv", "NoOverdraft");
  const { page, complaints } = await open(addressOf(path));
  page.setDefaultTimeout(120_000);
  for (const expression of ["\\A a, b \\in 1..100000 : a + b > 0", "left - right"]) {
    await page.fill(".expressions input", expression);
    await page.keyboard.press("Enter");
  }
  expect(await page.innerText(".watches")).toContain("left - right: -5");
  await page.click(".evaluating button");
  await page.waitForSelector(".watches >> text=Stopped.");
  await page.click("text=What if");
  await page.click(".options >> text=Refund");
  for (let i = 0; i < 2; i++) await page.click(".options >> text=Pay");
  expect(await page.innerText(".violations")).toBe("Invariant NoOverdraft is violated in state 7.");
  expect(complaints).toEqual([]);
});

test.runIf(hasBrowser)("a self-loop of the graph ends in an arrow at its state", async () => {
  const text =
    "---- MODULE Idle ----\nVARIABLE x\nInit == x = 0\nStay == x' = x\nGo == x' = 1\nNext == Stay \\/ Go\n====";
  const { directory } = await talus.run(["explore", "Idle.tla", "--graph"], { "Idle.tla": text });
  const { page } = await open(addressOf(join(directory, "Idle_Graph.html")));
  const endsAtState = `[...document.querySelectorAll(".step polyline")].map(({ points }) => {
    const [before, { x, y }] = [...points].slice(-2);
    const distance = (box) => Math.hypot(Math.max(box.x - x, 0, x - box.x - box.width), Math.max(box.y - y, 0, y - box.y - box.height));
    const gap = Math.min(...[...document.querySelectorAll(".node rect")].map((one) => distance(one.getBBox())));
    return gap < 2 && Math.hypot(x - before.x, y - before.y) > 9;
  })`;
  expect(await page.evaluate(endsAtState)).toEqual([true, true, true]);
});

test.runIf(hasBrowser).each([1366, 390])(
  "at %d pixels, unequal logs differ and the change stays in sight",
  async (width) => {
    const padding = Array.from({ length: 40 }, (_, i) => `p${i}`);
    const text = String.raw`---- MODULE Logs ----
EXTENDS Naturals, Sequences
VARIABLES log, term, ${padding.join(", ")}, tick
Entries(n) == [i \in 1..n |-> [term |-> 1, value |-> "a rather long value"]]
Init == /\ log = [s \in 1..3 |-> Entries(3 + s)] /\ term = [s \in 1..3 |-> 1] /\ tick = 0
        /\ ${padding.map((name) => `${name} = 0`).join(" /\\ ")}
Next == tick' \in 1..30 /\ UNCHANGED <<log, term, ${padding.join(", ")}>>
Still == tick = 0
====`;
    const { page } = await open(addressOf(await pageOf({ "Logs.tla": text }, "--inv", "Still")), { width });
    expect(new Set(await page.locator(".keys tbody tr:first-child td").allInnerTexts()).size).toBe(3);
    await page.click("text=What if");
    await page.click(".options li >> nth=20 >> button");
    await page.waitForSelector(".options li");
    const isInItsPane = `(() => {
    const [cell, pane] = ["td.changed", "main"].map((one) => document.querySelector(one).getBoundingClientRect());
    return pane.top <= cell.top && cell.bottom <= pane.bottom + 1;
  })()`;
    await expect.poll(() => page.evaluate(isInItsPane)).toBe(true);
  },
);

test.runIf(hasBrowser)(
  "the last state shows the values that violate the invariant, however they are folded",
  async () => {
    const text = `---- MODULE Shop ----
EXTENDS Integers
VARIABLES stock, codes, isOpen
Init == stock = [i \\in 1..30 |-> [count |-> IF i = 17 THEN -4242 ELSE i]] /\\ codes = {777777} /\\ isOpen = FALSE
Next == isOpen' = TRUE /\\ stock' = [stock EXCEPT ![1].count = 0] /\\ codes' = codes \\union {1}
Inv == isOpen => stock[17].count >= 0 \\/ codes \\subseteq 0..9
====`;
    const path = await pageOf({ "Shop.tla": text, "Shop.cfg": "INIT Init NEXT Next INVARIANT Inv" });
    const { page, complaints } = await open(addressOf(path));
    const state = await page.innerText(".state");
    expect([state.includes("-4242"), state.includes("777777"), complaints]).toEqual([true, true, []]);
  },
);
