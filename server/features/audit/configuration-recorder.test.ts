import { expect, test } from "vitest";
import { CompactedError } from "#concordance-client";
import { testLog } from "../../core/observability/testing/test-log.ts";
import { openTestStorage } from "../../core/storage/testing/test-storage.ts";
import type { ChangeSource } from "../settings/store-connection.ts";
import { ConfigurationRecorder } from "./configuration-recorder.ts";

const registry = { kind: "registry", tenantId: "acme" } as const;
const ROOT = "tenant:acme";

/** A store whose changes are settings, one for each revision. It returns two at a time. */
function storeOf(state: { revision: number; compactedTo: number; clusterId?: string }): ChangeSource {
  return {
    tenantId: "acme",
    namespace: ROOT,
    position: async () => ({ clusterId: state.clusterId ?? "first", revision: state.revision }),
    actorOf: async () => null,
    async read(since) {
      if (since < state.compactedTo) throw new CompactedError("The changes were compacted.", state.compactedTo);
      const until = Math.min(since + 2, state.revision);
      const changes = Array.from({ length: until - since }, (_, index) => ({
        namespace: `${ROOT}/settings`,
        key: `key-${since + index + 1}`,
        op: "set" as const,
        value: "SECRET",
        version: 1,
        revision: since + index + 1,
        updatedBy: "ada",
        updatedAt: 7,
      }));
      return { changes, revision: until };
    },
  };
}

async function openRecorder() {
  const { storage } = await openTestStorage();
  await storage.transact(registry, []);
  const faults: unknown[] = [];
  const recorder = () => new ConfigurationRecorder({ storage, logger: testLog((line) => faults.push(line)) });
  const entries = async () => {
    const rows = await storage.query<{ type: string; subject: string }>(
      registry,
      "SELECT type, subject FROM journal ORDER BY sequence",
      [],
    );
    return rows.map(({ type, subject }) => (type === "setting.changed" ? subject : type));
  };
  return { storage, recorder, entries, faults };
}

const keys = (from: number, to: number) => Array.from({ length: to - from + 1 }, (_, index) => `settings/key-${from + index}`);

test("each change is recorded once, by several recorders and after a restart too", async () => {
  const { recorder, entries, storage } = await openRecorder();
  const state = { revision: 5, compactedTo: 0 };
  const first = recorder();
  for (let time = 0; time < 5; time++) first.record(storeOf(state));
  await expect.poll(entries).toEqual(keys(1, 5));
  state.revision = 9;
  // A process that is ending, and its successor.
  for (const each of [first, recorder(), recorder()]) each.record(storeOf(state));
  await expect.poll(entries).toEqual(keys(1, 9));
  recorder().record(storeOf(state));
  await storage.transact(registry, []);
  expect(await entries()).toEqual(keys(1, 9));
  expect(JSON.stringify(await storage.query(registry, "SELECT * FROM journal", []))).not.toContain("SECRET");
});

test("changes that the store has removed meanwhile leave an entry that says so", async () => {
  const { recorder, entries } = await openRecorder();
  const state = { revision: 2, compactedTo: 0 };
  recorder().record(storeOf(state));
  await expect.poll(entries).toEqual(keys(1, 2));
  Object.assign(state, { revision: 12, compactedTo: 10 });
  recorder().record(storeOf(state));
  await expect.poll(entries).toEqual([...keys(1, 2), "configuration.skipped", ...keys(11, 12)]);
});

test("a restored store does not repeat its changes", async () => {
  const { recorder, entries, storage } = await openRecorder();
  const state = { revision: 3, compactedTo: 0, clusterId: "first" };
  recorder().record(storeOf(state));
  await expect.poll(entries).toEqual(keys(1, 3));
  Object.assign(state, { revision: 2, clusterId: "restored" });
  recorder().record(storeOf(state));
  const position = "SELECT position FROM journal_sources WHERE id = 'restored'";
  await expect.poll(() => storage.query(registry, position, [])).toEqual([{ position: 2 }]);
  state.revision = 4;
  recorder().record(storeOf(state));
  await expect.poll(entries).toEqual([...keys(1, 3), ...keys(3, 4)]);
});
