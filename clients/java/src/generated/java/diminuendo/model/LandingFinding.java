// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A finding of a review, and its effect on a landing.
 * @param reviewId ID of a review, assigned by the gateway.
 * @param number Number of a finding within its review.
 * @param path File that the claim is about, relative to the repository.
 * @param line Line in the reviewed version of the file. Absent for the whole file. Optional.
 * @param severity {@code high}: wrong results, lost data or a vulnerability in ordinary use. {@code medium}: a fault in rare cases. {@code low}: style and clarity.
 * @param claim The fault and the case in which it occurs, in one to three sentences.
 * @param effect <ul>
 * <li>{@code listed}: it is unchecked and about approved work, so it blocks nothing.
 * <li>{@code pending}: it is reproduced, and its test still has to run on the merge.
 * <li>{@code fixed}: its test no longer fails on the merge.
 * <li>{@code blocking}: it keeps the work from landing. Approving the held landing dismisses it.
 * </ul>
 */
public record LandingFinding(
    String reviewId,
    long number,
    String path,
    Long line,
    String severity,
    String claim,
    String effect) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String reviewId;
    private long number;
    private String path;
    private Long line;
    private String severity;
    private String claim;
    private String effect;

    private Builder() {}

    /** ID of a review, assigned by the gateway. */
    public Builder reviewId(String value) { this.reviewId = value; return this; }
    /** Number of a finding within its review. */
    public Builder number(long value) { this.number = value; return this; }
    /** File that the claim is about, relative to the repository. */
    public Builder path(String value) { this.path = value; return this; }
    /** Line in the reviewed version of the file. Absent for the whole file. Optional. */
    public Builder line(long value) { this.line = value; return this; }
    /** {@code high}: wrong results, lost data or a vulnerability in ordinary use. {@code medium}: a fault in rare cases. {@code low}: style and clarity. */
    public Builder severity(String value) { this.severity = value; return this; }
    /** The fault and the case in which it occurs, in one to three sentences. */
    public Builder claim(String value) { this.claim = value; return this; }
    /**
     * <ul>
     * <li>{@code listed}: it is unchecked and about approved work, so it blocks nothing.
     * <li>{@code pending}: it is reproduced, and its test still has to run on the merge.
     * <li>{@code fixed}: its test no longer fails on the merge.
     * <li>{@code blocking}: it keeps the work from landing. Approving the held landing dismisses it.
     * </ul>
     */
    public Builder effect(String value) { this.effect = value; return this; }

    public LandingFinding build() { return new LandingFinding(reviewId, number, path, line, severity, claim, effect); }
  }
}
