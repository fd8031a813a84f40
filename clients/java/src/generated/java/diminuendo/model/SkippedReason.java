// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Reason why versions of files were not stored.
 * <ul>
 * <li>{@code files}: the workspace has more than {@code workspaceFiles} files, or more than twice as many folders.
 * <li>{@code bytes}: the turn changed more than {@code turnVersionBytes}.
 * <li>{@code unreadable}: the gateway has no permission to read the files, or they are sparse files with more than 1 GiB of holes.
 * <li>{@code storage}: the versions could not be written, for example because the disk is full.
 * <li>{@code stopped}: the turn was stopped or the gateway shut down before all files were checked.
 * </ul>
 */
public final class SkippedReason {
  public static final String FILES = "files";
  public static final String BYTES = "bytes";
  public static final String UNREADABLE = "unreadable";
  public static final String STORAGE = "storage";
  public static final String STOPPED = "stopped";

  private SkippedReason() {}
}
