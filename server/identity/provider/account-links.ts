import { randomUUID } from "node:crypto";
import { SOCIAL_SERVICES } from "../../core/config/social-sign-in.ts";
import type { Statement } from "./store/account-store.ts";

/** A person at a single sign-on provider, or at GitHub, Google or Microsoft. */
interface ProviderUser {
  readonly provider: string;
  readonly sub: string;
}

interface NewAccount {
  readonly name: string;
  readonly email: string;
  readonly isConfirmed: boolean;
}

/** SQL for whether a row of `account` is a link to GitHub, Google or Microsoft. The IDs of single sign-on providers have a dot. */
export const SOCIAL_LINK = `"providerId" IN ('${SOCIAL_SERVICES.join("', '")}')`;

/** Provider of a link to one of them that an operator has removed. It shows that the account does not belong to a company. */
export const UNLINKED = "unlinked";

/** Returns the statement that links an account, if the person has no link at this provider and a further condition holds. */
export function linkStatement({ provider, sub }: ProviderUser, userId: string, condition = "TRUE", ...params: string[]): Statement {
  const time = new Date().toISOString();
  const sql = `INSERT INTO account (id, "providerId", "accountId", "userId", "createdAt", "updatedAt") SELECT ?, ?, ?, ?, ?, ?
    WHERE NOT EXISTS (SELECT 1 FROM account WHERE "providerId" = ? AND "accountId" = ?) AND ${condition}`;
  return { sql, params: [randomUUID(), provider, sub, userId, time, time, provider, sub, ...params], isCondition: true };
}

/** Returns the statements that create an account with its link, unless another one has the address. */
export function newAccountStatements(
  person: ProviderUser,
  { name, email, isConfirmed }: NewAccount,
  userId: string = randomUUID(),
): { userId: string; statements: Statement[] } {
  const time = new Date().toISOString();
  const sql = `INSERT INTO "user" (id, name, email, "emailVerified", "twoFactorEnabled", "createdAt", "updatedAt")
    VALUES (?, ?, ?, ${isConfirmed ? "TRUE" : "FALSE"}, FALSE, ?, ?) ON CONFLICT DO NOTHING`;
  return { userId, statements: [{ sql, params: [userId, name, email, time, time], isCondition: true }, linkStatement(person, userId)] };
}
