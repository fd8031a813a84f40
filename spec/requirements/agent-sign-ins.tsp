using Protocol;

namespace Diminuendo;

/** Sign-ins of agent programs. */
@requirements("rest")
enum AgentSignInRules {
  /** Only operators can start, read, answer and cancel a sign-in at `/api/v1/agent-sign-ins`. */
  `REST-AGENT-SIGN-IN-1`,
}
