import type { ChangeNotification } from "../../core/storage/change-notifications.ts";

/** An entry of the table `changes`. A gateway ignores kinds that it does not know. */
export type ChangeEntry =
  /** Committed with the transaction that carries them. The tenant is empty for the platform. */
  | { kind: "notifications"; tenantId: string; notifications: readonly ChangeNotification[] }
  | { kind: "news"; topic: string; data: unknown }
  /** A tenant has got its registry, or has lost it by a purge. */
  | { kind: "created" | "dropped"; tenantId: string };

/** A row of the table `changes`. Only the number is set if its transaction did not commit. */
export interface StoredChange {
  readonly number: number;
  readonly gateway: string | null;
  readonly serial: number | null;
  /** Entries, as JSON. */
  readonly body: string | null;
}
