// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * A comment on lines with its replies, the text of a review, or a comment on the whole pull request.
 * @param id ID of a thread or failed check of a pull request. It changes with the content, for example with a reply.
 * @param status <ul>
 * <li>{@code new}: it waits to be sent to the agent.
 * <li>{@code sent}: the agent has received it, except for later answers of the pull request's author or through the gateway.
 * <li>{@code resolved}: somebody has resolved it, or dismissed the review.
 * <li>{@code note}: it is sent only on request. That applies to an approval, a general comment of a bot, an answer of the pull request's author or through the gateway, and comments before an approval, unless their writer still requests changes.
 * </ul>
 * @param review Result of the review whose text this is. Absent for other threads. Values: {@code approved}, {@code changesRequested}. Optional.
 * @param path File that it is about. Absent if it is about the whole pull request. Optional.
 * @param line Last line that it is about: in the newest commit of the pull request if the gateway finds it there, else as the server reports it. Optional.
 * @param startLine First line of a range. Optional.
 * @param side Version of the file that the lines are counted in: {@code old} is that of the base. Present with {@code line}. Values: {@code old}, {@code new}. Optional.
 * @param quote Start of the text that {@code line} had when the thread began. Absent if it is unknown. Optional.
 * @param outdated True if the line has changed since. Absent otherwise. Optional.
 * @param canResolve True if it is open, and the gateway can resolve it. Absent otherwise. Optional.
 * @param url Page of the thread. Optional.
 * @param comments The comments, oldest first.
 */
public record PullRequestThread(
    String id,
    String status,
    String review,
    String path,
    Long line,
    Long startLine,
    String side,
    String quote,
    Boolean outdated,
    Boolean canResolve,
    String url,
    List<PullRequestComment> comments) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String status;
    private String review;
    private String path;
    private Long line;
    private Long startLine;
    private String side;
    private String quote;
    private Boolean outdated;
    private Boolean canResolve;
    private String url;
    private List<PullRequestComment> comments;

    private Builder() {}

    /** ID of a thread or failed check of a pull request. It changes with the content, for example with a reply. */
    public Builder id(String value) { this.id = value; return this; }
    /**
     * <ul>
     * <li>{@code new}: it waits to be sent to the agent.
     * <li>{@code sent}: the agent has received it, except for later answers of the pull request's author or through the gateway.
     * <li>{@code resolved}: somebody has resolved it, or dismissed the review.
     * <li>{@code note}: it is sent only on request. That applies to an approval, a general comment of a bot, an answer of the pull request's author or through the gateway, and comments before an approval, unless their writer still requests changes.
     * </ul>
     */
    public Builder status(String value) { this.status = value; return this; }
    /** Result of the review whose text this is. Absent for other threads. Values: {@code approved}, {@code changesRequested}. Optional. */
    public Builder review(String value) { this.review = value; return this; }
    /** File that it is about. Absent if it is about the whole pull request. Optional. */
    public Builder path(String value) { this.path = value; return this; }
    /** Last line that it is about: in the newest commit of the pull request if the gateway finds it there, else as the server reports it. Optional. */
    public Builder line(long value) { this.line = value; return this; }
    /** First line of a range. Optional. */
    public Builder startLine(long value) { this.startLine = value; return this; }
    /** Version of the file that the lines are counted in: {@code old} is that of the base. Present with {@code line}. Values: {@code old}, {@code new}. Optional. */
    public Builder side(String value) { this.side = value; return this; }
    /** Start of the text that {@code line} had when the thread began. Absent if it is unknown. Optional. */
    public Builder quote(String value) { this.quote = value; return this; }
    /** True if the line has changed since. Absent otherwise. Optional. */
    public Builder outdated(boolean value) { this.outdated = value; return this; }
    /** True if it is open, and the gateway can resolve it. Absent otherwise. Optional. */
    public Builder canResolve(boolean value) { this.canResolve = value; return this; }
    /** Page of the thread. Optional. */
    public Builder url(String value) { this.url = value; return this; }
    /** The comments, oldest first. */
    public Builder comments(List<PullRequestComment> value) { this.comments = value; return this; }

    public PullRequestThread build() { return new PullRequestThread(id, status, review, path, line, startLine, side, quote, outdated, canResolve, url, comments); }
  }
}
