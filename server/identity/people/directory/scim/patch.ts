import { LIMITS } from "../../../../../generated/gateway/limits.ts";
import { fieldsOf, isRecord } from "../../../../core/util/objects.ts";
import { type Attributes, attributeKey, attributeOf, booleanOf, pathNames } from "./attributes.ts";
import { demandedValues, type Filter, matches, parseFilter } from "./filter.ts";
import { ScimError } from "./messages.ts";

/* PATCH of SCIM (RFC 7644 section 3.5.2), with the deviations of Entra ID and Okta. Pure. */

type Op = "add" | "replace" | "remove";

/** A part of a path: an attribute, and which of its items are meant. */
interface Step {
  readonly name: string;
  readonly filter?: Filter;
}

const MAX_PATH_NAMES = 4;
/** Maximum work of the operations of a request (see `estimateWork`), so that it cannot hold up the gateway. */
const MAX_WORK = 2_000_000;
const PATH = /^([^[\]]+)(?:\[(.+)\](?:\.([^[\].]+))?)?$/;
const NAME = /^(?:[a-z$][\w$-]*|urn:[\w:.-]+)$/i;
const LISTS = new Set(["members", "emails", "phonenumbers", "addresses", "roles", "entitlements", "ims", "photos", "x509certificates"]);

/** Returns attributes after the operations of a request. @throws ScimError */
export function applyPatch(attributes: Attributes, body: unknown): Attributes {
  const operations = attributeOf(body, "Operations");
  if (!Array.isArray(operations) || operations.length === 0) throw new ScimError("invalidSyntax", "Operations must list the changes.");
  const changes = operations.flatMap(changesOf);
  let [patched, work] = [attributes, 0];
  for (const { op, path, value } of changes) {
    work += estimateWork(patched, path, value);
    if (changes.length > LIMITS.scimOperations || work > MAX_WORK)
      throw new ScimError("invalidValue", "Send fewer operations in a request.");
    patched = change(patched, stepsOf(path), value === null ? "remove" : op, value ?? undefined);
  }
  return patched;
}

/** Estimates the work of an operation: the values that it passes over, times the length of what it may compare with or copy into each. */
function estimateWork(attributes: Attributes, path: string, value: unknown): number {
  const text = JSON.stringify(attributes);
  const copied = /[[.]/.test(path) ? JSON.stringify(value ?? null).length : 0;
  // Parsing a filter takes time also if there are no values.
  const parsing = 16 * Math.max(0, path.length - 100);
  return parsing + (text.split(",").length + text.length / 256) * Math.ceil((path.length + copied) / 64);
}

/** Without a path, each key of the value is one. */
function changesOf(operation: unknown): { op: Op; path: string; value: unknown }[] {
  const [name, path, value] = ["op", "path", "value"].map((field) => attributeOf(operation, field));
  const op = (["add", "replace", "remove"] as const).find((known) => typeof name === "string" && known === name.toLowerCase());
  if (op === undefined) throw new ScimError("invalidSyntax", "op must be add, replace or remove.");
  if (op !== "remove" && value === undefined) throw new ScimError("invalidValue", `The operation ${op} needs a value.`);
  if (typeof path === "string" && path !== "") return [{ op, path, value }];
  if ((path ?? "") !== "") throw new ScimError("invalidPath", "path must be a string.");
  if (op === "remove") throw new ScimError("noTarget", "The operation remove needs a path.");
  if (!isRecord(value)) throw new ScimError("invalidValue", "Without a path, the value must be an object.");
  return Object.entries(value).map(([key, one]) => ({ op, path: key, value: one }));
}

function stepsOf(path: string): Step[] {
  const [, attribute = "", filter, part] = PATH.exec(path) ?? [];
  const names = pathNames(attribute);
  if (names.length > MAX_PATH_NAMES || ![...names, part ?? "a"].every((name) => NAME.test(name))) {
    throw new ScimError("invalidPath", "The path is not valid.");
  }
  const steps = names.map((name, index) => (filter && index === names.length - 1 ? { name, filter: parseFilter(filter) } : { name }));
  return part === undefined ? steps : [...steps, { name: part }];
}

function change(target: Attributes, [step, ...rest]: readonly Step[], op: Op, value: unknown): Attributes {
  if (step === undefined) return merged(target, value);
  const key = attributeKey(target, step.name);
  const result = changedValue(attributeOf(target, key), step, rest, op, value);
  const { [key]: _before, ...others } = target;
  return result === undefined ? others : { ...target, [key]: result };
}

/** Returns the new value of an attribute; undefined if it has none. */
function changedValue(current: unknown, { name, filter }: Step, rest: readonly Step[], op: Op, value: unknown): unknown {
  if (op === "remove" && current === undefined) return undefined;
  const isList = Array.isArray(current) || LISTS.has(name.toLowerCase());
  const items: unknown[] = [current ?? []].flat();
  if (filter !== undefined || (isList && rest.length > 0)) return withNewPrimary(items, changedItems(items, filter, rest, op, value));
  if (rest.length > 0) return change(fieldsOf(current), rest, op, value);
  if (isList) return value === undefined ? undefined : withNewPrimary(items, changedList(items, op, value));
  if (op === "remove") return undefined;
  return isRecord(current) && isRecord(value) ? merged(current, value) : value;
}

function changedList(items: readonly unknown[], op: Op, value: unknown): unknown[] {
  const given: unknown[] = [value].flat();
  if (op === "replace") return given;
  // Entra ID names the members to remove in the value, and not by a filter.
  const named = new Set(given.map(itemKey));
  const others = items.filter((item) => !named.has(itemKey(item)));
  return op === "add" ? [...others, ...given] : others;
}

function changedItems(items: readonly unknown[], filter: Filter | undefined, rest: readonly Step[], op: Op, value: unknown): unknown[] {
  const isMeant = (item: unknown): item is Attributes => isRecord(item) && (filter === undefined || matches(filter, item));
  if (op === "remove" && rest.length === 0) return items.filter((item) => !isMeant(item));
  if (op === "remove" || items.some(isMeant)) return items.map((item) => (isMeant(item) ? change(item, rest, op, value) : item));
  // Entra ID sets `emails[type eq "work"].value` also if there is no such item.
  const created = filter === undefined ? {} : demandedValues(filter);
  if (!isMeant(created)) throw new ScimError("noTarget", "No value matches the filter of the path.");
  return [...items, change(created, rest, op, value)];
}

/** If an operation has written a primary item, the items that it has left cease to be primary. */
function withNewPrimary(before: readonly unknown[], after: unknown[]): unknown[] {
  const isPrimary = (item: unknown): item is Attributes => booleanOf(attributeOf(item, "primary")) === true;
  const former = new Set(before.filter(isPrimary));
  if (former.size === 0 || after.filter(isPrimary).every((item) => former.has(item))) return after;
  return after.map((item) => (isPrimary(item) && former.has(item) ? merged(item, { primary: false }) : item));
}

function merged(target: Attributes, value: unknown): Attributes {
  if (!isRecord(value)) throw new ScimError("invalidValue", "The value must be an object.");
  const keys = new Map(Object.keys(target).map((key) => [key.toLowerCase(), key]));
  return { ...target, ...Object.fromEntries(Object.entries(value).map(([name, one]) => [keys.get(name.toLowerCase()) ?? name, one])) };
}

/** Items of a list are the same if their values are. */
function itemKey(item: unknown): string {
  return JSON.stringify(attributeOf(item, "value") ?? item);
}
