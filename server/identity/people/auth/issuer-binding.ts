import { SCALARS } from "../../../../generated/gateway/scalars.ts";
import { codePoints } from "../../../../generated/runtime/validation.ts";
import type { Claims } from "../../../core/request/membership.ts";
import { authFailed } from "./token-claims.ts";

/** Separates the name of an issuer from its user ID. */
const ISSUER_SEPARATOR = ":";

/** Users that an issuer may authenticate. */
export interface IssuerBinding {
  /** Prefix of its user IDs; null for the first issuer. */
  readonly name: string | null;
  /** Names of all issuers, which the user IDs of the first one must not begin with. */
  readonly names: readonly string[];
  readonly tenants: readonly string[] | "*";
}

/** Binding of the only issuer. */
export const UNBOUND: IssuerBinding = { name: null, names: [], tenants: "*" };

/**
 * Restricts the claims of a token to what its issuer may say. Pure.
 *
 * @throws GatewayError AUTH_FAILED
 */
export function bindClaims(claims: Claims, { name, names, tenants }: IssuerBinding): Claims {
  if (tenants !== "*" && !tenants.includes(claims.tenantId)) throw authFailed("The issuer of the token is not accepted for this tenant.");
  if (name === null) {
    if (names.some((other) => claims.userId.startsWith(other + ISSUER_SEPARATOR)))
      throw authFailed("The user id in sub begins with the name of another issuer.");
    return claims;
  }
  const userId = name + ISSUER_SEPARATOR + claims.userId;
  if (codePoints(userId) > SCALARS.UserId.maxLength) throw authFailed("The token has no valid user id in sub.");
  return { ...claims, userId, issuer: name };
}
