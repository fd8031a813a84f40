import { isDeepStrictEqual } from "node:util";
import type { EventModel, MessageModel, Named, ProtocolDocument, ProtocolModel } from "@diminuendo/typespec-protocol/model";
import { compareCheck, compareConditional, comparePermission } from "./access.ts";
import { compareCalls } from "./calls.ts";
import { type Change, Changes, differences, paired } from "./change.ts";
import { compareOpenApi, type OpenApi } from "./openapi.ts";
import { compareAuthentication, compareOperations } from "./operations.ts";
import { reference, SchemaComparison } from "./schemas.ts";
import { compareRequirements, compareTables } from "./tables.ts";

/** A version of the spec. */
export interface SpecVersion {
  document: ProtocolDocument;
  /** OpenAPI documents by protocol name. */
  openapi: Readonly<Record<string, OpenApi>>;
}

/** Changes of a protocol. */
export interface ProtocolChanges {
  protocol: string;
  /** Wire version; null if the protocol does not exist. */
  versionBefore: number | null;
  versionAfter: number | null;
  changes: Change[];
}

/** Lists all differences between two versions of the spec by protocol. */
export function classify(before: SpecVersion, after: SpecVersion): ProtocolChanges[] {
  const { removed, added, both } = paired(before.document.protocols, after.document.protocols, ({ name }) => name);
  return [
    ...both.map(([old, now]) => ({
      protocol: now.name,
      versionBefore: old.version,
      versionAfter: now.version,
      changes: changesOf(old, now, before.openapi[now.name] ?? {}, after.openapi[now.name] ?? {}),
    })),
    ...removed.map(({ name, version }) => ({
      protocol: name,
      versionBefore: version,
      versionAfter: null,
      changes: alone((changes) => changes.breaks("protocol-removed", name, name, undefined, "clients cannot use any part of it")),
    })),
    ...added.map(({ name, version }) => ({
      protocol: name,
      versionBefore: null,
      versionAfter: version,
      changes: alone((changes) => changes.keeps("protocol-added", name, undefined, name, "no client uses it yet")),
    })),
  ];
}

function alone(record: (changes: Changes) => void): Change[] {
  const changes = new Changes();
  record(changes);
  return changes.all;
}

function changesOf(before: ProtocolModel, after: ProtocolModel, oldApi: OpenApi, newApi: OpenApi): Change[] {
  const changes = new Changes();
  const schemas = new SchemaComparison(before, after, changes);
  compareVersions(changes, before, after);
  compareMessages(changes, schemas, before, after);
  compareEvents(changes, schemas, before, after);
  compareCalls(changes, schemas, before, after);
  compareOperations(changes, schemas, before, after);
  const headers = new SchemaComparison(componentsOf(before, oldApi), componentsOf(after, newApi), changes);
  compareOpenApi(changes, oldApi, newApi, (path, old, now) => headers.compare(path, definitionsOf(old), definitionsOf(now), "server"));
  comparePublished(schemas, before, after);
  compareTables(changes, schemas, before, after);
  compareRequirements(changes, before, after);
  return changes.all;
}

function compareVersions(changes: Changes, before: ProtocolModel, after: ProtocolModel): void {
  const [old, now] = [before.version, after.version];
  if (now > old) changes.keeps("version-raised", "version", old, now, "servers can recognize clients of the previous version");
  if (now < old) changes.breaks("version-lowered", "version", old, now, "clients request the higher version");
  for (const one of before.supportedVersions.filter((version) => !after.supportedVersions.includes(version))) {
    changes.breaks("version-dropped", "supportedVersions", one, undefined, "clients that use it are rejected");
  }
  for (const one of after.supportedVersions.filter((version) => !before.supportedVersions.includes(version))) {
    changes.keeps("version-supported", "supportedVersions", undefined, one, "it is used only on request");
  }
  if (before.subprotocolPrefix !== after.subprotocolPrefix) {
    const reason = "clients request a version with the old prefix";
    changes.breaks("subprotocol-changed", "subprotocolPrefix", before.subprotocolPrefix, after.subprotocolPrefix, reason);
  }
}

