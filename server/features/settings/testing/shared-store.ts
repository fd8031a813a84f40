import { randomUUID } from "node:crypto";
import { join } from "node:path";
import { beforeAll, beforeEach, inject } from "vitest";
import { ConcordanceProcess, until } from "../../../test/fixtures/concordance-process.ts";

/** One node of Concordance for all tests of a worker. */
export interface SharedStore {
  readonly addresses: string[];
  /** New for each test. */
  tenantId: string;
}

/** The address of the node of this worker. The node ends when the worker closes its input. */
let address: Promise<string> | undefined;

async function startNode(): Promise<string> {
  const node = new ConcordanceProcess("n1", ["--bootstrap", "--data-dir", join(inject("runFolder"), randomUUID())], () => undefined);
  await node.start();
  await until("the node leads", async () => (await node.status())?.role === "leader");
  return node.address;
}

/** Returns the node of this worker, for tests that neither end it nor depend on its absolute revisions. */
export function useSharedStore(): SharedStore {
  const store: SharedStore = { addresses: [], tenantId: "" };
  beforeAll(async () => {
    address ??= startNode();
    store.addresses.push(await address);
  });
  beforeEach(() => {
    store.tenantId = randomUUID();
  });
  return store;
}
