// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Rule for a run that is due while an earlier one has not ended: skip it, start it afterwards, or start it at once. If 100 runs have not
 * ended, a webhook fails with {@code RATE_LIMITED}, so that its sender can repeat it, and any other run is skipped.
 */
public final class OverlapPolicy {
  public static final String SKIP = "skip";
  public static final String QUEUE = "queue";
  public static final String ALLOW = "allow";

  private OverlapPolicy() {}
}
