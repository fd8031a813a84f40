// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for an import.
 * <p>Logs of Claude Code and Codex, and tar archives of them, may be compressed with gzip or Zstandard. The logs of the gateway's own sessions
 * are skipped, and a fork in a log becomes another session. A session includes what precedes a compaction. It lacks tokens and costs,
 * rewound turns, context that the program added, encrypted reasoning, long output that is stored beside the log, and lines that are damaged
 * or above 64 MiB.
 * <p>A log without a title is named after its first request, or after the heading of the plan that it implements. {@code metadata.importedFrom} has
 * the product, the original ID, the folder and the branch. The session's {@code instructions} name the changed files, and contain the summary of
 * the last compaction and the first request of a long session. It can use the caller's personal keys and sign-ins, unless an API key has
 * imported it.
 * <p>The session gets the registered repository that contains the agent's folder, which may be one of its worktrees. Otherwise it gets the one
 * at the remote that a log of Codex names, or else the only one with the name of that folder. The next turn clones the log's branch if that
 * existed at the import, else the branch of its worktree, else the default branch.
 * @param fileId An uploaded file: an archive of a gateway, the export of ChatGPT or Claude as ZIP or JSON, or a log of Claude Code or Codex, or a ZIP
 * or tar archive of such logs. If the caller has uploaded it and no prompt has used it, only they can read it from now on, also after a
 * dry run.
 * @param dryRun Whether to check everything and change nothing. Default: {@code false}. Optional.
 * @param copyExisting Whether a session that the tenant has already is imported again, with a new ID. By default it is skipped. Default: {@code false}. Optional.
 * @param agentType Agent that continues conversations of other products. By default one that runs the program which has written a log, else that of
 * sessions which are created without one. Optional.
 * @param visibility Audience of the imported sessions. By default {@code private} for conversations of ChatGPT and Claude and for logs of Claude Code and
 * Codex, and otherwise the setting of the tenant. Sessions that are private in an archive stay private. See {@link SessionVisibility}. Optional.
 */
public record NewImport(
    String fileId,
    Boolean dryRun,
    Boolean copyExisting,
    String agentType,
    String visibility) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String fileId;
    private Boolean dryRun;
    private Boolean copyExisting;
    private String agentType;
    private String visibility;

    private Builder() {}

    /**
     * An uploaded file: an archive of a gateway, the export of ChatGPT or Claude as ZIP or JSON, or a log of Claude Code or Codex, or a ZIP
     * or tar archive of such logs. If the caller has uploaded it and no prompt has used it, only they can read it from now on, also after a
     * dry run.
     */
    public Builder fileId(String value) { this.fileId = value; return this; }
    /** Whether to check everything and change nothing. Default: {@code false}. Optional. */
    public Builder dryRun(boolean value) { this.dryRun = value; return this; }
    /** Whether a session that the tenant has already is imported again, with a new ID. By default it is skipped. Default: {@code false}. Optional. */
    public Builder copyExisting(boolean value) { this.copyExisting = value; return this; }
    /**
     * Agent that continues conversations of other products. By default one that runs the program which has written a log, else that of
     * sessions which are created without one. Optional.
     */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /**
     * Audience of the imported sessions. By default {@code private} for conversations of ChatGPT and Claude and for logs of Claude Code and
     * Codex, and otherwise the setting of the tenant. Sessions that are private in an archive stay private. See {@link SessionVisibility}. Optional.
     */
    public Builder visibility(String value) { this.visibility = value; return this; }

    public NewImport build() { return new NewImport(Objects.requireNonNull(fileId, "fileId is required"), dryRun, copyExisting, agentType, visibility); }
  }
}