function compareMessages(changes: Changes, schemas: SchemaComparison, before: ProtocolModel, after: ProtocolModel): void {
  const { removed, added, both } = paired(before.messages, after.messages, ({ type }) => type);
  for (const { type } of removed) changes.breaks("message-removed", type, type, undefined, "clients send it");
  for (const { type } of added) changes.keeps("message-added", type, undefined, type, "no client sends it yet");
  for (const [old, now] of both) {
    const { type } = now;
    compareNaming(changes, old, now);
    compareReplies(changes, old, now, before, after);
    const announced = paired(old.announces, now.announces, ({ event, topic }) => `${event} to ${topic}`);
    for (const one of announced.removed) changes.breaks("announcement-removed", type, one, undefined, "clients rely on it");
    for (const one of announced.added) changes.keeps("announcement-added", type, undefined, one, "clients ignore unexpected events");
    comparePermission(changes, type, old.permission, now.permission);
    compareConditional(changes, type, old.permissionWhen, now.permissionWhen);
    compareCheck(changes, "session-check-changed", type, old.sessionProperty, now.sessionProperty);
    compareAuthentication(changes, type, old.beforeAuthentication, now.beforeAuthentication);
    schemas.compare(type, reference(old.model), reference(now.model), "client");
  }
}

/** Compares the property that names a message or event, and the sockets that transport it. */
function compareNaming(changes: Changes, old: Named, now: Named): void {
  const [was, is] = [old, now].map(({ typeProperty = "type" }) => typeProperty);
  if (was !== is) changes.breaks("naming-changed", now.type, was, is, "the other side looks for the old property");
  if (old.sockets === undefined || now.sockets === undefined) return;
  const { removed, added } = differences(old.sockets, now.sockets);
  for (const socket of removed) changes.breaks("transport-removed", now.type, socket, undefined, "clients use it there");
  for (const socket of added) changes.keeps("transport-added", now.type, undefined, socket, "clients can still use the other sockets");
}

/** Compares the possible replies. Fewer do not break clients, unless none is left. */
function compareReplies(changes: Changes, old: MessageModel, now: MessageModel, before: ProtocolModel, after: ProtocolModel): void {
  const keyOf = eventKey(before, after);
  const repliesOf = ({ events }: ProtocolModel, { reply, replies }: MessageModel) =>
    events.filter(({ type, model }) => replies?.includes(model) ?? type === reply).map(keyOf);
  const [was, is] = [repliesOf(before, old), repliesOf(after, now)];
  if (isDeepStrictEqual(was, is)) return;
  const breaking = is.length === 0 || is.some((reply) => !was.includes(reply));
  const reason = breaking ? "clients wait for the old reply" : "clients receive no unknown reply";
  changes.add({ kind: "reply-changed", path: now.type, before: was.join(", "), after: is.join(", "), breaking, reason });
}

/** Returns a function that identifies events across versions: by name, and those that share a name also by type. */
function eventKey(before: ProtocolModel, after: ProtocolModel): (event: EventModel) => string {
  const isShared = (name: string) => [before, after].some(({ events }) => events.filter(({ type }) => type === name).length > 1);
  return ({ type, model }) => (isShared(type) ? `${type} ${model}` : type);
}

function compareEvents(changes: Changes, schemas: SchemaComparison, before: ProtocolModel, after: ProtocolModel): void {
  const { removed, added, both } = paired(before.events, after.events, eventKey(before, after));
  for (const { type } of removed) changes.breaks("event-removed", type, type, undefined, "clients rely on it");
  for (const { type } of added) changes.keeps("event-added", type, undefined, type, "clients ignore unknown events");
  for (const [old, now] of both) {
    compareNaming(changes, old, now);
    if (old.durable !== now.durable) {
      const reason = now.durable ? "clients treat it as live, but a replay repeats it" : "a replay no longer contains it";
      changes.breaks("durability-changed", now.type, old.durable, now.durable, reason);
    }
    schemas.compare(now.type, reference(old.model), reference(now.model), "server");
  }
}

/** Published types that no client writes. `JournalData` has a property for each type of entry. */
const WRITTEN_BY_SERVER: ReadonlySet<string> = new Set(["JournalData"]);

/** Compares types of files, and types that both sides write. Old values must stay valid, and new ones must be known. */
function comparePublished(schemas: SchemaComparison, before: ProtocolModel, after: ProtocolModel): void {
  for (const name of before.published.filter((one) => after.published.includes(one))) {
    if (!WRITTEN_BY_SERVER.has(name)) schemas.compare(name, reference(name), reference(name), "client");
    schemas.compare(name, reference(name), reference(name), "server");
  }
}

/** Returns a copy of the protocol whose types are the components of its OpenAPI document. */
function componentsOf(protocol: ProtocolModel, { components }: OpenApi): ProtocolModel {
  return { ...protocol, $defs: definitionsOf(components?.schemas ?? {}) };
}

/** Converts references to the form used in the protocol model. */
function definitionsOf<Schemas extends object>(schemas: Schemas): Schemas {
  return JSON.parse(JSON.stringify(schemas).replaceAll('"#/components/schemas/', '"#/$defs/')) as Schemas;
}
