// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * An OpenID Connect provider for single sign-on (SSO).
 * @param name Name of a single sign-on provider, chosen by the caller. Part of its redirect URL.
 * @param company Name on the sign-in page.
 * @param issuer The provider's issuer.
 * @param clientId ID of the gateway at the provider.
 * @param role Role of people who sign in for the first time. Absent if they need an invitation. Optional.
 * @param domains Email domains that the operator has confirmed for the tenant. Only people with an address in one of them can sign in through the
 * provider.
 * @param redirectUrl Redirect URL to register at the provider.
 */
public record SignInProvider(
    String name,
    String company,
    String issuer,
    String clientId,
    String role,
    List<String> domains,
    String redirectUrl) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String name;
    private String company;
    private String issuer;
    private String clientId;
    private String role;
    private List<String> domains;
    private String redirectUrl;

    private Builder() {}

    /** Name of a single sign-on provider, chosen by the caller. Part of its redirect URL. */
    public Builder name(String value) { this.name = value; return this; }
    /** Name on the sign-in page. */
    public Builder company(String value) { this.company = value; return this; }
    /** The provider's issuer. */
    public Builder issuer(String value) { this.issuer = value; return this; }
    /** ID of the gateway at the provider. */
    public Builder clientId(String value) { this.clientId = value; return this; }
    /** Role of people who sign in for the first time. Absent if they need an invitation. Optional. */
    public Builder role(String value) { this.role = value; return this; }
    /**
     * Email domains that the operator has confirmed for the tenant. Only people with an address in one of them can sign in through the
     * provider.
     */
    public Builder domains(List<String> value) { this.domains = value; return this; }
    /** Redirect URL to register at the provider. */
    public Builder redirectUrl(String value) { this.redirectUrl = value; return this; }

    public SignInProvider build() { return new SignInProvider(name, company, issuer, clientId, role, domains, redirectUrl); }
  }
}
