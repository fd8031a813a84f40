import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { afterAll, beforeAll, beforeEach, inject } from "vitest";
import { ConcordanceProcess, until } from "../../../test/fixtures/concordance-process.ts";

/** One node of Concordance for all tests of a file. */
export interface SharedStore {
  readonly addresses: string[];
  /** New for each test. */
  tenantId: string;
}

/** Starts a node before the tests of a file, and ends it after them. */
export function useSharedStore(): SharedStore {
  const node = new ConcordanceProcess("n1", ["--bootstrap", "--data-dir", join(inject("runFolder"), randomUUID())], afterAll);
  const store: SharedStore = { addresses: [], tenantId: "" };
  beforeAll(async () => {
    await node.start();
    await until("the node leads", async () => (await node.status())?.role === "leader");
    store.addresses.push(node.address);
  });
  beforeEach(() => {
    store.tenantId = randomUUID();
  });
  return store;
}
