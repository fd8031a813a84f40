import { expect, onTestFinished, test } from "vitest";
import { addJob } from "../../core/jobs/add-job.ts";
import { takeJobs, takeOver } from "../../core/jobs/job-store.ts";
import { foldText } from "../../core/storage/fold-text.ts";
import { BY_GATEWAY, eventEntry } from "../../core/storage/journal-entry.ts";
import type { SqlValue, Statement } from "../../core/storage/requests.ts";
import { PRIVATE_AMONG } from "../../core/storage/session-visibility.ts";
import { openTestStorage } from "../../core/storage/testing/test-storage.ts";
import { recordPush } from "../../repositories/remotes/session-pushes.ts";
import { newRecord } from "../../sessions/session-record.ts";
import { insertSession } from "../../sessions/session-store.ts";
import { seededRandom } from "../../test/fixtures/seeded-random.ts";
import { temporaryFolder } from "../../test/fixtures/temporary-folder.ts";
import { openClusterOf } from "../testing/on-postgres.ts";

const ACME = { kind: "registry", tenantId: "acme" } as const;
const PIECES = [..."aZ0 \n\0'\"\\%_$?\ufdd0\ufdd1nsbéÉßİΣς😀\u2028", "\\u0000", "\\ud800", "--", "null"];
const TEXT = "CAST(? AS TEXT)";

/** Opens both engines. `read` and `write` expect the same results of them, and return those. */
async function openEngines() {
  const cluster = await openClusterOf(await temporaryFolder(), () => undefined);
  onTestFinished(() => cluster.leave().then(() => cluster.storage.close()));
  const engines = [(await openTestStorage()).storage, cluster.storage];
  async function same<Result>(about: unknown, results: Promise<Result>[]): Promise<Result> {
    const [inSqlite, inPostgres] = await Promise.all(results);
    expect(inPostgres, JSON.stringify(about)).toEqual(inSqlite);
    return inSqlite as Result;
  }
  const read = (sql: string, ...params: SqlValue[]) =>
    same(
      [sql, params],
      engines.map((engine) => engine.query(ACME, sql, params)),
    );
  const write = (...statements: Statement[]) =>
    same(
      statements,
      engines.map((engine) => engine.transact(ACME, statements)),
    );
  await write(statement("DELETE FROM jobs"));
  const random = seededRandom(1);
  const pick = <Item>(items: readonly Item[]) => items[random(items.length)] as Item;
  return { cluster, read, write, random, pick, oddText: () => Array.from({ length: random(8) }, () => pick(PIECES)).join("") };
}

function statement(sql: string, ...params: SqlValue[]): Statement {
  return { sql, params };
}

function privateSession(id: string, createdBy: string, cwd: string | null = null): Statement {
  const record = newRecord(id, { agentType: "echo", name: "", projectId: null, metadata: {}, cwd, createdBy }, 1);
  return insertSession({ ...record, visibility: "private" });
}

test("functions return the same in both engines, also for odd texts", async () => {
  const { read, pick, oddText } = await openEngines();
  for (let round = 0; round < 60; round++) {
    const [text, other] = [oddText(), oddText()];
    const nested = { z: text, [`${other}!`]: [1e21, 0.1, true], lone: "\ud800" };
    const object = JSON.stringify({ text, nested, [`\udc00${other}`]: 1, none: null, number: 2 ** 53 - round });
    const list = JSON.stringify([text, nested, null, other].slice(round % 5));
    const path = pick(["$.text", "$.nested", "$.none", "$.missing"]);
    await Promise.all([
      read(
        `SELECT doc ->> ? AS a, doc ->> '$.nested.z' AS b, CAST(doc ->> 'number' AS BIGINT) AS c FROM (SELECT ? AS doc) AS one`,
        path,
        object,
      ),
      read("SELECT json_set(?, ?, ?) AS a, json_remove(?, ?) AS b", pick([object, object, null]), path, pick([other, null]), object, path),
      read(`SELECT json_replace(?, ?, json(${TEXT})) AS a, json_set(?, '$[#]', json(${TEXT})) AS b`, object, path, list, list, object),
      read("SELECT json_set(?, '$[#]', ?) AS a, json_remove(?, '$[0]') AS b, json_array_length(?) AS c", list, text, list, list),
      read("SELECT key, value FROM json_each(?)", list),
      read("SELECT lower(?) AS a, contains_words(?, ?) AS b", text, text, foldText(pick([text, other, "e ss"]))),
      read("SELECT max(?, 30) AS a, min(?, 30) AS b", pick([round, null]), pick([round, null])),
    ]);
  }
  // Each letter with a case or an accent.
  const letters = Array.from({ length: 0x1f000 }, (_, code) => String.fromCodePoint(code)).filter((one) =>
    /[\p{Changes_When_Casemapped}\p{Script=Hebrew}\p{Script=Inherited}]/u.test(one),
  );
  const pairs = JSON.stringify(letters.map((one) => ({ text: `<${one}>`, words: foldText(`<${one}>`) })));
  expect(await read("SELECT value FROM json_each(?) WHERE NOT contains_words(value ->> 'text', value ->> 'words')", pairs)).toEqual([]);
});

