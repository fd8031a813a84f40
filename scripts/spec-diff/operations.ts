import type { OperationModel, ParameterModel, ProtocolModel, ResponseModel } from "@diminuendo/typespec-protocol/model";
import { documented } from "../generate/client-parts.ts";
import { compareAccess, compareCheck, comparePermission, compareRaised } from "./access.ts";
import type { Changes } from "./change.ts";
import { differences, paired } from "./change.ts";
import type { SchemaComparison } from "./schemas.ts";

/** Compares the HTTP endpoints. They are matched by method and path, ignoring the names of path parameters. */
export function compareOperations(changes: Changes, schemas: SchemaComparison, before: ProtocolModel, after: ProtocolModel): void {
  const { removed, added, both } = paired(documented(before).operations, documented(after).operations, endpointKey);
  for (const one of removed) changes.breaks("endpoint-removed", endpointName(one), endpointName(one), undefined, "clients still call it");
  for (const one of added) changes.keeps("endpoint-added", endpointName(one), undefined, endpointName(one), "no client calls it yet");
  for (const [old, now] of both) new OperationComparison(changes, schemas, old, now).compare();
}

class OperationComparison {
  readonly #changes: Changes;
  readonly #schemas: SchemaComparison;
  readonly #before: OperationModel;
  readonly #after: OperationModel;
  readonly #path: string;

  constructor(changes: Changes, schemas: SchemaComparison, before: OperationModel, after: OperationModel) {
    this.#changes = changes;
    this.#schemas = schemas;
    this.#before = before;
    this.#after = after;
    this.#path = endpointName(after);
  }

