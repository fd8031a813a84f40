// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Results that the gateway posts at GitHub when a run has succeeded, as the account of the tenant's integration. Requires {@code post} or {@code labels}. The
 * issue or pull request is that of the run's webhook, which must have the scheme {@code github}, unless {@code number} names one.
 * <p>The answer mentions nobody outside of code, and is shortened beyond 65,536 characters. It begins with a hidden comment that names its
 * run, so it is posted only once even if the gateway is killed. Results are posted a second apart, and wait for up to a day while GitHub
 * fails. If posting fails, its job is tried again after 1, 10 and 60 minutes. The creator is then notified, and can retry it.
 * <p>{@code pullRequest} also works with {@code git: read}. The gateway commits what the agent has left uncommitted, except personal files, and pushes it
 * to a branch of the session. It fails if the work contains uncommitted changes or unpushed commits of a user's folder.
 * <p>GitHub does not repeat a failed webhook by itself. Every 5 minutes, the gateway therefore asks it to repeat the deliveries of the last 3
 * days that got no answer, a 429 or a server error. This covers {@code repository} and the repositories of the last 100 runs. It needs a webhook
 * of the repository, not of its organization, and the permission Webhooks (read and write). A token's account must be an administrator of
 * the repository. {@code "catchUp": "none"} turns this off.
 * @param post Form of the answer. {@code pullRequest} requires {@code projectId} and a new session for each run, and excludes the other fields. See {@link GithubPostKind}. Optional.
 * @param labels Labels from which the agent chooses. The gateway asks it for them, and adds no others. Optional.
 * @param repository The only repository that is posted to, as {@code owner/name}. By default that of each webhook. Optional.
 * @param number Issue or pull request that gets the results of all runs. Requires {@code repository}. Optional.
 */
public record GithubResults(
    String post,
    List<String> labels,
    String repository,
    Long number) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String post;
    private List<String> labels;
    private String repository;
    private Long number;

    private Builder() {}

    /** Form of the answer. {@code pullRequest} requires {@code projectId} and a new session for each run, and excludes the other fields. See {@link GithubPostKind}. Optional. */
    public Builder post(String value) { this.post = value; return this; }
    /** Labels from which the agent chooses. The gateway asks it for them, and adds no others. Optional. */
    public Builder labels(List<String> value) { this.labels = value; return this; }
    /** The only repository that is posted to, as {@code owner/name}. By default that of each webhook. Optional. */
    public Builder repository(String value) { this.repository = value; return this; }
    /** Issue or pull request that gets the results of all runs. Requires {@code repository}. Optional. */
    public Builder number(long value) { this.number = value; return this; }

    public GithubResults build() { return new GithubResults(post, labels, repository, number); }
  }
}
