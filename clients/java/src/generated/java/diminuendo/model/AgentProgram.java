// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * An agent program that is tested with the gateway.
 * <p>The gateway installs the program once, with the npm settings and the proxy of its own user. Afterwards the program starts offline. When a
 * release of the gateway tests a newer version, that one is installed in the background. A replaced version is removed a week after its
 * last start. While an installation fails in production, {@code npx} runs the entry as it is written.
 * <p>A program is instead installed once for each tenant if its entry names a version or sets {@code npm_config_registry} in {@code env}. That also holds
 * with a {@code SANDBOX_COMMAND}, where the entry's version applies until an operator chooses one.
 * <p>The adapters include the Claude Code and Codex that they are tested with. To run another one, set {@code CLAUDE_CODE_EXECUTABLE} or
 * {@code CODEX_PATH} to its path, either in the entry's {@code env} or before {@code diminuendo} starts the gateway.
 * <p>If agents can run the user's own {@code claude}, the gateway installs only the adapter, which takes 25 MiB in place of about 370. It installs
 * the complete package in these cases:
 * <ul>
 * <li>That {@code claude} is missing or older than 2.1.328, or the agent fails to start with it. The turn waits for the installation. If {@code claude} hangs, the turn fails, and the next one installs the package.
 * <li>The agent runs in a sandbox.
 * <li>An operator chooses a version of the adapter other than the tested one.
 * <li>{@code CLAUDE_CODE_EXECUTABLE} is set to an empty value.
 * </ul>
 * <p>From then on, all agents run the complete package. To return to your own {@code claude}, delete {@code programs/claude-code} in the data folder.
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
