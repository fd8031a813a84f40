// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The disk space of a tenant, or of the sessions of one member.
 * @param scope {@code tenant} for a caller with {@code session:manage}. Others get only the sessions that they have created. Values: {@code tenant}, {@code own}.
 * @param measuring Whether sizes are still being measured, and may be missing or old. Repeat the request until it is false.
 * @param totalBytes Sum of {@code bytes}.
 * @param bytes Bytes on the disks, by kind. A file with several hard links is divided among them. Data in PostgreSQL is not counted, and of a bucket
 * only the files of sessions, as {@code history}.
 * @param sessions The sessions that take the most space, largest first.
 */
public record StorageUsage(
    String scope,
    boolean measuring,
    long totalBytes,
    StorageKinds bytes,
    List<SessionSize> sessions) {}