test("random changes leave the same rows in both engines, also those of triggers", async () => {
  const { read, write, random, pick, oddText } = await openEngines();
  const name = () => pick(["a", "B", "é"]);
  const turn = () => [name(), name(), pick(["", "ada", "Bob"]), Date.UTC(2030, 0, 31) + random(3) * 86_400_000 - random(2), random(5) - 2];
  const ofTurn = "session_id, turn_id, user_id, turn_time, amount";
  const changes: ((id: string) => Statement[])[] = [
    () => [
      statement(
        `INSERT INTO credit_ledger (${ofTurn}, kind, created_at) VALUES (?, ?, ?, ?, ?, ?, 1)`,
        ...turn(),
        pick(["reservation", "release", "spending"]),
      ),
    ],
    () => [statement("INSERT INTO credit_ledger (kind, amount, created_at) VALUES ('grant', ?, 1)", 2 ** 40)],
    () => [statement(`INSERT OR IGNORE INTO uncharged_turns (${ofTurn}) VALUES (?, ?, ?, ?, ?)`, ...turn())],
    () => [statement("UPDATE uncharged_turns SET amount = ? WHERE session_id = ?", random(3), name())],
    () => [1, 2, 3].flatMap(() => addJob({ type: "test.run", input: {}, lane: name(), dedupeKey: oddText(), runAt: random(2) })),
    () => [takeJobs(`${name()}.1`, 5, ["test.run"], 1), takeOver(name(), 5)],
    () => [statement("UPDATE jobs SET ended_at = 1, run_at = NULL, owner = NULL WHERE number % 4 = ?", random(4))],
    () => [statement("DELETE FROM jobs WHERE number % 7 = ?", random(7))],
    (id) => [
      statement("INSERT OR IGNORE INTO objects VALUES ('', 1)"),
      statement(
        "INSERT INTO files (id, name, size, mime_type, hash, created_by, created_at) VALUES (?, ?, ?, '', '', '', 1)",
        id,
        oddText(),
        random(2 ** 32),
      ),
      statement("INSERT INTO file_uses VALUES (?, '')", id),
    ],
    () => [statement(`UPDATE files SET ${pick(["deleted_at", "expires_at"])} = ? WHERE number % 3 = ?`, pick([1, null]), random(3))],
    () => [statement("DELETE FROM files WHERE number % 9 = ?", random(9))],
    (id) => [privateSession(id, oddText()), statement("DELETE FROM sessions WHERE id LIKE ?", `ID%${random(10)}`)],
  ];
  const tables = ["credit_ledger", "credit_sums", "credit_holds", "jobs", "files", "file_totals", "file_uses", "deleted_private_sessions"];
  const filled = new Set<string>();
  const ids = Array.from({ length: 300 }, (_, at) => `id${at}`);
  for (let at = 0; at < ids.length; at += 15) {
    await write(...ids.slice(at, at + 15).flatMap((id) => pick(changes)(id)));
    for (const table of tables) if ((await read(`SELECT * FROM ${table} ORDER BY 1, 2`)).length > 0) filled.add(table);
  }
  expect(filled).toEqual(new Set(tables));
  expect(await read(`${PRIVATE_AMONG} ORDER BY length(id), id`, JSON.stringify(ids))).not.toEqual([]);
});

test("the longest keys fit into the indexes, and a backend keeps a limited number of plans", async () => {
  const { cluster, read, write, random } = await openEngines();
  // Random, so that it cannot be compressed.
  const long = (length: number) => String.fromCodePoint(...Array.from({ length }, () => 0x10000 + random(0xf0000)));
  const path = `\\x${long(4094)}`;
  const columns = "id, location, name, kind, created_by, created_at, version";
  const repository = (id: string) => statement(`INSERT OR IGNORE INTO repositories (${columns}) VALUES (?, ?, '', '', '', 1, 1)`, id, path);
  expect(await write(repository("a"), repository("b"))).toEqual([1, 0]);
  await write(privateSession("a", "ada", path), privateSession("b", "ada", path), privateSession("c", "ada", `${path}/`));
  expect(await read("SELECT id FROM sessions WHERE cwd = ? ORDER BY id", path)).toEqual([{ id: "a" }, { id: "b" }]);
  const update = { ref: path, commit: "0".repeat(40), previous: "0".repeat(40), isCreation: true };
  expect(await write(...recordPush("a", [update, update], 1))).toEqual([0, 1]);
  // As many bytes as a namespace and a key of the configuration.
  const subject = `${long(128)}/${long(512)}`;
  await write(eventEntry(BY_GATEWAY, { type: "session.updated", subject, data: {} }));

  const counts: number[] = [];
  for (let round = 0; round < 12; round++) {
    const sql = `SELECT count(*) AS count FROM pg_prepared_statements WHERE length(statement) > length('${round}${"x".repeat(160_000)}') - 9`;
    counts.push(...(await cluster.storage.query<{ count: number }>(ACME, sql, [])).map(({ count }) => count));
  }
  expect(Math.max(...counts)).toBe(2);
});
