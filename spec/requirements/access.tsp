using Protocol;

namespace Diminuendo;

/** API keys, custom roles, invitations, credentials, skills, and limits. */
@requirements("rest")
enum AccessRules {
  /** An API key works as a token of the member who created it, with no other permissions than it was given. */
  `REST-KEY-1`,

  /** A deleted API key is rejected, and so is its secret before a rotation without overlap. */
  `REST-KEY-2`,

  /** Members with a custom role have its current permissions, and no others. */
  `REST-OWN-ROLE-1`,

  /** A role cannot be deleted while a member has it. */
  `REST-OWN-ROLE-2`,

  /** With a custom role, nobody can change the role of, or remove, a member who has a permission that they lack. */
  `REST-OWN-ROLE-3`,

  /** With `session:delete_own` and without `session:delete`, members can delete the sessions that they have created, and no others. */
  `REST-OWN-SESSION-1`,

  /** The own usage of a member contains no turns of others. */
  `REST-OWN-USAGE-1`,

  /**
   * If a tenant has the setting `sessions.approvers`, an approval of a permission request by somebody whom it does not include fails with
   * `FORBIDDEN`.
   */
  `REST-APPROVER-1`,

  /** A deleted invitation cannot be accepted. */
  `REST-INVITATION-1`,

  /** Nobody can invite with a role that has permissions which they lack. */
  `REST-INVITATION-2`,

  /** Only members with `tenant:admin`, such as owners, can see and change the sign-in providers of a tenant. */
  `REST-SIGN-IN-PROVIDER-1`,

  /** No response contains the value of a credential. */
  `REST-CREDENTIAL-1`,

  /** The test of an agent that can be used reports `ready`. */
  `REST-AGENT-CHECK-1`,

  /** Only members with the permission `integration:manage` can connect and disconnect services. */
  `REST-INTEGRATION-1`,

  /** Once a tenant has been granted credits, a turn whose reservation its balance does not cover fails with `INSUFFICIENT_CREDITS`. */
  `REST-BILLING-1`,

  /** A turn that would exceed a hard limit of the budget fails with `BUDGET_EXCEEDED`. */
  `REST-BILLING-2`,

  /** `uncoveredAgents` of a budget lists the agents that have no price, except for demonstrations. */
  `REST-BILLING-3`,

  /** A price in `prices` of a budget makes the agent's turns count against its limits. A request without `prices` keeps the stored ones. */
  `REST-BILLING-4`,

  /** With `rejectUncovered`, a turn of an uncovered agent fails with `BUDGET_EXCEEDED` if a limit applies to the member. */
  `REST-BILLING-5`,

  /** Whether a skill is enabled for a session is decided by the session, else by its project, else by the tenant. */
  `REST-SKILL-1`,

  /**
   * If the operator limits requests, responses name the limit in `RateLimit-Policy` and what is left in `RateLimit`. Requests beyond it fail
   * with `RATE_LIMITED`.
   */
  `REST-LIMIT-1`,
}
