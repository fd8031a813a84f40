import * as fc from "fast-check";
import { expect, test } from "vitest";
import { messageContent } from "./slack-content.ts";
import { addresseesOf } from "./slack-history.ts";

const read = (message: object) => messageContent({ ts: "1.1", user: "U1", ...message }, "UBOT");
const mrkdwn = (text: string) => ({ type: "mrkdwn", text });
const rich = (...elements: object[]) => ({ type: "rich_text", elements: [{ type: "rich_text_section", elements }] });

test("an attachment is read with its fields, and its fallback only if it has nothing else", () => {
  const alert = {
    fallback: "short",
    title: "Disk",
    title_link: "https://a.example",
    text: "97 %",
    fields: [{ title: "Host", value: "db-2" }],
  };
  expect(read({ attachments: [alert, { fallback: "CPU &gt; 90" }] }).text).toBe(
    "Attachment:\n> Disk (https://a.example)\n> 97 %\n> Host: db-2\n\nAttachment:\n> CPU > 90",
  );
});

test("the blocks of a program are read beside its summary, the rich text of a person is not repeated", () => {
  const button = { type: "button", text: { type: "plain_text", text: "Runbook" }, url: "https://a.example" };
  const blocks = [
    { type: "header", text: { type: "plain_text", text: "Firing" } },
    { type: "section", text: mrkdwn("Disk"), fields: [mrkdwn("db-2")], accessory: button },
    rich({ type: "text", text: "Call " }, { type: "user", user_id: "U2" }),
    { type: "table", rows: [[{ type: "raw_text", text: "used" }, rich({ type: "text", text: "97" })]] },
  ];
  expect(read({ bot_id: "B1", text: "Alert", blocks }).text).toBe(
    "Alert\nFiring\nDisk\ndb-2\nRunbook (https://a.example)\nCall @U2\nused | 97",
  );
  expect(read({ text: "*go*", blocks: [rich({ type: "text", text: "go ahead" })] }).text).toBe("*go*");
});

test("a forwarded message is quoted with its author, its own attachments and its files", () => {
  const forwarded = {
    ...{ is_share: true, is_msg_unfurl: true, author_name: "Ben", files: [{ id: "F1", file_access: "check_file_info" }] },
    message_blocks: [{ message: { blocks: [rich({ type: "text", text: "It fails" })] } }],
    attachments: [{ text: "Error 500" }],
  };
  expect(read({ text: "<@UBOT> see", attachments: [forwarded] })).toMatchObject({
    text: "see\n\nForwarded message:\n> From Ben\n> It fails\n> Attachment:\n> > Error 500",
    files: [{ id: "F1" }],
  });
});

test("long attachments are shortened with a mark, the words of the person are not", () => {
  const own = "word ".repeat(7000).trim();
  const { text } = read({ text: own, attachments: [{ text: "x".repeat(90_000) }] });
  expect(text.startsWith(own)).toBe(true);
  expect(text).toContain("characters omitted");
  expect(text.length).toBeLessThan(own.length + 40_010);
});

test("fields of any shape are read without an error", async () => {
  const key = fc.constantFrom("type", "text", "elements", "rows", "fields", "blocks", "files", "attachments", "message_blocks", "message");
  const value = fc.anything({ key, values: [fc.constantFrom(null, 5, "table", "mrkdwn", "rich_text_list", "rich_text_section")] });
  await fc.assert(
    fc.property(fc.record({ text: value, blocks: value, attachments: value, files: value }), (message) => void read(message)),
  );
});

test.each([
  ["UA <@UBOT> go|UBOT done|UA more", "agent others agent"],
  [
    "UA <@UBOT> go|UA <@UB> look|UB later|UA but only the cache|UA please|UA <@UBOT> now|UA more",
    "agent others others unclear others agent agent",
  ],
  ["UA <@UBOT> go|UBOT which?|UB the first|UB or not", "agent others asker others"],
  ["UA <@UBOT> go, cc <@UB>|UA more|UB <@UBOT> and this|UA more|UB more", "agent agent agent agent agent"],
  ["UA <@UBOT> go|UA thanks <@UB>", "agent unclear"],
  ["UA <@UBOT> go|UA <!subteam^S1> look", "agent others"],
  ["UA <@UBOT> go|UA <@UBOT2> go", "agent others"],
])("the thread %s is for: %s", (thread, addressees) => {
  const messages = thread.split("|").map((line) => ({ ts: "1", user: line.split(" ")[0] ?? "", text: line.replace(/^\S+ /, "") }));
  expect(addresseesOf(messages, "UBOT").join(" ")).toBe(addressees);
});
