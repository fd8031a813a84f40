import { isDeepStrictEqual } from "node:util";
import type { ArchivedSetting } from "../../../../generated/gateway/types.ts";
import { canonicalId, requirePermission } from "../../../core/request/authorize.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { storeActor } from "../../settings/config-caller.ts";
import { projectsNamespace } from "../../settings/namespaces.ts";
import { hasProject, writeBesideProjects } from "../../settings/projects/project-checks.ts";
import { type ConfigTarget, locate, mustBeWritable } from "../../settings/scopes.ts";
import { checkSetting, retentionSetting } from "../../settings/values/known-settings.ts";
import { TransferError } from "../transfer-error.ts";
import { type ArchivePart, type ImportContext, readEntries } from "./archive-part.ts";

type Owner = Pick<ArchivedSetting, "scope" | "id">;

/** Number of namespaces that are read at the same time. */
const READ_TOGETHER = 16;
/** Key by which a project or session enables a skill. */
const SKILL_KEY = /^skill:[0-9a-f-]{36}$/;

export const settings: ArchivePart<"settings"> = {
  name: "settings",
  keyOf: ({ scope, id = "", key }) => `${scope}/${canonicalId(id)}/${key}`,

  async export(context) {
    const { configStore, tenantId, membership, what, sessionIds, signal } = context;
    if (!membership.may("config:read") || !(await configStore.mayHaveEntries())) return [];
    const owners: Owner[] = sessionIds.map((id) => ({ scope: "session", id }));
    if (what === "tenant") {
      const projects = await readEntries(context, projectsNamespace(tenantId));
      owners.unshift({ scope: "tenant" }, ...projects.map(({ key: id }) => ({ scope: "project", id }) as const));
    }
    const read = async (owner: Owner): Promise<ArchivedSetting[]> => {
      const entries = await readEntries(context, locate(targetOf(owner), membership, "read").namespace);
      return entries
        .filter(({ key }) => owner.scope !== "project" || key !== "project")
        .map(({ key, value, expiresAt }) => ({ ...owner, key, value, ...omitUndefined({ expiresAt: expiresAt ?? undefined }) }));
    };
    const found: ArchivedSetting[][] = [];
    for (let from = 0; from < owners.length; from += READ_TOGETHER) {
      signal.throwIfAborted();
      found.push(...(await Promise.all(owners.slice(from, from + READ_TOGETHER).map(read))));
    }
    return found.flat();
  },

  async importer(context) {
    const { configStore, tenantId, membership, now } = context;
    const tenant = await configStore.tenant(tenantId);
    return async (item, { warn }) => {
      const { scope, key, value, expiresAt } = item;
      const target = await importedTarget(item, context);
      const { namespace } = locate(target, membership, "write");
      if (scope !== "tenant" && SKILL_KEY.test(key)) requirePermission(membership, "skill:write");
      else mustBeWritable(target, key);
      checkSetting(tenantId, namespace, key, value);
      const [present = null] = await tenant.readNow([{ namespace, key }]);
      if (present !== null && !isDeepStrictEqual(present.value, value)) warn(`The setting "${key}" has another value here, which stays.`);
      if (present !== null) return null;
      if (retentionSetting(tenantId, namespace, key) !== undefined) {
        warn(
          `The setting "${key}" is not imported, because it would also affect the sessions that are here. Preview it, and set it again.`,
        );
        return null;
      }
      if (expiresAt !== undefined && expiresAt <= now()) return async () => undefined;
      const write = { op: "set", namespace, key, value, cas: 0, ...omitUndefined({ expiresAt }) } as const;
      const projects = target.projectId === undefined ? [] : [{ id: target.projectId, at: "" }];
      return () => writeBesideProjects(tenant, tenantId, projects, [write], storeActor(membership));
    };
  },
};

function targetOf({ scope, id = "" }: Owner): ConfigTarget {
  if (scope === "tenant") return { scope };
  return scope === "project" ? { scope, projectId: id } : { scope, sessionId: id };
}

/** Returns the scope of this tenant that a setting of the archive belongs to. @throws TransferError if there is none */
async function importedTarget({ scope, id: given = "" }: Owner, { configStore, tenantId, sessions, projects }: ImportContext) {
  if (scope === "tenant") return targetOf({ scope });
  const id = scope === "session" ? sessions.get(canonicalId(given)) : canonicalId(given);
  const isThere = async (known: string) =>
    scope === "session" || projects.has(known) || hasProject(await configStore.tenant(tenantId), tenantId, known);
  if (!id || !(await isThere(id))) throw new TransferError(`The ${scope} that the setting belongs to was not imported.`);
  return targetOf({ scope, id });
}
