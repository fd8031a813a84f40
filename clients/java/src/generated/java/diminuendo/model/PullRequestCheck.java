// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A check of the newest commit of a pull request, such as a job of CI.
 * @param name Name of the check.
 * @param state Result of the check. Values: {@code pending}, {@code passed}, {@code failed}, {@code skipped}.
 * @param url Page with the details. Absent if it has none. Optional.
 * @param optional True if it has failed but is allowed to, as by {@code allow_failure} at GitLab. {@code state} is then {@code skipped}. Absent otherwise. Optional.
 * @param cancelled True if it was cancelled before it had a result. {@code state} is then {@code skipped}. Absent otherwise. Optional.
 * @param canRerun True if it has failed or was cancelled, and the gateway can run it again. Absent otherwise. Optional.
 */
public record PullRequestCheck(
    String name,
    String state,
    String url,
    Boolean optional,
    Boolean cancelled,
    Boolean canRerun) {}
