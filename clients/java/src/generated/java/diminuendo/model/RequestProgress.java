// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * State of a slow request whose work has not ended.
 * @param step Current step as a short text for people, such as {@code Running the hook pre-push}.
 * @param output Last lines that the programs of this step have printed, without secrets.
 * @param elapsedMs Time since the work began, in milliseconds.
 */
public record RequestProgress(
    String step,
    List<String> output,
    long elapsedMs) {}
