import { asFields, asInteger, type Fields } from "./rpc-message.ts";

/** A configuration scope to which the editor has subscribed. */
interface Subscription {
  readonly target: Readonly<Fields>;
  /** Whether the gateway has accepted the subscription. */
  isTaken: boolean;
  /**
   * Revision of the last change sent to the editor. Changes of lower revisions were all sent, those of this one if they are in
   * `delivered`. Undefined if unknown.
   */
  revision: number | undefined;
  /** Changes of `revision` that were sent, by key and version, as several may share a revision. */
  delivered: Set<string>;
}

/** The editor's configuration subscriptions, with the changes that it has received. */
export class ConfigSubscriptions {
  readonly #subscriptions = new Map<string, Subscription>();

  /** A `config/subscribe` is sent for the first time. */
  began(params: unknown): void {
    const target = scopeFields(params);
    const since = asInteger(asFields(params)["since"]);
    const known = this.#subscriptions.get(scopeKey(target));
    if (known !== undefined && since === undefined) return;
    this.#subscriptions.set(scopeKey(target), { target, isTaken: known?.isTaken ?? false, revision: since, delivered: new Set() });
  }

  /** A `config/subscribe` has succeeded. */
  taken(params: unknown, result: unknown): void {
    const subscription = this.#subscriptions.get(scopeKey(params));
    if (subscription === undefined) return;
    subscription.isTaken = true;
    subscription.revision ??= asInteger(asFields(result)["revision"]);
  }

  /** A `config/subscribe` was rejected. An earlier subscription to the same scope continues. */
  rejected(params: unknown): void {
    const key = scopeKey(params);
    if (this.#subscriptions.get(key)?.isTaken === false) this.#subscriptions.delete(key);
  }

  /** A `config/unsubscribe` has succeeded. */
  ended(params: unknown): void {
    this.#subscriptions.delete(scopeKey(params));
  }

  endedAll(): void {
    this.#subscriptions.clear();
  }

  /** Parameters of the `config/subscribe` calls that resume the subscriptions. */
  get toResume(): Fields[] {
    return [...this.#subscriptions.values()]
      .filter(({ isTaken }) => isTaken)
      .map(({ target, revision, delivered }) => {
        // The last revision may be incomplete, so it is requested again.
        if (revision === undefined) return target;
        return { ...target, since: delivered.size === 0 ? revision : Math.max(0, revision - 1) };
      });
  }

  /** Handles a `config/update`. Returns whether it is new to the editor. */
  take(params: unknown): boolean {
    const subscription = this.#subscriptions.get(scopeKey(params));
    const { key, version, revision: revisionField } = asFields(params);
    const revision = asInteger(revisionField);
    if (subscription === undefined || revision === undefined) return true;
    const change = JSON.stringify([key, version]);
    if (subscription.revision === undefined || revision > subscription.revision) {
      subscription.revision = revision;
      subscription.delivered = new Set([change]);
      return true;
    }
    if (revision < subscription.revision || subscription.delivered.has(change)) return false;
    subscription.delivered.add(change);
    return true;
  }
}

function scopeFields(params: unknown): Fields {
  const { scope, sessionId, projectId, deviceId } = asFields(params);
  return { scope, sessionId, projectId, deviceId };
}

/** Returns a key that identifies the scope in parameters. Pure. */
export function scopeKey(params: unknown): string {
  const { scope, sessionId, projectId, deviceId } = asFields(params);
  return JSON.stringify([scope, sessionId, projectId, deviceId]);
}
