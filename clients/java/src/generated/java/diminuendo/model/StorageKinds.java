// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Bytes on the disks, by kind. A file with several hard links is divided among them. Data in PostgreSQL is not counted, and of a bucket
 * only the files of sessions, as {@code history}.
 * @param workspaces Working files of sessions, with their dependencies and repositories.
 * @param history Conversations, checkpoints, file versions and the home folders of agents.
 * @param mirrors Mirrors of repositories. Only for a whole tenant. Optional.
 * @param caches Caches of package managers. Only for a whole tenant. Optional.
 * @param other Uploaded files, skills, rooms, the search index and other data. Only for a whole tenant. Optional.
 */
public record StorageKinds(
    long workspaces,
    long history,
    Long mirrors,
    Long caches,
    Long other) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long workspaces;
    private long history;
    private Long mirrors;
    private Long caches;
    private Long other;

    private Builder() {}

    /** Working files of sessions, with their dependencies and repositories. */
    public Builder workspaces(long value) { this.workspaces = value; return this; }
    /** Conversations, checkpoints, file versions and the home folders of agents. */
    public Builder history(long value) { this.history = value; return this; }
    /** Mirrors of repositories. Only for a whole tenant. Optional. */
    public Builder mirrors(long value) { this.mirrors = value; return this; }
    /** Caches of package managers. Only for a whole tenant. Optional. */
    public Builder caches(long value) { this.caches = value; return this; }
    /** Uploaded files, skills, rooms, the search index and other data. Only for a whole tenant. Optional. */
    public Builder other(long value) { this.other = value; return this; }

    public StorageKinds build() { return new StorageKinds(workspaces, history, mirrors, caches, other); }
  }
}
