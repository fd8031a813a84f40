// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Audience of a room. */
public final class RoomVisibility {
  public static final String PUBLIC = "public";
  public static final String PRIVATE = "private";

  private RoomVisibility() {}
}
