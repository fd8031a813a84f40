import type * as rest from "../../../../generated/gateway/operations.ts";
import type { Call } from "../../../core/request/call.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import { pageNewestFirst } from "../../../core/request/paging.ts";
import type { InboxStore } from "./inbox-store.ts";

/** `/api/v1/inbox` */
export class InboxOperations implements rest.InboxOperations<Call> {
  readonly #inbox: InboxStore;
  readonly #now: () => number;

  /** @param now returns the time in Unix milliseconds */
  constructor(inbox: InboxStore, now: () => number) {
    this.#inbox = inbox;
    this.#now = now;
  }

  async list({ archived: isArchived, ...page }: rest.InboxListInput, { membership: { tenantId, userId } }: Call) {
    const { items, nextCursor } = await pageNewestFirst(page, (before, limit) =>
      this.#inbox.list(tenantId, { userId, isArchived, before, limit }),
    );
    return {
      status: 200,
      body: { items: items.map(({ entry }) => entry), nextCursor, unread: await this.#inbox.unread(tenantId, userId) },
    } as const;
  }

  read({ itemId }: rest.InboxReadInput, call: Call) {
    return this.#change(itemId, call, false);
  }

  archive({ itemId }: rest.InboxArchiveInput, call: Call) {
    return this.#change(itemId, call, true);
  }

  async readAll(_input: rest.InboxReadAllInput, call: Call) {
    const { tenantId, userId } = call.membership;
    const result = { status: 200, body: { changed: await this.#inbox.unread(tenantId, userId) } } as const;
    await this.#inbox.readAll(tenantId, userId, { actor: call.actor, now: this.#now(), storeResponse: call.storeResponse(result) });
    return result;
  }

  async #change(itemId: string, call: Call, isArchived: boolean) {
    const { tenantId, userId } = call.membership;
    const item = await this.#inbox.find(tenantId, itemId);
    if (item === null || item.userId !== userId || !item.isListed) throw new GatewayError("NOT_FOUND", "Your inbox has no such item.");
    const now = this.#now();
    const at = new Date(now).toISOString();
    const { readAt, archivedAt } = item.entry;
    const body = { ...item.entry, readAt: readAt ?? at, archivedAt: archivedAt ?? (isArchived ? at : null) };
    const result = { status: 200, body } as const;
    await this.#inbox.change(tenantId, item, isArchived, { actor: call.actor, now, storeResponse: call.storeResponse(result) });
    return result;
  }
}
