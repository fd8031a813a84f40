// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * A test file that an attempt has changed.
 * @param path Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
 * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
 * @param change Kind of change. {@code extended} only adds to the file; {@code modified} also changes or removes existing lines. Values: {@code created}, {@code extended}, {@code modified}, {@code deleted}, {@code renamed}.
 * @param removedTests Names of the tests that the attempt has removed.
 * @param skippedTests Names of the tests that the attempt has marked as skipped.
 */
public record TestChange(
    String path,
    String change,
    List<String> removedTests,
    List<String> skippedTests) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String path;
    private String change;
    private List<String> removedTests;
    private List<String> skippedTests;

    private Builder() {}

    /**
     * Path relative to the session's workspace, with {@code /} as separator. Requests fail with {@code PATH_OUTSIDE_WORKSPACE} if the
     * path is absolute, contains a {@code ..} segment or NUL, or leads out of the workspace through a symlink.
     */
    public Builder path(String value) { this.path = value; return this; }
    /** Kind of change. {@code extended} only adds to the file; {@code modified} also changes or removes existing lines. Values: {@code created}, {@code extended}, {@code modified}, {@code deleted}, {@code renamed}. */
    public Builder change(String value) { this.change = value; return this; }
    /** Names of the tests that the attempt has removed. */
    public Builder removedTests(List<String> value) { this.removedTests = value; return this; }
    /** Names of the tests that the attempt has marked as skipped. */
    public Builder skippedTests(List<String> value) { this.skippedTests = value; return this; }

    public TestChange build() { return new TestChange(path, change, removedTests, skippedTests); }
  }
}
