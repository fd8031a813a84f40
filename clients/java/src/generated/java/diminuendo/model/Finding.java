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
 * @param test The reviewer's test of a finding, with its results.
 * <p>A test is one new file of at most 16,000 characters. The failure of another test does not count. The file runs alone if the test command
 * calls a known runner, directly or through a script of the root's {@code package.json}. The whole command runs instead if the file gives no
 * result alone. With Mocha, one whole run also checks each failure, because other files can have hooks that the test needs.
 * <p>A test runs up to six times. One that takes more than 30 seconds runs less often, but at least twice. The whole command runs only twice,
 * unless its output names the test as failed. A test that a linter rejects before the runner starts has no result. Optional.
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
    /**
     * The reviewer's test of a finding, with its results.
     * <p>A test is one new file of at most 16,000 characters. The failure of another test does not count. The file runs alone if the test command
     * calls a known runner, directly or through a script of the root's {@code package.json}. The whole command runs instead if the file gives no
     * result alone. With Mocha, one whole run also checks each failure, because other files can have hooks that the test needs.
     * <p>A test runs up to six times. One that takes more than 30 seconds runs less often, but at least twice. The whole command runs only twice,
     * unless its output names the test as failed. A test that a linter rejects before the runner starts has no result. Optional.
     */
    public Builder test(FindingTest value) { this.test = value; return this; }

    public Finding build() { return new Finding(number, path, line, severity, claim, proof, message, status, test); }
  }
}
