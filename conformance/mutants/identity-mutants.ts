import type { Mutant } from "./mutant.ts";
import { changed, confusingIdentities, onHttp, onServerFrame } from "./tamper.ts";

/** Maximum length of a user id in the first release of the protocol. */
const FIRST_MAX_USER_ID_LENGTH = 128;

/** Servers that violate the requirements for tokens and identities. */
export const IDENTITY_MUTANTS: readonly Mutant[] = [
  confusingIdentities({ name: "endless-token", rule: "WS-IDENTITY-1", about: "Accepts a token without expiry." }, { endless: "owner" }),
  onServerFrame({ name: "name-cut", rule: "WS-IDENTITY-2", about: "Truncates long user ids." }, (frame) => {
    const { identity } = frame as { identity?: { userId: string } };
    return identity === undefined
      ? frame
      : changed(frame, { identity: { ...identity, userId: identity.userId.slice(0, FIRST_MAX_USER_ID_LENGTH) } });
  }),
  onHttp({ name: "member-gets-scim-token", rule: "REST-DIRECTORY-1", about: "Gives every member a SCIM token." }, () => ({
    answer: ({ method, path }, answer) =>
      method === "POST" && path.endsWith("/scim-token") && answer.status === 403
        ? { status: 200, headers: { "content-type": "application/json" }, body: { scimUrl: "/scim/v2/main.acme", token: "scim_1" } }
        : answer,
  })),
  confusingIdentities(
    { name: "any-address-confirmed", rule: "REST-MEMBER-3", about: "Ignores `email_verified`." },
    { unconfirmed: "newcomer" },
  ),
];
