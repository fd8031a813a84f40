// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Files that a rewind affects in one way.
 * @param count Number of the files.
 * @param paths Their paths in alphabetical order, at most {@code rewindPreviewPaths}.
 */
public record AffectedFiles(
    long count,
    List<String> paths) {}
