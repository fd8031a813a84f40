using Protocol;

namespace Diminuendo;

/** Isolation of agents. */
@requirements("rest")
enum AgentSandboxRules {
  /** The list of agents has the state of the sandbox of each agent whose programs run on the gateway's machine. */
  `REST-AGENT-SANDBOX-1`,

  /** The list of agents says for each agent of the kind `acp` whether the key proxy meters it. */
  `REST-AGENT-SANDBOX-2`,
}
