import { execFileSync } from "node:child_process";
import { randomBytes, randomUUID } from "node:crypto";
import { existsSync, mkdirSync, rmSync, writeFileSync } from "node:fs";
import { join } from "node:path";
import { beforeEach, expect, onTestFinished, test, vi } from "vitest";
import { createLogger } from "../../../core/observability/logger.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import type { FileActivity, FileLoss } from "../../../core/storage/file-store/session-files.ts";
import { DiskStore } from "../../../files/uploads/objects/disk-store.ts";
import { SetupFiles } from "../../../sessions/reduction/setup-files.ts";
import { writeSetup } from "../../../sessions/reduction/setup-record.ts";
import { temporaryFolder } from "../../../test/fixtures/temporary-folder.ts";
import type { Query } from "../../database/database.ts";
import type { StateRow, StoredState } from "./state-rows.ts";
import { StoredSessions } from "./stored-sessions.ts";

/* The bucket is a folder, and the tables are in memory. `stored-sessions.cluster.test.ts` runs the statements on PostgreSQL. */

const ID = randomUUID();
const STATE = "find workspace home -name .git -prune -o -type f -exec cksum {} + | sort; git -C workspace status -sb --ignored";
const FIRST = `git init -qb main --template=; printf '.env\\nnode_modules\\n.venv\\n' > .gitignore; for f in a gone .env; do echo 1 > $f; done
  git add -A; git commit -qm First; mkdir -p ../home/.codex/sessions; echo conversation > ../home/.codex/sessions/a`;

// Only the test decides when a folder is stored.
beforeEach(() => void vi.useFakeTimers({ toFake: ["setTimeout", "clearTimeout"] }));

/** The row of one session, and the unused segments, all of which are due for removal. */
class Tables {
  row: StateRow | undefined;
  readonly unused = new Set<string>();
  /** Whether another gateway has claimed the session. */
  isTaken = false;

  readonly query = (async (sql: string, params: unknown[] = []) => this.#run(sql.trim(), params)) as Query;

  #run(sql: string, params: unknown[]): object[] {
    if (sql.startsWith("SELECT")) return this.row === undefined ? [] : [{ id: ID, ...this.row }];
    if (sql.startsWith("UPDATE unused_segments")) return [...this.unused].map((hash) => ({ hash, tenantId: "acme" }));
    if (sql.startsWith("INSERT INTO unused_segments")) this.unused.add(params[0] as string);
    else if (sql.startsWith("DELETE FROM unused_segments")) for (const hash of params[0] as string[]) this.unused.delete(hash);
    else if (sql.includes("INSERT INTO session_files")) return this.#write(params.slice(3));
    else throw new Error(`Unexpected statement: ${sql}`);
    return [];
  }

  #write([before, revision, json, _bytes, seq, storedAt, unstoredIn, isLost, used, replaced, isOverdue]: unknown[]): object[] {
    if (this.isTaken || before !== (this.row?.revision ?? "")) return [];
    const state = json === null ? (this.row?.state ?? null) : (JSON.parse(json as string) as StoredState);
    this.row = { revision, state, seq, storedAt, unstoredIn, isLost, isOverdue } as StateRow;
    for (const hash of used as string[]) this.unused.delete(hash);
    for (const hash of replaced as string[]) this.unused.add(hash);
    return [{}];
  }
}

