// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of {@code POST /api/v1/mcp}.
 * @param protocolVersion Version of MCP that the client speaks. Optional.
 * @param mcpMethod The {@code method} of the body, which clients repeat since version 2026-07-28. Optional.
 * @param mcpName Name of the tool in the body, which clients repeat since version 2026-07-28. Optional.
 */
public record McpSendParams(
    String protocolVersion,
    String mcpMethod,
    String mcpName) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String protocolVersion;
    private String mcpMethod;
    private String mcpName;

    private Builder() {}

    /** Version of MCP that the client speaks. Optional. */
    public Builder protocolVersion(String value) { this.protocolVersion = value; return this; }
    /** The {@code method} of the body, which clients repeat since version 2026-07-28. Optional. */
    public Builder mcpMethod(String value) { this.mcpMethod = value; return this; }
    /** Name of the tool in the body, which clients repeat since version 2026-07-28. Optional. */
    public Builder mcpName(String value) { this.mcpName = value; return this; }

    public McpSendParams build() { return new McpSendParams(protocolVersion, mcpMethod, mcpName); }
  }
}
