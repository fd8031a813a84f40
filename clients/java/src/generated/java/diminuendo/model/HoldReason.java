// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Reason why a landing is held or waiting.
 * <ul>
 * <li>{@code other_tasks}: it waits for a session of {@code after}, or because three tasks of its job are working. It is held while such a session is deleted, is archived without having landed, or has a stopped landing.
 * <li>{@code task_failed}: the turn of its task has failed or changed nothing.
 * <li>{@code unread}: a task or a repair has new code, which neither the approved work nor the base explains, and which nobody has read. That is also the reason if its reviewer has failed, or has given no valid answer.
 * <li>{@code findings}: a review has findings that the agent cannot be asked to repair. {@code findings} of the landing lists them.
 * <li>{@code tests_changed}: new code cannot go to the reviewer, because it has removed or skipped tests, passes only without the approved tests, or has changed tests that cannot be run.
 * <li>{@code protected_files}: a task or a repair has changed hooks or CI files, or new code for the reviewer has changed files that select the tests.
 * <li>{@code repair_failed}: the agent's turn has failed, changed nothing, left conflicts, or undone the work.
 * <li>{@code changed}: code has changed for a comment, or somebody else has pushed or edited files. After the restore of a backup, it is also the reason if the base has a newer commit with the same subject.
 * <li>{@code base_fails}: the base fails without the work. The landing waits.
 * <li>{@code timed_out}: the tests of the base exceed their time limit without the work. The landing waits.
 * <li>{@code base_moves}: others have changed the base during three of its test runs. The landing waits, and tries again.
 * <li>{@code disk_full}: the gateway's disk is full. The landing waits, unless that happened during a repair.
 * <li>{@code setup_failed}: the set-up command has failed twice. The landing waits if a server is unreachable, or if the base has the same failure.
 * <li>{@code not_run}: the test command could not start, lacks a program, or was killed. The landing waits if the base has the same failure.
 * <li>{@code no_tests}: after a task or a repair, the test command succeeds without running a test, although it ran some before.
 * <li>{@code flaky}: a test that the work adds has failed, and then passed. Approving the same files accepts that.
 * <li>{@code limit}: the rounds, credits or minutes are used up.
 * <li>{@code checks}: checks are missing or cancelled for 10 minutes, or make no progress for 6 hours.
 * <li>{@code blocked}: something else prevents the next step, such as a permission or a rule of the server. It is also the reason if the server is unreachable for 6 hours, if a required review is missing for 7 days, or after the restore of a backup.
 * </ul>
 */
public final class HoldReason {
  public static final String OTHER_TASKS = "other_tasks";
  public static final String TASK_FAILED = "task_failed";
  public static final String UNREAD = "unread";
  public static final String TESTS_CHANGED = "tests_changed";
  public static final String PROTECTED_FILES = "protected_files";
  public static final String FINDINGS = "findings";
  public static final String REPAIR_FAILED = "repair_failed";
  public static final String CHANGED = "changed";
  public static final String BASE_FAILS = "base_fails";
  public static final String TIMED_OUT = "timed_out";
  public static final String BASE_MOVES = "base_moves";
  public static final String DISK_FULL = "disk_full";
  public static final String SETUP_FAILED = "setup_failed";
  public static final String NOT_RUN = "not_run";
  public static final String NO_TESTS = "no_tests";
  public static final String FLAKY = "flaky";
  public static final String LIMIT = "limit";
  public static final String CHECKS = "checks";
  public static final String BLOCKED = "blocked";

  private HoldReason() {}
}
