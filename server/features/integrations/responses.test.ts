import { expect, test, vi } from "vitest";
import { RejectedError } from "./conversations/channel.ts";
import { LinearApi, LinearError } from "./linear/linear-api.ts";
import { LINEAR_URL } from "./linear/linear-connection.ts";
import { LinearFiles } from "./linear/linear-files.ts";
import { SlackApi, SlackError } from "./slack/slack-api.ts";

const CONFIRMED = { data: { issueUpdate: { success: true } } };

function responding(status: number, body: unknown) {
  return { fetch: async () => Response.json(body, { status }), signal: new AbortController().signal };
}

test.each([
  [307, CONFIRMED, LinearError],
  [200, "<html>", LinearError],
  [200, { data: null }, LinearError],
  [200, { data: {} }, LinearError],
  [200, { data: { issueUpdate: null } }, LinearError],
  [200, { data: { issueUpdate: { success: false } } }, LinearError],
  [200, { ...CONFIRMED, errors: [{ message: "No", extensions: { type: "invalid input" } }] }, RejectedError],
])("status %i with %j is no success at Linear", async (status, body, error) => {
  await expect(new LinearApi("", "key", responding(status, body), Date.now).change("", {})).rejects.toThrow(error);
});

test.each([
  ["chat.postMessage", 302, { ok: true, ts: "1" }, SlackError],
  ["chat.update", 200, {}, SlackError],
  ["chat.update", 200, { ok: false, error: "message_not_found" }, RejectedError],
  ["chat.postMessage", 200, { ok: true }, SlackError],
  ["conversations.replies", 200, { ok: true }, SlackError],
  ["auth.test", 200, { ok: true }, SlackError],
  ["users.info", 200, { ok: true }, SlackError],
  ["apps.connections.open", 200, { ok: true }, SlackError],
])("%s with status %i and %j is no success at Slack", async (method, status, body, error) => {
  await expect(new SlackApi("", "token", responding(status, body)).call(method)).rejects.toThrow(error);
});

test("only Linear's uploads get its key, and a redirect is no file", async () => {
  const download = vi.fn(responding(302, {}).fetch);
  const files = new LinearFiles(LINEAR_URL, "key", download);
  const [log, image] = ["https://uploads.linear.app/org/log", "https://uploads.linear.app/org/image"];
  const others = ["https://images.example/a", "http://uploads.linear.app/a", "https://uploads.linear.app.example/a"];
  const text = `[a\\_b.log](<${log}>) ![](${image} "Title") [again](${image}) ${others.map((url) => `![a](${url})`).join()}`;
  expect(files.linkedIn(text)).toMatchObject([
    { name: "file", url: image },
    { name: "a_b.log", url: log },
  ]);
  expect(new LinearFiles("https://linear.example/graphql", "key", download).linkedIn(text)).toEqual([]);
  for (const url of [...others, image]) await expect(files.read({ name: "a", mimeType: "", url })).rejects.toThrow(RejectedError);
  expect(download.mock.calls).toEqual([[image, { headers: { authorization: "key" } }]]);
});
