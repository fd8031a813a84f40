import { spawn } from "node:child_process";
import { once } from "node:events";
import { open, readFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, onTestFinished } from "vitest";
import { testWith } from "../../../scripts/test/needs.ts";
import { limitFiles } from "../../test/fixtures/file-limit.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";

const PROGRAM = `
  import { createLogger } from ${JSON.stringify(new URL("logger.ts", import.meta.url).href)};
  const logger = createLogger("info");
  process.addListener("message", (text) => {
    logger.info(text);
    if (text === "last") process.exit(0);
    process.send("logged");
  });`;

testWith("prlimit")("a log on a full disk drops lines, counts them afterwards, and does not delay the exit", async () => {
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
