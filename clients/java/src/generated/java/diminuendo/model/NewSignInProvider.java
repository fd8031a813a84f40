// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.Objects;

/**
 * Request body for creating or replacing a single sign-on provider.
 * @param company Name on the sign-in page. By default the name of the provider. Optional.
 * @param issuer The provider's issuer. The gateway finds its endpoints by OpenID Connect Discovery.
 * @param clientId ID of the gateway at the provider.
 * @param clientSecret Secret of the gateway at the provider. It is stored encrypted and never returned. Can be omitted if the provider exists with this
 * issuer and client ID: it then keeps its secret. Optional.
 * @param role Role of people who sign in for the first time. The caller must have all of its permissions. By default, people need an invitation. Optional.
 */
public record NewSignInProvider(
    String company,
    String issuer,
    String clientId,
    String clientSecret,
    String role) {
  /** Hides the values of secrets. */
  @Override public String toString() {
    return "NewSignInProvider[company=" + company + ", issuer=" + issuer + ", clientId=" + clientId + ", clientSecret=" + (clientSecret == null ? null : "***") + ", role=" + role + "]";
  }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String company;
    private String issuer;
    private String clientId;
    private String clientSecret;
    private String role;

    private Builder() {}

    /** Name on the sign-in page. By default the name of the provider. Optional. */
    public Builder company(String value) { this.company = value; return this; }
    /** The provider's issuer. The gateway finds its endpoints by OpenID Connect Discovery. */
    public Builder issuer(String value) { this.issuer = value; return this; }
    /** ID of the gateway at the provider. */
    public Builder clientId(String value) { this.clientId = value; return this; }
    /**
     * Secret of the gateway at the provider. It is stored encrypted and never returned. Can be omitted if the provider exists with this
     * issuer and client ID: it then keeps its secret. Optional.
     */
    public Builder clientSecret(String value) { this.clientSecret = value; return this; }
    /** Role of people who sign in for the first time. The caller must have all of its permissions. By default, people need an invitation. Optional. */
    public Builder role(String value) { this.role = value; return this; }

    public NewSignInProvider build() { return new NewSignInProvider(company, Objects.requireNonNull(issuer, "issuer is required"), Objects.requireNonNull(clientId, "clientId is required"), clientSecret, role); }
  }
}
