// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Reason why a test run has neither passed nor failed.
 * <ul>
 * <li>{@code disk_full}: the gateway's disk was full.
 * <li>{@code setup_failed}: the set-up command has failed.
 * <li>{@code not_run}: the test command could not start, lacks a program, or was killed.
 * </ul>
 */
public final class TestRunCause {
  public static final String DISK_FULL = "disk_full";
  public static final String SETUP_FAILED = "setup_failed";
  public static final String NOT_RUN = "not_run";

  private TestRunCause() {}
}
