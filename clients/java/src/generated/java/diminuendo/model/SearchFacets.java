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
    List<FacetCount> month) {}
