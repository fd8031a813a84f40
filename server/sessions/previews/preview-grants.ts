import { LIMITS } from "../../../generated/gateway/limits.ts";
import type { Permission } from "../../../generated/gateway/types.ts";
import type { Membership } from "../../core/request/membership.ts";
import { newToken } from "../../core/security/tokens.ts";
import type { Restriction } from "../log/broadcaster.ts";

/** Grants of one user. A further one ends the one that was used least recently. */
const MAX_GRANTS = 256;

/** Access of one browser to one preview. */
export interface PreviewGrant {
  readonly membership: Membership;
  readonly sessionId: string;
  /** Null for the files of the workspace. */
  readonly port: number | null;
  readonly origin: string;
  /** Path to which the link leads. */
  readonly page: string;
  /** Sources for `frame-ancestors`. */
  readonly ancestors: readonly string[];
}

/** The part of `OpenAccess` that ends grants with the access of their users. */
export interface GrantAccess {
  hold(holder: Holder, caller: { membership: Membership; expiresAt: number }, needs: Permission): void;
  release(holder: Holder): void;
}

interface Holder {
  accessEnded(): void;
}

interface Entry extends Holder {
  readonly grant: PreviewGrant;
  /** The secret of the link until that is opened, and then that of the cookie. */
  secret: string;
  isOpened: boolean;
  /** Unix milliseconds. */
  expiresAt: number;
  /** Upper limit of `expiresAt`. */
  readonly until: number;
  /** Functions that close its requests and WebSockets. */
  readonly open: Set<() => void>;
}

/** The links and cookies of previews. They are kept in memory. */
export class PreviewGrants {
  readonly #access: GrantAccess;
  readonly #now: () => number;
  readonly #bySecret = new Map<string, Entry>();
  readonly #byGrant = new WeakMap<PreviewGrant, Entry>();
  /** Least recently used first. */
  readonly #byUser = new Map<string, Set<Entry>>();

  constructor(access: GrantAccess, now: () => number) {
    this.#access = access;
    this.#now = now;
  }

  /** Returns the secret of a new link, and the time until which it can be opened. @param from a grant that it must not outlast */
  add(grant: PreviewGrant, from?: PreviewGrant): { secret: string; expiresAt: number } {
    const until = from === undefined ? Number.POSITIVE_INFINITY : (this.#byGrant.get(from)?.expiresAt ?? 0);
    const expiresAt = Math.min(until, this.#now() + LIMITS.previewLink);
    const entry: Entry = {
      grant,
      secret: newToken(),
      isOpened: false,
      expiresAt,
      until,
      open: new Set(),
      accessEnded: () => this.#end(entry),
    };
    const ofUser = this.#byUser.get(userKey(grant)) ?? new Set();
    this.#byUser.set(userKey(grant), ofUser.add(entry));
    this.#byGrant.set(grant, entry);
    const [oldest] = ofUser;
    if (oldest !== undefined && ofUser.size > MAX_GRANTS) this.#end(oldest);
    this.#hold(entry);
    return { secret: entry.secret, expiresAt };
  }

  /** Exchanges the secret of a link for that of a cookie. Returns null if the link is not valid for the host. */
  redeem(link: string, hostName: string): { grant: PreviewGrant; cookie: string } | null {
    const entry = this.#find(link, hostName);
    if (entry === null || entry.isOpened) return null;
    this.#bySecret.delete(link);
    Object.assign(entry, { secret: newToken(), isOpened: true, expiresAt: Math.min(entry.until, this.#now() + LIMITS.previewAccess) });
    this.#hold(entry);
    return { grant: entry.grant, cookie: entry.secret };
  }

  /** Returns null if the cookie is not valid for the host. */
  byCookie(cookie: string, hostName: string): PreviewGrant | null {
    const entry = this.#find(cookie, hostName);
    if (entry === null || !entry.isOpened) return null;
    const ofUser = this.#byUser.get(userKey(entry.grant));
    if (ofUser?.delete(entry)) ofUser.add(entry);
    return entry.grant;
  }

  /** Calls a function when a grant ends, at once if it has. Returns a function that cancels this. */
  onEnd(grant: PreviewGrant, close: () => void): () => void {
    const entry = this.#byGrant.get(grant);
    if (entry === undefined) close();
    else entry.open.add(close);
    return () => void entry?.open.delete(close);
  }

  /** Ends the grants of those who cannot see a session any longer. */
  restrict({ sessionId, readers }: Restriction): void {
    for (const entry of [...this.#bySecret.values()]) {
      if (entry.grant.sessionId === sessionId && !readers.includes(entry.grant.membership.userId)) this.#end(entry);
    }
  }

  endAll(): void {
    for (const entry of [...this.#bySecret.values()]) this.#end(entry);
  }

  #find(secret: string, hostName: string): Entry | null {
    const entry = this.#bySecret.get(secret);
    return entry !== undefined && entry.expiresAt > this.#now() && new URL(entry.grant.origin).hostname === hostName ? entry : null;
  }

  #hold(entry: Entry): void {
    this.#bySecret.set(entry.secret, entry);
    this.#access.hold(entry, { membership: entry.grant.membership, expiresAt: entry.expiresAt }, "session:write");
  }

  #end(entry: Entry): void {
    const user = userKey(entry.grant);
    this.#access.release(entry);
    this.#bySecret.delete(entry.secret);
    this.#byGrant.delete(entry.grant);
    this.#byUser.get(user)?.delete(entry);
    if (this.#byUser.get(user)?.size === 0) this.#byUser.delete(user);
    for (const close of [...entry.open]) close();
  }
}

function userKey({ membership }: PreviewGrant): string {
  return `${membership.tenantId} ${membership.userId}`;
}
