// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * Location of a session's workspace.
 * @param path Absolute path of the workspace, for an editor on the gateway's machine. Null unless that is the caller's own, as it is for a single
 * gateway in development mode, and while the workspace does not exist.
 */
public record SessionFolder(
    @JsonInclude String path) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;

    private Builder() {}

    /**
     * Absolute path of the workspace, for an editor on the gateway's machine. Null unless that is the caller's own, as it is for a single
     * gateway in development mode, and while the workspace does not exist.
     */
    public Builder path(String value) { this.path = value; return this; }

    public SessionFolder build() { return new SessionFolder(path); }
  }
}
