import type { ParameterModel, ProtocolModel, SocketModel } from "@diminuendo/typespec-protocol/model";
import { comparePermission } from "./access.ts";
import { type ChangeKind, type Changes, differences, paired } from "./change.ts";
import { compareLimits } from "./limits.ts";
import type { SchemaComparison } from "./schemas.ts";

/** Levels in ascending order. */
const REQUIREMENT_LEVELS = ["MAY", "SHOULD", "MUST"];

const byName = ({ name }: { name: string }) => name;

/** Compares codes, permissions, roles, limits, sockets and state machines. */
export function compareTables(changes: Changes, schemas: SchemaComparison, before: ProtocolModel, after: ProtocolModel): void {
  compareErrorCodes(changes, before, after);
  compareCloseCodes(changes, before, after);
  comparePermissions(changes, before, after);
  compareFurtherPermissions(changes, before, after);
  compareRoles(changes, before, after);
  compareAccessTables(changes, before, after);
  compareLimits(changes, before, after);
  compareSockets(changes, schemas, before, after);
  compareStateMachines(changes, before, after);
}

function compareErrorCodes(changes: Changes, before: ProtocolModel, after: ProtocolModel): void {
  const { removed, added, both } = paired(before.errorCodes, after.errorCodes, byName);
  for (const { name } of removed) changes.breaks("error-code-removed", name, name, undefined, "clients distinguish failures by it");
  for (const { name } of added) {
    changes.keeps("error-code-added", name, undefined, name, "clients handle unknown codes by their status");
  }
  for (const [old, now] of both) {
    const number = (kind: ChangeKind, field: "status" | "rpcCode") => {
      const [was, is] = [old[field] ?? null, now[field] ?? null];
      const reason = was === null ? "clients could not depend on it before" : "clients depend on the number";
      if (was !== is) changes.add({ kind, path: `${now.name} ${field}`, before: was, after: is, breaking: was !== null, reason });
    };
    number("error-status-changed", "status");
    number("error-number-changed", "rpcCode");
    // Clients that treated a failure as final, or as without effect, must still be correct.
    const meaning = (field: "retryable" | "outcomeUnknown", breaking: boolean, reason: string) => {
      if (old[field] === now[field]) return;
      const path = `${now.name} ${field}`;
      changes.add({ kind: "error-meaning-changed", path, before: old[field], after: now[field], breaking, reason });
    };
    meaning(
      "retryable",
      old.retryable,
      old.retryable ? "clients retry although it cannot succeed" : "clients that do not retry are still correct",
    );
    meaning(
      "outcomeUnknown",
      now.outcomeUnknown,
      now.outcomeUnknown ? "clients assume that the request had no effect" : "clients that check the state are still correct",
    );
  }
}

function compareCloseCodes(changes: Changes, before: ProtocolModel, after: ProtocolModel): void {
  const { removed, added, both } = paired(before.closeCodes, after.closeCodes, byName);
  for (const { name, code } of removed) changes.breaks("close-code-removed", name, code, undefined, "clients distinguish closes by it");
  for (const { name, code } of added) {
    changes.keeps("close-code-added", name, undefined, code, "clients treat unknown codes as a lost connection");
  }
  for (const [old, now] of both) {
    if (old.code !== now.code) changes.breaks("close-code-changed", now.name, old.code, now.code, "clients depend on the number");
    if (old.reconnect !== now.reconnect) {
      changes.breaks("reconnect-changed", now.name, old.reconnect, now.reconnect, "clients reconnect by the old policy");
    }
  }
}

function comparePermissions(changes: Changes, before: ProtocolModel, after: ProtocolModel): void {
  const { removed, added, both } = paired(before.permissions, after.permissions, byName);
  for (const { name, value } of removed) changes.breaks("permission-removed", name, value, undefined, "clients refer to it by name");
  for (const { name, value } of added) changes.keeps("permission-added", name, undefined, value, "no client uses it yet");
  for (const [old, now] of both) {
    if (old.value !== now.value) changes.breaks("permission-renamed", now.name, old.value, now.value, "clients refer to it by name");
  }
}

function compareFurtherPermissions(changes: Changes, before: ProtocolModel, after: ProtocolModel): void {
  const callsOf = ({ messages, operations }: ProtocolModel) => [
    ...messages.map(({ type, furtherPermissions = [] }) => ({ name: type, furtherPermissions })),
    ...operations.map(({ method, path, furtherPermissions = [] }) => ({ name: `${method} ${path}`, furtherPermissions })),
  ];
  for (const [old, now] of paired(callsOf(before), callsOf(after), byName).both) {
    const { removed, added } = differences(old.furtherPermissions, now.furtherPermissions);
    for (const one of added) comparePermission(changes, now.name, null, one);
    for (const one of removed) comparePermission(changes, now.name, one, null);
  }
}

function compareRoles(changes: Changes, before: ProtocolModel, after: ProtocolModel): void {
  const { removed, added, both } = paired(before.roles, after.roles, byName);
  for (const { name } of removed) changes.breaks("role-removed", name, name, undefined, "members who have it lose it");
  for (const { name } of added) changes.keeps("role-added", name, undefined, name, "no member has it yet");
  for (const [old, now] of both) {
    const { removed: lost, added: gained } = differences(old.permissions, now.permissions);
    for (const one of lost) changes.breaks("role-lost", now.name, one, undefined, "members with this role are now rejected");
    for (const one of gained) changes.keeps("role-gained", now.name, undefined, one, "members with this role keep their other permissions");
  }
}

