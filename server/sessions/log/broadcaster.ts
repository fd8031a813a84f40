import { LogBroadcaster, type LogSubscriber } from "../../../packages/event-log/log-broadcaster.ts";
import { payloads, textFrame } from "../../../packages/event-log/text-frame.ts";
import { Topics } from "../../../packages/event-log/topics.ts";
import type { Membership } from "../../core/request/membership.ts";
import { isReader, type Readers, readersOf, type SessionAccess } from "../../core/request/session-access.ts";
import { ALONE, type Gateways } from "../../core/util/gateways.ts";

/** Receives the events of sessions and the messages to a tenant. */
export interface Subscriber extends LogSubscriber {
  /** Delivers any other message, as a text frame. */
  deliverMessage(frame: Buffer): void;
  /** Access of its caller, if it is a connection that can carry messages about it. */
  readonly membership?: Membership | null;
  /** Its caller, if it has no `membership`. Subscribers with neither work for the gateway, and get no announcements of private sessions. */
  readonly userId?: string;
  /** ID of its connection, which is the same on all gateways that the connection is relayed to. */
  readonly clientId?: string;
  /** Whether it has not read yet what was sent. */
  readonly isBehind?: boolean;
}

/** Subscriber to the activity of a tenant's sessions. */
export interface ActivityReader extends Subscriber {
  readonly isBehind: boolean;
  /** Resolves when it accepts more. */
  drained(): Promise<void>;
}

/** Recipients of a message: the connections of a tenant. */
export interface Audience {
  readonly tenantId: string;
  /** Adds the subscribers of this session. */
  readonly sessionId?: string;
  /** Omits the connections with these IDs. */
  readonly exceptClients?: readonly string[];
  /** Only the connections of these users. */
  readonly only?: Readers;
  /** Only the connections of other users than these. */
  readonly without?: readonly string[];
}

/** Notification that only some users can see a session from now on. */
export interface Restriction {
  readonly tenantId: string;
  readonly sessionId: string;
  readonly readers: readonly string[];
}

/** A message for the clients of other gateways. */
interface Announcement {
  readonly json: string;
  readonly to: Audience;
  /** IDs of the connections that have received it through a relay, or as their reply. */
  readonly except: readonly string[];
}

const TOPIC = "announcement";
const RESTRICTIONS = "session.restriction";

/** Distributes the events of sessions and other messages. Publishers encode a message once for all subscribers. */
export class Broadcaster extends LogBroadcaster<Subscriber> {
  readonly #tenants = new Topics<Subscriber>();
  readonly #watchers = new Topics<ActivityReader>();
  readonly #gateways: Gateways;
  readonly #onRestriction: ((restriction: Restriction) => void)[] = [];