/** Starts a gateway that has stored a new session once. */
async function startSession() {
  const [tables, bucket] = [new Tables(), new Layout(await temporaryFolder())];
  const objects = new DiskStore(bucket);
  const mirrors = { store: vi.fn(async () => undefined), restore: vi.fn(async () => undefined) };

  /** Starts a gateway, by default on a new disk. */
  async function start(disk?: Layout) {
    const layout = disk ?? new Layout(await temporaryFolder());
    const files = new StoredSessions({ id: randomUUID(), layout, query: tables.query, objects, mirrors, logger: createLogger("silent") });
    onTestFinished(() => files.close());
    const env = { PATH: process.env["PATH"], HOME: layout.root, GIT_AUTHOR_NAME: "A", GIT_COMMITTER_NAME: "A", EMAIL: "a@example.com" };
    const sh = (script: string, cwd = layout.workspace(ID)) => execFileSync("sh", ["-ec", script], { cwd, env, stdio: "pipe" }).toString();
    return {
      ...{ layout, files, sh },
      state: () => sh(STATE, layout.session(ID)),
      store: () => files.store("acme", ID),
      release: () => files.release("acme", ID, async () => false),
    };
  }

  /** Continues the session on another gateway. */
  async function continueOn(disk?: Layout) {
    const gateway = await start(disk);
    const losses: FileLoss[] = [];
    gateway.files.open("acme", ID, false);
    await gateway.files.restore(ID);
    await gateway.files.afterRestore(ID, async (loss) => void (loss && losses.push(loss)));
    return { ...gateway, losses };
  }

  const first = await start();
  const activity: { -readonly [Key in keyof FileActivity]: FileActivity[Key] } = { writer: null, seq: 1 };
  mkdirSync(first.layout.workspace(ID), { recursive: true });
  first.sh(FIRST);
  first.files.open("acme", ID, true);
  const reports: boolean[] = [];
  first.files.follow(
    ID,
    () => activity,
    async (isUnstored) => void reports.push(isUnstored),
  );
  await first.store();
  const segmentFiles = () => tables.row?.state?.segments.map(({ hash }) => bucket.object("acme", hash)) ?? [];
  return { tables, objects, mirrors, first, activity, reports, start, continueOn, segmentFiles };
}

test("another disk gets the commits, the index, ignored files, the conversation, and the changes up to the release", async () => {
  const { first, continueOn } = await startSession();
  first.sh("git clone -q --bare --template= . ../checkpoints; cp a copy; rm gone; echo staged > a; git add a; echo working > a");
  await first.store();
  first.sh("echo 2 > .env; echo 2 > copy; echo more >> ../home/.codex/sessions/a");
  await first.release();
  const next = await continueOn();
  expect([next.state(), next.losses]).toEqual([first.state(), []]);
  expect(next.sh("git show :a HEAD:gone")).toBe("staged\n1\n");

  next.sh("echo next > a; rm copy");
  await next.release();
  expect((await continueOn(first.layout)).state()).toBe(next.state());
});

test("the row names a segment only after the bucket has it and the mirror, and a failed store is repeated", async () => {
  const { tables, objects, mirrors, first, continueOn } = await startSession();
  const [stored, mirror] = [tables.row?.state, first.layout.mirror("acme", "shop")];
  first.sh(
    `git clone -q --bare --template= . '${mirror}'; git clone -q --bare --shared --template= '${mirror}' ../checkpoints; echo 2 > a`,
  );
  for (const step of [mirrors.store, vi.spyOn(objects, "put")]) {
    step.mockRejectedValueOnce(new Error("unreachable"));
    await expect(first.release()).rejects.toThrow("unreachable");
    expect([tables.row?.state, tables.row?.unstoredIn, first.files.failing()]).toEqual([stored, expect.any(String), [ID]]);
  }
  await first.release();
  const disk = new Layout(await temporaryFolder());
  mirrors.restore.mockImplementation(async () => void first.sh(`git clone -q --bare --template= . '${disk.mirror("acme", "shop")}'`));
  const next = await continueOn(disk);
  expect([next.state(), next.losses]).toEqual([first.state(), []]);
});

test("an acknowledgement waits for the bucket, and after ten seconds warns until its own change is stored", async () => {
  const { tables, objects, first, reports, continueOn } = await startSession();
  const put = objects.put.bind(objects);
  /** Makes the next write hang until `answer` is called. */
  const hang = () => {
    const [asked, answered] = [Promise.withResolvers<void>(), Promise.withResolvers<void>()];
    vi.spyOn(objects, "put").mockImplementationOnce(async (...args) => {
      asked.resolve();
      return answered.promise.then(() => put(...args));
    });
    return { asked: asked.promise, answer: answered.resolve };
  };
  const [earlier, later] = [hang(), hang()];
  first.sh("echo 2 > a");
  const stored = first.files.storeOrWarn(ID);
  await earlier.asked;
  first.sh("echo 3 > a");
  const acknowledged = Promise.all([stored, first.files.storeOrWarn(ID)]);
  await vi.advanceTimersByTimeAsync(9000);
  expect(reports).toEqual([]);
  await vi.advanceTimersByTimeAsync(1000);
  await acknowledged;
  expect([reports.at(-1), tables.row?.isOverdue, first.files.failing()]).toEqual([true, true, [ID]]);

  earlier.answer();
  await later.asked;
  expect([reports.at(-1), tables.row?.isOverdue]).toEqual([true, true]);
  later.answer();
  first.sh("echo 4 > a");
  await first.files.storeOrWarn(ID);
  expect([reports.at(-1), tables.row?.isOverdue, first.files.failing()]).toEqual([false, false, []]);
  first.files.close();
  expect((await continueOn()).sh("cat a")).toBe("4\n");
});

