// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.OrNull;
import java.util.List;

/**
 * A shell or command that runs on a terminal in the workspace of a session.
 * @param id ID of a process that the gateway runs for a session.
 * @param command The command line. Absent for an interactive shell. Optional.
 * @param isAgent True for the terminal interface of the session's agent. Only the session's creator can use it. Optional.
 * @param createdBy User who started it, or in whose turn the agent did.
 * @param createdAt Time of its start.
 * @param exitCode Absent while it runs. 128 and the number of the signal if one ended it; null if its terminal or sandbox was killed. Optional.
 * @param notices Reports of the sandbox about the network while it ran, oldest first: at most five rejected hosts, and one notice for all further
 * ones. The processes of a session share their network, so another one may be the cause. Optional.
 */
public record SessionProcess(
    String id,
    String command,
    Boolean isAgent,
    String createdBy,
    long createdAt,
    OrNull<Long> exitCode,
    List<ProcessNotice> notices) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String command;
    private Boolean isAgent;
    private String createdBy;
    private long createdAt;
    private OrNull<Long> exitCode;
    private List<ProcessNotice> notices;

    private Builder() {}

    /** ID of a process that the gateway runs for a session. */
    public Builder id(String value) { this.id = value; return this; }
    /** The command line. Absent for an interactive shell. Optional. */
    public Builder command(String value) { this.command = value; return this; }
    /** True for the terminal interface of the session's agent. Only the session's creator can use it. Optional. */
    public Builder isAgent(boolean value) { this.isAgent = value; return this; }
    /** User who started it, or in whose turn the agent did. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** Time of its start. */
    public Builder createdAt(long value) { this.createdAt = value; return this; }
    /** Absent while it runs. 128 and the number of the signal if one ended it; null if its terminal or sandbox was killed. Optional. */
    public Builder exitCode(long value) { this.exitCode = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code exitCode}. */
    public Builder exitCodeAsNull() { this.exitCode = new OrNull<>(null); return this; }
    /**
     * Reports of the sandbox about the network while it ran, oldest first: at most five rejected hosts, and one notice for all further
     * ones. The processes of a session share their network, so another one may be the cause. Optional.
     */
    public Builder notices(List<ProcessNotice> value) { this.notices = value; return this; }

    public SessionProcess build() { return new SessionProcess(id, command, isAgent, createdBy, createdAt, exitCode, notices); }
  }
}
