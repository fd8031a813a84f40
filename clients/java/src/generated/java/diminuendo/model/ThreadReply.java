// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for replying to a thread. It needs {@code body}, {@code resolve} or both.
 * @param threadId ID of a thread or failed check of a pull request. It changes with the content, for example with a reply.
 * @param body Text in Markdown. A reply to a comment on the whole pull request may become a separate comment. Optional.
 * @param resolve If true, also resolves the thread, which must have {@code canResolve}. Default: {@code false}. Optional.
 */
public record ThreadReply(
    String threadId,
    String body,
    Boolean resolve) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String threadId;
    private String body;
    private Boolean resolve;

    private Builder() {}

    /** ID of a thread or failed check of a pull request. It changes with the content, for example with a reply. */
    public Builder threadId(String value) { this.threadId = value; return this; }
    /** Text in Markdown. A reply to a comment on the whole pull request may become a separate comment. Optional. */
    public Builder body(String value) { this.body = value; return this; }
    /** If true, also resolves the thread, which must have {@code canResolve}. Default: {@code false}. Optional. */
    public Builder resolve(boolean value) { this.resolve = value; return this; }

    public ThreadReply build() { return new ThreadReply(Objects.requireNonNull(threadId, "threadId is required"), body, resolve); }
  }
}
