// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The token by which a directory calls the SCIM endpoints, which RFC 7644 defines. Every request below {@code scimUrl} needs it, and it is valid
 * nowhere else. Any other token gets the status 401 there, or 429 beyond {@code authenticationAttempts}.
 * @param scimUrl Base URL of the SCIM 2.0 endpoints.
 * @param token Bearer token. It is returned only once.
 */
public record ScimToken(
    String scimUrl,
    String token) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "ScimToken[scimUrl=" + scimUrl + ", token=" + "***" + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String scimUrl;
    private String token;

    private Builder() {}

    /** Base URL of the SCIM 2.0 endpoints. */
    public Builder scimUrl(String value) { this.scimUrl = value; return this; }
    /** Bearer token. It is returned only once. */
    public Builder token(String value) { this.token = value; return this; }

    public ScimToken build() { return new ScimToken(scimUrl, token); }
  }
}
