import { writeFile } from "node:fs/promises";
import { join } from "node:path";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../server/test/fixtures/temporary-folder.ts";
import { GatewayProcess } from "../../testing/gateway-process.ts";
import { CommandProcess } from "../testing/command-process.ts";

test("run and chat use the gateway's default agent unless they are given another", async () => {
  const file = join(await temporaryFolder(), "agents.json");
  await writeFile(file, JSON.stringify({ parrot: { runtime: "demo", script: "echo", default: true } }));
  const { url } = await GatewayProcess.start({ AGENTS_FILE: file });
  const run = (...args: string[]) => new CommandProcess([...args, "--url", url]).result;
  const [answer, chat, other] = await Promise.all([run("run", "Hello"), run("chat"), run("chat", "--agent", "echo")]);
  expect(answer).toEqual({ code: 0, output: "Hello\n", errors: "" });
  expect([chat.output, other.output]).toEqual([expect.stringContaining("parrot at "), expect.stringContaining("echo at ")]);
});
