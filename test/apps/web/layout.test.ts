// The layout of the trace page on laptop screens, measured in Chromium.
import { join } from "node:path";
import { pathToFileURL } from "node:url";
import type { Page } from "playwright-core";
import { afterEach, beforeAll, beforeEach, describe, expect, test } from "vitest";
import { talus } from "../cli/talus.ts";
import { specs } from "../../analysis/explain/explained.ts";
import { hasBrowser, open } from "./browser.ts";

/** Five servers take turns to broadcast; the only behaviour violates the invariant after 40 steps. */
const spec = String.raw`---- MODULE Rounds ----
EXTENDS Naturals
VARIABLES term, leader, net, round, started
Order == <<"s1", "s2", "s3", "s4", "s5">>
Server == {Order[i] : i \in 1..5}
Init == term = [s \in Server |-> 0] /\ leader = [s \in Server |-> "none"] /\ net = {} /\ round = 0 /\ started = FALSE
Broadcast(s) == \* both disjuncts are true at first
  /\ (round = 0 \/ net = {}) /\ s = Order[(round % 5) + 1]
  /\ net' = {[type |-> "AppendEntriesRequest", from |-> s, to |-> t] : t \in Server \ {s}}
  /\ round' = round + 1 /\ started' = TRUE /\ UNCHANGED <<term, leader>>
HandleAppendEntriesRequestFromNewLeader(m) ==
  /\ m = (CHOOSE first \in net : TRUE) /\ net' = net \ {m}
  /\ term' = [term EXCEPT ![m.to] = round] /\ leader' = [leader EXCEPT ![m.to] = m.from] /\ UNCHANGED <<round, started>>
Next == (\E s \in Server : Broadcast(s)) \/ \E m \in net : HandleAppendEntriesRequestFromNewLeader(m)
Unfinished == round < 8 \/ net # {}
====`;

let page: Page;

interface Box {
  readonly left: number;
  readonly right: number;
  readonly top: number;
  readonly bottom: number;
  readonly width: number;
  readonly height: number;
}

/** Evaluates `expression` for each matching element `e`, after the next frame's layout. */
const each = <T>(selector: string, expression: string): Promise<T[]> =>
  page.evaluate(`new Promise((done) => requestAnimationFrame(() => setTimeout(done))).then(() =>
    [...document.querySelectorAll(${JSON.stringify(selector)})].map((e) => ${expression}))`);
const boxes = (selector: string): Promise<Box[]> => each(selector, "e.getBoundingClientRect().toJSON()");
const texts = (selector: string): Promise<string[]> => each(selector, "e.textContent");
/** The largest number of pixels by which a matching element's content is wider than the element. */
const overflow = async (selector: string): Promise<number> =>
  Math.max(...(await each<number>(selector, "e.scrollWidth - e.clientWidth")));

/** Counts the elements that are neither scrolled away nor covered. */
async function visible(selector: string): Promise<number> {
  const hits = `(({ left, right, top, bottom }) => [[left + 4, top + 4], [right - 4, bottom - 4]]
    .every(([x, y]) => e.contains(document.elementFromPoint(x, y))))(e.getBoundingClientRect())`;
  return (await each<boolean>(selector, hits)).filter(Boolean).length;
}

const openTab = (name: string): Promise<void> => page.click(`[role=tab]:text-is("${name}")`);
const fold = (name: string): Promise<void> => page.click(`h2 button:text-is("${name}")`);

