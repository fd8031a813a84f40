// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>DELETE /api/v1/files/{fileId}</code>.
 * @param permanent Remove the file at once and free its quota, also if it is deleted already. It cannot be restored. Default: {@code false}. Optional.
 */
public record FilesDeleteParams(
    Boolean permanent) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Boolean permanent;

    private Builder() {}

    /** Remove the file at once and free its quota, also if it is deleted already. It cannot be restored. Default: {@code false}. Optional. */
    public Builder permanent(boolean value) { this.permanent = value; return this; }

    public FilesDeleteParams build() { return new FilesDeleteParams(permanent); }
  }
}
