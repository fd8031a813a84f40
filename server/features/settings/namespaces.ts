import { hash } from "node:crypto";
import { LIMITS } from "../../../generated/concordance/limits.ts";

/*
 * Namespaces of a tenant's configuration in the store. Every namespace begins with its tenant, and no two owners share one.
 */

/** Characters that a segment of a namespace contains unescaped. All others are percent-encoded. */
const PLAIN = /[A-Za-z0-9:._@|-]/;

/** Marks a digest. Ids never contain it, as colons are not escaped. */
const DIGEST_MARK = "%3A";

/** Root of all entries of a tenant. */
export function tenantNamespace(tenantId: string): string {
  return `tenant:${segment(tenantId)}`;
}

/** The settings of a tenant. */
export function settingsNamespace(tenantId: string): string {
  return `${tenantNamespace(tenantId)}/settings`;
}

/** The credentials of a tenant: the keys are their names. */
export function credentialsNamespace(tenantId: string): string {
  return `${tenantNamespace(tenantId)}/credentials`;
}

/** Times at which the credentials of a tenant were last used: the keys are their names. */
export function credentialUsesNamespace(tenantId: string): string {
  return `${credentialsNamespace(tenantId)}/uses`;
}

/** Entries of a session. */
export function sessionNamespace(tenantId: string, sessionId: string): string {
  return `${tenantNamespace(tenantId)}/sessions/${segment(sessionId)}`;
}

/** Index of a tenant's projects: the keys are their ids. */
export function projectsNamespace(tenantId: string): string {
  return `${tenantNamespace(tenantId)}/projects`;
}

/** Entries of a project. */
export function projectNamespace(tenantId: string, projectId: string): string {
  return `${projectsNamespace(tenantId)}/${segment(projectId)}`;
}

/** The rooms of a tenant: the keys are their ids. */
export function roomsNamespace(tenantId: string): string {
  return `${tenantNamespace(tenantId)}/rooms`;
}

/** Index of a tenant's skills: the keys are their names, the values their ids. */
export function skillsNamespace(tenantId: string): string {
  return `${tenantNamespace(tenantId)}/skills`;
}

/** Entries of a skill. */
export function skillNamespace(tenantId: string, skillId: string): string {
  return `${skillsNamespace(tenantId)}/${segment(skillId)}`;
}

/** The preferences of a user. */
export function preferencesNamespace(tenantId: string, userId: string): string {
  return userNamespace(tenantId, userId, "/preferences");
}

/** Index of a user's devices: the keys are their ids. */
export function devicesNamespace(tenantId: string, userId: string): string {
  return userNamespace(tenantId, userId, "/devices");
}

/** Entries of a user's device. */
export function deviceNamespace(tenantId: string, userId: string, deviceId: string): string {
  return userNamespace(tenantId, userId, `/devices/${segment(deviceId)}`);
}

/** The namespaces below which all entries of a user are. */
export function userRoots(tenantId: string, userId: string): string[] {
  return [...new Set([userNamespace(tenantId, userId, ""), digestRoot(tenantId, userId)])];
}

/**
 * Returns a namespace of a user. A digest replaces the user's id if the namespace would exceed the limit of the store: ids have up to
 * 255 characters, each of which can take several bytes.
 */
function userNamespace(tenantId: string, userId: string, rest: string): string {
  const namespace = `${tenantNamespace(tenantId)}/user:${segment(userId)}${rest}`;
  return namespace.length <= LIMITS.namespaceBytes ? namespace : digestRoot(tenantId, userId) + rest;
}

function digestRoot(tenantId: string, userId: string): string {
  return `${tenantNamespace(tenantId)}/user:${DIGEST_MARK}${hash("sha256", segment(userId))}`;
}

/** Escapes text for use in a segment. Different texts have different results, even if they are not valid Unicode. */
function segment(text: string): string {
  let written = "";
  for (const character of text) written += PLAIN.test(character) ? character : escaped(character.codePointAt(0) as number);
  return written;
}

/** Percent-encodes a code point. Also encodes lone surrogates, which standard UTF-8 encoders replace. */
function escaped(point: number): string {
  const continuation = (shift: number) => 0x80 | ((point >> shift) & 0x3f);
  if (point < 0x80) return percent(point);
  if (point < 0x800) return percent(0xc0 | (point >> 6), continuation(0));
  if (point < 0x10000) return percent(0xe0 | (point >> 12), continuation(6), continuation(0));
  return percent(0xf0 | (point >> 18), continuation(12), continuation(6), continuation(0));
}

function percent(...bytes: readonly number[]): string {
  return bytes.map((byte) => `%${byte.toString(16).toUpperCase().padStart(2, "0")}`).join("");
}
