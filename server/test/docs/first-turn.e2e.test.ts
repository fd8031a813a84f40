import { expect, test } from "vitest";
import protocol from "../../../generated/protocol.json" with { type: "json" };
import { modelValidator } from "../../../spec/test/reference-validators.ts";
import { useGateway } from "../fixtures/shared-gateway.ts";
import { Page } from "./page.ts";

const PAGE = await Page.read("docs/start/first-turn.md");
/** Exit code of curl after `--max-time`. */
const CURL_TIMED_OUT = 28;

test("the program plays a turn of the coding agent to its end", async () => {
  const { url } = await useGateway();
  expect(await PAGE.runProgram("DiminuendoClient", url)).toMatch(/Done: `hello\.mjs` greets world/);
});

test("the shell commands run a turn and print it from beginning to end", async () => {
  const { url } = await useGateway();
  const { stdout, stderr, code } = await PAGE.runShell("curl", url);
  expect([stderr, code]).toEqual(["", CURL_TIMED_OUT]);
  const [, receipt = "", page = "", stream = ""] = /^(\{"turnId".*?\})(\{"items".*?\})(event: .*)$/s.exec(stdout) ?? expect.fail(stdout);
  expect(modelValidator("TurnReceipt")(JSON.parse(receipt))).toBe(true);
  expect(modelValidator("EventPage")(JSON.parse(page))).toBe(true);
  expect((JSON.parse(page) as { items: { seq: number }[] }).items[0]?.seq).toBe(1);
  const { turnId } = JSON.parse(receipt) as { turnId: string };
  const events = [...stream.matchAll(/^data: (.*)$/gm)].map(([, data = ""]) => JSON.parse(data) as Record<string, unknown>);
  expect(events[0]).toMatchObject({ type: "state_snapshot", replayFrom: 1 });
  expect(events).toContainEqual(expect.objectContaining({ type: "turn_started", turnId, text: "Hello there" }));
  expect(events).toContainEqual(expect.objectContaining({ type: "turn_complete", turnId }));
});

test("the shell commands queue a turn, and report the activity of the session", async () => {
  const { url } = await useGateway();
  const { stdout, stderr, code } = await PAGE.runShell("/activity", url);
  expect([stderr, code]).toEqual(["", CURL_TIMED_OUT]);
  const [, running = "", queued = "", queue = "", stream = ""] =
    /^(\{"turnId".*?\})(\{"turnId".*?\})(\{"items".*?\})(event: .*)$/s.exec(stdout) ?? expect.fail(stdout);
  expect([running, queued].map((receipt) => modelValidator("TurnReceipt")(JSON.parse(receipt)))).toEqual([true, true]);
  const { turnId } = JSON.parse(queued) as { turnId: string };
  expect(queue).toContain(`"${turnId}"`);
  expect(stream).toMatch(/^event: session_activity\ndata: .*"queuedTurns":1/);
  expect(stream).toContain("event: activity_synced");
});

test("the table of events names events of the protocol", async () => {
  const { text } = (await Page.read("docs/start/concepts.md")).section("Events of a turn");
  const named = [...text.matchAll(/`([a-z_]+[._][a-z_]+)`/g)].map(([, type]) => type);
  const types = protocol.protocols.flatMap(({ events }) => events.map(({ type }) => type));
  expect(named.length).toBeGreaterThan(15);
  expect(types).toEqual(expect.arrayContaining(named));
});
