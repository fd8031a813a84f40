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
   * Lands the changes of each successful run, as work that is approved in advance. Off by default. Saving, starting or resuming it requires
   * the permissions of that landing. It needs a project, and excludes `steps`, `review`, the session `own` and the post `pullRequest`.
   */
  land?: AutomationLanding;
}

/**
 * Choices for the landings of an automation. Repairs use `permissions` of its policy. If that is omitted, they use `reject` with a
 * webhook or event trigger, and otherwise `routine`. By default, reviews and repairs together have the cost limit of the run. They count
 * towards `maxCostPerDay`.
 *
 * All changes of a run count as new code that no person has read, including its own commits. A reviewer reads them in place of the
 * repository's automatic review. With a webhook or event trigger, the reviewer needs a sandbox. Saving fails with `INVALID_MESSAGE` if
 * `reviewer`, or else the automation's agent, has none. If the reviewer has lost its sandbox since, the work does not land.
 *
 * A merge at a server requires `credential:manage`. The gateway checks that when the automation is saved, started, resumed or imported, and
 * checks the creator's permissions again when the landing starts and merges. An imported automation that lands is paused. Repairs also use
 * `git` and `hosts` of the run.
 *
 * A run succeeds once its landing has started, or if it has changed no files. If the landing cannot start, the run fails and the work stays
 * in its session. That includes a session in which another member has sent a prompt, steered, answered a question or saved a file. Other
 * changes, such as those in a terminal, are not detected. Removing `land` also applies to runs that are working.
 *
 * The next run does not wait for the landing. The commit has the name of the automation, unless the agent has committed its work. Webhooks
 * about the landing's pull request, checks and merge do not start the automation again. The gateway can miss one that arrives before the
 * server's response, for example from a merge queue.
 */
model AutomationLanding {
  way: LandingWay;
  ...OmitProperties<LandingOptions, "way" | "permissions">;
}

/**
 * The policy of an automation with its defaults.
 *
 * An automation that was stored or exported without `policy` has `ask`, `ask` and `write`.
 *
 * With `git: read`, the gateway's git proxy rejects every push. Git is also configured not to push elsewhere, but a program can undo that.
 * People can still push the session's work.
 *
 * With `hosts`, the session's repository and the other destinations that need no entry stay reachable, even if the list is empty. An agent
 * with a sign-in needs the hosts of its provider. A run fails if its agent has lost its sandbox. `git` and `hosts` stay with the session
 * after the run, and also apply in its terminals, forks and exports.
 */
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
