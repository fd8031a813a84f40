import { ROLES } from "../../../generated/gateway/permissions.ts";
import type { Role } from "../../../generated/gateway/types.ts";
import { type AuthenticationConfig, readAuthentication } from "./authentication.ts";
import { type BuiltinIdentityConfig, readBuiltinIdentity } from "./builtin-identity.ts";
import { type EmailConfig, readEmailConfig } from "./email.ts";
import { type Variables, valueOrDefault } from "./variables.ts";

/** Configuration of authentication and of new users. */
export interface IdentityConfig extends AuthenticationConfig {
  /** Role assigned to new users with a valid token; null to reject them. */
  autoJoinRole: Role | null;
  /** The gateway's own identity provider; null if people sign in elsewhere, or not at all. */
  builtinIdentity: BuiltinIdentityConfig | null;
  /** Null if the gateway sends no email. */
  mail: EmailConfig | null;
}

/** Reads `AUTH_*`, `JWKS_URL`, `AUTO_JOIN_ROLE`, the mail server, and the settings of the gateway's own identity provider. */
export function readIdentity(env: Variables, devMode: boolean, problems: string[]): IdentityConfig {
  const authentication = readAuthentication(env, problems);
  const mail = readEmailConfig(env, problems);
  const builtinIdentity = readBuiltinIdentity(env, { devMode, authUrl: authentication.authUrl, mail }, problems);
  if (!devMode && authentication.authUrl === null && builtinIdentity === null) {
    problems.push("AUTH_URL: is missing. Set it to the issuer of your tokens, for instance https://login.example.com.");
  }
  return { ...authentication, autoJoinRole: autoJoinRole(env, problems), builtinIdentity, mail };
}

function autoJoinRole(env: Variables, problems: string[]): Role | null {
  const text = valueOrDefault(env, "AUTO_JOIN_ROLE");
  if (text === "none") return null;
  if (!ROLES.includes(text as Role)) problems.push(`AUTO_JOIN_ROLE: must be one of ${ROLES.join(", ")}, none.`);
  return text as Role;
}
