// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * A resumable upload.
 * @param id ID of the upload, and of the file that it becomes.
 * @param name Name of the file.
 * @param size Size of the file in bytes.
 * @param offset Number of bytes that the gateway has. Equals {@code size} only when the file exists.
 * @param fingerprint The {@code fingerprint} of {@code Upload-Metadata}, by which a client recognizes its upload after a restart. Optional.
 * @param createdBy User who began the upload.
 * @param createdAt Time at which the upload began.
 * @param expiresAt Time at which the upload is discarded unless more data arrives. A finished file stays.
 */
public record ResumableUpload(
    String id,
    String name,
    long size,
    long offset,
    String fingerprint,
    String createdBy,
    Instant createdAt,
    Instant expiresAt) {}
