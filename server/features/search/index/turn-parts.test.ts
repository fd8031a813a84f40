import { randomUUID } from "node:crypto";
import { expect, onTestFinished, test } from "vitest";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { CONVERSATION_TYPES, createSession } from "../../../core/storage/projections/session-database.ts";
import { DatabasePool } from "../../../core/storage/sqlite/database-pool.ts";
import { readRows } from "../../../test/fixtures/disk-state.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { MIGRATIONS } from "../../migrations.ts";
import { runStep } from "../sqlite/run-step.ts";
import { PART_LENGTH } from "./turn-parts.ts";

const STEP = { tenantId: "acme", loaded: [], applied: [], unavailable: ["skills", "settings"], upTo: 0, isAwaited: true };
const FILLER = " ".repeat(PART_LENGTH);
const EVENTS = [
  { type: "turn_started", text: "prompt" },
  { type: "tool_call_start", toolCallId: "a", kind: "read" },
  { type: "tool_call_start", toolCallId: "b", kind: "edit" },
  { type: "tool_call", toolCallId: "b", input: { path: "a.ts" } },
  { type: "terminal.stream", terminalId: "c", data: `${FILLER}ECONN` },
  { type: "steered", content: "steer" },
  { type: "terminal.stream", terminalId: "c", data: `RESET${FILLER}` },
  { type: "tool_result", toolCallId: "a", output: "SECRET" },
  { type: "tool_result", toolCallId: "b", output: null },
  { type: "turn_complete", finalText: "answer" },
];

/** Writes a session with `EVENTS`. `step` runs the shortest possible step, and returns the indexed texts. */
async function writeLongTurn() {
  const layout = new Layout(await temporaryFolder());
  const pool = new DatabasePool({ layout, migrations: MIGRATIONS, capacity: 4, readonly: false });
  onTestFinished(() => pool.close());
  const [sessionId, epoch] = [randomUUID(), randomUUID()];
  const sql = `INSERT INTO sessions (id, name, agent_type, metadata, created_by, created_at, updated_at, epoch, last_seq)
    VALUES (?, '', 'echo', '{}', 'user', 0, 0, ?, 0)`;
  pool.get({ kind: "registry", tenantId: "acme" }).statement(sql).run(sessionId, epoch);
  const log = pool.get({ kind: "session", sessionId });
  createSession(log, sessionId, "acme", epoch);
  log.statement("UPDATE session SET last_seq = ?").run(EVENTS.length);
  for (const [at, event] of EVENTS.entries()) {
    log
      .statement("INSERT INTO stored_events (seq, type, json) VALUES (?, ?, ?)")
      .run(at + 1, event.type, JSON.stringify({ ...event, seq: at + 1, ts: 0 }));
    if (CONVERSATION_TYPES.has(event.type)) log.statement("INSERT INTO said VALUES (?)").run(at + 1);
  }
  const step = async () => {
    const { hasMore } = await runStep(STEP, { layout, onFault: () => expect.unreachable(), durationMs: 0, reservedBytes: 0 });
    const rows = readRows(layout.searchIndex("acme"), "SELECT type || ' ' || text AS text FROM documents WHERE seq > 0 ORDER BY id");
    return { hasMore, texts: (rows as { text: string }[]).map(({ text }) => text) };
  };
  return { log, step };
}

test("a long turn takes several steps, across which words stay whole and tool calls keep their kind and input", async () => {
  const { step } = await writeLongTurn();
  const texts = ["message prompt", "message steer", "tool_call a.ts\nECONN"];
  expect(await step()).toEqual({ hasMore: true, texts });
  texts.push("tool_call ECONNRESET");
  expect(await step()).toEqual({ hasMore: true, texts });
  texts.push("tool_call a.ts", "file_change a.ts", "message answer");
  expect(await step()).toEqual({ hasMore: false, texts });
});

test("a turn that is rewound between its steps leaves nothing", async () => {
  const { log, step } = await writeLongTurn();
  await step();
  log.statement("DELETE FROM said").run();
  expect(await step()).toEqual({ hasMore: false, texts: [] });
});
