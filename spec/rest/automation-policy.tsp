namespace Diminuendo;

/**
 * Permissions of the agents of an automation. An automation with a webhook or event trigger reads text of strangers, so its defaults are
 * `reject`, `dismiss` and `read`. Those of others are `ask`, `ask` and `write`. Unknown fields fail with `INVALID_MESSAGE`.
 */
model AutomationPolicy {
  /**
   * Answer to the agent's permission requests. The agent's mode decides what it asks for.
   * - `reject`: rejects each request.
   * - `allow`: allows each request once. A request that can only be allowed permanently is rejected.
   * - `ask`: leaves the request open, and notifies the creator of the automation.
   */
  permissions?: "reject" | "allow" | "ask";

  /** Answer to the agent's questions: dismiss each one, or leave it open and notify the creator of the automation. */
  questions?: "dismiss" | "ask";

  /** Whether the agent can only fetch, or also push as in any other session. */
  git?: "read" | "write";

  /**
   * The only hosts that the agent can reach. By default all that the operator permits. Fails with `INVALID_MESSAGE` for a host that the
   * operator does not permit, and if an agent of the automation has no sandbox.
   */
  hosts?: PermittedHosts;

  /**
   * Lands the changes of each successful run, without a review. Off by default. Saving, starting or resuming the automation then requires
   * the permissions of that landing. It needs a project, and excludes `steps`, `review`, the session `own` and the post `pullRequest`.
   */
  land?: AutomationLanding;
}

/** Choices for the landings of an automation. Repairs use `permissions` of its policy, and by default the cost limit of the run. */
model AutomationLanding {
  way: LandingWay;
  ...OmitProperties<LandingOptions, "way" | "permissions">;
}

/** The policy of an automation with its defaults. */
model EffectivePolicy {
  /** Answer to the agent's permission requests. */
  permissions: "reject" | "allow" | "ask";

  /** Answer to the agent's questions. */
  questions: "dismiss" | "ask";

  /** Whether the agent can only fetch, or also push. */
  git: "read" | "write";

  /** The only hosts that the agent can reach. Absent if it reaches all that the operator permits. */
  hosts?: PermittedHosts;
}
