import { createReadStream } from "node:fs";
import { readFile } from "node:fs/promises";
import type { Operations } from "../../generated/concordance/operations.ts";
import type { ConcordanceNode } from "../node/node.ts";
import type { NodeMetrics } from "../observability/metrics.ts";
import type { ConditionalEntries } from "./conditional-entries.ts";
import { etagOf } from "./conditions.ts";
import type { HttpCall } from "./http-request.ts";
import type { Membership } from "./membership.ts";
import { reachState } from "./reach-state.ts";
import { withPathPrefix } from "./validation-errors.ts";
import type { Watches } from "./watches.ts";

export interface RestParts {
  readonly node: ConcordanceNode;
  readonly entries: ConditionalEntries;
  readonly membership: Membership;
  readonly watches: Watches;
  readonly metrics: NodeMetrics;
}

const OPENAPI = new URL("../../generated/openapi/concordance.json", import.meta.url);
const OPENRPC = new URL("../../generated/openrpc/concordance-stream.json", import.meta.url);

/** Implements the REST endpoints with the services. */
export function restOperations({ node, entries, membership, watches, metrics }: RestParts): Operations<HttpCall> {
  const ok = <Body>(body: Body) => ({ status: 200 as const, body });
  const versioned = <Body extends { readonly version: number }>(body: Body) => ({ ...ok(body), headers: { etag: etagOf(body.version) } });
  const inQuery = (error: unknown) => Promise.reject(withPathPrefix(error, "/query"));
  return {
    kv: {
      list: async (input) => ok(await entries.list(input).catch(inQuery)),
      get: async (input) => {
        const { entry, isKnown } = await entries.get(input);
        return isKnown ? { status: 304, headers: { etag: etagOf(entry.version) } } : versioned(entry);
      },
      set: async (input) => versioned(await entries.set(input)),
      delete: async (input) => ok(await entries.delete(input)),
    },
    namespaces: { list: async (input) => ok(await entries.namespaces(input).catch(inQuery)) },
    batch: { apply: async (input) => ok(await entries.batch(input)) },
    changes: { list: async (input, { closed }) => ok(await watches.changes(input, closed)) },
    cluster: {
      status: async (input) => ok(await membership.status(input)),
      join: async ({ body, forward }) =>
        ok(
          await membership.join({ ...body, forward }).catch((error: unknown) => {
            throw withPathPrefix(error, "/body");
          }),
        ),
      remove: async ({ body, forward }) => ok(await membership.remove({ ...body, forward })),
      transfer: async ({ body, forward }) => ok(await membership.transfer({ ...body, forward })),
    },
    snapshot: {
      read: async () => {
        // A backup must have every acknowledged write, and only a leader knows them all.
        await reachState(node);
        const { file, remove } = await node.backup();
        return { status: 200, contentType: "application/vnd.sqlite3", body: createReadStream(file).once("close", remove) };
      },
    },
    operations: {
      health: async () => ok({ ok: true as const }),
      ready: async () => ({ status: node.isReady ? 200 : 503, body: { ok: node.isReady } }),
      metrics: async () => ({ status: 200, contentType: "text/plain", body: [await metrics.text()] as never }),
      openapi: async () => ok(JSON.parse(await readFile(OPENAPI, "utf8")) as Record<string, unknown>),
      openrpc: async () => ok(JSON.parse(await readFile(OPENRPC, "utf8")) as Record<string, unknown>),
    },
  };
}