describe.runIf(hasBrowser)("40 steps of five servers at 1366 x 850", () => {
  const size = { width: 1366, height: 850 };
  let complaints: readonly string[];
  beforeAll(async () => {
    const command = "explore Rounds.tla --inv Unfinished --html --workers 1".split(" ");
    const { directory } = await talus.run(command, { "Rounds.tla": spec });
    ({ page, complaints } = await open(pathToFileURL(join(directory, "Rounds_Trace1.html")).href));
  });
  beforeEach(async () => {
    await page.setViewportSize(size);
    await page.reload();
  });
  afterEach(() => expect(complaints).toEqual([]));

  test("all 41 states and five servers are visible without scrolling", async () => {
    expect(await visible(".steps li")).toBe(41);
    expect(await visible(".keys thead th")).toBe(5);
    expect(await each("html", "[e.scrollWidth, e.scrollHeight]")).toEqual([[1366, 850]]);
  });

  test("the spec scrolls instead of wrapping, and has a colour for each of the six kinds of token", async () => {
    expect(await overflow(".code")).toBeGreaterThan(0);
    expect(new Set((await boxes("[data-line]")).map(({ height }) => height)).size).toBe(1);
    expect(new Set(await each(".code span", "getComputedStyle(e).color")).size).toBe(6);
  });

  test("the timeline fits, and keeps the selected state in view when zoomed", async () => {
    await openTab("All states");
    expect(await overflow(".over-time")).toBe(0);
    expect(await visible("td.current:not(:empty)")).toBe(13); // two functions of five servers, and three variables
    await page.fill("[type=range]", "100");
    expect(await overflow(".over-time")).toBeGreaterThan(2000);
    expect(await visible(".bar:last-child button[title=TRUE]")).toBe(1); // unchanged since state 2
    expect(await visible("thead .here")).toBe(1);
    await page.click(".steps li >> nth=3");
    expect(await visible("thead .here")).toBe(1);
  });

  test("the diagram fits without overprinting, and the selected step stays in view", async () => {
    await openTab("Messages");
    expect(await visible(".lanes strong")).toBe(5);
    expect(await overflow(".sequence, .sent")).toBe(0);
    // eight broadcasts to four servers each
    const [[drawing], labels, arrows] = await Promise.all([".sequence svg", ".sent span", ".message"].map(boxes));
    expect(arrows.filter(({ left, right }) => left > drawing.left && right < drawing.right)).toHaveLength(32);
    expect(await texts(".sent span")).toEqual(Array(8).fill("AppendEntriesRequest ×4"));
    expect(labels.filter(({ left, top }, i) => left < drawing.right - 1 || top < labels[i - 1]?.bottom)).toEqual([]);
    for (const pane of ["Changes", "Explanation", "Spec"]) await fold(pane);
    expect(await visible(".sequence button")).toBe(41);

    await page.setViewportSize({ ...size, height: 500 });
    expect(await visible("[aria-current], .sequence .here")).toBe(2);
    await page.keyboard.press("Home");
    expect(await texts("[aria-current] .action")).toEqual(["Initial state"]);
    expect(await visible("[aria-current], .sequence .here")).toBe(2);
    await openTab("What if");
    await page.waitForSelector(".options li");
    expect(await texts(".options strong")).toEqual(['Broadcast("s1")']);
  });

  test("no line of a record breaks inside an arrow", async () => {
    await page.click(".steps li >> nth=1");
    const brokenArrows = `(() => {
      const walker = document.createTreeWalker(e, NodeFilter.SHOW_TEXT);
      let broken = 0;
      while (walker.nextNode())
        for (const match of walker.currentNode.data.matchAll(/[|]->/g)) {
          const range = new Range();
          range.setStart(walker.currentNode, match.index);
          range.setEnd(walker.currentNode, match.index + 3);
          if (range.getClientRects().length > 1) broken++;
        }
      return broken;
    })()`;
    expect((await texts(".state .value, .changes pre")).join()).toContain("|->");
    for (let width = 700; width <= 1366; width += 37) {
      await page.setViewportSize({ ...size, width });
      expect(Math.max(...(await each<number>(".state .value, .changes pre", brokenArrows))), `${width}`).toBe(0);
    }
  });

  test("panes resize by mouse and keyboard, and fold", async () => {
    const [steps] = await boxes(".steps");
    await page.mouse.move(steps.right, 300);
    await page.mouse.down();
    await page.mouse.move(500, 300);
    await page.mouse.up();
    expect((await boxes(".steps"))[0].width).toBeCloseTo(500, -1);
    await fold("Steps");
    expect((await boxes("main"))[0].width).toBeGreaterThan(1330);
    await fold("Steps");
    await page.mouse.dblclick(500, 300);
    expect(await boxes(".steps")).toEqual([steps]);

    const [source] = await boxes(".source");
    await page.press("[aria-label='Resize the spec']", "ArrowUp");
    expect((await boxes(".source"))[0].height).toBeGreaterThan(source.height + 10);
    expect(await texts("[aria-current] .number")).toEqual(["41"]);
  });

  test("the filters by process and variable hold in every tab", async () => {
    await page.click(".process-filter >> text=s5");
    await page.fill("[type=search]", "TERM, round");
    expect((await texts(".steps .number")).join(" ")).toBe("1 6 11 16 21 22 31 36 41");
    expect(await texts(".keys thead th, .state .name")).toEqual(['"s5"', "term", "round"]);
    await openTab("All states");
    expect(await texts("th.label")).toEqual(['term["s5"]', "round"]);
    await page.keyboard.press("ArrowUp");
    expect(await texts(".current")).toEqual(["State 36", "7", "7"]);
    await openTab("Messages");
    expect(await boxes(".message")).toHaveLength(11); // s5 sends four messages, and receives seven
  });
});

