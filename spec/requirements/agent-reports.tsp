using Protocol;

namespace Diminuendo;

/** Reports of an agent beside its answer, and its plans. */
@requirements("gateway")
enum AgentReportRules {
  /**
   * A tool call of a sub-agent has `parentToolCallId` in its `tool_call_start`. The text of a sub-agent arrives as `subagent.text`, and is
   * part of neither `text_delta` nor `finalText`.
   */
  `WS-REPORT-1`,

  /** If the agent reports the size of its context, `usage.updated` and a later `state_snapshot` contain it as `context`. */
  `WS-REPORT-2`,

  /** A notice of the agent arrives as `agent.notice`, and is not part of `finalText`. */
  `WS-REPORT-3`,

  /** A title that the agent reports in a session without a name becomes its name. It never replaces a name that a user has set. */
  `WS-REPORT-4`,

  /** Only the gateway sets `code` and `host` of `agent.notice`. A notice of the agent has neither, even if the agent sends them. */
  `WS-REPORT-5`,

  /** `plan` of `state_snapshot` is the latest `plan.updated` of the session, also after its turn has ended, until a rewind or a new conversation. */
  `WS-PLAN-1`,
}
