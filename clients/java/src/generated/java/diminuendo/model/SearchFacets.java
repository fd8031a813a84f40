// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Numbers of the results by the values of their fields. Each list has the 20 most frequent values, the most frequent first.
 * @param type Kinds of the results.
 * @param agentType Agents of the sessions and automations.
 * @param projectId Projects of the sessions and automations.
 * @param userId Users who wrote, created or caused the results.
 * @param month Months in UTC, for example {@code 2026-01}.
 */
public record SearchFacets(
    List<FacetCount> type,
    List<FacetCount> agentType,
    List<FacetCount> projectId,
    List<FacetCount> userId,
    List<FacetCount> month) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<FacetCount> type;
    private List<FacetCount> agentType;
    private List<FacetCount> projectId;
    private List<FacetCount> userId;
    private List<FacetCount> month;

    private Builder() {}

    /** Kinds of the results. */
    public Builder type(List<FacetCount> value) { this.type = value; return this; }
    /** Agents of the sessions and automations. */
    public Builder agentType(List<FacetCount> value) { this.agentType = value; return this; }
    /** Projects of the sessions and automations. */
    public Builder projectId(List<FacetCount> value) { this.projectId = value; return this; }
    /** Users who wrote, created or caused the results. */
    public Builder userId(List<FacetCount> value) { this.userId = value; return this; }
    /** Months in UTC, for example {@code 2026-01}. */
    public Builder month(List<FacetCount> value) { this.month = value; return this; }

    public SearchFacets build() { return new SearchFacets(type, agentType, projectId, userId, month); }
  }
}
