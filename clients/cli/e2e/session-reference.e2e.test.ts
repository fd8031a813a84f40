import { Readable } from "node:stream";
import { expect, test } from "vitest";
import { RestClient } from "#sdk";
import { gatewayOfTest } from "../../testing/new-tenants.ts";
import { findSession, latestSession } from "../session-reference.ts";
import { CommandProcess } from "../testing/command-process.ts";

test("a session is named by a prefix of its ID, or continued", async () => {
  const { url } = await gatewayOfTest();
  const rest = new RestClient({ url });
  const run = (input: string, ...args: string[]) => new CommandProcess([...args, "--url", url], { input }).result;
  const create = async (metadata = {}) => (await rest.sessions.create({ body: { agentType: "echo", metadata } })).body.id;
  await expect(latestSession(rest)).rejects.toThrow("no session to continue");
  const id = await create();
  await create({ automation: {} });
  const archived = await create();
  await rest.sessions.archive({ sessionId: archived });

  expect(await findSession(rest, archived.slice(0, 11).toUpperCase())).toBe(archived);
  await expect(findSession(rest, "00000000-0000-0")).rejects.toThrow("No session has an ID that begins with");
  expect(await run("the log\n", "run", "Explain", "--continue")).toEqual({ code: 0, output: "Explain\n\nthe log\n", errors: "" });
  const [shown, chat] = await Promise.all([run("", "sessions", "show", id.slice(0, 8)), run("", "chat", "--session", id.slice(0, 8))]);
  expect([shown.output, chat.output]).toEqual([expect.stringContaining("the log"), expect.stringContaining("the log")]);
});

test("a prefix of several IDs selects none", async () => {
  const sessions = ["abcd1", "abcd2"].map((id) => ({ id, name: `Task ${id}` }));
  const rest = { sessions: { list: () => Readable.from(sessions) } } as unknown as RestClient;
  await expect(findSession(rest, "abcd")).rejects.toThrow(/abcd1 {2}Task abcd1\n {2}abcd2 {2}Task abcd2$/);
});
