// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Type of a version of a file. Absent if the gateway has not recorded it; the version is then a regular file, executable or not.
 * <ul>
 * <li>{@code file}: a regular file that is not executable.
 * <li>{@code executable}: a regular file that its owner may run.
 * <li>{@code link}: a symbolic link. The content of the version is its target, which is never followed.
 * </ul>
 */
public final class FileMode {
  public static final String FILE = "file";
  public static final String EXECUTABLE = "executable";
  public static final String LINK = "link";

  private FileMode() {}
}
