// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.Variant;

/** Any event of a session's log. */
@Variant(type = SessionState.class, field = "type", value = "session_state")
@Variant(type = TurnStarted.class, field = "type", value = "turn_started")
@Variant(type = TextDelta.class, field = "type", value = "text_delta")
@Variant(type = TurnComplete.class, field = "type", value = "turn_complete")
@Variant(type = TurnStopped.class, field = "type", value = "turn_stopped")
@Variant(type = TurnError.class, field = "type", value = "turn_error")
@Variant(type = Steered.class, field = "type", value = "steered")
@Variant(type = ThinkingStart.class, field = "type", value = "thinking.start")
@Variant(type = ThinkingProgress.class, field = "type", value = "thinking.progress")
@Variant(type = ThinkingComplete.class, field = "type", value = "thinking.complete")
@Variant(type = ToolCallStart.class, field = "type", value = "tool_call_start")
@Variant(type = ToolCallDelta.class, field = "type", value = "tool_call_delta")
@Variant(type = ToolCall.class, field = "type", value = "tool_call")
@Variant(type = ToolCallUpdate.class, field = "type", value = "tool_call_update")
@Variant(type = ToolResult.class, field = "type", value = "tool_result")
@Variant(type = ToolError.class, field = "type", value = "tool_error")
@Variant(type = QuestionRequested.class, field = "type", value = "question_requested")
@Variant(type = PermissionRequested.class, field = "type", value = "permission_requested")
@Variant(type = QuestionAnswered.class, field = "type", value = "question_answered")
@Variant(type = ApprovalResolved.class, field = "type", value = "approval_resolved")
@Variant(type = TerminalStream.class, field = "type", value = "terminal.stream")
@Variant(type = TerminalComplete.class, field = "type", value = "terminal.complete")
@Variant(type = SandboxProvisioning.class, field = "type", value = "sandbox.provisioning")
@Variant(type = SandboxInit.class, field = "type", value = "sandbox.init")
@Variant(type = SandboxRemoved.class, field = "type", value = "sandbox.removed")
@Variant(type = SandboxLimitExceeded.class, field = "type", value = "sandbox.limit_exceeded")
@Variant(type = PlanUpdated.class, field = "type", value = "plan.updated")
@Variant(type = CommandsUpdated.class, field = "type", value = "commands.updated")
@Variant(type = SettingsUpdated.class, field = "type", value = "settings.updated")
@Variant(type = UsageUpdated.class, field = "type", value = "usage.updated")
@Variant(type = FileChanged.class, field = "type", value = "file_changed")
@Variant(type = AgentStarting.class, field = "type", value = "agent.starting")
@Variant(type = AgentRetrying.class, field = "type", value = "agent.retrying")
@Variant(type = QueueUpdated.class, field = "type", value = "queue.updated")
@Variant(type = FilesSkipped.class, field = "type", value = "files_skipped")
@Variant(type = SubagentText.class, field = "type", value = "subagent.text")
@Variant(type = AgentNotice.class, field = "type", value = "agent.notice")
@Variant(type = ContextRestored.class, field = "type", value = "context.restored")
@Variant(type = McpServerFailed.class, field = "type", value = "mcp_server.failed")
@Variant(type = FileRestored.class, field = "type", value = "file_restored")
@Variant(type = FileSaved.class, field = "type", value = "file_saved")
@Variant(type = SessionRewound.class, field = "type", value = "session_rewound")
@Variant(type = ConversationStarted.class, field = "type", value = "conversation.started")
@Variant(type = CheckpointCreated.class, field = "type", value = "checkpoint.created")
@Variant(type = CheckpointFailed.class, field = "type", value = "checkpoint.failed")
@Variant(type = FilesLost.class, field = "type", value = "files_lost")
@Variant(type = FilesUnstored.class, field = "type", value = "files_unstored")
@Variant(type = FilesStored.class, field = "type", value = "files_stored")
@Variant(type = ChangesDiscarded.class, field = "type", value = "changes.discarded")
@Variant(type = ChangesRestored.class, field = "type", value = "changes.restored")
@Variant(type = CommitCreated.class, field = "type", value = "commit.created")
@Variant(type = CommitDelivered.class, field = "type", value = "commit.delivered")
@Variant(type = BranchUpdated.class, field = "type", value = "branch.updated")
@Variant(type = PullRequestUpdated.class, field = "type", value = "pull_request.updated")
@Variant(type = ComparisonUpdated.class, field = "type", value = "comparison.updated")
@Variant(type = ReviewUpdated.class, field = "type", value = "review.updated")
@Variant(type = ProcessStarted.class, field = "type", value = "process.started")
@Variant(type = ProcessOutput.class, field = "type", value = "process.output")
@Variant(type = ProcessExited.class, field = "type", value = "process.exited")
public sealed interface DurableEvent permits SessionState, TurnStarted, TextDelta, TurnComplete, TurnStopped, TurnError, Steered, ThinkingStart, ThinkingProgress, ThinkingComplete, ToolCallStart, ToolCallDelta, ToolCall, ToolCallUpdate, ToolResult, ToolError, QuestionRequested, PermissionRequested, QuestionAnswered, ApprovalResolved, TerminalStream, TerminalComplete, SandboxProvisioning, SandboxInit, SandboxRemoved, SandboxLimitExceeded, PlanUpdated, CommandsUpdated, SettingsUpdated, UsageUpdated, FileChanged, AgentStarting, AgentRetrying, QueueUpdated, FilesSkipped, SubagentText, AgentNotice, ContextRestored, McpServerFailed, FileRestored, FileSaved, SessionRewound, ConversationStarted, CheckpointCreated, CheckpointFailed, FilesLost, FilesUnstored, FilesStored, ChangesDiscarded, ChangesRestored, CommitCreated, CommitDelivered, BranchUpdated, PullRequestUpdated, ComparisonUpdated, ReviewUpdated, ProcessStarted, ProcessOutput, ProcessExited, Unknown {
  /** Name of the variant in JSON. */
  String type();

  /** Position in the log. */
  long seq();
}
