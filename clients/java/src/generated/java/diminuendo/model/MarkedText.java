// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A piece of a text. Joined, the pieces are plain text, which clients have to escape.
 * @param text Characters of the piece.
 * @param marked Whether the piece matches a word of the query.
 */
public record MarkedText(
    String text,
    boolean marked) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String text;
    private boolean marked;

    private Builder() {}

    /** Characters of the piece. */
    public Builder text(String value) { this.text = value; return this; }
    /** Whether the piece matches a word of the query. */
    public Builder marked(boolean value) { this.marked = value; return this; }

    public MarkedText build() { return new MarkedText(text, marked); }
  }
}
