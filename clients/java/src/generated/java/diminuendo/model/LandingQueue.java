// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * The place of a landing among the others of its repository and base. It names only sessions that the caller may read.
 * @param ahead Number of the landings that the gateway tests or merges before it.
 * @param batchSize Number of the landings in its present test run or merge, including itself. Absent if it is in none. Optional.
 * @param testedWith The other sessions of that run or merge.
 * @param waitsFor Sessions whose landings it waits for: one that repairs the same files, one that goes first after a failure, or those under test.
 * @param testsEndAt Estimated end of the test run that it is in or waits for, from the duration of the last one. It can be in the past. Optional.
 */
public record LandingQueue(
    long ahead,
    Long batchSize,
    List<String> testedWith,
    List<String> waitsFor,
    Instant testsEndAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long ahead;
    private Long batchSize;
    private List<String> testedWith;
    private List<String> waitsFor;
    private Instant testsEndAt;

    private Builder() {}

    /** Number of the landings that the gateway tests or merges before it. */
    public Builder ahead(long value) { this.ahead = value; return this; }
    /** Number of the landings in its present test run or merge, including itself. Absent if it is in none. Optional. */
    public Builder batchSize(long value) { this.batchSize = value; return this; }
    /** The other sessions of that run or merge. */
    public Builder testedWith(List<String> value) { this.testedWith = value; return this; }
    /** Sessions whose landings it waits for: one that repairs the same files, one that goes first after a failure, or those under test. */
    public Builder waitsFor(List<String> value) { this.waitsFor = value; return this; }
    /** Estimated end of the test run that it is in or waits for, from the duration of the last one. It can be in the past. Optional. */
    public Builder testsEndAt(Instant value) { this.testsEndAt = value; return this; }

    public LandingQueue build() { return new LandingQueue(ahead, batchSize, testedWith, waitsFor, testsEndAt); }
  }
}
