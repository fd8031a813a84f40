// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;
import java.util.Objects;

/**
 * Request body for estimating a comparison.
 * @param sessionId Session that the attempts would be forked from. Optional.
 * @param repositoryId Repository of a new task. With {@code sessionId}, any other than that of the session fails with {@code NOT_FOUND}. Optional.
 * @param projectId Project of a new task. Optional.
 * @param attempts Attempts to start. An agent may occur several times.
 */
public record ComparisonEstimateRequest(
    String sessionId,
    String repositoryId,
    String projectId,
    List<NewAttempt> attempts) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String sessionId;
    private String repositoryId;
    private String projectId;
    private List<NewAttempt> attempts;

    private Builder() {}

    /** Session that the attempts would be forked from. Optional. */
    public Builder sessionId(String value) { this.sessionId = value; return this; }
    /** Repository of a new task. With {@code sessionId}, any other than that of the session fails with {@code NOT_FOUND}. Optional. */
    public Builder repositoryId(String value) { this.repositoryId = value; return this; }
    /** Project of a new task. Optional. */
    public Builder projectId(String value) { this.projectId = value; return this; }
    /** Attempts to start. An agent may occur several times. */
    public Builder attempts(List<NewAttempt> value) { this.attempts = value; return this; }

    public ComparisonEstimateRequest build() { return new ComparisonEstimateRequest(sessionId, repositoryId, projectId, Objects.requireNonNull(attempts, "attempts is required")); }
  }
}
