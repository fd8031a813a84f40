// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * An invalid field of a message or request.
 * @param path JSON Pointer (RFC 6901) to the field. Empty for the message as a whole.
 * @param message The rule that the field violates.
 */
public record ErrorDetail(
    String path,
    String message) {}
