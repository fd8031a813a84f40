// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Kind of an exception: {@code network} for the machine's network, {@code agent_folder} for a folder that the agent's entry names in place of a home
 * folder, {@code exempt_agent} for another agent that runs without a sandbox,
 * {@code unknown_gateway} for a gateway of the cluster that has not reported its state. Later versions may add others.
 */
public final class SandboxExceptionKind {
  public static final String NETWORK = "network";
  public static final String AGENT_FOLDER = "agent_folder";
  public static final String EXEMPT_AGENT = "exempt_agent";
  public static final String UNKNOWN_GATEWAY = "unknown_gateway";

  private SandboxExceptionKind() {}
}
