// Public protocols whose authors' lemmas are deleted from the text, so that `prove` must find its own.
import { copyFileSync, mkdirSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { join, resolve } from "node:path";

interface Row {
  readonly name: string;
  /** A folder below the checkouts. */
  readonly folder: string;
  /** The part of the module that is deleted, and the text that takes its place. */
  readonly edits: readonly (readonly [RegExp, string])[];
  readonly config: string;
}

const examples = "tlaplus+Examples/specifications";
const scimitar = "will62794+scimitar/benchmarks";

/** Matches the text from a definition to the end of the module. */
const from = (name: string): RegExp => new RegExp(`^${name} ==[^]*`, "m");

const agreement = String.raw`
Voted(a, b, v) == [type |-> "2b", acc |-> a, bal |-> b, val |-> v] \in msgs
Chosen(v) == \E b \in Ballot, Q \in Quorum : \A a \in Q : Voted(a, b, v)
Agreement == \A v, w \in Value : Chosen(v) /\ Chosen(w) => v = w
====`;

const rows: readonly Row[] = [
  {
    name: "Paxos",
    folder: `${examples}/Paxos`,
    edits: [[from("votes"), agreement]],
    config: `CONSTANTS Acceptor = {a1, a2, a3} Value = {v1, v2} Quorum = {{a1, a2}, {a1, a3}, {a2, a3}} None = None
      INVARIANTS TypeOK Agreement`,
  },
  {
    name: "AbstractRaft",
    folder: scimitar,
    edits: [
      [/^H_OnePrimaryPerTerm ==[^]*?(?=^H_StateMachineSafety ==)/m, ""],
      [from("H_TRUE"), "===="],
    ],
    config: `CONSTANTS Server = {n1, n2, n3} Nil = Nil Primary = Primary Secondary = Secondary
      MaxLogLen = 3 MaxTerm = 3 InitTerm = 0 CONSTRAINT StateConstraint INVARIANT H_StateMachineSafety`,
  },
  {
    name: "Hermes",
    folder: scimitar,
    edits: [[from("HInv16269_aa90_R0_0_I2"), "===="]],
    config: "CONSTANTS H_NODES = {0, 1, 2} H_MAX_VERSION = 3 INVARIANTS TypeOK HConsistent",
  },
  {
    name: "GermanCache",
    folder: scimitar,
    edits: [[from("NextUnchanged"), "===="]],
    config: "CONSTANTS NODE_NUM = 3 DATA_NUM = 2 INVARIANTS TypeOK CtrlProp DataProp",
  },
  {
    name: "MCLamportMutex",
    folder: `${examples}/lamport_mutex`,
    edits: [],
    config: `CONSTANTS N = 3 maxClock = 6 MaxNat = 7 Nat <- NatOverride CONSTRAINT ClockConstraint
      INVARIANTS TypeOK BoundedNetwork Mutex`,
  },
];

/** The arguments of `prove` for one model. */
export interface ProveCase {
  readonly name: string;
  readonly directory: string;
  readonly spec: string;
  readonly options: readonly string[];
}

/** Writes each edited module with its configuration to a folder below `out`. */
export function withoutLemmas(checkouts: string, out: string): readonly ProveCase[] {
  return rows.map(({ name, folder, edits, config }) => {
    const [source, directory, spec] = [resolve(checkouts, folder), join(out, name), `${name}.tla`];
    mkdirSync(directory, { recursive: true });
    for (const file of readdirSync(source).filter((one) => one.endsWith(".tla")))
      copyFileSync(join(source, file), join(directory, file));
    const edited = edits.reduce(
      (text, [part, replacement]) => {
        if (!part.test(text)) throw new Error(`${spec} lacks ${part}`);
        return text.replace(part, () => replacement);
      },
      readFileSync(join(source, spec), "utf8"),
    );
    writeFileSync(join(directory, spec), edited);
    writeFileSync(join(directory, `${name}.cfg`), `INIT Init NEXT Next CHECK_DEADLOCK FALSE\n${config}\n`);
    return { name, directory, spec, options: [] };
  });
}
