import type { JWTPayload } from "jose";
import { PERMISSIONS_OF } from "../../../../generated/gateway/permissions.ts";
import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import type { Permission } from "../../../../generated/gateway/types.ts";
import { codePoints } from "../../../../generated/runtime/validation.ts";
import { GatewayError } from "../../../core/request/gateway-error.ts";
import type { Claims, SignIn } from "../../../core/request/membership.ts";
import { readVerified } from "../../provider/sso/sso-links.ts";

/** Names of the configurable claims. */
export interface ClaimNames {
  /** Read as one name, even with dots and slashes, as in `https://acme.example/tenant`. */
  tenant: string;
  email: string;
}

/**
 * Tolerated clock difference between issuer and gateway, in seconds. Included in the expiry time of a token, so that requests, sockets
 * and streams end at the same time.
 */
export const CLOCK_TOLERANCE_S = 5;

const TENANT_ID = new RegExp(SCALARS.TenantId.pattern);
const MAX_EMAIL_LENGTH = 320;

/**
 * Reads the identity from the claims of a verified token. Pure.
 *
 * @param tenant tenant of all tokens; null if each token has its own tenant claim
 * @throws GatewayError AUTH_FAILED
 */
export function readClaims(payload: JWTPayload, names: ClaimNames, tenant: string | null): Claims {
  const { sub, exp } = payload;
  // Lone surrogates are replaced when stored, so that two users could become one.
  if (typeof sub !== "string" || sub === "" || !sub.isWellFormed() || codePoints(sub) > SCALARS.UserId.maxLength)
    throw authFailed("The token has no valid user id in sub.");
  if (exp === undefined) throw authFailed("The token has no exp.");
  const tenantId = tenant ?? claim(payload, names.tenant);
  if (typeof tenantId !== "string" || !TENANT_ID.test(tenantId)) throw authFailed(`The token has no valid tenant in ${names.tenant}.`);
  const email = claim(payload, names.email);
  // Some issuers send all claims as text. `email_verified` also counts for an address in a custom claim.
  const isUnverified =
    String(payload["email_verified"]) === "false" || (typeof email === "string" && readVerified(email.toLowerCase(), [payload]) === false);
  return {
    userId: sub,
    email: typeof email === "string" && email.isWellFormed() && email.length <= MAX_EMAIL_LENGTH ? email : "",
    ...(isUnverified ? { hasUnverifiedEmail: true } : {}),
    tenantId,
    expiresAt: (exp + CLOCK_TOLERANCE_S) * 1000,
  };
}

/**
 * Reads the session (`sid`) and the kind and time of the sign-in (`amr`, `auth_time`) of a verified token, whether the user has a
 * second factor (`has_mfa`), and whether they have signed in with single sign-on (`at_company`). Pure.
 */
export function readSignIn({ sid, auth_time: time, amr, has_mfa: hasSecondFactor, at_company: isAtCompany }: JWTPayload): Partial<SignIn> {
  return {
    ...(typeof sid === "string" && sid !== "" ? { sessionId: sid } : {}),
    ...(typeof time === "number" ? { authenticatedAt: time * 1000 } : {}),
    ...(isAtCompany === true ? { isAtCompany } : {}),
    lacksSecondFactor: hasSecondFactor === true && !(Array.isArray(amr) && amr.includes("mfa")),
  };
}

/** Returns the permissions among the scopes of a token. Entra and Okta name the claim `scp`. Pure. */
export function readScopes({ scope, scp }: JWTPayload): Permission[] {
  const named = [scope ?? scp].flat().flatMap((one) => (typeof one === "string" ? one.split(" ") : []));
  return PERMISSIONS_OF.owner.filter((permission) => named.includes(permission));
}

/** Returns the audiences of a token. Access tokens of Amazon Cognito have no `aud`, but `client_id`. */
export function audiencesOf({ aud, client_id: client }: JWTPayload): readonly string[] {
  if (aud !== undefined) return [aud].flat().filter((one) => typeof one === "string");
  return typeof client === "string" ? [client] : [];
}

/** Returns the error for an invalid token. The message is sent to the client. */
export function authFailed(message: string): GatewayError {
  return new GatewayError("AUTH_FAILED", message);
}

function claim(payload: JWTPayload, name: string): unknown {
  return Object.hasOwn(payload, name) ? payload[name] : undefined;
}
