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
    String testCommand) {}