  compare(): void {
    const [changes, path, before, after] = [this.#changes, this.#path, this.#before, this.#after];
    const [oldName, newName] = [`${before.resource}.${before.name}`, `${after.resource}.${after.name}`];
    if (oldName !== newName) changes.keeps("endpoint-renamed", path, oldName, newName, "clients call it by its path");
    comparePermission(changes, path, before.permission, after.permission);
    compareAccess(changes, path, before.access, after.access);
    compareCheck(changes, "session-check-changed", path, before.sessionParameter, after.sessionParameter);
    compareAuthentication(changes, path, !before.authenticated, !after.authenticated);
    compareRaised(changes, path, before.errors, after.errors);
    const [oldEnds, newEnds] = [endsOfWait(before), endsOfWait(after)];
    if (oldEnds !== undefined && oldEnds !== newEnds)
      changes.breaks("wait-changed", path, oldEnds, newEnds, "clients wait until one of the states that they know");
    this.#parameters();
    this.#body();
    this.#responses();
    if (before.error && after.error) this.#schemas.compare(`${path} error`, before.error, after.error, "server");
    else if (before.error) changes.breaks("response-type-removed", `${path} error`, "a body", undefined, "clients rely on it");
  }

  #parameters(): void {
    const { removed, added, both } = paired(placed(this.#before), placed(this.#after), ({ place }) => place);
    for (const { place } of removed) {
      this.#changes.breaks("parameter-removed", `${this.#path} ${place}`, place, undefined, "clients still send it, and it is ignored");
    }
    for (const { place, parameter } of added) {
      const path = `${this.#path} ${place}`;
      const reason = parameter.required ? "existing clients do not send it" : "existing clients need not send it";
      this.#changes.add({ kind: "parameter-added", path, before: undefined, after: place, breaking: parameter.required, reason });
    }
    for (const [{ parameter: old }, { place, parameter: now }] of both) {
      const path = `${this.#path} ${place}`;
      if (now.required && !old.required) {
        this.#changes.breaks("parameter-required", path, "optional", "required", "clients may omit it");
      }
      if (old.required && !now.required) {
        this.#changes.keeps("parameter-optional", path, "required", "optional", "clients that send it are still correct");
      }
      this.#schemas.compareParameter(path, old.schema, now.schema);
    }
  }

  #body(): void {
    const [before, after] = [this.#before.body, this.#after.body];
    if (before && after) this.#schemas.compare(`${this.#path} body`, before, after, "client");
    // The comparison of the OpenAPI documents reports whether a new body is required.
    else if (after) this.#changes.keeps("body-added", this.#path, undefined, "a body", "reported separately if it is required");
    else if (before) {
      this.#changes.breaks("body-removed", this.#path, "a body", undefined, "clients still send it, and it is ignored");
    }
  }

  #responses(): void {
    const { removed, added, both } = paired(this.#before.responses, this.#after.responses, ({ status }) => String(status));
    for (const { status } of removed) {
      const breaking = status < 400;
      const reason = breaking ? "clients expect it as success" : "clients that handle the failure are still correct";
      this.#changes.add({ kind: "response-removed", path: this.#path, before: status, after: undefined, breaking, reason });
    }
    for (const { status } of added) {
      const reason = status < 400 ? "clients recognize a success by its class" : "clients handle unknown failures by their class";
      this.#changes.keeps("response-added", this.#path, undefined, status, reason);
    }
    for (const [old, now] of both) this.#response(`${this.#path} ${now.status}`, old, now);
  }

  #response(path: string, before: ResponseModel, after: ResponseModel): void {
    const headers = differences(before.headers, after.headers);
    for (const one of headers.removed) this.#changes.breaks("response-header-removed", path, one, undefined, "clients rely on it");
    for (const one of headers.added) this.#changes.keeps("response-header-added", path, undefined, one, "clients ignore unknown headers");
    if (before.events !== undefined) this.#schemas.compare(`${path} events`, before.events, after.events ?? {}, "server");
    const types = paired(Object.entries(before.content), Object.entries(after.content), ([type]) => type);
    for (const [type] of types.removed) this.#changes.breaks("response-type-removed", path, type, undefined, "clients rely on it");
    for (const [type] of types.added) this.#changes.keeps("response-type-added", path, undefined, type, "it is sent only on request");
    for (const [[type, old], [, now]] of types.both) {
      if (old !== null && now !== null) this.#schemas.compare(`${path} ${type}`, old, now, "server");
      else if (old !== now)
        this.#changes.breaks("type-changed", `${path} ${type}`, old ?? "bytes", now ?? "bytes", "clients expect the old type");
    }
  }
}

/** Compares whether authentication is required. */
export function compareAuthentication(changes: Changes, path: string, wasFree: boolean, isFree: boolean): void {
  if (wasFree === isFree) return;
  const [before, after] = [wasFree, isFree].map((free) => (free ? "not needed" : "needed"));
  const reason = isFree ? "all previous callers are still allowed" : "unauthenticated callers are now rejected";
  changes.add({ kind: "authentication-changed", path, before, after, breaking: wasFree, reason });
}

/** Returns parameters with a key that identifies them across versions. Path parameters are identified by position. */
function placed({ path, parameters }: OperationModel): { place: string; parameter: ParameterModel }[] {
  const positions = [...path.matchAll(/\{([^}]+)\}/g)].map(([, name]) => name);
  return parameters.map((parameter) => ({ place: parameterKey(parameter, positions), parameter }));
}

function parameterKey({ in: where, wireName }: ParameterModel, positions: (string | undefined)[]): string {
  if (where === "path") return `path segment ${positions.indexOf(wireName) + 1}`;
  return where === "query" ? `?${wireName}` : `header ${wireName}`;
}

function endpointKey({ method, path }: OperationModel): string {
  return `${method} ${path.replaceAll(/\{[^}]+\}/g, "{}")}`;
}

function endpointName({ method, path }: OperationModel): string {
  return `${method} ${path}`;
}

function endsOfWait({ longRunning: states }: OperationModel): string | undefined {
  return states && `${states.property}: ${[states.final, states.needsPerson].map((list) => list.toSorted().join(", ")).join("; ")}`;
}
