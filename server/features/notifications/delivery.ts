import type { NotificationChannel, NotificationKind } from "../../../generated/gateway/types.ts";
import { addJob } from "../../core/jobs/add-job.ts";
import type { JobContext, JobDefinition, JobType } from "../../core/jobs/job.ts";
import type { ModuleContext } from "../../core/modules/module.ts";
import type { Statement } from "../../core/storage/requests.ts";
import type { MemberDirectory } from "../../identity/people/members/member-directory.ts";
import type { BackgroundSessions } from "../../sessions/api/background/background-sessions.ts";
import type { Channel, Message } from "./channels/message.ts";
import type { PushChannel } from "./channels/push-channel.ts";
import { type InboxStore, insertItem, type NewItem, type StoredItem } from "./inbox/inbox-store.ts";
import { NOTIFY, type Notice } from "./notice.ts";
import type { AnswerLinks } from "./requests/answer-links.ts";
import { findRequest, offeredChoices } from "./requests/open-request.ts";
import { routesOf } from "./routing.ts";
import type { NotificationSettingsStore } from "./settings-store.ts";

export interface DeliveryOptions extends Pick<ModuleContext, "now"> {
  readonly inbox: InboxStore;
  readonly settings: Pick<NotificationSettingsStore, "read">;
  /** Channels outside of the gateway. */
  readonly channels: Readonly<Record<Exclude<NotificationChannel, "inbox">, Channel>> & { readonly push: PushChannel };
  readonly members: Pick<MemberDirectory, "read">;
  readonly links: Pick<AnswerLinks, "sign">;
  readonly sessions: Pick<BackgroundSessions, "summary">;
}

/** Sends an item of an inbox by one channel. */
interface Delivery {
  readonly itemId: string;
  readonly channel: Exclude<NotificationChannel, "inbox">;
}

const DELIVER: JobType<Delivery> = "notification.deliver";
/** Removes a notification from the devices of a person. */
const CLEAR: JobType<{ readonly itemId: string }> = "notification.clear";
const TIME_LIMIT_MS = 60_000;
/** Kinds that matter until somebody has acted, also after the person has read them. */
const UNTIL_CLOSED: ReadonlySet<NotificationKind> = new Set(["request", "approval"]);

/** Stores notifications, and sends them by the channels that people have chosen. */
export class DeliveryService {
  readonly #options: DeliveryOptions;

  constructor(options: DeliveryOptions) {
    this.#options = options;
  }

  get jobs(): [JobDefinition<NewItem>, JobDefinition<Delivery>, JobDefinition<Pick<Delivery, "itemId">>] {
    const limits = { timeLimit: TIME_LIMIT_MS, removeWhenDone: true };
    return [
      { type: NOTIFY, ...limits, run: (notice, { tenantId }) => this.notify(tenantId, notice) },
      { type: DELIVER, ...limits, run: (delivery, context) => this.#deliver(delivery, context) },
      { type: CLEAR, ...limits, run: ({ itemId }, context) => this.#clear(itemId, context) },
    ];
  }

  /** Returns the statements that notify a person; none if they have left the tenant. @throws GatewayError CONFIG_UNAVAILABLE */
  async notify(tenantId: string, item: NewItem & Pick<Notice, "secondKind">): Promise<Statement[]> {
    const { settings, now } = this.#options;
    if (!(await this.#isMember(tenantId, item.userId))) return [];
    const routes = routesOf(item.kind, (await settings.read(tenantId, item.userId)).settings, now(), item.secondKind);
    if (routes.length === 0) return [];
    const isListed = routes.some(({ channel }) => channel === "inbox");
    const { itemId, statements } = insertItem(item, isListed, now());
    const deliveries = routes.flatMap(({ channel, at }) =>
      channel === "inbox"
        ? []
        : addJob({ type: DELIVER, input: { itemId, channel }, runAt: at, lane: laneOf(itemId, channel), priority: "high" }),
    );
    return [...statements, ...deliveries];
  }

  /** Returns the statements that remove a closed notification from the devices of the person. */
  clear({ entry: { itemId }, wasPushed }: StoredItem): Statement[] {
    // Behind the message itself, if that is being sent now.
    return wasPushed ? addJob({ type: CLEAR, input: { itemId }, lane: laneOf(itemId, "push"), priority: "high" }) : [];
  }

  async #deliver({ itemId, channel }: Delivery, { tenantId }: JobContext): Promise<void> {
    const { inbox, channels, now } = this.#options;
    const item = await inbox.find(tenantId, itemId);
    if (item === null || item.entry.closedAt !== null) return;
    if (item.entry.readAt !== null && !UNTIL_CLOSED.has(item.entry.kind)) return;
    // The message may have waited for the end of quiet hours.
    if (!(await this.#isMember(tenantId, item.userId))) return;
    const message = await this.#messageOf(tenantId, item);
    if (message === null) return;
    if (channel === "push" && !(await inbox.beginPush(tenantId, itemId, now()))) return;
    await channels[channel].send({ tenantId, userId: item.userId }, message);
  }

  async #isMember(tenantId: string, userId: string): Promise<boolean> {
    return (await this.#options.members.read(tenantId, userId))?.removed === 0;
  }

  async #clear(itemId: string, { tenantId }: JobContext): Promise<void> {
    const { inbox, channels } = this.#options;
    const item = await inbox.find(tenantId, itemId);
    if (item === null) return;
    await channels.push.close(
      { tenantId, userId: item.userId },
      { entry: item.entry, key: tagOf(item), answer: null },
      "Nothing is left to do.",
    );
  }

  /** Returns the notification as it is now; null if the agent does not wait any more. */
  async #messageOf(tenantId: string, item: StoredItem): Promise<Message | null> {
    const { links, sessions } = this.#options;
    const { entry, key } = item;
    if (entry.kind !== "request" || entry.sessionId === undefined) return { entry, key: tagOf(item), answer: null };
    const found = await findRequest(sessions, tenantId, entry.sessionId, key);
    if (found === null) return null;
    const token = await links.sign({ tenantId, itemId: entry.itemId });
    return { entry, key: tagOf(item), answer: { token, choices: offeredChoices(found.post), isTyped: found.post.isTyped } };
  }
}

/** Identifies what a notification is about on the devices of a person. The console uses the same for the requests of sessions. */
function tagOf({ entry: { subject, sessionId }, key }: StoredItem): string {
  return `${sessionId ?? subject} ${key}`;
}

/** A message and its removal reach a device in this order. */
function laneOf(itemId: string, channel: string): string {
  return `notifications/${itemId}/${channel}`;
}
