// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Work of a gateway in a cluster: a {@code front} serves clients, a {@code worker} runs sessions, {@code all} does both. Later versions may add others. */
public final class GatewayRole {
  public static final String ALL = "all";
  public static final String FRONT = "front";
  public static final String WORKER = "worker";

  private GatewayRole() {}
}
