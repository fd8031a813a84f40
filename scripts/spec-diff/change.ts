/** Kinds of changes. */
export const KINDS = [
  "protocol-added",
  "protocol-removed",
  "version-raised",
  "version-lowered",
  "version-supported",
  "version-dropped",
  "subprotocol-changed",
  "message-added",
  "message-removed",
  "naming-changed",
  "transport-added",
  "transport-removed",
  "reply-changed",
  "announcement-added",
  "announcement-removed",
  "permission-required",
  "permission-changed",
  "permission-dropped",
  "session-check-changed",
  "wait-changed",
  "authentication-changed",
  "event-added",
  "event-removed",
  "durability-changed",
  "method-added",
  "method-removed",
  "access-changed",
  "repeatable-changed",
  "positions-changed",
  "client-method-added",
  "client-method-removed",
  "client-notification-added",
  "client-notification-removed",
  "notification-added",
  "notification-removed",
  "socket-added",
  "socket-removed",
  "socket-moved",
  "socket-parameter-added",
  "socket-parameter-removed",
  "socket-parameter-required",
  "socket-parameter-optional",
  "error-code-added",
  "error-code-removed",
  "error-status-changed",
  "error-number-changed",
  "error-meaning-changed",
  "error-raised",
  "error-not-raised",
  "close-code-added",
  "close-code-removed",
  "close-code-changed",
  "reconnect-changed",
  "permission-added",
  "permission-removed",
  "permission-renamed",
  "role-added",
  "role-removed",
  "role-gained",
  "role-lost",
  "access-row-added",
  "access-row-removed",
  "limit-added",
  "limit-removed",
  "limit-lowered",
  "limit-raised",
  "limit-unit-changed",
  "state-added",
  "state-removed",
  "move-added",
  "move-removed",
  "state-life-changed",
  "requirement-added",
  "requirement-removed",
  "requirement-weakened",
  "requirement-strengthened",
  "requirement-reworded",
  "endpoint-added",
  "endpoint-removed",
  "endpoint-renamed",
  "parameter-added",
  "parameter-removed",
  "parameter-required",
  "parameter-optional",
  "body-added",
  "body-removed",
  "body-required",
  "body-optional",
  "body-type-added",
  "body-type-removed",
  "response-added",
  "response-removed",
  "response-header-added",
  "response-header-removed",
  "response-header-required",
  "response-header-optional",
  "response-type-added",
  "response-type-removed",
  "security-changed",
  "field-added",
  "field-removed",
  "field-required",
  "field-optional",
  "type-changed",
  "type-narrowed",
  "type-widened",
  "value-added",
  "value-removed",
  "values-closed",
  "values-opened",
  "variant-added",
  "variant-removed",
  "bound-narrowed",
  "bound-widened",
  "form-added",
  "form-removed",
  "form-changed",
  "exclusion-added",
  "exclusion-removed",
  "exclusion-changed",
  "default-changed",
] as const;

export type ChangeKind = (typeof KINDS)[number];

/** A difference between two versions of the spec. */
export interface Change {
  kind: ChangeKind;
  /** Location of the change: `RunTurn/text maxLength`, `GET /api/v1/sessions ?limit`. An item of an array is `-`. */
  path: string;
  before: unknown;
  after: unknown;
  /** True if a client written for the old version can fail. */
  breaking: boolean;
  /** Explains why the change breaks clients or not. */
  reason: string;
}

/** Collects changes. A type that is reached in several ways is reported once, and as breaking if any of them is. */
export class Changes {
  readonly #byKey = new Map<string, Change>();

  add(change: Change): void {
    const key = JSON.stringify([change.kind, change.path, change.before, change.after]);
    const known = this.#byKey.get(key);
    if (known === undefined || (change.breaking && !known.breaking)) this.#byKey.set(key, change);
  }

  breaks(kind: ChangeKind, path: string, before: unknown, after: unknown, reason: string): void {
    this.add({ kind, path, before, after, breaking: true, reason });
  }

  keeps(kind: ChangeKind, path: string, before: unknown, after: unknown, reason: string): void {
    this.add({ kind, path, before, after, breaking: false, reason });
  }

  get all(): Change[] {
    return [...this.#byKey.values()];
  }
}

/** Items that exist only before, only after, or in both versions. */
export interface Pairs<Item> {
  removed: Item[];
  added: Item[];
  both: [before: Item, after: Item][];
}

/** Pairs the items of two lists by key. */
export function paired<Item>(before: readonly Item[], after: readonly Item[], keyOf: (item: Item) => string): Pairs<Item> {
  const old = new Map(before.map((item) => [keyOf(item), item]));
  const keys = new Set(after.map(keyOf));
  return {
    removed: before.filter((item) => !keys.has(keyOf(item))),
    added: after.filter((item) => !old.has(keyOf(item))),
    both: after.flatMap((item): [Item, Item][] => {
      const known = old.get(keyOf(item));
      return known === undefined ? [] : [[known, item]];
    }),
  };
}

/** Returns the members of each list that the other lacks. */
export function differences<Item>(before: readonly Item[], after: readonly Item[]): { removed: Item[]; added: Item[] } {
  return { removed: before.filter((item) => !after.includes(item)), added: after.filter((item) => !before.includes(item)) };
}
