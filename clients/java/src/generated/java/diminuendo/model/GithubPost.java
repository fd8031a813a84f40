// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The result of a run at GitHub.
 * @param status Status of the result of a run at GitHub.
 * <ul>
 * <li>{@code pending}: the gateway posts it as soon as it can.
 * <li>{@code posted}: GitHub has it.
 * <li>{@code skipped}: there was nothing to post, or no place for it.
 * <li>{@code failed}: GitHub has rejected it, or could not be reached for a day.
 * </ul> See {@link GithubPostStatus}.
 * @param url Page of the comment, review or pull request; for labels alone that of the issue. Absent until GitHub has it. Optional.
 * @param labels Labels that were added. Absent if there are none. Optional.
 * @param message Reason why it waits, was skipped or has failed, or why labels that the agent named were left out. Optional.
 */
public record GithubPost(
    String status,
    String url,
    List<String> labels,
    String message) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String status;
    private String url;
    private List<String> labels;
    private String message;

    private Builder() {}

    /**
     * Status of the result of a run at GitHub.
     * <ul>
     * <li>{@code pending}: the gateway posts it as soon as it can.
     * <li>{@code posted}: GitHub has it.
     * <li>{@code skipped}: there was nothing to post, or no place for it.
     * <li>{@code failed}: GitHub has rejected it, or could not be reached for a day.
     * </ul> See {@link GithubPostStatus}.
     */
    public Builder status(String value) { this.status = value; return this; }
    /** Page of the comment, review or pull request; for labels alone that of the issue. Absent until GitHub has it. Optional. */
    public Builder url(String value) { this.url = value; return this; }
    /** Labels that were added. Absent if there are none. Optional. */
    public Builder labels(List<String> value) { this.labels = value; return this; }
    /** Reason why it waits, was skipped or has failed, or why labels that the agent named were left out. Optional. */
    public Builder message(String value) { this.message = value; return this; }

    public GithubPost build() { return new GithubPost(status, url, labels, message); }
  }
}
