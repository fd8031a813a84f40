// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A link to a preview.
 * @param url Opens the preview in a browser, once. Its host serves only this port of this session, or only its files.
 * @param expiresAt Time until which the link can be opened.
 */
public record SessionPreview(
    String url,
    Instant expiresAt) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "SessionPreview[url=" + "***" + ", expiresAt=" + expiresAt + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String url;
    private Instant expiresAt;

    private Builder() {}

    /** Opens the preview in a browser, once. Its host serves only this port of this session, or only its files. */
    public Builder url(String value) { this.url = value; return this; }
    /** Time until which the link can be opened. */
    public Builder expiresAt(Instant value) { this.expiresAt = value; return this; }

    public SessionPreview build() { return new SessionPreview(url, expiresAt); }
  }
}
