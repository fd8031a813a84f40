// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The result of a run at GitHub.
 * @param status Status of the result of a run at GitHub.
 * <ul>
 * <li>{@code pending}: the gateway posts it as soon as it can.
 * <li>{@code posted}: GitHub has it.
 * <li>{@code skipped}: there was nothing to post, or no place for it.
 * <li>{@code failed}: GitHub has rejected it, or could not be reached for a day.
 * </ul> See {@link GithubPostStatus}.
 * @param url Page of the comment, review or pull request; for labels alone that of the issue. Absent until GitHub has it. Optional.
 * @param labels Labels that were added. Absent if there are none. Optional.
 * @param message Reason why it waits, was skipped or has failed, or why labels that the agent named were left out. Optional.
 */
public record GithubPost(
    String status,
    String url,
    List<String> labels,
    String message) {}
