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
    String redirectUrl) {}
