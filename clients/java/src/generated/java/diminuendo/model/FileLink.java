// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A link by which anybody can download a file without a token.
 * @param url URL of the content. Treat it as a secret.
 * @param token Last segment of the URL, for clients that reach the gateway at another address.
 * @param expiresAt Time at which the link stops working.
 */
public record FileLink(
    String url,
    String token,
    Instant expiresAt) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "FileLink[url=" + "***" + ", token=" + "***" + ", expiresAt=" + expiresAt + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String url;
    private String token;
    private Instant expiresAt;

    private Builder() {}

    /** URL of the content. Treat it as a secret. */
    public Builder url(String value) { this.url = value; return this; }
    /** Last segment of the URL, for clients that reach the gateway at another address. */
    public Builder token(String value) { this.token = value; return this; }
    /** Time at which the link stops working. */
    public Builder expiresAt(Instant value) { this.expiresAt = value; return this; }

    public FileLink build() { return new FileLink(url, token, expiresAt); }
  }
}
