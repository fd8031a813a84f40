import { LIMITS } from "../../../../generated/gateway/limits.ts";
import type { ArchivedAutomation } from "../../../../generated/gateway/types.ts";
import { canonicalId, requirePermission } from "../../../core/request/authorize.ts";
import { newToken } from "../../../core/security/tokens.ts";
import { omitUndefined } from "../../../core/util/objects.ts";
import { transactAsMember } from "../../../identity/people/members/holdings.ts";
import type { Definition, StoredAutomation } from "../../automations/automation.ts";
import { requireLanding, requireRetention } from "../../automations/automation-access.ts";
import { insertAutomation } from "../../automations/automation-store.ts";
import { unlimitedAgents } from "../../automations/check-cost-limit.ts";
import { checkDefinition } from "../../automations/check-definition.ts";
import { hasProject } from "../../settings/projects/project-checks.ts";
import { projectAgent } from "../../settings/projects/project-defaults.ts";
import { TransferError } from "../transfer-error.ts";
import { type ArchivePart, type ImportContext, isInCatalogue, timeIn } from "./archive-part.ts";

export const automations: ArchivePart<"automations"> = {
  name: "automations",
  keyOf: ({ id }) => canonicalId(id),

  async export({ automations: { automations: store }, tenantId, sessionIds }) {
    const all = await store.list(tenantId, Number.MAX_SAFE_INTEGER, LIMITS.automations);
    const exported = new Set<string | null>(sessionIds);
    return all.reverse().map(({ id, name, definition, state, sessionId, createdBy, createdAt }) => ({
      ...{ id, definition: { name, ...definition } as ArchivedAutomation["definition"], state },
      ...omitUndefined({ sessionId: exported.has(sessionId) ? (sessionId ?? undefined) : undefined }),
      ...{ createdBy, createdAt: new Date(createdAt).toISOString() },
    }));
  },

  async importer(context) {
    const { storage, tenantId, membership, by, sessions, now } = context;
    const { automations: store, webhooks } = context.automations;
    const defaultAgent = (_: string, projectId: string) => projectAgent(context.configStore, tenantId, projectId);
    let count = (await store.list(tenantId, Number.MAX_SAFE_INTEGER, LIMITS.automations)).length;
    return async (item, { warn }) => {
      requirePermission(membership, "automation:write");
      for (const needed of ["session:create", "session:write"] as const)
        requirePermission(membership, needed, "An automation acts for its creator. ");
      requireRetention(item.definition.retention, membership);
      requireLanding(item.definition.policy, membership);
      const id = canonicalId(item.id);
      if ((await store.read(tenantId, id)) !== null) return null;
      // The validator has filled in the defaults.
      const { name, webhookSecret: _secret, ...definition } = item.definition as ArchivedAutomation["definition"] & Definition;
      const { review } = definition;
      if (review) review.repositoryId = context.repositoryIds.get(canonicalId(review.repositoryId)) ?? review.repositoryId;
      const problem = await reasonToPause(item, definition, context);
      if (++count > LIMITS.automations) throw new TransferError(`The tenant has ${LIMITS.automations} automations already.`);
      const hasWebhook = definition.triggers.some(({ type }) => type === "webhook");
      if (problem !== null) warn(`The automation "${name}" is paused. ${problem}`);
      else if (hasWebhook) warn(`The webhook of the automation "${name}" has a new URL. Enter it at the service that calls it.`);
      const [unlimited] = await unlimitedAgents(definition, tenantId, { catalogues: context.catalogues, defaultAgent });
      if (unlimited !== undefined) warn(`The cost limit of the automation "${name}" does not hold: the agent "${unlimited}" has no price.`);
      return async () => {
        const time = now();
        const automation: StoredAutomation = {
          ...{ id, name, definition, number: 0, state: "active", problem: null, anchor: time, nextAt: null, sessionId: null, version: 1 },
          secrets: hasWebhook ? await webhooks.seal(tenantId, id, { path: newToken() }) : null,
          ...{ createdBy: by.userId, createdAt: timeIn(item.createdAt, context), updatedAt: time },
        };
        const state = problem === null ? item.state : "paused";
        const sessionId = sessions.get(canonicalId(item.sessionId)) ?? null;
        await transactAsMember(
          storage,
          tenantId,
          by.userId,
          insertAutomation({ ...automation, state, problem, sessionId }, LIMITS.automations, by.origin),
        );
      };
    };
  },
};

/**
 * Returns why an automation must not run before its importer has looked at it; null if it may.
 *
 * @throws GatewayError if it is not valid
 */
async function reasonToPause({ createdBy }: ArchivedAutomation, definition: Definition, context: ImportContext): Promise<string | null> {
  const { configStore, tenantId, by, projects, now } = context;
  const missing: string[] = [];
  await checkDefinition(definition, definition, tenantId, {
    checkAgent: async (agentType) => void ((await isInCatalogue(context, agentType)) || missing.push(agentType)),
    hasProject: async () => true,
    now,
  });
  const { projectId } = definition;
  if (projectId !== undefined && !projects.has(projectId) && !(await hasProject(await configStore.tenant(tenantId), tenantId, projectId))) {
    return "This tenant does not have its project. Choose another one, and resume it.";
  }
  if (missing.length > 0) return `This gateway has no agent "${missing[0]}". Choose another one, and resume it.`;
  if (definition.triggers.some((trigger) => trigger.type === "webhook" && trigger.scheme !== "none")) {
    return "An archive contains no secrets. Enter the secret of its webhook, and resume it.";
  }
  if (definition.policy?.land !== undefined) return "It lands its work by itself. Check it, and resume it.";
  return createdBy === by.userId ? null : "Another user has written it, and now it acts for you. Check it, and resume it.";
}
