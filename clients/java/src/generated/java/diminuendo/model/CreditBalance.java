// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Credits of a tenant.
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
