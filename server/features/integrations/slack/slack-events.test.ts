import { expect, test } from "vitest";
import { toClick, toIncomingMessage } from "./slack-events.ts";
import { markupText } from "./slack-markup.ts";

const MESSAGE = { type: "message", channel: "C1", user: "U1", text: "<@UBOT> fix &lt;b&gt; &amp; go", ts: "1.1" };
const read = (event: object) => toIncomingMessage({ ...MESSAGE, ...event }, "UBOT");

test("a mention starts a session, whichever event reports it", () => {
  const message = { id: "C1:1.1", thread: "C1:1.1", author: "U1", text: "fix <b> & go", starts: true };
  expect(read({})).toEqual(message);
  expect(read({ type: "app_mention" })).toEqual(message);
});

test("a direct message starts a session without a mention, an answer in a thread does not", () => {
  expect(read({ text: "hi", channel: "D1", channel_type: "im" })).toMatchObject({ starts: true });
  expect(read({ text: "hi", thread_ts: "0.9" })).toMatchObject({ starts: false, thread: "C1:0.9", id: "C1:1.1" });
});

test.each([
  [{ subtype: "message_changed" }],
  [{ subtype: "bot_message" }],
  [{ bot_id: "B1" }],
  [{ user: "UBOT" }],
  [{ user: undefined }],
  [{ text: "<@UBOT>" }],
  [{ type: "reaction_added" }],
  [{ ts: undefined }],
  [{ channel: 5 }],
])("everything else is ignored: %j", (event) => {
  expect(read(event)).toBeNull();
});

test.each([
  ["<@U2|ada> and <@U3>", "@ada and @U3"],
  ["<#C2|general> <!here> <!subteam^S1|@team>", "#general @here @team"],
  ["<https://a.example|site> <https://b.example>", "site (https://a.example) https://b.example"],
  ["a &lt;!channel&gt; &amp;lt;", "a <!channel> &lt;"],
])("markup becomes text: %s", (markup, text) => {
  expect(markupText(markup, "UBOT")).toBe(text);
});

test("a click on a choice is read, any other is not", () => {
  const click = (action: object) =>
    toClick({
      type: "block_actions",
      user: { id: "U1" },
      channel: { id: "C1" },
      message: { ts: "2.0", thread_ts: "1.1" },
      actions: [action],
    });
  expect(click({ action_id: "choice-1", value: '["r1",1]' })).toEqual({ thread: "C1:1.1", author: "U1", requestId: "r1", index: 1 });
  expect(click({ action_id: "open" })).toBeNull();
  expect(click({ action_id: "choice-1", value: "{" })).toBeNull();
  expect(toClick({ type: "view_submission" })).toBeNull();
});
