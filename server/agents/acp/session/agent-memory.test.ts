import { expect, test } from "vitest";
import { parseStoredSession, SessionWriter } from "./agent-memory.ts";

test("a notice is new only if the former start did not have it", async () => {
  let text = '{"acpSessionId":"s"}';
  const write = async (written: string) => {
    text = written;
  };
  const memory = { read: async () => text, write };
  const start = async (...titles: string[]) => {
    const writer = new SessionWriter({ memory, warn: () => undefined }, parseStoredSession(text) ?? expect.unreachable());
    const shown = writer.replaceNotices(titles.map((title) => ({ type: "agent.notice", severity: "info", title })));
    await writer.written;
    return shown;
  };
  expect(await start("a", "b", "a")).toMatchObject([{ title: "a" }, { title: "b" }]);
  expect(await start("a", "b")).toEqual([]);
  expect(await start("a", "c")).toMatchObject([{ title: "c" }]);
  expect(await start("a", "b")).toMatchObject([{ title: "b" }]);
});