test.each(["its own", "another"])("changes that the bucket has missed stay on their disk, and a start on %s disk", async (disk) => {
  const { first, activity, start, continueOn } = await startSession();
  activity.writer = "turn";
  await first.files.expectChanges(ID);
  activity.seq = 2;
  await first.store();
  const stored = first.state();
  first.sh("echo late > late");
  const unstored = first.state();
  first.files.close();
  await (await start(first.layout)).files.tidy(Number.MAX_SAFE_INTEGER);
  expect(first.state()).toBe(unstored);

  const next = await continueOn(disk === "another" ? undefined : first.layout);
  expect([next.state(), next.losses]).toMatchObject(disk === "another" ? [stored, [{ afterSeq: 2 }]] : [unstored, []]);
  await next.release();
  expect((await continueOn(first.layout)).state()).toBe(disk === "another" ? stored : unstored);
});

test("neither an emptied disk, a failed restore nor a gateway that has lost the session replaces the stored files", async () => {
  const { tables, objects, first, start, continueOn } = await startSession();
  const stored = first.state();
  first.sh("echo late > a");
  tables.isTaken = true;
  await expect(first.store()).rejects.toThrow("does not own");
  tables.isTaken = false;
  rmSync(first.layout.root, { recursive: true });
  mkdirSync(first.layout.workspace(ID), { recursive: true });
  await expect(first.store()).rejects.toThrow("has disappeared");

  const second = await start();
  second.files.open("acme", ID, false);
  vi.spyOn(objects, "open").mockResolvedValueOnce(null);
  await expect(second.files.restore(ID)).rejects.toMatchObject({ code: "OBJECTS_UNAVAILABLE" });
  mkdirSync(second.layout.workspace(ID), { recursive: true });
  second.sh("echo stray > a");
  await second.release();
  expect((await continueOn()).state()).toBe(stored);
});

test("a chain that is mostly unused or damaged is replaced with all files, and only replaced segments are removed", async () => {
  const { objects, first, continueOn, segmentFiles } = await startSession();
  const [oldest = ""] = segmentFiles();
  writeFileSync(join(first.layout.workspace(ID), "large"), randomBytes(17 * 1024 * 1024));
  for (const script of ["true", "rm large", "echo 2 > a", "echo 3 > a"]) {
    first.sh(script);
    await first.store();
  }
  await first.files.tidy(Number.MAX_SAFE_INTEGER);
  await first.release();
  expect([existsSync(oldest), (await Array.fromAsync(objects.list("acme"))).length]).toEqual([false, segmentFiles().length]);
  expect((await continueOn()).state()).toBe(first.state());

  const again = await continueOn(first.layout);
  rmSync(segmentFiles()[0] ?? "");
  again.sh("echo 4 > a");
  await again.release();
  expect((await continueOn()).state()).toBe(again.state());
});

test("the output of the set-up command is left out only while nobody has edited it or added it to the index", async () => {
  const { first, continueOn } = await startSession();
  const install = async () => first.sh("for name in node_modules .venv sub/node_modules; do mkdir -p $name; echo built > $name/a; done");
  await writeSetup(first.layout, ID, { command: "true", processId: ID });
  await new SetupFiles(first.layout, ID).during(install, () => true);
  await writeSetup(first.layout, ID, { command: "true", report: "" });
  await first.store();
  first.sh("echo edited > .venv/a; touch -t 209901010000 .venv/a; git add -f sub/node_modules/a");
  await first.release();
  expect((await continueOn()).sh("test ! -e node_modules && cat .venv/a sub/node_modules/a")).toBe("edited\nbuilt\n");
});
