// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** State of a running gateway. */
public final class GatewayState {
  public static final String SERVING = "serving";
  public static final String DRAINING = "draining";
  public static final String SILENT = "silent";

  private GatewayState() {}
}
