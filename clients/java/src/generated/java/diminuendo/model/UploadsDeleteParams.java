// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>DELETE /api/v1/uploads/{uploadId}</code>.
 * @param tusResumable Version of the tus protocol. Fails with {@code PRECONDITION_FAILED} unless it is {@code 1.0.0}. Optional.
 */
public record UploadsDeleteParams(
    String tusResumable) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String tusResumable;

    private Builder() {}

    /** Version of the tus protocol. Fails with {@code PRECONDITION_FAILED} unless it is {@code 1.0.0}. Optional. */
    public Builder tusResumable(String value) { this.tusResumable = value; return this; }

    public UploadsDeleteParams build() { return new UploadsDeleteParams(tusResumable); }
  }
}
