// Starts Redis servers for tests.
import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { installed } from "../../installed.ts";

/** Whether redis-server is installed. If not, a note is printed and its tests are skipped. */
export const hasRedis = installed(
  spawnSync("redis-server", ["--version"]).status === 0,
  "redis-server (Debian: apt-get install redis-server)",
);

/** A Redis server on this machine. */
export interface Server {
  readonly url: string;
  /** Kills the server and restarts it after a delay. It keeps its data only if it was started with `persists`. */
  restart(milliseconds: number): Promise<void>;
  /** Suspends the server: it still accepts connections, but does not answer. */
  suspend(): void;
  stop(): Promise<void>;
}

/** Starts a server with these settings on a free port. */
export async function startRedis(settings: readonly string[] = [], persists = false): Promise<Server> {
  const port = await freePort();
  const folder = mkdtempSync(join(tmpdir(), "talus-redis-"));
  const baseArguments = ["--port", `${port}`, "--bind", "127.0.0.1", "--dir", folder, "--save", ""];
  const launch = async (): Promise<ChildProcess> => {
    const child = spawn("redis-server", [...baseArguments, "--appendonly", persists ? "yes" : "no", ...settings]);
    await new Promise<void>((resolve, reject) => {
      child.stdout.on("data", (text: Buffer) => {
        if (text.includes("Ready to accept connections")) resolve();
      });
      child.on("exit", (code) => reject(new Error(`redis-server ended with code ${code}`)));
    });
    return child;
  };
  let child = await launch();
  return {
    url: `redis://127.0.0.1:${port}`,
    restart: async (milliseconds) => {
      const gone = new Promise((resolve) => child.once("exit", resolve));
      child.kill("SIGKILL");
      await gone;
      await new Promise((resolve) => setTimeout(resolve, milliseconds));
      child = await launch();
    },
    suspend: () => void child.kill("SIGSTOP"),
    stop: async () => {
      if (child.kill("SIGKILL")) await new Promise((resolve) => child.once("exit", resolve));
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

/** Returns a TCP port that is free at this moment. */
export function freePort(): Promise<number> {
  return new Promise((resolve) => {
    const server = createServer();
    server.listen(0, "127.0.0.1", () => {
      const address = server.address();
      server.close(() => resolve(typeof address === "object" && address !== null ? address.port : 0));
    });
  });
}
