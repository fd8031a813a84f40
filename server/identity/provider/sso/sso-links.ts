import type { ProviderClaims } from "./sso-claims.ts";

/* Rules by which a single sign-on finds its account. A person is an issuer and a `sub`, never an address. Pure. */

/** A person as an issuer identifies them. */
export interface Subject {
  readonly issuer: string;
  readonly sub: string;
}

/** The link of an account to a subject. */
export interface Link extends Subject {
  /** Provider at which it was made; null if that was deleted, or has another issuer by now. */
  readonly provider: string | null;
}

export interface LinkedAccount {
  readonly id: string;
  readonly email: string;
  /** Whether the person or their company has confirmed the address. */
  readonly isConfirmed: boolean;
  readonly links: readonly Link[];
}

/** A completed sign-in at a provider. */
export interface SsoSignIn extends Subject {
  readonly provider: string;
  /** In lower case. */
  readonly email: string;
  /** Whether the provider has verified the address; null if it does not report that. */
  readonly isVerified: boolean | null;
}

/** Errors of a sign-in that finds the account of somebody else at its address. */
export const LINK_ERRORS = {
  ADDRESS_TAKEN: "The address belongs to the account of another user of a provider. Ask an operator of the gateway.",
  ADDRESS_UNVERIFIED: "An account has this address already, and the provider has not verified it.",
  "account not linked": "An account has this address already, and has not confirmed it by email.",
} as const;

/**
 * Reads whether a provider has verified an address; null if it does not report that. Some providers send booleans as text, and Entra ID
 * has the optional claim `xms_edov` in place of `email_verified`, at times as `"1"`.
 *
 * @param sources claims of the ID token and of the UserInfo endpoint. Those about another address are ignored
 */
export function readVerified(email: string, sources: readonly ProviderClaims[]): boolean | null {
  const reports = sources
    .filter((claims) => String([claims["email"]].flat()[0]).toLowerCase() === email)
    .flatMap((claims) => [claims["email_verified"] ?? claims["xms_edov"] ?? null].filter((report) => report !== null));
  return reports.length === 0 ? null : reports.every((report) => report === true || report === "true" || report === "1");
}

/** Returns why an unknown subject cannot be linked to the account that has its address; null if it can. */
export function linkError({ sub, isVerified }: SsoSignIn, { links, isConfirmed }: LinkedAccount): keyof typeof LINK_ERRORS | null {
  // A provider that has moved to another URL is another issuer with the same users.
  if (links.some((link) => link.provider !== null || link.sub !== sub)) return "ADDRESS_TAKEN";
  if (isVerified !== true) return "ADDRESS_UNVERIFIED";
  return isConfirmed ? null : "account not linked";
}

/** Whether the account of a known subject takes the address of the sign-in, provided that no other account has it. */
export function followsAddress({ provider, sub, email, isVerified }: SsoSignIn, account: LinkedAccount): boolean {
  // Earlier versions linked by address alone, so the account may have two users, of whom one is not its owner.
  const isShared = account.links.some((link) => link.provider === provider && link.sub !== sub);
  return email !== account.email && !isShared && (isVerified !== false || !account.isConfirmed);
}
