import { spawn } from "node:child_process";
import { once } from "node:events";
import { open, readFile } from "node:fs/promises";
import { join } from "node:path";
import { createInterface } from "node:readline";
import type { Readable } from "node:stream";
import { expect, onTestFinished } from "vitest";
import { limitFiles, onLinux } from "../../test/fixtures/file-limit.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";

const PROGRAM = `
  import { createLogger } from ${JSON.stringify(new URL("logger.ts", import.meta.url).href)};
  const log = createLogger("info");
  process.addListener("message", (text) => {
    log.info(text);
    if (text === "last") process.exit(0);
    process.send(process.getActiveResourcesInfo());
  });`;

onLinux("a log on a full disk drops lines, counts them afterwards, and does not delay the exit", async () => {
  const path = join(await temporaryFolder(), "gateway.log");
  await using file = await open(path, "a");
  const child = spawn(process.execPath, ["--input-type=module", "--eval", PROGRAM], { stdio: ["ignore", file.fd, "inherit", "ipc"] });
  onTestFinished(() => void child.kill("SIGKILL"));
  const write = (text: string) => child.send(text) && once(child, "message");
  const limit = (bytes: number | "unlimited") => limitFiles(child.pid ?? -1, bytes);
  await write("before");
  limit((await file.stat()).size + 10);
  for (const text of ["cut", "lost"]) await write(text);
  limit("unlimited");
  await write("after");
  limit(1);
  child.send("last");
  expect(await once(child, "exit")).toEqual([0, null]);

  const [before = "", cut, ...rest] = (await readFile(path, "utf8")).trimEnd().split("\n");
  expect(cut).toHaveLength(10);
  expect([before, ...rest].map((line) => JSON.parse(line))).toMatchObject([
    { msg: "before" },
    { level: "warn", dropped: 2 },
    { msg: "after" },
  ]);
});

onLinux("a log on a pipe uses no thread until its reader is behind, never blocks, keeps its order, and outlasts the reader", async () => {
  const child = spawn(process.execPath, ["--input-type=module", "--eval", PROGRAM], { stdio: ["ignore", "pipe", "inherit", "ipc"] });
  onTestFinished(() => void child.kill("SIGKILL"));
  const input = child.stdout as Readable;
  const usesThread = async (text: string) => {
    child.send(text);
    return (await once(child, "message")).flat().includes("FSReqCallback");
  };
  const texts = ["first", "€".repeat(200_000), "behind"] as const;
  expect([await usesThread(texts[0]), await usesThread(texts[1])]).toEqual([false, true]);
  await usesThread(texts[2]);

  const lines = createInterface({ input })[Symbol.asyncIterator]();
  for (const msg of texts) expect(JSON.parse((await lines.next()).value ?? "")).toMatchObject({ msg });
  await expect.poll(() => usesThread("caught up")).toBe(false);

  await once(input.destroy(), "close");
  expect(await usesThread("unread")).toBe(true);
  await expect.poll(() => usesThread("unread")).toBe(false);
  child.send("last");
  expect(await once(child, "exit")).toEqual([0, null]);
});
