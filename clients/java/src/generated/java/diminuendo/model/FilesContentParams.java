// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>GET /api/v1/files/{fileId}/content</code>.
 * @param range Part to return, for example {@code bytes=0-99} or {@code bytes=-500} (RFC 9110, section 14). Several ranges return the whole file. Fails with
 * {@code RANGE_NOT_SATISFIABLE} if the range begins after the end of the file. Optional.
 * @param ifRange Ignore {@code Range} unless the file has this {@code ETag}. Optional.
 */
public record FilesContentParams(
    String range,
    String ifRange) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String range;
    private String ifRange;

    private Builder() {}

    /**
     * Part to return, for example {@code bytes=0-99} or {@code bytes=-500} (RFC 9110, section 14). Several ranges return the whole file. Fails with
     * {@code RANGE_NOT_SATISFIABLE} if the range begins after the end of the file. Optional.
     */
    public Builder range(String value) { this.range = value; return this; }
    /** Ignore {@code Range} unless the file has this {@code ETag}. Optional. */
    public Builder ifRange(String value) { this.ifRange = value; return this; }

    public FilesContentParams build() { return new FilesContentParams(range, ifRange); }
  }
}
