// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The conditions on which a server merges a pull request.
 * @param methods Methods that the repository permits, with the default first.
 * @param usesQueue True if merging adds it to a merge queue or merge train. Absent otherwise. Optional.
 * @param blocker Absent if the server allows the merge, as far as its API shows. See {@link MergeBlocker}. Optional.
 * @param message Explanation of {@code blocker} for people. Optional.
 * @param needsResolvedThreads True if {@code blocker} is {@code review} because threads have to be resolved. Absent otherwise. Optional.
 * @param requestedReviewers Accounts and teams whose review is requested and still missing. Absent if there are none. Optional.
 * @param autoMerge {@code enabled} if the server merges by itself once its rules are met, and {@code available} if it offers that. Absent otherwise. Optional.
 * @param removedFromQueue Explanation for people, if the server has removed this commit from its merge queue without merging it. Absent otherwise. Optional.
 */
public record MergeStatus(
    List<String> methods,
    Boolean usesQueue,
    String blocker,
    String message,
    Boolean needsResolvedThreads,
    List<String> requestedReviewers,
    String autoMerge,
    String removedFromQueue) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<String> methods;
    private Boolean usesQueue;
    private String blocker;
    private String message;
    private Boolean needsResolvedThreads;
    private List<String> requestedReviewers;
    private String autoMerge;
    private String removedFromQueue;

    private Builder() {}

    /** Methods that the repository permits, with the default first. */
    public Builder methods(List<String> value) { this.methods = value; return this; }
    /** True if merging adds it to a merge queue or merge train. Absent otherwise. Optional. */
    public Builder usesQueue(boolean value) { this.usesQueue = value; return this; }
    /** Absent if the server allows the merge, as far as its API shows. See {@link MergeBlocker}. Optional. */
    public Builder blocker(String value) { this.blocker = value; return this; }
    /** Explanation of {@code blocker} for people. Optional. */
    public Builder message(String value) { this.message = value; return this; }
    /** True if {@code blocker} is {@code review} because threads have to be resolved. Absent otherwise. Optional. */
    public Builder needsResolvedThreads(boolean value) { this.needsResolvedThreads = value; return this; }
    /** Accounts and teams whose review is requested and still missing. Absent if there are none. Optional. */
    public Builder requestedReviewers(List<String> value) { this.requestedReviewers = value; return this; }
    /** {@code enabled} if the server merges by itself once its rules are met, and {@code available} if it offers that. Absent otherwise. Optional. */
    public Builder autoMerge(String value) { this.autoMerge = value; return this; }
    /** Explanation for people, if the server has removed this commit from its merge queue without merging it. Absent otherwise. Optional. */
    public Builder removedFromQueue(String value) { this.removedFromQueue = value; return this; }

    public MergeStatus build() { return new MergeStatus(methods, usesQueue, blocker, message, needsResolvedThreads, requestedReviewers, autoMerge, removedFromQueue); }
  }
}
