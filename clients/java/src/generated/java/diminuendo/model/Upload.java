// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * Result of an upload: the file and, if the request had several, the others in {@code items}.
 * @param id ID of an uploaded file, assigned by the gateway.
 * @param name File name, without folders and control characters.
 * @param mimeType Media type, for example {@code image/png}. Determined from the content, otherwise as declared by the client.
 * @param size Size in bytes.
 * @param hash SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits.
 * @param createdBy User who uploaded the file.
 * @param createdAt Time of the upload.
 * @param expiresAt Time at which the file is deleted or, if it is deleted already, removed permanently. Absent if it stays until somebody deletes it. Optional.
 * @param deletedAt Time at which the file was deleted. Present only in the list of deleted files. Optional.
 * @param items All files of the request, in order.
 */
public record Upload(
    String id,
    String name,
    String mimeType,
    long size,
    String hash,
    String createdBy,
    Instant createdAt,
    Instant expiresAt,
    Instant deletedAt,
    List<UploadedFile> items) {}
