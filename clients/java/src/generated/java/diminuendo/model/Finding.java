// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A claim, with the gateway's evidence for it.
 * @param number Number of a finding within its review.
 * @param path File that the claim is about, relative to the repository.
 * @param line Line in the reviewed version of the file. Absent for the whole file. Optional.
 * @param severity {@code high}: wrong results, lost data or a vulnerability in ordinary use. {@code medium}: a fault in rare cases. {@code low}: style and clarity.
 * @param claim The fault and the case in which it occurs, in one to three sentences.
 * @param proof <ul>
 * <li>{@code pending}: its test has not run yet.
 * <li>{@code reproduced}: its test fails in every run on the reviewed work. The test can still expect the wrong thing.
 * <li>{@code not_reproduced}: its test passes.
 * <li>{@code unchecked}: it has no test with a result, and {@code message} has the reason.
 * </ul>
 * @param message Reason why the finding is unchecked. Optional.
 * @param status <ul>
 * <li>{@code open}: nobody has decided on it.
 * <li>{@code dismissed}: a user has dismissed it.
 * <li>{@code sent}: the author has received it. It stays so unless it was reproduced and its test has a new result.
 * <li>{@code fixed}: the reviewer's test now passes.
 * <li>{@code still_failing}: the reviewer's test still fails.
 * </ul>
 * @param test The reviewer's test of a finding, with its results. Optional.
 */
public record Finding(
    long number,
    String path,
    Long line,
    String severity,
    String claim,
    String proof,
    String message,
    String status,
    FindingTest test) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long number;
    private String path;
    private Long line;
    private String severity;
    private String claim;
    private String proof;
    private String message;
    private String status;
    private FindingTest test;

    private Builder() {}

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
     * <li>{@code pending}: its test has not run yet.
     * <li>{@code reproduced}: its test fails in every run on the reviewed work. The test can still expect the wrong thing.
     * <li>{@code not_reproduced}: its test passes.
     * <li>{@code unchecked}: it has no test with a result, and {@code message} has the reason.
     * </ul>
     */
    public Builder proof(String value) { this.proof = value; return this; }
    /** Reason why the finding is unchecked. Optional. */
    public Builder message(String value) { this.message = value; return this; }
    /**
     * <ul>
     * <li>{@code open}: nobody has decided on it.
     * <li>{@code dismissed}: a user has dismissed it.
     * <li>{@code sent}: the author has received it. It stays so unless it was reproduced and its test has a new result.
     * <li>{@code fixed}: the reviewer's test now passes.
     * <li>{@code still_failing}: the reviewer's test still fails.
     * </ul>
     */
    public Builder status(String value) { this.status = value; return this; }
    /** The reviewer's test of a finding, with its results. Optional. */
    public Builder test(FindingTest value) { this.test = value; return this; }

    public Finding build() { return new Finding(number, path, line, severity, claim, proof, message, status, test); }
  }
}
