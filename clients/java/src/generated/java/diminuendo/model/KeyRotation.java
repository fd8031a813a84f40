// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Result of a rotation of the encryption key.
 * @param keyId ID of the current key.
 * @param reencrypted Number of secrets that were encrypted with the current key, instead of an earlier one.
 * @param unreadable Number of secrets that keep an earlier key, because it is missing.
 * @param examples Up to 100 of the unreadable secrets.
 */
public record KeyRotation(
    String keyId,
    long reencrypted,
    long unreadable,
    List<UnreadableSecret> examples) {}
