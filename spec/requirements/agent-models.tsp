using Protocol;

namespace Diminuendo;

/** Agents that offer several language models. */
@requirements("gateway")
enum AgentModelRules {
  /** An agent that lists several `models` offers them as the option `model` of its sessions, which `set_option` changes. */
  `WS-MODELS-1`,
}
