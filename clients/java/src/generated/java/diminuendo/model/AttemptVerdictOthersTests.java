// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Results of its code on the tests of the other attempts.
 * @param passed Number of attempts whose tests it passes.
 * @param failed Number of attempts whose tests it fails.
 * @param inconclusive Number of attempts whose tests give no verdict on it.
 */
public record AttemptVerdictOthersTests(
    long passed,
    long failed,
    long inconclusive) {}
