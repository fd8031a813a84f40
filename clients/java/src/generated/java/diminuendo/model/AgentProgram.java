// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * An agent program that is tested with the gateway.
 * @param id Identifies the program, for example {@code claude-code}.
 * @param name Display name.
 * @param version Tested version of the package that the gateway installs if the machine has no command for the Agent Client Protocol.
 * @param credentials Names of the keys that the program can use, the usual one first. One of them is enough.
 * @param installed True if the program, or the one for which it is an adapter, is in the {@code PATH} of the gateway.
 * @param usesOwnCommand True if the program itself is in the {@code PATH} of the gateway. Agents then run that one, and the gateway installs nothing. Optional.
 * @param installedVersion Version that agents start from the gateway's own installation. Absent if it has none. Optional.
 * @param installation The last installation that a running gateway has begun. Optional.
 */
public record AgentProgram(
    String id,
    String name,
    String version,
    List<String> credentials,
    boolean installed,
    Boolean usesOwnCommand,
    String installedVersion,
    ProgramInstallation installation) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String version;
    private List<String> credentials;
    private boolean installed;
    private Boolean usesOwnCommand;
    private String installedVersion;
    private ProgramInstallation installation;

    private Builder() {}

    /** Identifies the program, for example {@code claude-code}. */
    public Builder id(String value) { this.id = value; return this; }
    /** Display name. */
    public Builder name(String value) { this.name = value; return this; }
    /** Tested version of the package that the gateway installs if the machine has no command for the Agent Client Protocol. */
    public Builder version(String value) { this.version = value; return this; }
    /** Names of the keys that the program can use, the usual one first. One of them is enough. */
    public Builder credentials(List<String> value) { this.credentials = value; return this; }
    /** True if the program, or the one for which it is an adapter, is in the {@code PATH} of the gateway. */
    public Builder installed(boolean value) { this.installed = value; return this; }
    /** True if the program itself is in the {@code PATH} of the gateway. Agents then run that one, and the gateway installs nothing. Optional. */
    public Builder usesOwnCommand(boolean value) { this.usesOwnCommand = value; return this; }
    /** Version that agents start from the gateway's own installation. Absent if it has none. Optional. */
    public Builder installedVersion(String value) { this.installedVersion = value; return this; }
    /** The last installation that a running gateway has begun. Optional. */
    public Builder installation(ProgramInstallation value) { this.installation = value; return this; }

    public AgentProgram build() { return new AgentProgram(id, name, version, credentials, installed, usesOwnCommand, installedVersion, installation); }
  }
}
