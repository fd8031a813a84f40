import type { RestClient, RetentionPolicy, RetentionPreview } from "#sdk";
import { counted } from "./counted.ts";

/** Previews a policy of an automation, or of the tenant. @param policy null for the saved one */
export async function previewRetention(
  { retention }: Pick<RestClient, "retention">,
  policy: RetentionPolicy | null,
  automationId?: string,
): Promise<RetentionPreview> {
  const body = policy === null ? {} : { policy };
  return (await (automationId === undefined ? retention.preview({ body }) : retention.previewAutomation({ automationId, body }))).body;
}

/** Returns the changes of a tenant's settings that save a policy. Pure. */
export function retentionSettings({ archiveAfterDays, deleteAfterDays }: RetentionPolicy): Record<string, number | null> {
  return { "retention.archiveAfterDays": archiveAfterDays ?? null, "retention.deleteAfterDays": deleteAfterDays ?? null };
}

/** Returns the policy in a tenant's settings. Pure. */
export function retentionOf(settings: Readonly<Record<string, unknown>>): RetentionPolicy {
  const { "retention.archiveAfterDays": archiveAfterDays, "retention.deleteAfterDays": deleteAfterDays } = settings;
  return {
    ...(typeof archiveAfterDays === "number" && { archiveAfterDays }),
    ...(typeof deleteAfterDays === "number" && { deleteAfterDays }),
  };
}

/** Describes a policy in a sentence; empty if it is off. Pure. */
export function policyText({ archiveAfterDays, deleteAfterDays }: RetentionPolicy): string {
  const after = (verb: string, days: number | undefined) => (days === undefined ? [] : [`${verb} after ${counted(days, "day")}`]);
  const isDeletedFirst = deleteAfterDays !== undefined && deleteAfterDays <= (archiveAfterDays ?? 0);
  const parts = [...(isDeletedFirst ? ["never archived,"] : after("archived", archiveAfterDays)), ...after("deleted", deleteAfterDays)];
  return parts.length === 0 ? "" : `Sessions are ${parts.join(" and ")} without use.`;
}

/** Describes the policy of a tenant for the creator of an automation; empty if it is off. Pure. */
export function tenantPolicyText(policy: RetentionPolicy): string {
  return policyText(policy) && `The tenant's policy applies in any case: ${policyText(policy)}`;
}

/** Summarizes a preview. Pure. */
export function previewText({ archiveCount, deleteCount, keptCount, sessions }: RetentionPreview): string {
  const unlisted = archiveCount + deleteCount - sessions.length;
  return [
    `Now this would archive ${counted(archiveCount, "session")} and permanently delete ${deleteCount}.`,
    ...(unlisted > 0 ? [`The list omits ${unlisted} (newer or private).`] : []),
    ...(keptCount > 0 ? [`${counted(keptCount, "other")} would stay for agents or automations.`] : []),
  ].join(" ");
}
