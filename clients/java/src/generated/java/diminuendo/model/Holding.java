// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Something that acts in a member's name.
 * @param kind Kind of thing that acts in a member's name. See {@link HoldingKind}.
 * @param id Identifies it among those of its kind.
 * @param name Name for people. Absent if it has none besides its ID. Optional.
 * @param sessionId Session that it belongs to, if there is one. Optional.
 * @param outcome Effect of the removal of the member. Something that is {@code transferred} stays switched off until somebody switches it on. A landing that
 * is {@code stopped} does not end: it is held until somebody else approves it.
 * <p>Values: {@code stopped}, {@code deleted}, {@code transferred}, {@code kept}.
 */
public record Holding(
    String kind,
    String id,
    String name,
    String sessionId,
    String outcome) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String kind;
    private String id;
    private String name;
    private String sessionId;
    private String outcome;

    private Builder() {}

    /** Kind of thing that acts in a member's name. See {@link HoldingKind}. */
    public Builder kind(String value) { this.kind = value; return this; }
    /** Identifies it among those of its kind. */
    public Builder id(String value) { this.id = value; return this; }
    /** Name for people. Absent if it has none besides its ID. Optional. */
    public Builder name(String value) { this.name = value; return this; }
    /** Session that it belongs to, if there is one. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /**
     * Effect of the removal of the member. Something that is {@code transferred} stays switched off until somebody switches it on. A landing that
     * is {@code stopped} does not end: it is held until somebody else approves it.
     * <p>Values: {@code stopped}, {@code deleted}, {@code transferred}, {@code kept}.
     */
    public Builder outcome(String value) { this.outcome = value; return this; }

    public Holding build() { return new Holding(kind, id, name, sessionId, outcome); }
  }
}
