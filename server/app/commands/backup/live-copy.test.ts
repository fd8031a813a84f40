import { expect, test } from "vitest";
import type { DurableEvent } from "../../../../generated/gateway/types.ts";
import { Layout } from "../../../core/storage/data-folder/layout.ts";
import { sh, startReview } from "../../../repositories/deliveries/testing/test-review.ts";
import { commitFiles, createRepository } from "../../../test/fixtures/git-repository.ts";
import { withDatabase } from "./database-copies.ts";
import { backupWith, restored } from "./testing/backup-commands.ts";

test("commits, checkpoints and a new base that arrive during a backup leave nothing missing in it", { timeout: 120_000 }, async () => {
  const folder = await createRepository({ notes: "Notes\n" });
  // With a variable the gateway is private, so that its backup has no data of other tests.
  const { gateway, session, call, turn } = await startReview(folder, {}, { LOG_LEVEL: "error" });
  let commits = 0;
  const commit = async () => {
    await turn(`echo ${++commits} > count; git add count; git commit -qm Count`);
    // Brings the events into the session's database.
    await call("GET", "/events");
  };
  const update = async () => {
    await commitFiles(folder, { notes: "Newer\n" });
    expect(await call("POST", "/branch/updates", {})).toMatchObject({ head: expect.any(String) });
  };
  await commit();
  const path = `sessions/${session.id}`;
  const moments = ["workspace/.git/objects", "workspace/.git/refs", "checkpoints/objects", "checkpoints/refs"];
  const { file } = await backupWith(gateway, { [path]: update, ...Object.fromEntries(moments.map((at) => [`${path}/${at}`, commit])) });
  expect(commits).toBe(1 + moments.length);

  const layout = new Layout((await restored(file)).dataDir);
  expect(await sh(layout.workspace(session.id), "git fsck --no-dangling; git show HEAD:notes")).toBe("Newer");
  const stored = await sh(layout.checkpoints(session.id), "git --git-dir=. fsck --no-dangling; git --git-dir=. for-each-ref");
  const events = withDatabase(layout.sessionDatabase(session.id), (database) => database.prepare("SELECT json FROM events").pluck().all());
  const reported = events.map((json) => JSON.parse(String(json)) as DurableEvent).filter((event) => event.type === "checkpoint.created");
  expect(reported).not.toEqual([]);
  for (const { checkpoint } of reported) expect(stored).toContain(`refs/checkpoints/${checkpoint}`);
});
