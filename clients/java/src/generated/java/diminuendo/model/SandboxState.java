// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * State of an agent's sandboxes: {@code active} if its sessions have one, {@code off} if the gateway uses none, {@code unavailable} if the gateway's machine
 * cannot start one, {@code exempt} if the agent's entry runs without one. Later versions may add others.
 */
public final class SandboxState {
  public static final String ACTIVE = "active";
  public static final String OFF = "off";
  public static final String UNAVAILABLE = "unavailable";
  public static final String EXEMPT = "exempt";

  private SandboxState() {}
}
