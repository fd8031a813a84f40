import { StorageError } from "../../../packages/event-log/storage-error.ts";
import type { Logger } from "../../core/observability/logger.ts";
import { type Claim, OwnedElsewhereError } from "../../core/util/gateways.ts";
import { CoalescedTask } from "../../core/util/queues.ts";
import type { Database } from "../database/database.ts";
import { type Claims, LOCK } from "./claims.ts";

/** Number of claims that a gateway takes at a time, so that they spread over all gateways. */
const AT_ONCE = 8;
/** Delays after which work that could not be continued is tried again, in ms. After the last, it waits until it is used. */
const RETRY_MS = [1000, 5000, 30_000, 120_000, 600_000];

const OF_GONE = "owner IN (SELECT id FROM gateways WHERE gone)";
const ORPHANS = `
  SELECT key, tenant_id AS "tenantId" FROM claims WHERE ${OF_GONE} AND split_part(key, '/', 1) = ANY ($1) AND key <> ALL ($2)
  ORDER BY random() LIMIT ${AT_ONCE}`;
/** Other kinds lapse after some time, because only a gateway of the next version may know them. */
const LAPSE = `
  DELETE FROM claims WHERE owner IN (SELECT id FROM gateways WHERE gone AND (gone_at < now() - interval '1 hour' OR key LIKE '${LOCK}/%'))
    AND split_part(key, '/', 1) <> ALL ($1)`;

/** Takes over the claims of gateways that are gone. */
export class ClaimAdopter {
  readonly #database: Database;
  readonly #claims: Claims;
  readonly #logger: Logger;
  readonly #resumers = new Map<string, (claim: Claim) => Promise<void>>();
  readonly #routes = new Map<string, (claim: Claim) => Promise<void>>();
  readonly #idleKeys: (() => Promise<readonly string[]>)[] = [];
  readonly #runs = new CoalescedTask(() => this.#adoptAll());
  readonly #hasRoom: () => Promise<boolean>;
  #isOn = false;
  /** Result of `#idleKeys` since the last call of `run`; empty once only these claims are left. */
  #idle: Promise<readonly string[]> | undefined;

  /** @param hasRoom whether the disk has room for the copies of what is adopted */
  constructor(database: Database, claims: Claims, hasRoom: () => Promise<boolean>, logger: Logger) {
    this.#hasRoom = hasRoom;
    this.#database = database;
    this.#claims = claims;
    this.#logger = logger;
  }

  /**
   * See `Gateways.adopt`.
   *
   * @param idleKeys returns the keys of claims for which nobody waits. They are adopted after all others
   * @param route throws `OwnedElsewhereError` to leave a claim to another gateway
   */
  add(
    kind: string,
    resume: (claim: Claim) => Promise<void>,
    idleKeys?: () => Promise<readonly string[]>,
    route?: (claim: Claim) => Promise<void>,
  ): void {
    if (route !== undefined) this.#routes.set(kind, route);
    this.#resumers.set(kind, resume);
    if (idleKeys !== undefined) this.#idleKeys.push(idleKeys);
  }

  /** Adopts from now on. */
  start(): Promise<void> {
    this.#isOn = true;
    return this.run();
  }

  /** Adopts nothing more. */
  stop(): void {
    this.#isOn = false;
  }

  /** Resolves when no claim of a gateway that is gone is left. Never rejects. */
  run(): Promise<void> {
    this.#idle = undefined;
    return this.#runs.run().catch((error: unknown) => {
      if (this.#isOn) this.#logger.warn({ error }, "taking over from a gateway failed");
    });
  }

  /** Continues what this gateway has inherited, also if it adopts nothing more. Never rejects. */
  async resume(claims: readonly Claim[]): Promise<void> {
    const resume = (claim: Claim) => this.#adoptOrLog(claim, 0);
    for (let at = 0; at < claims.length; at += AT_ONCE) await Promise.all(claims.slice(at, at + AT_ONCE).map(resume));
  }

  /** Removes the claims that no gateway adopts. */
  async removeLapsed(): Promise<void> {
    if (this.#isOn) await this.#database.query(LAPSE, [[...this.#resumers.keys()]]);
  }

  async #adoptAll(): Promise<void> {
    /** Includes those that are left to other gateways. */
    const tried: string[] = [];
    while (this.#isOn) {
      const orphans = await this.#nextOrphans(tried);
      tried.push(...orphans.map(({ key }) => key));
      if (orphans.length === 0 || !(await this.#hasRoom()) || !this.#isOn) return;
      await Promise.all(orphans.map((claim) => this.#adopt(claim)));
    }
  }

  async #nextOrphans(tried: readonly string[]): Promise<Claim[]> {
    const find = (except: readonly string[]) => this.#database.query<Claim>(ORPHANS, [[...this.#resumers.keys()], [...tried, ...except]]);
    const some = await find([]);
    if (some.length < AT_ONCE) return some;
    this.#idle ??= Promise.all(this.#idleKeys.map((list) => list())).then((keys) => keys.flat());
    const reading = this.#idle;
    const idle = await reading;
    const urgent = idle.length === 0 ? some : await find(idle);
    if (urgent.length > 0) return urgent;
    if (this.#idle === reading) this.#idle = Promise.resolve([]);
    return some;
  }

  #adoptOrLog(claim: Claim, failures: number): Promise<void> {
    return this.#adopt(claim, failures).catch((error: unknown) => {
      if (this.#isOn) this.#logger.warn({ ...claim, error }, "continuing the work of another gateway failed");
    });
  }

  async #adopt(claim: Claim, failures = 0): Promise<void> {
    const kind = claim.key.split("/", 1)[0] ?? "";
    try {
      await this.#routes.get(kind)?.(claim);
      await this.#claims.claim(claim);
    } catch (error) {
      if (error instanceof OwnedElsewhereError) return;
      throw error;
    }
    const resume = this.#resumers.get(kind);
    try {
      await resume?.(claim);
    } catch (error) {
      // The claim may have been released, so no other gateway would find it.
      if (error instanceof StorageError && error.failure === "away" && this.#isOn) return this.#adopt(claim, failures);
      if (error instanceof OwnedElsewhereError) return;
      this.#logger.warn({ ...claim, error }, "continuing after a takeover failed");
      const delayMs = RETRY_MS[failures];
      if (delayMs !== undefined) setTimeout(() => this.#isOn && void this.#adoptOrLog(claim, failures + 1), delayMs).unref();
    }
  }
}