function compareAccessTables(changes: Changes, before: ProtocolModel, after: ProtocolModel): void {
  const rowsOf = ({ accessTables }: ProtocolModel) =>
    accessTables.flatMap(({ name: table, rows }) => rows.map(({ name, permissions }) => ({ name: `${table} ${name}`, permissions })));
  const { removed, added, both } = paired(rowsOf(before), rowsOf(after), byName);
  for (const { name } of removed) changes.breaks("access-row-removed", name, name, undefined, "clients refer to it by name");
  for (const { name } of added) changes.keeps("access-row-added", name, undefined, name, "no client uses it yet");
  for (const [old, now] of both) {
    const { removed: dropped, added: demanded } = differences(old.permissions, now.permissions);
    for (const one of demanded) changes.breaks("permission-required", now.name, undefined, one, "callers without it are now rejected");
    for (const one of dropped) changes.keeps("permission-dropped", now.name, one, undefined, "all previous callers are still allowed");
  }
}

function compareSockets(changes: Changes, schemas: SchemaComparison, before: ProtocolModel, after: ProtocolModel): void {
  const { removed, added, both } = paired(before.sockets, after.sockets, byName);
  for (const { name, path } of removed) changes.breaks("socket-removed", name, path, undefined, "clients still connect to it");
  for (const { name, path } of added) changes.keeps("socket-added", name, undefined, path, "no client connects to it yet");
  for (const [old, now] of both) {
    if (old.path !== now.path) changes.breaks("socket-moved", now.name, old.path, now.path, "clients connect to the old path");
    compareConnection(changes, schemas, old, now);
  }
}

/** Compares the parameters of connections. Those in the path are part of it. */
function compareConnection(changes: Changes, schemas: SchemaComparison, before: SocketModel, after: SocketModel): void {
  const place = (parameter: ParameterModel) => `${after.name} ${parameter.in} ${parameter.wireName}`;
  const { removed, added, both } = paired(before.parameters ?? [], after.parameters ?? [], place);
  for (const parameter of removed) {
    changes.breaks("socket-parameter-removed", place(parameter), parameter.name, undefined, "clients still send it, and it is ignored");
  }
  for (const parameter of added) {
    const { name, required: breaking } = parameter;
    const reason = breaking ? "existing clients do not send it" : "existing clients need not send it";
    changes.add({ kind: "socket-parameter-added", path: place(parameter), before: undefined, after: name, breaking, reason });
  }
  for (const [old, now] of both) {
    if (now.required && !old.required) {
      changes.breaks("socket-parameter-required", place(now), "optional", "required", "clients may omit it");
    } else if (old.required && !now.required) {
      changes.keeps("socket-parameter-optional", place(now), "required", "optional", "clients that send it are still correct");
    }
    schemas.compareParameter(place(now), old.schema, now.schema);
  }
}

function compareStateMachines(changes: Changes, before: ProtocolModel, after: ProtocolModel): void {
  const statesOf = ({ stateMachines }: ProtocolModel) =>
    stateMachines.flatMap(({ name: machine, states }) => states.map((state) => ({ ...state, name: `${machine} ${state.name}` })));
  const { removed, added, both } = paired(statesOf(before), statesOf(after), byName);
  for (const { name } of removed) changes.breaks("state-removed", name, name, undefined, "clients rely on it");
  for (const { name } of added) changes.breaks("state-added", name, undefined, name, "clients do not know it");
  for (const [old, now] of both) {
    const { removed: gone, added: come } = differences(old.moves, now.moves);
    for (const one of come) changes.breaks("move-added", now.name, undefined, one, "clients expect only the known transitions");
    for (const one of gone) changes.keeps("move-removed", now.name, one, undefined, "clients see only known transitions");
    if (old.live !== now.live) {
      changes.breaks("state-life-changed", now.name, old.live, now.live, "the effect of a restart on this state changed");
    }
  }
}

/** Compares the requirements for servers. */
export function compareRequirements(changes: Changes, before: ProtocolModel, after: ProtocolModel): void {
  const { removed, added, both } = paired(before.requirements, after.requirements, ({ id }) => id);
  for (const { id, sentence } of removed) changes.breaks("requirement-removed", id, sentence, undefined, "clients rely on it");
  for (const { id, sentence } of added) changes.keeps("requirement-added", id, undefined, sentence, "servers guarantee more");
  for (const [old, now] of both) {
    const stronger = REQUIREMENT_LEVELS.indexOf(now.level) > REQUIREMENT_LEVELS.indexOf(old.level);
    if (old.level !== now.level && stronger) {
      changes.keeps("requirement-strengthened", now.id, old.level, now.level, "servers guarantee more");
    } else if (old.level !== now.level) {
      changes.breaks("requirement-weakened", now.id, old.level, now.level, "clients rely on it");
    }
    if (old.sentence !== now.sentence) {
      changes.keeps("requirement-reworded", now.id, old.sentence, now.sentence, "ids are permanent, so its meaning must be unchanged");
    }
  }
}
