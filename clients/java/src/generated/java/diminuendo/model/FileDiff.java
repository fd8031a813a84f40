// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The difference of one file. Lines that are not UTF-8 are read as Latin-1.
 * @param hunks Empty if the file is binary or too large.
 * @param binary Whether git treats the file as binary.
 * @param tooLarge True if a version exceeds {@code fileBytes} or {@code diffLines}. Absent otherwise. Optional.
 * @param oldContent Earlier text. Absent if the file did not exist, is binary or is too large. Optional.
 * @param newContent New text. Absent if the file was deleted, is binary or is too large. Optional.
 */
public record FileDiff(
    List<DiffHunk> hunks,
    boolean binary,
    Boolean tooLarge,
    String oldContent,
    String newContent) {}
