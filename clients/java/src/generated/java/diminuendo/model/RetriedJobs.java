// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Jobs that run again.
 * @param count Number of jobs.
 */
public record RetriedJobs(
    long count) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long count;

    private Builder() {}

    /** Number of jobs. */
    public Builder count(long value) { this.count = value; return this; }

    public RetriedJobs build() { return new RetriedJobs(count); }
  }
}
