using Protocol;

namespace Diminuendo;

/** Sign-ins of agent programs. */
@requirements("rest")
enum AgentSignInRules {
  /** Only operators can start, read, answer and cancel the sign-in of an agent for all tenants. */
  `REST-AGENT-SIGN-IN-1`,
}
