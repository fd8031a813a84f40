import type { Heartbeat } from "../../../server/cluster/membership/failure-detector.ts";
import type { Flaw } from "./flaws.ts";

/** Result of a claim: `taken`, `fenced`, `again`, or the ID of the owner. */
export type ClaimResult = "taken" | "fenced" | "again" | { readonly owner: string };

/** The statements of the cluster as functions. A test compares them with those of PostgreSQL. */
export class ModelDatabase {
  /** Of the gateways that are not gone. */
  readonly heartbeats = new Map<string, Heartbeat>();
  readonly claims = new Map<string, { readonly owner: string; readonly serial: number }>();
  /** Sections of each log, by their number. */
  readonly logs = new Map<string, Map<number, string>>();
  readonly #flaw: Flaw | null;

  constructor(flaw: Flaw | null = null) {
    this.#flaw = flaw;
  }

  join(id: string, takeoverMs: number): void {
    this.heartbeats.set(id, { id, count: 0, takeoverMs });
  }

  /** Returns the heartbeats of the others; null if the gateway is gone. */
  heartbeat(id: string): Heartbeat[] | null {
    const last = this.heartbeats.get(id);
    if (last === undefined) return null;
    this.heartbeats.set(id, { ...last, count: last.count + 1 });
    return [...this.heartbeats.values()].filter((heartbeat) => heartbeat.id !== id);
  }

  declareGone(id: string, count: number): boolean {
    return (this.heartbeats.get(id)?.count === count || this.#flaw === "blind accusation") && this.heartbeats.delete(id);
  }

  /** Returns the keys that the successor owns with the serial 0. */
  succeed(id: string, formerId: string, keys: readonly string[]): string[] {
    const isHeir = this.heartbeats.delete(formerId) && this.heartbeats.has(id);
    for (const key of keys) {
      const isDue = isHeir && this.claims.get(key)?.owner === formerId;
      if (isDue || this.#flaw === "inheritance of any claim") this.claims.set(key, { owner: id, serial: 0 });
    }
    return keys.filter((key) => this.claims.get(key)?.owner === id && this.claims.get(key)?.serial === 0);
  }

  claim(id: string, key: string, serial: number): ClaimResult {
    if (!this.heartbeats.has(id)) return "fenced";
    const known = this.claims.get(key);
    if (known !== undefined && known.owner !== id && this.heartbeats.has(known.owner)) return { owner: known.owner };
    if (known?.owner === id && known.serial > serial) return "again";
    this.claims.set(key, { owner: id, serial });
    return "taken";
  }

  release(id: string, key: string, serial: number): void {
    const known = this.claims.get(key);
    if (this.heartbeats.has(id) && known?.owner === id && (known.serial === serial || this.#flaw === "release without serial"))
      this.claims.delete(key);
  }

  /** Returns the keys of the claims of gateways that are gone. */
  orphans(): string[] {
    return [...this.claims].flatMap(([key, { owner }]) => (this.heartbeats.has(owner) ? [] : key));
  }

  /** @param isRepeated whether a number that is taken is accepted */
  append(id: string, logId: string, number: number, text: string, isRepeated: boolean): "stored" | "fenced" | "taken" {
    if (!this.heartbeats.has(id) && this.#flaw !== "no fence") return "fenced";
    const log = this.logs.get(logId) ?? new Map<number, string>();
    this.logs.set(logId, log);
    if (log.has(number)) return isRepeated ? "stored" : "taken";
    log.set(number, text);
    return "stored";
  }

  lastNumber(logId: string): number {
    return this.logs.get(logId)?.size ?? 0;
  }
}
