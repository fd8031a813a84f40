// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Jobs that run again.
 * @param count Number of jobs.
 */
public record RetriedJobs(
    long count) {}
