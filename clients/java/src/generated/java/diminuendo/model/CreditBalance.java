// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Credits of a tenant.
 * <p>Turns from before the first grant are never charged, even if they are still running or queued. A turn that cannot reserve more credits
 * ends. However a turn ends, it is charged for what it has used. The short request that names a session is free.
 * <p>A model agent reserves what each request may cost. It counts the input at 4 bytes a token, at the price of a cache write if that is
 * higher, and an answer of {@code outputTokens}, or else of 4,000 tokens. If the balance covers only the input, one turn may use the last
 * credits. The balance can thus become negative by the cost of one request, or by more if answers are longer than what was reserved. Set
 * {@code outputTokens} to prevent the latter. With an unmetered agent program, it can become negative by the cost of all running requests.
 * <p>The key proxy reserves credits as a model agent does, also for the requests of an agent's commands:
 * <ul>
 * <li>Parallel requests wait if the credits do not cover all of them. While the gateway restarts, a turn continues as far as its reserved credits cover.
 * <li>Requests are not counted if they are open when the agent host is killed or loses its session to another gateway. The agent's {@code cost} is charged only if tokens have no price.
 * <li>A turn without an answered request costs no tokens, unless the agent reports usage. It costs {@code unreported} if the agent uses a sign-in, or if it has sent no request and is not Claude Code, Codex or Gemini CLI, because it may have reached its model in another way.
 * <li>Agents ask for the title of a session late. A request that outlasts a completed turn is therefore charged to that turn. So are two further ones within 30 seconds, if the turn's unused reservation would have covered their input. They appear in the ledger and the usage tables, but not in the turn's {@code usage}, and can make the balance negative.
 * <li>Any other request between turns starts a turn of the agent, which is charged. After a stop or a failure, requests are rejected until the next prompt.
 * <li>The test of an agent is charged to the member who runs it. It appears in the ledger, but not in the usage tables.
 * </ul>
 * @param available Credits that new turns can reserve. Negative if a turn has used more than was left.
 * @param reserved Credits reserved for turns that have not ended.
 * @param charged Whether turns are charged. False until the tenant is granted credits.
 * @param mayGrant Whether the caller may grant credits.
 */
public record CreditBalance(
    String available,
    String reserved,
    boolean charged,
    boolean mayGrant) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String available;
    private String reserved;
    private boolean charged;
    private boolean mayGrant;

    private Builder() {}

    /** Credits that new turns can reserve. Negative if a turn has used more than was left. */
    public Builder available(String value) { this.available = value; return this; }
    /** Credits reserved for turns that have not ended. */
    public Builder reserved(String value) { this.reserved = value; return this; }
    /** Whether turns are charged. False until the tenant is granted credits. */
    public Builder charged(boolean value) { this.charged = value; return this; }
    /** Whether the caller may grant credits. */
    public Builder mayGrant(boolean value) { this.mayGrant = value; return this; }

    public CreditBalance build() { return new CreditBalance(available, reserved, charged, mayGrant); }
  }
}
