import { serializeInboxChanged, serializeInboxItem } from "../../../../generated/gateway/serializers.ts";
import { textFrame } from "../../../../packages/event-log/text-frame.ts";
import type { Broadcaster } from "../../../sessions/log/broadcaster.ts";
import type { InboxStore, StoredItem } from "./inbox-store.ts";

/** Sends changes of inboxes to the connections of their owners. */
export class InboxFeed {
  readonly #inbox: Pick<InboxStore, "find" | "unread">;
  readonly #broadcaster: Pick<Broadcaster, "members" | "announceToEach">;

  constructor(inbox: Pick<InboxStore, "find" | "unread">, broadcaster: Pick<Broadcaster, "members" | "announceToEach">) {
    this.#inbox = inbox;
    this.#broadcaster = broadcaster;
  }

  /** Sends an item as it is now. */
  async changed(tenantId: string, { userId, isListed, entry }: StoredItem): Promise<void> {
    if (!isListed || !this.#isConnected(tenantId, userId)) return;
    const unread = await this.#inbox.unread(tenantId, userId);
    this.#send(tenantId, userId, textFrame(serializeInboxItem({ ...entry, unread })));
  }

  /** Reports that several items of a person have changed. */
  async severalChanged(tenantId: string, userId: string): Promise<void> {
    if (!this.#isConnected(tenantId, userId)) return;
    this.#send(tenantId, userId, textFrame(serializeInboxChanged({ unread: await this.#inbox.unread(tenantId, userId) })));
  }

  #isConnected(tenantId: string, userId: string): boolean {
    return this.#broadcaster
      .members(tenantId)
      .values()
      .some(({ membership }) => membership?.userId === userId);
  }

  #send(tenantId: string, userId: string, frame: Buffer): void {
    this.#broadcaster.announceToEach(tenantId, (caller) => (caller.userId === userId ? frame : null));
  }
}
