import { once } from "node:events";
import { createServer } from "node:http";
import type { AddressInfo } from "node:net";
import { expect, onTestFinished, test } from "vitest";
import { shareGateway } from "../../testing/gateway-process.ts";
import { CommandProcess, type CommandResult } from "../testing/command-process.ts";

const gateway = shareGateway({ WEBHOOK_ALLOW: "127.0.0.1" });

async function run(...args: readonly string[]): Promise<CommandResult> {
  return new CommandProcess(["webhooks", ...args], { env: { DIMINUENDO_URL: (await gateway()).url, DIMINUENDO_TOKEN: "ada" } }).result;
}

test("a webhook is created, tested and disabled, and its deliveries are sent again", async () => {
  let status = 204;
  const server = createServer((request, response) => void request.resume().on("end", () => response.writeHead(status).end()));
  await once(server.listen(0, "127.0.0.1"), "listening");
  onTestFinished(() => void server.close());
  const url = `http://127.0.0.1:${(server.address() as AddressInfo).port}/`;
  const created = await run("create", url, "--type", "session.", "--type", "turn.failed");
  expect(created).toMatchObject({ code: 0, output: expect.stringMatching(/^whsec_\S+\n$/) });
  const [id = ""] = /[\da-f-]{36}/.exec(created.errors) ?? [];
  expect((await run("list")).output).toMatch(new RegExp(`^${id} +enabled +session\\. turn\\.failed +${url}$`, "m"));
  expect(await run("test", id)).toMatchObject({ code: 0, output: expect.stringMatching(/^status 204 after \d+ ms\n$/) });
  status = 503;
  expect(await run("test", id)).toMatchObject({ code: 1, output: "The endpoint answers with status 503.\n" });
  const failed = JSON.parse((await run("deliveries", id, "--state", "failed", "--json")).output) as { id: string }[];
  expect(failed).toHaveLength(1);
  status = 200;
  expect(await run("redeliver", id, failed[0]?.id ?? "")).toMatchObject({ code: 0 });
  expect((await run("deliveries", id)).output.match(/ succeeded +webhook\.tested /g)).toHaveLength(2);
  expect((await run("rotate", id)).output).not.toBe(created.output);
  await run("disable", id);
  expect((await run("list")).output).toContain(" disabled ");
  await run("enable", id);
  expect(await run("delete", id)).toMatchObject({ code: 0 });
  expect(await run("list")).toMatchObject({ code: 0, output: "" });
});
