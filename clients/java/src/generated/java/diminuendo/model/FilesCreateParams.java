// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code POST /api/v1/files}.
 * @param keep Keep the files visible to others, even if their first use is in a private session. Default: {@code false}. Optional.
 * @param draft Hide the files from others until a prompt uses them, for example one in a private session. If none does, they are deleted after
 * {@code unusedUploadTime}. Excludes {@code keep}.
 * <p>Default: {@code false}. Optional.
 */
public record FilesCreateParams(
    Boolean keep,
    Boolean draft) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Boolean keep;
    private Boolean draft;

    private Builder() {}

    /** Keep the files visible to others, even if their first use is in a private session. Default: {@code false}. Optional. */
    public Builder keep(boolean value) { this.keep = value; return this; }
    /**
     * Hide the files from others until a prompt uses them, for example one in a private session. If none does, they are deleted after
     * {@code unusedUploadTime}. Excludes {@code keep}.
     * <p>Default: {@code false}. Optional.
     */
    public Builder draft(boolean value) { this.draft = value; return this; }

    public FilesCreateParams build() { return new FilesCreateParams(keep, draft); }
  }
}
