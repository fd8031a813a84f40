// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A link that pairs one browser.
 * @param link Secret URL of a page. Opening it changes nothing; its button pairs the browser and invalidates the link.
 * @param expiresAt End of the link's validity, after {@code pairingTime}. A restart of the gateway also ends it.
 */
public record PairingLink(
    String link,
    Instant expiresAt) {}
