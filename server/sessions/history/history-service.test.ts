import { expect, test } from "vitest";
import { exportJsonLines, exportMarkdown } from "./export.ts";
import { HistoryService } from "./history-service.ts";
import { call, complete, delta, failed, Log, SESSION_ID, started } from "./testing/test-log.ts";

const sessionAt = (committedSeq: number) => ({ record: { id: SESSION_ID }, log: { committedSeq } });
const serviceOf = (log: Log) => new HistoryService(log.storage());

async function chunksOf(stream: AsyncIterable<string>): Promise<string[]> {
  const chunks: string[] = [];
  for await (const chunk of stream) chunks.push(chunk);
  return chunks;
}

test.each([
  [0, 2, [1, 2], true],
  [1, 2, [2, 3], false],
  [2, 9, [3], false],
  [3, 9, [], false],
  [8, 9, [], false],
])("a page of events after %i with a limit of %i ends at the last committed one", async (afterSeq, limit, seqs, hasMore) => {
  const log = new Log();
  for (const turnId of ["t1", "t2"]) log.turn(turnId, "ask", "answer");
  const page = await serviceOf(log).events(sessionAt(3), afterSeq, limit);
  expect(page).toMatchObject({ events: seqs.map((seq) => ({ seq })), lastSeq: 3, hasMore });
  expect((await serviceOf(log).eventTexts(sessionAt(3), afterSeq, limit)).reached).toBe(seqs.at(-1) ?? afterSeq);
});

test("a log that lacks committed events is an error, or a missing session if it was deleted meanwhile", async () => {
  const history = serviceOf(new Log());
  await expect(history.events(sessionAt(1), 0, 9)).rejects.toThrow("ends at 0, before 1");
  await expect(history.events({ ...sessionAt(1), deletion: Promise.resolve() }, 0, 9)).rejects.toMatchObject({ code: "SESSION_NOT_FOUND" });
});

test("the first event of a log is read like any other", async () => {
  const log = new Log();
  log.add(started("t1", "go"));
  expect(await serviceOf(log).turnStartAt(log.session, 1)).toBe(1);
  expect((await serviceOf(log).messages(log.session, undefined, 9)).messages).toHaveLength(1);
  expect(await serviceOf(log).messagesAfter(log.session, 0, 9)).toHaveLength(1);
  log.add(failed("t1"), { type: "session_rewound", afterSeq: 2 });
  expect(await serviceOf(log).turnEnd(log.session, "t1")).toMatchObject({ seq: 2 });
  expect(await serviceOf(log).rewound(log.session)).toEqual([{ afterSeq: 2, untilSeq: 3 }]);
});

test("Markdown has each message with its role, time, tool calls and unusual end", async () => {
  const log = new Log();
  log.add(started("t1", "Go."), delta("t1", "I look."), call("t1", "a", { title: "Read\n  all" }), call("t1", "b"));
  log.add({ type: "tool_result", turnId: "t1", toolCallId: "a" }, delta("t1", "Done."), complete("t1", "I look.Done."));
  log.add(started("t2", "More."), delta("t2", "No"), failed("t2"));
  expect(await chunksOf(exportMarkdown(serviceOf(log), log.session, "My\nlong\twork", "acme"))).toEqual([
    "# My long work\n",
    "\n## User, 1970-01-01T00:00:00.001Z\n\nGo.\n",
    "\n## Agent, 1970-01-01T00:00:00.007Z\n\n- Read all (completed)\n- run (pending)\n\nI look.\n\nDone.\n",
    "\n## User, 1970-01-01T00:00:00.008Z\n\nMore.\n",
    "\n## Agent, 1970-01-01T00:00:00.010Z\n\nNo\n\n*error*\n",
  ]);
});

test("Markdown shows HTML as text, and ends each message's code", async () => {
  const log = new Log();
  log.add(started("t1", "<script>a()</script>\n```js\nlet b"), call("t1", "a", { title: "<img src=x>" }), complete("t1", ""));
  const markdown = (await chunksOf(exportMarkdown(serviceOf(log), log.session, "<b>", "acme"))).join("");
  expect(markdown).not.toContain("<");
  expect(markdown).toContain("&lt;script>a()&lt;/script>\n```js\nlet b\n```\n\n## Agent");
});

test.each([
  ["C:\\work\\ </script>", "C:\\work\\ </script>"],
  ["<scr</script>ipt>", "&lt;scr&lt;/script"],
  ["</div>", "&lt;/div"],
])("Markdown changes a title or a message only if it can affect a viewer: %j", async (text, expected) => {
  const log = new Log();
  log.turn("t1", text, "Done.");
  const [title, message] = await chunksOf(exportMarkdown(serviceOf(log), log.session, text, "acme"));
  expect([title, message]).toEqual([expect.stringContaining(expected), expect.stringContaining(expected)]);
});

test("Markdown marks background work, a pause, untaken guidance and an empty turn", async () => {
  const log = new Log();
  log.add(started("t1", "Go."), call("t1", "a"), { type: "tool_result", turnId: "t1", toolCallId: "a", inBackground: true });
  log.add({ type: "steered", turnId: "t1", content: "Faster." });
  log.add({ ...failed("t1"), untakenGuidance: 1, pause: { reason: "usageLimit", turnId: "t2" } });
  log.add(started("t2", "Continue."), { ...failed("t2"), pause: { reason: "usageLimit" } });
  log.add(started("t3", "Again."), { ...complete("t3", ""), emptyReason: "No answer." });
  const markdown = (await chunksOf(exportMarkdown(serviceOf(log), log.session, "Work", "acme"))).join("");
  expect(markdown.match(/^[-*].*/gm)).toEqual([
    "*not delivered*",
    "- run (started in the background)",
    "*paused at a usage limit*",
    "*error*",
    "*No answer.*",
  ]);
});

test("exports of several pages have each message and each event once", async () => {
  const log = new Log();
  for (let turn = 0; turn < 501; turn++) log.turn(`t${turn}`, "x".repeat(600), "answer");
  const seqs = Array.from({ length: 1002 }, (_, index) => index + 1);
  const [, ...messages] = await chunksOf(exportMarkdown(serviceOf(log), log.session, "Long", "acme"));
  expect(messages.map((message) => Date.parse(/, (\S+)/.exec(message)?.[1] ?? ""))).toEqual(seqs);
  const chunks = await chunksOf(exportJsonLines(serviceOf(log), log.session, log.storage()));
  const lines = chunks.join("").split("\n");
  expect(lines.pop()).toBe("");
  expect(lines.map((line) => (JSON.parse(line) as { seq: number }).seq)).toEqual(seqs);
  expect(Math.max(...chunks.map(({ length }) => length))).toBeLessThan(300_000);
});

test("the last loss of files in a part of the log is found, however many events follow it", async () => {
  const log = new Log();
  log.add({ type: "files_lost", afterSeq: 0 }, { type: "files_lost", afterSeq: 1 }, started("t1", "go"));
  for (let count = 0; count < 150; count++) log.add(delta("t1", "a"));
  const seqOf = async (afterSeq: number, beforeSeq?: number) => (await serviceOf(log).lastLoss(log.session, afterSeq, beforeSeq))?.seq;
  expect([await seqOf(0), await seqOf(0, 2), await seqOf(2)]).toEqual([2, 1, undefined]);
});
