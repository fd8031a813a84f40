import { createHash } from "node:crypto";
import { expect, test } from "vitest";
import { addJob, cancelJob, runJobNow } from "../../core/jobs/add-job.ts";
import {
  buryJob,
  cancelRow,
  endJob,
  freeJobs,
  type JobRow,
  postponeJob,
  removeDoneJob,
  reportProgress,
  retryJob,
  runDead,
  runRow,
  takeOver,
} from "../../core/jobs/job-store.ts";
import { moveReader } from "../../core/jobs/journal-readers.ts";
import type { SealedSecrets } from "../../core/security/sealed-secrets.ts";
import { BY_GATEWAY, eventEntry, journalEntry } from "../../core/storage/journal-entry.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { Storage } from "../../core/storage/storage.ts";
import { decideStep } from "../../features/automations/steps/step-store.ts";
import { IntegrationStore, type StoredConnection } from "../../features/integrations/integration-store.ts";
import { bodyOf, entriesOf } from "./entries.ts";
import { LEGACY_STATEMENTS } from "./legacy-statements.ts";

/** Returns the first statements of the transactions that connect and disconnect an integration. */
async function integrationStatements(): Promise<Statement[]> {
  const first: Statement[] = [];
  const storage = { transact: (_: unknown, statements: Statement[]) => first.push(...statements.slice(0, 1)) };
  const store = new IntegrationStore(storage as unknown as Storage, { seal: async () => "sealed" } as unknown as SealedSecrets);
  const connection = { name: "slack", settings: {}, secrets: {} };
  await store.write("acme", connection as never, "Acme", null, { origin: BY_GATEWAY, userId: "ada", now: 1 });
  await store.delete("acme", connection as StoredConnection, BY_GATEWAY);
  return first;
}

const job = { id: "1", state: "queued", attempt: 1, ended_at: null } as JobRow;
const key = { type: "report.send", dedupeKey: "1" };
const revoked = { type: "api_key.deleted", subject: "api-keys/1", data: {} } as const;
const STATEMENTS = [
  ...[journalEntry(BY_GATEWAY, revoked), eventEntry(BY_GATEWAY, revoked), moveReader("webhooks", 3, 7)],
  ...[...addJob({ type: "report.send", input: {}, runAt: 5 }), cancelJob(key), runJobNow(key)],
  ...[cancelRow(job, 1), runRow(job, 1), runRow({ ...job, ended_at: 1 }, 1), runDead(key.type, null, 1)],
  ...[endJob("1", "a.1", 1), removeDoneJob("1", "a.1"), retryJob("1", "a.1", "", 1), postponeJob("1", "a.1", "", 1)],
  ...[buryJob("1", "a.1", "", 1, null), freeJobs("a", 1), reportProgress("1", "a.1", 0, null)],
  decideStep("run", 2, { approved: true, comment: null, userId: null }, 1),
  ...(await integrationStatements()),
];

const entries = (statements: Statement[]) => [{ kind: "change", change: { database: { kind: "platform" }, statements } } as const];
const read = (statements: Statement[]) =>
  entriesOf({ number: 1, gateway: null, body: JSON.stringify(entries(statements)) }).map(({ entry }) => entry);

/** Returns the text that a version without notifications recognizes in a statement of this one. */
function recognized(statement: Statement): string | undefined {
  const { sql } = JSON.parse(bodyOf(entries([statement])) ?? "")[0].change.statements[0] as Statement;
  const matches = { start: (text: string) => sql.startsWith(text), end: (text: string) => sql.endsWith(text) };
  return LEGACY_STATEMENTS.find(({ text, part }) => (part === undefined ? sql === text : matches[part](text)))?.text;
}

test("the texts are those of the released versions", () => {
  const texts = JSON.stringify(LEGACY_STATEMENTS.map(({ text, part }) => [text, part]));
  expect(createHash("sha256").update(texts).digest("hex")).toBe("095ebefabfc2d2559f7ab49ff0c7a120f9b19bac5f4c76e8f3baa21c96185987");
});

test.each(STATEMENTS)("an earlier version recognizes the statement however it is formatted: $sql", (statement) => {
  const sql = `\n${statement.sql.replaceAll(/\s+/g, "\n\t").replaceAll("(", "( ")} `;
  expect(recognized(statement)).toBeDefined();
  expect(recognized({ ...statement, sql })).toBe(recognized(statement));
});

test("each text belongs to a statement of this version", () => {
  expect(new Set(STATEMENTS.map(recognized))).toEqual(new Set(LEGACY_STATEMENTS.map(({ text }) => text)));
});

test("statements of an earlier version get the notifications that this version sends, and no others", () => {
  const statements = [...STATEMENTS, takeOver("a", 1)];
  expect(read(statements.map(({ notification: _, ...statement }) => statement))).toEqual(entries(statements));
});

test("a notification does not depend on the text of its statement", () => {
  const statements = STATEMENTS.map((statement) => ({ ...statement, sql: "SELECT 1" }));
  expect(read(statements)).toEqual(entries(statements));
});
