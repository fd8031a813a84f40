import { spawn } from "node:child_process";
import { once } from "node:events";
import { mkdtemp, rm } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import { createInterface } from "node:readline";
import { fileURLToPath } from "node:url";
import { expect } from "vitest";
import type { ServerUnderTest } from "./tested-server.ts";

const PROGRAM = fileURLToPath(new URL("./embedded-server.ts", import.meta.url));

/** Starts a program with the embedded library. @param runtime path of Node.js or Bun */
export async function startEmbedded(runtime: string): Promise<ServerUnderTest> {
  const folder = await mkdtemp(join(tmpdir(), "diminuendo-rooms-"));
  let errors = "";
  const start = async () => {
    const child = spawn(runtime, [PROGRAM, folder]);
    const closed = once(child, "close");
    child.stderr.on("data", (text) => {
      errors += text;
    });
    const kill = async () => {
      child.kill("SIGKILL");
      await closed;
    };
    for await (const port of createInterface(child.stdout)) return { url: `http://127.0.0.1:${port}`, kill };
    await closed;
    throw new Error(`The server has not started: ${errors}`);
  };
  let running = await start();
  const post = async (path: string, body: object) => {
    const response = await fetch(running.url + path, { method: "POST", body: JSON.stringify(body) });
    expect(await response.json()).toMatchObject({ isOk: true });
  };
  return {
    get url() {
      return running.url;
    },
    auth: (name) => ({ token: `token-of-${name}` }),
    trigger: (roomId, event, data) => post("/trigger", { roomId, event, data }),
    async expel(name) {
      await post("/expel", { name });
      return () => {};
    },
    async restart() {
      await running.kill();
      running = await start();
    },
    async stop() {
      await running.kill();
      await rm(folder, { recursive: true, force: true });
      expect(errors).toBe("");
    },
  };
}
