// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A piece of a text. Joined, the pieces are plain text, which clients have to escape.
 * @param text Characters of the piece.
 * @param marked Whether the piece matches a word of the query.
 */
public record MarkedText(
    String text,
    boolean marked) {}
