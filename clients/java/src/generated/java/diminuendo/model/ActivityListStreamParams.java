// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code GET /api/v1/activity}.
 * @param waiting If true, the page contains only sessions that wait for an answer. Ignored for streams. Default: {@code false}. Optional.
 * @param recent Number of most recently updated sessions that a stream reports at first, in addition to those at work. Ignored for pages. Default: {@code 50}. Optional.
 */
public record ActivityListStreamParams(
    Boolean waiting,
    Long recent) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Boolean waiting;
    private Long recent;

    private Builder() {}

    /** If true, the page contains only sessions that wait for an answer. Ignored for streams. Default: {@code false}. Optional. */
    public Builder waiting(boolean value) { this.waiting = value; return this; }
    /** Number of most recently updated sessions that a stream reports at first, in addition to those at work. Ignored for pages. Default: {@code 50}. Optional. */
    public Builder recent(long value) { this.recent = value; return this; }

    public ActivityListStreamParams build() { return new ActivityListStreamParams(waiting, recent); }
  }
}
