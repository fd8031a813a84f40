// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * The reviewer, size and terms that a review would have.
 * @param agentType Agent that would review.
 * @param changes Size of the changes. Without any, a review cannot start.
 * @param promptTokens Approximate size of the reviewer's prompt in tokens. The reviewer uses more as it reads files and writes tests.
 * @param reservedCredits Credits that its turn reserves. Absent if it reserves none. Optional.
 * @param permissions Default policy for its permission requests. Values: {@code ask}, {@code allow}.
 * @param isSandboxed Whether it runs in a sandbox.
 * @param withholdsAccounts True if the caller has a personal key, sign-in or MCP connection that the reviewer does not get, because somebody else has directed the
 * session. Absent otherwise. Optional.
 * @param testCommand Command that would run the tests. Without one, all findings are unchecked. Optional.
 */
public record ReviewEstimate(
    String agentType,
    ChangeTotals changes,
    long promptTokens,
    String reservedCredits,
    String permissions,
    boolean isSandboxed,
    Boolean withholdsAccounts,
    String testCommand) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String agentType;
    private ChangeTotals changes;
    private long promptTokens;
    private String reservedCredits;
    private String permissions;
    private boolean isSandboxed;
    private Boolean withholdsAccounts;
    private String testCommand;

    private Builder() {}

    /** Agent that would review. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Size of the changes. Without any, a review cannot start. */
    public Builder changes(ChangeTotals value) { this.changes = value; return this; }
    /** Approximate size of the reviewer's prompt in tokens. The reviewer uses more as it reads files and writes tests. */
    public Builder promptTokens(long value) { this.promptTokens = value; return this; }
    /** Credits that its turn reserves. Absent if it reserves none. Optional. */
    public Builder reservedCredits(String value) { this.reservedCredits = value; return this; }
    /** Default policy for its permission requests. Values: {@code ask}, {@code allow}. */
    public Builder permissions(String value) { this.permissions = value; return this; }
    /** Whether it runs in a sandbox. */
    public Builder isSandboxed(boolean value) { this.isSandboxed = value; return this; }
    /**
     * True if the caller has a personal key, sign-in or MCP connection that the reviewer does not get, because somebody else has directed the
     * session. Absent otherwise. Optional.
     */
    public Builder withholdsAccounts(boolean value) { this.withholdsAccounts = value; return this; }
    /** Command that would run the tests. Without one, all findings are unchecked. Optional. */
    public Builder testCommand(String value) { this.testCommand = value; return this; }

    public ReviewEstimate build() { return new ReviewEstimate(agentType, changes, promptTokens, reservedCredits, permissions, isSandboxed, withholdsAccounts, testCommand); }
  }
}
