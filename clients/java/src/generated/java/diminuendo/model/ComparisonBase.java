// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The code before the task.
 * @param tests Runs of that code, one for each set of tests.
 */
public record ComparisonBase(
    List<TestRun> tests) {}
