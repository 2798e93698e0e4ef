import { type OptionTable, behaviourCommands } from "./option-entry.ts";

/** Options that limit time, memory, disk, parallelism and file access. */
export const resourceOptions = {
  cluster: {
    value: "URL",
    text: "distribute work to `talus worker URL` processes; URL is redis://HOST:PORT, or rediss:// for TLS, with the password in TALUS_REDIS_PASSWORD",
    commands: ["check", "mutate", "induct"],
    read: (value) => ({ cluster: value.text }),
  },
  "allow-read": {
    value: "DIR,...",
    text: "also let specs read data files under these directories; / allows every file",
    repeatable: true,
    commands: ["mcp"],
    read: (value) => ({ allowRead: value.list() }),
  },
  "allow-env": {
    value: null,
    text: "let specs read environment variables",
    commands: ["mcp"],
    read: () => ({ allowEnvironment: true }),
  },
  workers: {
    value: "N",
    text: "number of threads, or auto (default: one per processor)",
    commands: ["check", "mutate", "explain", "prove", "induct", "explore", "simulate", "compare", "test", "worker"],
    byCommand: {
      compare: { text: "number of threads of the explicit search (default 1)" },
      test: { text: "number of models to check in parallel, or auto (default: one per processor)" },
      worker: { text: "number of jobs to run in parallel, or auto (default: one per processor)" },
    },
    read: (value) => (value.text === "auto" ? {} : { options: { workers: value.count(1) } }),
  },
  "eager-threads": {
    value: null,
    text: "use all threads from the start; slower, for testing Talus",
    commands: ["check", "explore"],
    read: () => ({ options: { eagerThreads: true } }),
  },
  timeout: {
    value: "SECONDS",
    text: "time limit, in seconds or as in 2m or 1h; undecided checks are reported as 'unknown'",
    commands: [...behaviourCommands, "eval", "test", "mcp", "lsp"],
    byCommand: {
      test: { text: "time limit per model", default: "60" },
      mcp: { text: "time limit per call", default: "30" },
      lsp: { text: "time limit per run", default: "60" },
      split: { text: "time limit per job", default: "600" },
    },
    read: (value) => ({ options: { timeoutSeconds: value.seconds() } }),
  },
  memory: {
    value: "MEGABYTES",
    text: "memory budget, excluding Z3 and up to 300 MB of Node overhead (default: 60% of the machine or container)",
    commands: [...behaviourCommands, "eval", "test", "mcp", "lsp", "worker"],
    byCommand: {
      mcp: { text: "memory budget per call (default: 2048, or 60% of the machine or container if that is less)" },
    },
    read: (value) => ({ options: { memoryMegabytes: value.count(64) } }),
  },
  disk: {
    value: "MEGABYTES",
    text: "disk limit for spilled states and checkpoints; 0 disables spilling (default: half of the free space)",
    commands: ["check", "explain", "explore"],
    read: (value) => ({ options: { diskMegabytes: value.count(0) } }),
  },
  spill: {
    value: "DIR",
    text: "spill states that exceed the memory budget to DIR (default: the system's temporary directory)",
    commands: ["check", "explain", "explore"],
    read: (value) => ({ options: { spillFolder: value.text } }),
  },
  checkpoint: {
    value: "DIR",
    text: "write checkpoints to DIR periodically and on interruption, spill there, and resume from there",
    commands: ["explore"],
    read: (value) => ({ options: { checkpointFolder: value.text } }),
  },
  "checkpoint-interval": {
    value: "SECONDS",
    text: "time between checkpoints",
    default: "600",
    commands: ["explore"],
    read: (value) => ({ options: { checkpointSeconds: value.seconds() } }),
  },
  "allow-write": {
    value: "DIR,...",
    text: "let the spec write files under these directories (JsonSerialize, CSVWrite, Serialize)",
    repeatable: true,
    commands: ["explore", "simulate"],
    read: (value) => ({ writable: value.list() }),
  },
} as const satisfies OptionTable;
