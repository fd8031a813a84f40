import { GatewayError, type ProviderDirectory, type SignInProvider } from "#sdk";
import { rest } from "../gateway/rest.ts";
import { requested } from "../ui/requested.ts";
import { PAGE } from "../ui/use-lists.ts";

/** Labels by the names of the fields in the API. */
export const FIELD_NAMES = {
  name: "Name",
  company: "Company",
  issuer: "Issuer URL",
  clientId: "Client ID",
  clientSecret: "Client secret",
  role: "Role",
  required: "Require single sign-on",
  emergencyOwner: "Emergency owner",
  maxAgeMinutes: "Maximum age of a sign-in",
  groupRoles: "Roles of groups",
  group: "Group",
  groupsClaim: "Groups claim",
  groupsScope: "Groups scope",
  successor: "Successor",
};

/** Hint of the field `groupRoles`. */
export const GROUP_ROLES_HINT = "The first group that a person is in sets their role.";

/** Hint of the field `emergencyOwner`. */
export const EMERGENCY_OWNER_HINT = "This owner can sign in with a password or passkey while the provider is down.";

/** Hint of the field `successor`. */
export const SUCCESSOR_HINT = "This member takes over the automations of people whom the directory deactivates.";

/** A single sign-on provider with its directory. */
export interface Provider extends SignInProvider {
  readonly directory: ProviderDirectory;
  /** Version of both. */
  readonly etag: string;
}

/** Returns the providers of the tenant. */
export async function loadProviders(): Promise<Provider[]> {
  const listed = await Array.fromAsync(rest.signInProviders.list({ limit: PAGE }));
  return Promise.all(
    listed.map(async ({ name }) => {
      // The version is read first, so that it is never newer than the values.
      const { body, etag } = await rest.signInProviders.read({ name });
      return { ...body, etag: etag ?? "*", directory: (await rest.directories.read({ name })).body };
    }),
  );
}

/** Changes a provider or its rules. @throws Error with a message for the person */
export async function changeProvider(change: () => Promise<unknown>): Promise<void> {
  await requested(change, FIELD_NAMES).catch((error: Error) => {
    const code = error.cause instanceof GatewayError ? error.cause.code : null;
    if (code === "VERSION_CONFLICT")
      throw new Error("Somebody else has changed this provider. Close this dialog to see the changes, and try again.");
    throw code === "PRECONDITION_FAILED" ? new Error("A provider with this name exists already.") : error;
  });
}
