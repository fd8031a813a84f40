// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/sessions/{sessionId}/export</code>.
 * @param format File format: {@code jsonl} for the event log, {@code markdown} for the conversation. Default: {@code "jsonl"}. Optional.
 */
public record SessionsExportParams(
    String format) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String format;

    private Builder() {}

    /** File format: {@code jsonl} for the event log, {@code markdown} for the conversation. Default: {@code "jsonl"}. Optional. */
    public Builder format(String value) { this.format = value; return this; }

    public SessionsExportParams build() { return new SessionsExportParams(format); }
  }
}
