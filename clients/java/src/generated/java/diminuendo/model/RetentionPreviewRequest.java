// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for previewing a retention policy.
 * @param policy Policy to preview. By default the saved one. Optional.
 */
public record RetentionPreviewRequest(
    RetentionPolicy policy) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private RetentionPolicy policy;

    private Builder() {}

    /** Policy to preview. By default the saved one. Optional. */
    public Builder policy(RetentionPolicy value) { this.policy = value; return this; }

    public RetentionPreviewRequest build() { return new RetentionPreviewRequest(policy); }
  }
}
