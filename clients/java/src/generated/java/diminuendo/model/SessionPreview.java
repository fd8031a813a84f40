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
    Instant expiresAt) {}
