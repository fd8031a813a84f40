// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Runtime of an agent: {@code demo} for demonstrations, {@code acp} for programs that speak the Agent Client Protocol, {@code ensemble} for
 * language models, {@code podium} for agents on Podium. Later versions may add others.
 */
public final class AgentKind {
  public static final String DEMO = "demo";
  public static final String ACP = "acp";
  public static final String ENSEMBLE = "ensemble";
  public static final String PODIUM = "podium";

  private AgentKind() {}
}
