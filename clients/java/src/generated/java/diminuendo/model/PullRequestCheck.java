// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A check of the newest commit of a pull request, such as a job of CI.
 * <p>GitHub's jobs have the result that the page of the pull request shows. A job with {@code continue-on-error} still fails, and one that exceeds
 * {@code timeout-minutes} is cancelled. Runs that were started by hand or by a schedule are left out.
 * @param name Name of the check.
 * @param state Result of the check. Values: {@code pending}, {@code passed}, {@code failed}, {@code skipped}.
 * @param url Page with the details. Absent if it has none. Optional.
 * @param optional True if it has failed but is allowed to, as by {@code allow_failure} at GitLab. {@code state} is then {@code skipped}. Absent otherwise. Optional.
 * @param cancelled True if it was cancelled before it had a result. {@code state} is then {@code skipped}. Absent otherwise. Optional.
 * @param canRerun True if it has failed or was cancelled, and the gateway can run it again. Absent otherwise. Optional.
 */
public record PullRequestCheck(
    String name,
    String state,
    String url,
    Boolean optional,
    Boolean cancelled,
    Boolean canRerun) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String state;
    private String url;
    private Boolean optional;
    private Boolean cancelled;
    private Boolean canRerun;

    private Builder() {}

    /** Name of the check. */
    public Builder name(String value) { this.name = value; return this; }
    /** Result of the check. Values: {@code pending}, {@code passed}, {@code failed}, {@code skipped}. */
    public Builder state(String value) { this.state = value; return this; }
    /** Page with the details. Absent if it has none. Optional. */
    public Builder url(String value) { this.url = value; return this; }
    /** True if it has failed but is allowed to, as by {@code allow_failure} at GitLab. {@code state} is then {@code skipped}. Absent otherwise. Optional. */
    public Builder optional(boolean value) { this.optional = value; return this; }
    /** True if it was cancelled before it had a result. {@code state} is then {@code skipped}. Absent otherwise. Optional. */
    public Builder cancelled(boolean value) { this.cancelled = value; return this; }
    /** True if it has failed or was cancelled, and the gateway can run it again. Absent otherwise. Optional. */
    public Builder canRerun(boolean value) { this.canRerun = value; return this; }

    public PullRequestCheck build() { return new PullRequestCheck(name, state, url, optional, cancelled, canRerun); }
  }
}
