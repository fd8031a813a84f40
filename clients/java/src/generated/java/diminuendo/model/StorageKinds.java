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
    Long other) {}
