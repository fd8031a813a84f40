import { methods } from "@agentclientprotocol/sdk";
import { expect, test } from "vitest";
import { prompt, scriptedSession } from "./testing/acp-gateway.ts";

test("a long title is shortened to a name, and an empty one is rejected", async () => {
  const { editor, sessionId } = await scriptedSession();
  const { setTitle, list } = methods.agent.session;
  const title = `${"😀".repeat(199)}…`;
  expect(await editor.agent.request(setTitle, { sessionId, title: "😀".repeat(201) })).toEqual({ title });
  await expect(editor.agent.request(setTitle, { sessionId, title: "\n\0" })).rejects.toThrow("/title must not be empty");
  expect((await editor.agent.request(list, {})).sessions).toMatchObject([{ title }]);
});

test("the message of an error names the limit, because editors show nothing else", async () => {
  const { editor, sessionId } = await scriptedSession();
  await expect(prompt(editor, sessionId, "a".repeat(100_001))).rejects.toThrow("has 100001 characters, and exceeds the maximum of 100000.");
  const images = Array.from({ length: 21 }, () => ({ type: "image" as const, mimeType: "image/png", data: "AA==" }));
  await expect(editor.agent.request(methods.agent.session.prompt, { sessionId, prompt: images })).rejects.toThrow("more than 20 items");
});
