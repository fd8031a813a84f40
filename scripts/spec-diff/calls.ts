import { isDeepStrictEqual } from "node:util";
import type { JsonSchema, MethodModel, NotificationModel, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { compareAccess, compareRaised } from "./access.ts";
import type { Changes } from "./change.ts";
import { paired } from "./change.ts";
import { reference, type SchemaComparison, type Writer } from "./schemas.ts";

const callName = ({ name }: { name: string }) => name;

/** Compares JSON-RPC methods and notifications, in both directions. */
export function compareCalls(changes: Changes, schemas: SchemaComparison, before: ProtocolModel, after: ProtocolModel): void {
  compareMethods(changes, schemas, before, after);
  compareClientMethods(changes, schemas, before.clientMethods ?? [], after.clientMethods ?? []);
  const notified = paired(before.notifications, after.notifications, callName);
  for (const { name } of notified.removed) changes.breaks("notification-removed", name, name, undefined, "clients rely on it");
  for (const { name } of notified.added) changes.keeps("notification-added", name, undefined, name, "clients ignore unknown notifications");
  for (const [old, now] of notified.both) compareParameters(changes, schemas, now.name, [before, old], [after, now], "server");
  const sent = paired(before.clientNotifications ?? [], after.clientNotifications ?? [], callName);
  for (const { name } of sent.removed) {
    changes.breaks("client-notification-removed", name, name, undefined, "clients still send it, and it is ignored");
  }
  for (const { name } of sent.added) changes.keeps("client-notification-added", name, undefined, name, "no client sends it yet");
  for (const [old, now] of sent.both) compareParameters(changes, schemas, now.name, [before, old], [after, now], "client");
}

function compareMethods(changes: Changes, schemas: SchemaComparison, before: ProtocolModel, after: ProtocolModel): void {
  const { removed, added, both } = paired(before.methods, after.methods, callName);
  for (const { name } of removed) changes.breaks("method-removed", name, name, undefined, "clients call it");
  for (const { name } of added) changes.keeps("method-added", name, undefined, name, "no client calls it yet");
  for (const [old, now] of both) {
    const { name } = now;
    compareAccess(changes, name, old.access, now.access);
    if (old.repeatable !== now.repeatable) {
      const breaking = old.repeatable !== "blind";
      const reason = breaking ? "clients still repeat it after a lost response" : "clients that do not repeat it are still correct";
      changes.add({ kind: "repeatable-changed", path: name, before: old.repeatable, after: now.repeatable, breaking, reason });
    }
    compareRaised(changes, name, old.errors, now.errors);
    compareParameters(changes, schemas, `${name} params`, [before, old], [after, now], "client");
    schemas.compare(`${name} result`, reference(old.result), reference(now.result), "server");
  }
}

/** Compares the methods that the server calls. */
function compareClientMethods(
  changes: Changes,
  schemas: SchemaComparison,
  before: readonly MethodModel[],
  after: readonly MethodModel[],
): void {
  const { removed, added, both } = paired(before, after, callName);
  for (const { name } of removed) changes.keeps("client-method-removed", name, name, undefined, "clients need not answer it");
  for (const { name } of added) changes.breaks("client-method-added", name, undefined, name, "clients cannot answer it");
  for (const [old, now] of both) {
    schemas.compare(`${now.name} params`, reference(old.params), reference(now.params), "server");
    schemas.compare(`${now.name} result`, reference(old.result), reference(now.result), "client");
  }
}

/** A method or notification with its protocol. */
type Call = readonly [protocol: ProtocolModel, call: Pick<MethodModel | NotificationModel, "params" | "positional">];

function compareParameters(changes: Changes, schemas: SchemaComparison, path: string, before: Call, after: Call, writer: Writer): void {
  const [old, now] = [positionsOf(before), positionsOf(after)];
  // Optional parameters can be added at the end.
  if (!isDeepStrictEqual(old, now?.slice(0, old?.length))) {
    changes.breaks("positions-changed", path, old ?? "by name", now ?? "by name", "the values arrive at other parameters");
  }
  schemas.compare(path, reference(before[1].params), reference(after[1].params), writer);
}

/** Returns the names of positional parameters; undefined if they are passed by name. */
function positionsOf([{ $defs }, { params, positional }]: Call): string[] | undefined {
  const { properties = {} }: JsonSchema = $defs[params] ?? {};
  return positional ? Object.keys(properties) : undefined;
}
