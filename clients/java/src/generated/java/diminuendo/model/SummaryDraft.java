// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Proposed summary of a conversation.
 * @param summary The summary. Absent if there is nothing to summarize. Optional.
 * @param source Origin of the summary: {@code agent} if the agent has written it, {@code plain} if it consists of excerpts of the latest messages.
 * @param problem Present if the agent could not be asked, or has failed. Absent for an agent that cannot draft. Optional.
 */
public record SummaryDraft(
    String summary,
    String source,
    DraftProblem problem) {}
