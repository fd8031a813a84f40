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
    Instant expiresAt) {}
