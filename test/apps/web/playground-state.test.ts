// The model of the playground's state, without a browser.
import { describe, expect, test } from "vitest";
import { isGenerated } from "../../../src/apps/web/playground/generated-config.ts";
import { fromLink, toLink } from "../../../src/apps/web/playground/link.ts";
import type { RunResult } from "../../../src/apps/web/playground/queries.ts";
import {
  type Action,
  exampleOf,
  initialState,
  isRunning,
  isStale,
  overwrittenBy,
  projectOf,
  reduce,
  type State,
} from "../../../src/apps/web/playground/state.ts";
import {
  createFile,
  type Draft,
  deleteFile,
  selectSpec,
  type Workspace,
} from "../../../src/apps/web/playground/workspace.ts";
import { bank } from "./bank.ts";

const queue = "---- MODULE Queue ----\nCONSTANT Size\nVARIABLE q\nInit == q = 0\nNext == q' = Size\n====";
const example: Draft = {
  files: { "Queue.tla": queue, "Queue_Buggy.cfg": "CONSTANT Size = 7" },
  spec: "Queue.tla",
  config: "Queue_Buggy.cfg",
};
const start = initialState([{ title: "Queue", description: "", draft: example }], projectOf(example, "first"));

/** An action, or one that depends on the state. */
type Step = Action | ((state: State) => Action);
const stateAfter = (...steps: readonly Step[]): State =>
  steps.reduce<State>((state, step) => reduce(state, typeof step === "function" ? step(state) : step), start);

const type = (text: string): Action => ({ kind: "edit", text });
const change = (operation: (workspace: Workspace) => Workspace): Action => ({ kind: "change", change: operation });
const show = (active: string): Action => change((workspace) => ({ ...workspace, active }));
const openFiles = (files: Draft["files"]): Action => ({ kind: "open files", files, notices: [] });
const openLink = (draft: Draft | string): Action => ({ kind: "open link", draft, id: "link" });
const generate =
  (text: string | null): Step =>
  ({ project }) => ({ kind: "generated", from: project.workspace, text });
const bankAlone: Draft = { files: { "Bank.tla": bank }, spec: "Bank.tla", config: "" };

/** The name and text of the selected configuration. */
const configOf = ({ project: { workspace } }: State): string =>
  `${workspace.config}: ${workspace.files[workspace.config]}`;

describe("a generated configuration", () => {
  const placeholder = "\\* The configuration is generated as soon as the spec has no errors.\n";
  test.each<[arrival: string, steps: readonly Step[]]>([
    ["pasted", [type(bank)]],
    ["pasted with three dashes", [type(bank.replaceAll("----", "---")), type(bank)]],
    ["typed", [type(""), ...[...bank].map((_, i) => type(bank.slice(0, i + 1)))]],
    ["opened", [openFiles(bankAlone.files)]],
    ["opened beside edited files", [type(`${queue}\nNotes`), openFiles(bankAlone.files)]],
    ["linked", [openLink(bankAlone)]],
    [
      "linked with errors",
      [openLink({ ...bankAlone, files: { "Bank.tla": bank, "Bank.cfg": placeholder }, config: "Bank.cfg" })],
    ],
    ["created", [change((w) => createFile(w, "Bank.tla")), type(bank), change((w) => selectSpec(w, "Bank.tla"))]],
    [
      "left without its configuration",
      [openFiles({ "Bank.tla": bank, "Bank.cfg": "old" }), show("Bank.cfg"), change(deleteFile)],
    ],
  ])("follows a spec that was %s", (_, steps) => {
    expect(configOf(stateAfter(...steps, generate("first"), type(`${bank}\n`), generate("second")))).toBe(
      "Bank.cfg: second",
    );
  });

  const generated = [type(bank), generate("first")];

  test("stops following when it is edited, and resumes when that is undone", () => {
    const edited = [...generated, show("Bank.cfg"), type("mine")];
    expect(configOf(stateAfter(...edited, generate("second")))).toBe("Bank.cfg: mine");
    expect(configOf(stateAfter(...edited, type("first"), generate("second")))).toBe("Bank.cfg: second");
  });

  test("is generated again on request, with a way back", () => {
    const state = stateAfter(
      ...generated,
      show("Bank.cfg"),
      type("mine"),
      { kind: "generate again", id: "new" },
      generate("second"),
    );
    expect([configOf(state), state.notice?.back?.workspace.files["Bank.cfg"]]).toEqual(["Bank.cfg: second", "mine"]);
  });

  test("for an earlier text is dropped", () => {
    const from = stateAfter(...generated).project.workspace;
    expect(configOf(stateAfter(...generated, type(`${bank}\n`), { kind: "generated", from, text: "late" }))).toBe(
      "Bank.cfg: first",
    );
  });

  test("stays generated in a link", async () => {
    const draft = await fromLink(await toLink(stateAfter(...generated).project.workspace));
    expect(isGenerated(stateAfter(openLink(draft)).project.workspace, "Bank.cfg")).toBe(true);
  });

  test.each([
    ["at once", [type(bank), generate("first"), type(queue)]],
    ["through an empty text", [type(""), type(bank), generate("first"), type(""), type(queue)]],
  ])("gives way to the example's when the paste is undone %s", (_, steps) => {
    expect(exampleOf(stateAfter(...steps))?.title).toBe("Queue");
  });

  test.each<[what: string, steps: readonly Step[], config: string]>([
    ["the user's own", [show("Queue_Buggy.cfg"), type("mine"), show("Queue.tla"), type(bank)], "Bank_Buggy.cfg: mine"],
    ["that of a renamed example", [type(queue.replace("Queue", "Line"))], "Line_Buggy.cfg: CONSTANT Size = 7"],
    [
      "one of another module",
      [change((w) => createFile(w, "Bank.tla")), type(bank)],
      "Queue_Buggy.cfg: CONSTANT Size = 7",
    ],
    [
      "one that a link implies",
      [openLink({ ...bankAlone, files: { "Bank.tla": bank, "MCBank.tla": "", "MCBank.cfg": "mine" } })],
      "MCBank.cfg: mine",
    ],
  ])("does not replace %s", (_, steps, config) => {
    expect(configOf(stateAfter(...steps, generate("generated")))).toBe(config);
  });
});

