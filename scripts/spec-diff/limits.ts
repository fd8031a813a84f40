import type { ProtocolModel } from "@diminuendo/typespec-protocol/model";
import type { Changes } from "./change.ts";
import { paired } from "./change.ts";

/**
 * Limits whose increase breaks clients: minimums, sizes and times that bind the server, and windows that limit the rate of clients. For all
 * other limits, a decrease breaks clients.
 */
export const RAISING_BREAKS: ReadonlySet<string> = new Set([
  "messageWindow",
  "authenticationWindow",
  "errorMessageLength",
  "heartbeatInterval",
  "eventBytes",
  "eventsPageBytes",
  "listBytes",
  "reconnectAfterShutdown",
  "shutdownTime",
  "shutdown",
  "pageBytes",
  "watchProgress",
  "proposalTimeout",
  "expiryTolerance",
  "configTimeout",
  "minComparisonAttempts",
]);

/** Limits without effect on clients. */
export const UNSEEN: ReadonlySet<string> = new Set(["openDatabases", "tokenCacheSize", "tokenCacheTime", "coalesceTime", "coalesceBytes"]);

/** Compares the limits of two versions of a protocol. */
export function compareLimits(changes: Changes, before: ProtocolModel, after: ProtocolModel): void {
  const { removed, added, both } = paired(before.limits, after.limits, ({ name }) => name);
  for (const { name, value } of removed) {
    changes.keeps("limit-removed", name, value, undefined, "it no longer applies");
  }
  for (const { name, value } of added) {
    // A new limit usually belongs to a new feature. If it restricts an existing one, add an upgrade step.
    changes.keeps("limit-added", name, undefined, value, "it is assumed to apply to a new feature");
  }
  for (const [old, now] of both) {
    const { name } = now;
    if (old.unit !== now.unit) changes.breaks("limit-unit-changed", name, old.unit, now.unit, "the meaning of the number changed");
    else if (old.value !== now.value) {
      const kind = now.value > old.value ? "limit-raised" : "limit-lowered";
      const breaking = !UNSEEN.has(name) && RAISING_BREAKS.has(name) === now.value > old.value;
      const reason = breaking ? "clients rely on the old value" : "clients that respect the old value are still correct";
      changes.add({ kind, path: name, before: old.value, after: now.value, breaking, reason });
    }
  }
}
