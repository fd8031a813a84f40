import type { BetterAuthPlugin, GenericEndpointContext } from "better-auth";
import { createAuthMiddleware, isAPIError } from "better-auth/api";
import { type GatewayLink, NoResponseError } from "./gateway-link.ts";
import { ADDRESS_HEADER, type SignInEvent } from "./protocol.ts";
import { CODE_PATHS, type SessionOrigin } from "./session-origins.ts";
import { type AccountStore, statement } from "./store/account-store.ts";

const INSERT = "INSERT INTO sign_in_event (kind, user_id, session_id, address, second_factor, time)";
const NEXT = "SELECT * FROM sign_in_event LEFT JOIN sign_in_method USING (session_id) ORDER BY position LIMIT 1";
/** Time limit for recording an event in all journals of a person, in ms. */
const RECORD_MS = 60_000;
/** Delay before an event is sent again that could not be recorded, in ms. */
const RETRY_MS = 10_000;

interface Row {
  readonly position: number;
  readonly kind: SignInEvent["kind"];
  readonly user_id: string;
  readonly session_id: string | null;
  readonly address: string | null;
  readonly second_factor: number;
  readonly time: number;
  readonly method: SignInEvent["method"];
  readonly provider: string | null;
}

/** Reports sign-ins, failed ones and their ends to the gateway. Keeps each event until it is recorded, also across restarts. */
export class SignInEvents {
  readonly #store: AccountStore;
  readonly #gateway: GatewayLink;
  readonly #onError: (error: unknown) => void;
  #isSending = false;
  /** Whether events may have been added since the last look. */
  #isWanted = false;
  /** Last event that was recorded. It may still be stored if the disk is full. */
  #recorded = 0;

  constructor(store: AccountStore, gateway: GatewayLink, onError: (error: unknown) => void) {
    this.#store = store;
    this.#gateway = gateway;
    this.#onError = onError;
  }

  /** Notes that a session has begun, unless that was noted before. */
  async addSession({ sessionId, userId, address, secondFactor, method, provider }: Omit<SignInEvent, "kind" | "time">): Promise<void> {
    await this.#store.transact([
      { sql: "INSERT INTO signed_in VALUES (?) ON CONFLICT DO NOTHING", params: [sessionId], isCondition: true },
      statement(`${INSERT} VALUES ('signed_in', ?, ?, ?, ?, ?)`, userId, sessionId, address, Number(secondFactor), Date.now()),
      statement("INSERT INTO sign_in_method VALUES (?, ?, ?)", sessionId, method, provider),
    ]);
  }

  /** Notes that somebody has failed to sign in: with a wrong password for an email address, or a wrong code for a user. */
  async addFailure(column: "email" | "id", value: string, address: string | null): Promise<void> {
    // Without an account, nobody has a journal for it.
    const sql = `${INSERT} SELECT 'failed', id, NULL, ?, ?, ? FROM "user" WHERE ${column} = ?`;
    await this.#store.run(sql, address, Number(column === "id"), Date.now(), value);
  }

  /** Sends what has happened, in the background. */
  send(): void {
    this.#isWanted = true;
    if (!this.#isSending) void this.#sendWhileWanted();
  }

  async #sendWhileWanted(): Promise<void> {
    this.#isSending = true;
    try {
      while (this.#isWanted) {
        this.#isWanted = false;
        // One process sends at a time, so that each event is recorded once and in order.
        if ((await this.#store.query(NEXT)).length > 0) await this.#store.alone("events", () => this.#sendNext());
      }
    } catch (error) {
      // The gateway logs its own failures.
      if (!(error instanceof NoResponseError)) this.#onError(error);
      setTimeout(() => this.send(), RETRY_MS).unref();
    } finally {
      this.#isSending = false;
    }
  }

  async #sendNext(): Promise<void> {
    const [row] = await this.#store.query<Row>(NEXT);
    if (row === undefined) return;
    const { position, kind, user_id: userId, session_id: sessionId, address, second_factor: secondFactor, time } = row;
    const event = { kind, userId, sessionId, address, secondFactor: secondFactor === 1, time, method: row.method, provider: row.provider };
    if (position !== this.#recorded) await this.#gateway.ask("record", { event }, RECORD_MS);
    this.#recorded = position;
    await this.#store.transact([
      statement("DELETE FROM sign_in_event WHERE position = ?", position),
      statement("DELETE FROM sign_in_method WHERE session_id = ?", sessionId),
    ]);
    this.#isWanted = true;
  }
}

/** Notes who has signed in, and who has failed to. */
export function signInRecorder(events: SignInEvents) {
  const handler = createAuthMiddleware(async (context) => {
    const { path, body } = context;
    const { returned, newSession } = context.context;
    const address = context.headers?.get(ADDRESS_HEADER) || null;
    if (newSession) {
      const { id, userId, mfa, method = null, provider = null } = newSession.session as typeof newSession.session & Partial<SessionOrigin>;
      await events.addSession({ sessionId: id, userId, address, secondFactor: mfa === true, method, provider });
    }
    if (!isAPIError(returned) || returned.status !== "UNAUTHORIZED") return;
    if (path === "/sign-in/email") await events.addFailure("email", String(body?.email ?? "").toLowerCase(), address);
    if (CODE_PATHS.has(path)) await events.addFailure("id", await halfSignedIn(context), address);
  });
  return { id: "sign-in-recorder", hooks: { after: [{ matcher: () => true, handler }] } } satisfies BetterAuthPlugin;
}

/** Returns the ID of a person who has sent the right password, and still has to send a code; empty if there is none. */
async function halfSignedIn(context: GenericEndpointContext): Promise<string> {
  const { createAuthCookie, secret, internalAdapter } = context.context;
  const challenge = await context.getSignedCookie(createAuthCookie("two_factor").name, secret);
  return challenge ? ((await internalAdapter.findVerificationValue(challenge))?.value ?? "") : "";
}
