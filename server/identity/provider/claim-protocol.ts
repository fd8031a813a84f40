/* Messages between the gateway and its identity process about addresses that nobody has confirmed. */

/** Grounds for a new account: the token of an invitation, or the single sign-on provider that has verified the address. */
export type Grounds = { readonly invitation: string } | { readonly provider: string };

/** Returns the address that an account gets when it loses its own. */
export function placeholderAddress(userId: string): string {
  return `${userId.toLowerCase()}@released.invalid`;
}

/** Questions of the process; see `IdentityQuestions`. */
export interface ClaimQuestions {
  /** Reports that a person has confirmed their address by email. */
  readonly confirmed: { readonly question: { readonly userId: string; readonly email: string }; readonly answer: true };
  /** Reports all accounts that have not confirmed their address. */
  readonly unconfirmed: { readonly question: { readonly userIds: readonly string[] }; readonly answer: true };
  /** Address that an open invitation is for; null if it is for anybody. */
  readonly "invited-address": { readonly question: { readonly invitation: string }; readonly answer: string | null };
  /** Whether a newcomer gets the address of the account `userId`, which has not confirmed it. If so, its member gets the placeholder. */
  readonly "take-address": { readonly question: Grounds & { readonly userId: string; readonly email: string }; readonly answer: boolean };
  /**
   * Deletes the API keys and personal data of a person in the tenants in which their address is unconfirmed. The answer is false if there is
   * no such tenant, and another one has confirmed the address.
   */
  readonly disown: { readonly question: { readonly userId: string }; readonly answer: boolean };
}

export type ClaimAnswers = {
  readonly [Kind in keyof ClaimQuestions]: (question: ClaimQuestions[Kind]["question"]) => Promise<ClaimQuestions[Kind]["answer"]>;
};

/** Answers of a gateway that has invited everybody by address, for programs that run the process alone. */
export const WITHOUT_CLAIMS: ClaimAnswers = {
  confirmed: async () => true,
  unconfirmed: async () => true,
  "invited-address": async () => null,
  "take-address": async () => false,
  disown: async () => false,
};
