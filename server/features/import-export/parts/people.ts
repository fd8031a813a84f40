import type { ArchivedCredential, ArchivedMember, ImportReport } from "../../../../generated/gateway/types.ts";
import { verifiedEmailOf } from "../../../identity/people/members/member-store.ts";
import { credentialsNamespace } from "../../settings/namespaces.ts";
import type { TransferRun } from "../transfer-services.ts";
import { type ImportContext, readEntries, readList } from "./archive-part.ts";

/* Members and credentials. An archive names them, and an import only reports them. */

/** Maximum number of members, and of credentials, in a report. */
const REPORTED = 1000;

export async function memberList({ members, tenantId }: TransferRun): Promise<ArchivedMember[]> {
  return (await members.list(tenantId)).map((row) => {
    const email = verifiedEmailOf(row);
    return { userId: row.user_id, ...(email ? { email } : {}), role: row.role };
  });
}

export async function credentialNames(run: TransferRun): Promise<ArchivedCredential[]> {
  return (await readEntries(run, credentialsNamespace(run.tenantId))).map(({ key }) => ({ name: key }));
}

/** Returns the members and credentials of the archive that the tenant lacks. A caller who may not read the tenant's gets all of them. */
export async function suggestions(context: ImportContext): Promise<Pick<ImportReport, "suggestedInvitations" | "missingCredentials">> {
  const { membership } = context;
  const members = (await readList(context, "members")).map(({ item }) => item);
  const names = (await readList(context, "credentials")).map(({ item }) => item.name);
  const present = membership.may("member:read") ? await memberList(context) : [membership];
  const known = new Set(present.flatMap(({ userId, email }) => [`id ${userId}`, ...(email ? [`email ${email.toLowerCase()}`] : [])]));
  const stored = names.length > 0 && membership.may("credential:read") ? await credentialNames(context) : [];
  const storedNames = new Set(stored.map(({ name }) => name));
  return {
    suggestedInvitations: members
      .filter(({ userId, email = "" }) => !known.has(`id ${userId}`) && !known.has(`email ${email.toLowerCase()}`))
      .slice(0, REPORTED)
      .map(({ userId, email, role }) => ({ userId, ...(email ? { email } : {}), role })),
    missingCredentials: [...new Set(names)].filter((name) => !storedNames.has(name)).slice(0, REPORTED),
  };
}
