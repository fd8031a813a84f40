// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/** Kind of thing that acts in a member's name. */
public final class HoldingKind {
  public static final String TURN = "turn";
  public static final String TERMINAL = "terminal";
  public static final String AUTOMATION = "automation";
  public static final String WEBHOOK = "webhook";
  public static final String API_KEY = "apiKey";
  public static final String INVITATION = "invitation";
  public static final String CREDENTIAL = "credential";
  public static final String AGENT_SIGN_IN = "agentSignIn";
  public static final String MCP_CONNECTION = "mcpConnection";
  public static final String APPLICATION = "application";
  public static final String INTEGRATION = "integration";
  public static final String STRANGERS = "strangers";
  public static final String ROOM_AGENTS = "roomAgents";
  public static final String LANDING = "landing";
  public static final String AUTO_MERGE = "autoMerge";
  public static final String MCP_SERVER = "mcpServer";
  public static final String HOST_GRANT = "hostGrant";
  public static final String PRIVATE_SESSION = "privateSession";
  public static final String PRIVATE_ROOM = "privateRoom";

  private HoldingKind() {}
}
