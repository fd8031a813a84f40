// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Fields for the {@code PATCH} of the repository. Running agents use the accepted files from their next turn.
 * @param isTrusted Present if the request is about the repository's own branches. Optional.
 * @param acceptedVersions Present if the request is about a pull request. Optional.
 */
public record TrustRequestAcceptance(
    Boolean isTrusted,
    List<String> acceptedVersions) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Boolean isTrusted;
    private List<String> acceptedVersions;

    private Builder() {}

    /** Present if the request is about the repository's own branches. Optional. */
    public Builder isTrusted(boolean value) { this.isTrusted = value; return this; }
    /** Present if the request is about a pull request. Optional. */
    public Builder acceptedVersions(List<String> value) { this.acceptedVersions = value; return this; }

    public TrustRequestAcceptance build() { return new TrustRequestAcceptance(isTrusted, acceptedVersions); }
  }
}
