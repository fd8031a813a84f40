// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Progress of a purge.
 * @param step Name of the step that is running, for example {@code sessions}. New versions of the gateway add steps.
 * @param error Reason for which the last attempt of the step failed. The gateway repeats it. Absent if it did not fail. Optional.
 */
public record PurgeProgress(
    String step,
    String error) {}
