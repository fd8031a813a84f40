import type { DirectoryAnswers } from "../../provider/protocol.ts";
import { Directories, type DirectoriesOptions } from "./directories.ts";
import { DirectoriesOperations, type DirectoriesOperationsOptions } from "./directories-operations.ts";
import { DirectoryArrivals } from "./directory-arrivals.ts";
import { DirectoryMembers, type DirectoryMembersOptions } from "./directory-members.ts";
import type { ScimResources } from "./scim/resources.ts";
import { ScimGroups } from "./scim/scim-groups.ts";
import { ScimUsers, type ScimUsersOptions } from "./scim/scim-users.ts";
import type { SignInPolicy } from "./sign-in-policy.ts";

/** Services behind the SCIM endpoints. */
export interface Scim {
  readonly directories: Pick<Directories, "authenticate" | "change">;
  readonly users: ScimResources;
  readonly groups: ScimResources;
}

type DirectoryPartsOptions = DirectoriesOptions &
  DirectoryMembersOptions &
  Omit<ScimUsersOptions, "directoryMembers"> &
  Omit<DirectoriesOperationsOptions, "directories" | "directoryMembers"> & { readonly policy: Pick<SignInPolicy, "rulesFor"> };

/** Creates the services by which the directories of companies decide about members. */
export function directoryParts(options: DirectoryPartsOptions) {
  const directories = new Directories(options);
  const directoryMembers = new DirectoryMembers(options);
  const users = new ScimUsers({ ...options, directoryMembers });
  const scim: Scim = { directories, users, groups: new ScimGroups(directoryMembers, options.now) };
  const operations = new DirectoriesOperations({ ...options, directories, directoryMembers });
  const arrivals = new DirectoryArrivals(directories, directoryMembers);
  const answers: DirectoryAnswers = {
    "admit-arrival": (arrival) => arrivals.admit(arrival),
    arrived: ({ userId, groups, ...arrival }) => arrivals.enter(arrival, userId, groups),
    "sign-in-rules": ({ tenantId, userId, provider }) =>
      options.policy.rulesFor(tenantId, userId, provider?.slice(tenantId.length + 1) ?? null),
  };
  return { scim, answers, operations };
}
