// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Day of the week. */
public final class Weekday {
  public static final String MON = "MON";
  public static final String TUE = "TUE";
  public static final String WED = "WED";
  public static final String THU = "THU";
  public static final String FRI = "FRI";
  public static final String SAT = "SAT";
  public static final String SUN = "SUN";

  private Weekday() {}
}
