// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A commit of a session.
 * @param commit Full hash of a commit or tree.
 * @param subject First line of its message.
 */
public record CommitSummary(
    String commit,
    String subject) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String commit;
    private String subject;

    private Builder() {}

    /** Full hash of a commit or tree. */
    public Builder commit(String value) { this.commit = value; return this; }
    /** First line of its message. */
    public Builder subject(String value) { this.subject = value; return this; }

    public CommitSummary build() { return new CommitSummary(commit, subject); }
  }
}
