import { type Actor, journalEntry } from "../core/storage/journal-entry.ts";
import type { Statement } from "../core/storage/requests.ts";
import { toMicros } from "./credits.ts";

/** Credits to grant to a tenant. */
export interface Grant {
  /** See `CreditAmount` in the spec. */
  readonly amount: string;
  readonly note: string;
  /** User who grants them; null for a command on the gateway's machine. */
  readonly userId: string | null;
}

/** Returns the statements that grant credits and record it. */
export function grantCredits({ amount, note, userId }: Grant, actor: Actor, now: number): Statement[] {
  return [
    {
      sql: "INSERT INTO credit_ledger (kind, amount, user_id, note, created_at) VALUES ('grant', ?, ?, ?, ?)",
      params: [toMicros(amount), userId, note, now],
    },
    journalEntry(actor, { type: "credits.granted", subject: "billing/balance", data: { amount }, before: null, after: { amount } }, now),
  ];
}