describe.runIf(hasBrowser)("explanations at 1366 x 768", () => {
  let complaints: readonly string[];
  afterEach(() => expect(complaints).toEqual([]));

  /** Explores the example `name`, and opens the page of its counterexample. */
  async function show(name: string, options: string, files = specs): Promise<void> {
    const { directory } = await talus.run(`explore ${name}.tla --html --workers 1 ${options}`.trim().split(" "), files);
    ({ page, complaints } = await open(pathToFileURL(join(directory, `${name}_Trace1.html`)).href));
    await page.setViewportSize({ width: 1366, height: 768 });
  }

  test("a double charge marks its stale reads, and shows only the changed field", async () => {
    await show("Payments", "--const Keys={k1}");
    const steps = await texts(".steps li");
    expect(steps.filter((step) => step.includes("Check"))).toEqual(["6Check(w1)", "8Check(w2)reads"]);
    expect(steps[3]).toBe("4Accept(w1, client → api)");
    expect(await texts(".steps .caption")).toEqual(["all contribute to the error"]);
    expect(await visible(".race li")).toBe(3);
    expect(await texts("td.changed summary")).toContain('.pc "charge" "commit"');
    await page.click("td.changed summary:has-text('.pc')");
    await page.waitForSelector("td.changed li");
    expect(await texts("td.changed li")).toEqual(["key |-> k1", 'pc |-> "commit"']);
    await page.click(".race button >> nth=0");
    expect(await texts("[aria-current] .number")).toEqual(["8"]);
  });

  test("the page names its model, and the explanation takes the room that the state leaves", async () => {
    const small = { "Up.tla": "---- MODULE Up ----\nCONSTANT Top VARIABLE x\nInit == x = 0\nNext == x' = Top\n====" };
    await show("Up", "--const Top=3 --inv x#3", small);
    expect(await texts(".model")).toEqual(["Up Top = 3"]);
    const [[why], [state]] = await Promise.all([".why", "main"].map(boxes));
    expect(why.height).toBeGreaterThan(2 * state.height);
    expect(await visible(".state .name")).toBe(1);
  });

  test("a PlusCal lasso starts with the starving process, has pc with the locals, and marks its loop", async () => {
    await show("MSQueue", "--config MSQueue_Live.cfg");
    expect((await texts(".why p"))[0]).toMatch(/^Process c1 starves/);
    const names = await each<string>(
      ".state table",
      "[...e.querySelectorAll('.name')].map((n) => n.textContent).join(' ')",
    );
    expect(names).toEqual(["pc node t nx sent", "pc h ct cn got", "next val", "head tail free fresh ghost"]);
    expect(await visible(".state .name")).toBe(17);
    await openTab("All states");
    const [[span], columns] = await Promise.all([".loop-span", "th.loop"].map(boxes));
    expect(columns).toHaveLength((await boxes(".steps li.loop")).length);
    expect(span.left).toBeCloseTo(columns[0].left, 0);
    expect(span.right).toBeCloseTo(columns[columns.length - 1].right, 0);
  });

  test("a refinement shows the abstract state; nested values fold, and stay text", async () => {
    const markup = '"<img src=x onerror=alert(1)>"';
    const config = specs["Chain.cfg"].replace("Value={v1}", "Value <- Nested");
    const nested = `Nested == {[body |-> [first |-> ${markup}, second |-> ${markup}]]}\nRefinesLog ==`;
    const files = { ...specs, "Chain.cfg": config, "Chain.tla": specs["Chain.tla"].replace("RefinesLog ==", nested) };
    await show("Chain", "", files);
    expect(await texts(".abstract th")).toEqual(["Log", "before", "after", "log", "commit", "seen"]);
    expect(await visible(".why .leaf .truth, .abstract thead")).toBe(2);
    expect(await page.innerText(".why")).toContain("Nearest action: L!Read(c1)");
    for (const depth of [1, 2, 3]) await page.click(`.state td.changed ${"details ".repeat(depth)}> summary`);
    await page.waitForSelector("td.changed details details details li");
    expect(await texts("td.changed details details details li")).toEqual([
      `first |-> ${markup}`,
      `second |-> ${markup}`,
    ]);
    expect(await page.locator("img").count()).toBe(0);
  });
});