  constructor(gateways: Gateways = ALONE) {
    super();
    this.#gateways = gateways;
    gateways.subscribe<Announcement>(TOPIC, ({ json, to, except }) => {
      const informed = new Set<string | undefined>(except);
      deliver(textFrame(json), new Set([...this.#recipients(to)].filter(({ clientId }) => !informed.has(clientId))));
    });
    gateways.subscribe<Restriction>(RESTRICTIONS, (restriction) => this.restrictHere(restriction));
  }

  /** Calls a function when people lose access to a session of any gateway. It must end what they have open. */
  onRestriction(listener: (restriction: Restriction) => void): void {
    this.#onRestriction.push(listener);
  }

  /** Ends what others than the readers of a session have open in it. On this gateway at once; otherwise like `announceEverywhere`. */
  async restrict(restriction: Restriction): Promise<void> {
    this.restrictHere(restriction);
    if (this.#gateways.isCluster) await this.#gateways.publish(RESTRICTIONS, restriction);
  }

  /** Like `restrict`, for a change of which each gateway learns by itself. */
  restrictHere(restriction: Restriction): void {
    const { sessionId, readers } = restriction;
    for (const subscriber of [...this.participants(sessionId)].filter((one) => isOutside(readers, one))) {
      this.leaveLog(sessionId, subscriber);
      subscriber.leave(sessionId);
    }
    for (const listener of this.#onRestriction) listener(restriction);
  }

  joinTenant(tenantId: string, subscriber: Subscriber): void {
    this.#tenants.add(tenantId, subscriber);
  }

  leaveTenant(tenantId: string, subscriber: Subscriber): void {
    this.#tenants.remove(tenantId, subscriber);
    this.#watchers.remove(tenantId, subscriber);
  }

  /**
   * Subscribes a member to the activity of the tenant's sessions until it leaves the tenant.
   *
   * @returns false if it has left the tenant already
   */
  watchActivity(tenantId: string, subscriber: ActivityReader): boolean {
    const isMember = this.members(tenantId).has(subscriber);
    if (isMember) this.#watchers.add(tenantId, subscriber);
    return isMember;
  }

  unwatchActivity(tenantId: string, subscriber: ActivityReader): void {
    this.#watchers.remove(tenantId, subscriber);
  }

  /** Returns the subscribers to the activity of a tenant's sessions. */
  watchers(tenantId: string): ReadonlySet<ActivityReader> {
    return this.#watchers.of(tenantId);
  }

  /** Returns the authenticated connections of a tenant, and the streams of its activity. */
  members(tenantId: string): ReadonlySet<Subscriber> {
    return this.#tenants.of(tenantId);
  }

  /**
   * Sends a message to its recipients on this gateway, to each once.
   *
   * @param except subscriber that gets the notification in another way, usually as its reply
   */
  announce(frame: Buffer, to: Audience, except: Subscriber | null): void {
    const recipients = this.#recipients(to);
    if (except !== null) recipients.delete(except);
    deliver(frame, recipients);
  }

  /**
   * Sends a message to its recipients on all gateways, to each once. Those on this gateway get it at once. Never rejects.
   *
   * @param except see `announce`
   * @returns resolves when every gateway will deliver it before the reply to any later message
   */
  async announceEverywhere(frame: Buffer, to: Audience, except: Subscriber | null = null): Promise<void> {
    this.announce(frame, to, except);
    if (!this.#gateways.isCluster) return;
    const informed = [except, ...(to.sessionId === undefined ? [] : this.participants(to.sessionId))];
    const [json = ""] = payloads(frame);
    const announcement: Announcement = { json, to, except: informed.flatMap((subscriber) => subscriber?.clientId ?? []) };
    await this.#gateways.publish(TOPIC, announcement);
  }

  #recipients({ tenantId, sessionId, exceptClients, only = null, without }: Audience): Set<Subscriber> {
    const members = this.members(tenantId);
    const recipients = new Set(exceptClients ? members.values().filter(({ clientId = "" }) => !exceptClients.includes(clientId)) : members);
    if (sessionId !== undefined) for (const subscriber of this.participants(sessionId)) recipients.add(subscriber);
    if (only === null && without === undefined) return recipients;
    return new Set(
      recipients.values().filter((one) => isReader(only, subscriberUserId(one)) && (without === undefined || isOutside(without, one))),
    );
  }

  /** Sends a separate message to each connection of a tenant to this gateway. @param frameFor returns null for callers who get none */
  announceToEach(tenantId: string, frameFor: (caller: Membership) => Buffer | null): void {
    for (const subscriber of this.members(tenantId)) {
      const frame = subscriber.membership ? frameFor(subscriber.membership) : null;
      if (frame !== null) deliver(frame, new Set([subscriber]));
    }
  }

  /** Sends a message to the subscribers of some sessions, to each once. @param except see `announce` */
  sendToSessions(sessionIds: readonly string[], frame: Buffer, except: Subscriber | null = null): void {
    const recipients = new Set(sessionIds.flatMap((sessionId) => [...this.participants(sessionId)]));
    if (except !== null) recipients.delete(except);
    deliver(frame, recipients);
  }
}

/** Returns the ID of a subscriber's caller; undefined if it works for the gateway. */
export function subscriberUserId({ userId, membership }: Subscriber): string | undefined {
  return userId ?? membership?.userId;
}

/** Returns the recipients of notifications about a session. */
export function audienceOf(tenantId: string, session: SessionAccess): Audience {
  return { tenantId, only: readersOf(session) };
}

function isOutside(userIds: readonly string[], subscriber: Subscriber): boolean {
  const userId = subscriberUserId(subscriber);
  return userId !== undefined && !userIds.includes(userId);
}

function deliver(frame: Buffer, subscribers: ReadonlySet<Subscriber>): void {
  for (const subscriber of subscribers) {
    subscriber.deliverMessage(frame);
    subscriber.flush();
  }
}