describe("edited text", () => {
  const edited = type(`${queue}\nNotes`);

  test.each<[string, Action]>([
    ["an example", { kind: "open", project: projectOf(example, "other") }],
    ["a link", openLink(bankAlone)],
  ])("can be restored after opening %s", (_, action) => {
    expect(stateAfter(edited, action).notice?.back).toEqual(stateAfter(edited).project);
    expect(stateAfter(action).notice).toBeNull();
  });

  test("survives a damaged link, and the link of the same files", () => {
    const { project } = stateAfter(edited);
    for (const draft of ["is damaged", project.workspace])
      expect(stateAfter(edited, openLink(draft)).project).toEqual(project);
  });

  test("is only overwritten after a question", () => {
    expect(overwrittenBy(stateAfter(edited), example.files)).toEqual(["Queue.tla"]);
    expect(overwrittenBy(start, { "Queue.tla": bank })).toEqual([]);
    expect(overwrittenBy(stateAfter(type(bank)), { "Bank.cfg": "mine" })).toEqual([]);
  });

  test("takes the link out of the address", () => {
    const linked = [openLink(bankAlone), generate("first"), show("Bank.cfg")];
    expect([stateAfter(...linked).linked, stateAfter(...linked, type("mine")).linked]).toEqual([bankAlone, null]);
  });
});

describe("a run", () => {
  const check: Action = { kind: "start", command: "check" };
  const result: RunResult = { headline: "Done.", tone: "holds", scope: [], text: "", page: null };
  const end: Action = { kind: "ended", run: 1, result };

  test.each<[change: string, steps: readonly Step[], isStale: boolean]>([
    ["an edit", [type(`${queue}\n`)], true],
    ["another length", [change((w) => ({ ...w, length: 2 }))], true],
    ["a new file", [change((w) => createFile(w, "Lib.tla"))], true],
    ["generating the configuration", [{ kind: "generate again", id: "new" }], true],
    ["an edit that is undone", [type(`${queue}\n`), type(queue)], false],
    ["showing another file", [show("Queue_Buggy.cfg")], false],
  ])("after %s", (_, steps, expected) => {
    expect([isStale(stateAfter(check, end, ...steps)), isStale(stateAfter(check, ...steps, end))]).toEqual([
      expected,
      expected,
    ]);
  });

  test("keeps its progress when it is stopped, and a second Stop does nothing", () => {
    const progress = (fields: object): Action => ({ kind: "progress", run: 1, progress: fields });
    const state = stateAfter(check, progress({ depth: 3 }), progress({ states: 9 }), { kind: "stop" }, end, {
      kind: "stop",
    });
    expect(state.run).toMatchObject({ phase: "ended", progress: { depth: 3, states: 9 } });
  });

  test("of other files cannot answer for the current ones", () => {
    const state = stateAfter(check, openLink(bankAlone), check, end);
    expect([isRunning(state), state.run?.draft.spec]).toEqual([true, "Bank.tla"]);
  });
});
