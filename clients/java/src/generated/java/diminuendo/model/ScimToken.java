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
    String token) {}
