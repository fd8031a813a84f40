// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for an export.
 * @param what Extent of an export. See {@link ExportExtent}.
 * @param sessionId The session to export. Required if {@code what} is {@code session}, and not allowed otherwise. Optional.
 */
public record NewExport(
    String what,
    String sessionId) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String what;
    private String sessionId;

    private Builder() {}

    /** Extent of an export. See {@link ExportExtent}. */
    public Builder what(String value) { this.what = value; return this; }
    /** The session to export. Required if {@code what} is {@code session}, and not allowed otherwise. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }

    public NewExport build() { return new NewExport(Objects.requireNonNull(what, "what is required"), sessionId); }
  }
}
