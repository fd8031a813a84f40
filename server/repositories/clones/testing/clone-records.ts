import { onTestFinished } from "vitest";
import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { SessionSource } from "../../../../generated/gateway/types.ts";
import { newRecord, type SessionRecord } from "../../../sessions/session-record.ts";
import type { Remote } from "../../remotes/remote.ts";

export const SOURCE: SessionSource = {
  repositoryId: "site",
  kind: "folder",
  name: "Site",
  ref: "main",
  branch: "work",
  includeUncommitted: false,
  state: "ready",
};

/** Returns a session of `ada` that began with a folder, unless the fields say otherwise. */
export function recordOf(id: string, fields: Partial<SessionRecord> = {}): SessionRecord {
  const given = { agentType: "shell", name: "Test", projectId: null, metadata: {}, cwd: null, createdBy: "ada" };
  return { ...newRecord(id, given, 1), source: SOURCE, ...fields };
}

/** Returns the fields of a session that borrows from another mirror than its repository's. */
export function atGithub(state: SessionSource["state"]): Pick<SessionRecord, "source"> {
  return { source: { ...SOURCE, kind: "github", mirror: "github-site", state } };
}

export function remoteOf(location: string, fields: Partial<Remote> = {}): Remote {
  const names = { tenantId: "acme", id: "site", name: "Site", mirror: `${location}-mirror` };
  return { ...names, kind: "folder", location, credential: null, setupCommand: null, copyFiles: [], ...fields };
}

/** Replaces limits until the test ends. */
export function useLimits(limits: Partial<Record<keyof typeof LIMITS, number>>): void {
  const before = { ...LIMITS };
  Object.assign(LIMITS, limits);
  onTestFinished(() => void Object.assign(LIMITS, before));
}
