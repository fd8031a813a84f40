using Protocol;

namespace Diminuendo;

/** Choices for a fork. */
@requirements("rest")
enum ForkRules {
  /** A fork with `agentType` runs its turns with that agent. An unknown agent fails with `AGENT_NOT_FOUND`. */
  `REST-FORK-2`,

  /** The agent of a fork has the `settings` of the request. If it is the agent of the original, it keeps the other chosen settings. */
  `REST-FORK-3`,

  /** A fork with `source` gets a clone of that repository. It fails with `INVALID_MESSAGE` if the workspace of the original has files. */
  `REST-FORK-4`,

  /** Of the tenant's MCP servers, a fork has those in `mcpServerNames`, and without that field those of its original. */
  `REST-FORK-5`,
}
