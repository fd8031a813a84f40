// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.Variant;

/** An event of an AG-UI run. */
@Variant(type = AgUiRunStarted.class, field = "type", value = "RUN_STARTED")
@Variant(type = AgUiRunFinished.class, field = "type", value = "RUN_FINISHED")
@Variant(type = AgUiRunError.class, field = "type", value = "RUN_ERROR")
@Variant(type = AgUiMessagesSnapshot.class, field = "type", value = "MESSAGES_SNAPSHOT")
@Variant(type = AgUiTextMessageStart.class, field = "type", value = "TEXT_MESSAGE_START")
@Variant(type = AgUiTextMessageContent.class, field = "type", value = "TEXT_MESSAGE_CONTENT")
@Variant(type = AgUiTextMessageEnd.class, field = "type", value = "TEXT_MESSAGE_END")
@Variant(type = AgUiReasoningStart.class, field = "type", value = "REASONING_START")
@Variant(type = AgUiReasoningMessageStart.class, field = "type", value = "REASONING_MESSAGE_START")
@Variant(type = AgUiReasoningMessageContent.class, field = "type", value = "REASONING_MESSAGE_CONTENT")
@Variant(type = AgUiReasoningMessageEnd.class, field = "type", value = "REASONING_MESSAGE_END")
@Variant(type = AgUiReasoningEnd.class, field = "type", value = "REASONING_END")
@Variant(type = AgUiToolCallStart.class, field = "type", value = "TOOL_CALL_START")
@Variant(type = AgUiToolCallArgs.class, field = "type", value = "TOOL_CALL_ARGS")
@Variant(type = AgUiToolCallEnd.class, field = "type", value = "TOOL_CALL_END")
@Variant(type = AgUiToolCallResult.class, field = "type", value = "TOOL_CALL_RESULT")
@Variant(type = AgUiCustom.class, field = "type", value = "CUSTOM")
public sealed interface AgUiEvent permits AgUiRunStarted, AgUiRunFinished, AgUiRunError, AgUiMessagesSnapshot, AgUiTextMessageStart, AgUiTextMessageContent, AgUiTextMessageEnd, AgUiReasoningStart, AgUiReasoningMessageStart, AgUiReasoningMessageContent, AgUiReasoningMessageEnd, AgUiReasoningEnd, AgUiToolCallStart, AgUiToolCallArgs, AgUiToolCallEnd, AgUiToolCallResult, AgUiCustom, Unknown {
  /** Name of the variant in JSON. */
  String type();
}
