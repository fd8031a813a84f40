import { readFileSync } from "node:fs";
import { join } from "node:path";
import Database from "better-sqlite3";
import { expect, test } from "vitest";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import { LogLoader, MAX_MEMORY_UNITS } from "./log-loader.ts";
import { readFileIdentity } from "./session-database.ts";

const EVENTS = 70;

test("small, large and overlapping logs get intact files, without a byte of another log", async () => {
  const folder = await temporaryFolder();
  const fill = (name: string, units: number) => {
    const loader = new LogLoader(join(folder, name), { sessionId: name, tenantId: "acme", epoch: "e" });
    const event = { type: "text_delta", turnId: "t", text: name.repeat(units / EVENTS / name.length) } as const;
    for (let count = 0; count < EVENTS; count++) loader.add(event, 1, JSON.stringify(event));
    return loader;
  };
  fill("<failed>", 500_000).close();
  fill("<large>", 1.5 * MAX_MEMORY_UNITS).finish();
  const outer = fill("<outer>", 400_000);
  fill("<inner>", 100_000).finish();
  outer.finish();
  fill("<small>", 20_000).finish();
  const names = ["<large>", "<outer>", "<inner>", "<small>"];
  for (const name of names) {
    const path = join(folder, name);
    const content = readFileSync(path);
    expect(["<failed>", ...names].filter((other) => content.includes(other))).toEqual([name]);
    const database = new Database(path);
    const queries = ["PRAGMA integrity_check", "PRAGMA journal_mode", "SELECT count(*) FROM events", "SELECT file_identity FROM session"];
    const results = queries.map((sql) => database.prepare(sql).pluck().get());
    database.close();
    expect(results).toEqual(["ok", "wal", EVENTS, readFileIdentity(path)]);
  }
});
