// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.io.InputStream;

/** The endpoints of {@link Services#agUiThreads}. */
public final class AgUiThreadsService {
  private final Caller caller;

  AgUiThreadsService(Caller caller) { this.caller = caller; }

  /**
   * Runs a turn in the session of an AG-UI thread. Each combination of caller, {@code threadId}, {@code agentType} and {@code projectId} has its own session.
   * The first prompt creates it, which requires {@code session:create}. A prompt whose turn has ended is regenerated if a run with another {@code runId}
   * ends with it. Otherwise it works like a run at the address of the session.
   * <p>The session has the thread's name as {@code metadata.threadId}. If the session is deleted, the next prompt creates another. A run without a
   * new message begins with {@code MESSAGES_SNAPSHOT}, which has the last 200 prompts and answers, up to 4 MiB. It embeds up to 4 MiB of larger
   * attachments, and links the rest. After {@code RUN_ERROR} with {@code SHUTTING_DOWN}, run again to follow the turn.
   * <p>The agent receives more than the text of the prompt:
   * <ul>
   * <li>{@code context}, {@code state}, and system and developer messages follow each prompt as text, or as an attachment above 100,000 characters. The start of that text is in {@code frontEnd.context} of {@code turn_started}. To let the agent change the state, give it a tool.
   * <li>The history with which a thread begins, and prompts that were rejected, reach the agent in the same way. Snapshots omit them.
   * <li>Up to 20 images, recordings, videos and documents become attachments. The gateway fetches nothing, so a link or an unreadable part becomes a note in the prompt. Clients send all earlier images with each run; if that exceeds {@code frameBytes}, reload the page.
   * </ul>
   * <p>Model agents can call up to 100 {@code tools} of a run, one at a time and without a permission. Such a tool replaces the agent's own tool of
   * the same name. A call ends the run with {@code pendingToolCallIds}, and the turn waits with a question that has a {@code toolCallId}. The same
   * user's next run returns the result as a message of the role {@code tool}, with the page's new context and tools. A waiting turn ends with the
   * next prompt, or after 10 minutes. A result that arrives after that starts another turn.
   * <p>To edit a prompt, change its content, remove the later messages, and run. The gateway rewinds its turn and all later ones once the new
   * turn has its credits. If that would undo changes of files, commits, work in terminals, or prompts of other members or clients, the run
   * needs {@code forwardedProps.confirmRewind}.
   * <ul>
   * <li>An unchanged prompt is only a retry if the run has the same {@code runId}, arrives during the turn, or goes to the address of a session.
   * <li>A new prompt after an incomplete history starts a further turn, and the client gets a snapshot with the missing messages. Nothing is rewound, because an outdated tab sends the same.
   * <li>An edited text before the last message fails with {@code CONFLICT}.
   * </ul>
   * <p>Answer a permission request with <code>{ approved }</code>, which holds once, or with <code>{ optionId }</code>. A run can repeat an answer, but a different
   * one fails with {@code QUESTION_NOT_FOUND}.
   * <p>{@code POST /api/v1/ag-ui}. Requires {@code session:write} and {@code session:read}.
   */
  public InputStream run(AgUiRun body, AgUiThreadsRunParams params, CallOption... options) {
    return caller.download(new Call("POST", "/api/v1/ag-ui", Call.Mode.PLAIN, options, 200).query("agentType", params.agentType()).query("projectId", params.projectId()).query("visibility", params.visibility()).json(body));
  }

  /**
   * Runs a turn in the session of an AG-UI thread. Each combination of caller, {@code threadId}, {@code agentType} and {@code projectId} has its own session.
   * The first prompt creates it, which requires {@code session:create}. A prompt whose turn has ended is regenerated if a run with another {@code runId}
   * ends with it. Otherwise it works like a run at the address of the session.
   * <p>The session has the thread's name as {@code metadata.threadId}. If the session is deleted, the next prompt creates another. A run without a
   * new message begins with {@code MESSAGES_SNAPSHOT}, which has the last 200 prompts and answers, up to 4 MiB. It embeds up to 4 MiB of larger
   * attachments, and links the rest. After {@code RUN_ERROR} with {@code SHUTTING_DOWN}, run again to follow the turn.
   * <p>The agent receives more than the text of the prompt:
   * <ul>
   * <li>{@code context}, {@code state}, and system and developer messages follow each prompt as text, or as an attachment above 100,000 characters. The start of that text is in {@code frontEnd.context} of {@code turn_started}. To let the agent change the state, give it a tool.
   * <li>The history with which a thread begins, and prompts that were rejected, reach the agent in the same way. Snapshots omit them.
   * <li>Up to 20 images, recordings, videos and documents become attachments. The gateway fetches nothing, so a link or an unreadable part becomes a note in the prompt. Clients send all earlier images with each run; if that exceeds {@code frameBytes}, reload the page.
   * </ul>
   * <p>Model agents can call up to 100 {@code tools} of a run, one at a time and without a permission. Such a tool replaces the agent's own tool of
   * the same name. A call ends the run with {@code pendingToolCallIds}, and the turn waits with a question that has a {@code toolCallId}. The same
   * user's next run returns the result as a message of the role {@code tool}, with the page's new context and tools. A waiting turn ends with the
   * next prompt, or after 10 minutes. A result that arrives after that starts another turn.
   * <p>To edit a prompt, change its content, remove the later messages, and run. The gateway rewinds its turn and all later ones once the new
   * turn has its credits. If that would undo changes of files, commits, work in terminals, or prompts of other members or clients, the run
   * needs {@code forwardedProps.confirmRewind}.
   * <ul>
   * <li>An unchanged prompt is only a retry if the run has the same {@code runId}, arrives during the turn, or goes to the address of a session.
   * <li>A new prompt after an incomplete history starts a further turn, and the client gets a snapshot with the missing messages. Nothing is rewound, because an outdated tab sends the same.
   * <li>An edited text before the last message fails with {@code CONFLICT}.
   * </ul>
   * <p>Answer a permission request with <code>{ approved }</code>, which holds once, or with <code>{ optionId }</code>. A run can repeat an answer, but a different
   * one fails with {@code QUESTION_NOT_FOUND}.
   * <p>{@code POST /api/v1/ag-ui}. Requires {@code session:write} and {@code session:read}.
   */
  public InputStream run(AgUiRun body, CallOption... options) {
    return caller.download(new Call("POST", "/api/v1/ag-ui", Call.Mode.PLAIN, options, 200).json(body));
  }
}
