import { type ChildProcess, spawn, spawnSync } from "node:child_process";
import { mkdtempSync, rmSync } from "node:fs";
import { createServer } from "node:net";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { installed } from "../../installed.ts";

/** Whether there is a server to test with. Says so where not: these tests are skipped then. */
export const hasRedis = installed(
  spawnSync("redis-server", ["--version"]).status === 0,
  "redis-server (Debian: apt-get install redis-server)",
);

/** A Redis server on this machine. */
export interface Server {
  readonly url: string;
  /** Kills it, and starts it again after so many milliseconds: with what it had where it `keeps`, else empty. */
  restart(milliseconds: number): Promise<void>;
  /** Suspends it: it accepts connections, and answers nothing. */
  suspend(): void;
  stop(): Promise<void>;
}

/** Starts a server with these settings on a free port. */
export async function startRedis(settings: readonly string[] = [], keeps = false): Promise<Server> {
  const port = await freePort();
  const folder = mkdtempSync(join(tmpdir(), "talus-redis-"));
  const words = ["--port", `${port}`, "--bind", "127.0.0.1", "--dir", folder, "--save", ""];
  const begin = async (): Promise<ChildProcess> => {
    const child = spawn("redis-server", [...words, "--appendonly", keeps ? "yes" : "no", ...settings]);
    await new Promise<void>((resolve, reject) => {
      child.stdout.on("data", (text: Buffer) => {
        if (text.includes("Ready to accept connections")) resolve();
      });
      child.on("exit", (code) => reject(new Error(`redis-server ended with code ${code}`)));
    });
    return child;
  };
  let child = await begin();
  return {
    url: `redis://127.0.0.1:${port}`,
    restart: async (milliseconds) => {
      const gone = new Promise((resolve) => child.once("exit", resolve));
      child.kill("SIGKILL");
      await gone;
      await new Promise((resolve) => setTimeout(resolve, milliseconds));
      child = await begin();
    },
    suspend: () => void child.kill("SIGSTOP"),
    stop: async () => {
      if (child.kill("SIGKILL")) await new Promise((resolve) => child.once("exit", resolve));
      rmSync(folder, { recursive: true, force: true });
    },
  };
}

export function freePort(): Promise<number> {
  return new Promise((resolve) => {
    const server = createServer();
    server.listen(0, "127.0.0.1", () => {
      const address = server.address();
      server.close(() => resolve(typeof address === "object" && address !== null ? address.port : 0));
    });
  });
}
