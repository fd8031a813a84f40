// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The directory behind a single sign-on provider: its rules, and the URLs at which it reaches the gateway.
 * @param required Whether members must use single sign-on. It needs {@code emergencyOwner}. API keys are not affected. By default false. Optional.
 * @param emergencyOwner ID or email address of the owner who can sign in with a password or passkey although single sign-on is required, and whose role no
 * group changes. If they cease to be an owner, the owner who joined first takes their place. Responses have the ID. Optional.
 * @param maxAgeMinutes Time after which a sign-in to the tenant ends, however much it is used. By default, {@code singleSignOnAge} limits single sign-ons. Optional.
 * @param groupRoles Roles of groups. The first rule that matches applies. Optional.
 * @param groupsClaim Claim of the ID token or of the UserInfo endpoint that lists a person's groups. By default {@code groups}. Optional.
 * @param groupsScope Further scope that a sign-in requests, if the provider sends groups only then. Optional.
 * @param successor ID or email address of the member who gets the automations of people whom the directory deactivates. By default, and if that member
 * cannot run them, it is the owner who joined first. Responses have the ID. Optional.
 * @param logoutUrl URL to register at the provider for OpenID Connect Back-Channel Logout.
 * @param scimUrl Base URL of the SCIM 2.0 endpoints.
 * @param hasScimToken Whether the SCIM endpoints accept a token.
 */
public record ProviderDirectory(
    Boolean required,
    String emergencyOwner,
    Long maxAgeMinutes,
    List<GroupRole> groupRoles,
    String groupsClaim,
    String groupsScope,
    String successor,
    String logoutUrl,
    String scimUrl,
    boolean hasScimToken) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private Boolean required;
    private String emergencyOwner;
    private Long maxAgeMinutes;
    private List<GroupRole> groupRoles;
    private String groupsClaim;
    private String groupsScope;
    private String successor;
    private String logoutUrl;
    private String scimUrl;
    private boolean hasScimToken;

    private Builder() {}

    /** Whether members must use single sign-on. It needs {@code emergencyOwner}. API keys are not affected. By default false. Optional. */
    public Builder required(boolean value) { this.required = value; return this; }
    /**
     * ID or email address of the owner who can sign in with a password or passkey although single sign-on is required, and whose role no
     * group changes. If they cease to be an owner, the owner who joined first takes their place. Responses have the ID. Optional.
     */
    public Builder emergencyOwner(String value) { this.emergencyOwner = value; return this; }
    /** Time after which a sign-in to the tenant ends, however much it is used. By default, {@code singleSignOnAge} limits single sign-ons. Optional. */
    public Builder maxAgeMinutes(long value) { this.maxAgeMinutes = value; return this; }
    /** Roles of groups. The first rule that matches applies. Optional. */
    public Builder groupRoles(List<GroupRole> value) { this.groupRoles = value; return this; }
    /** Claim of the ID token or of the UserInfo endpoint that lists a person's groups. By default {@code groups}. Optional. */
    public Builder groupsClaim(String value) { this.groupsClaim = value; return this; }
    /** Further scope that a sign-in requests, if the provider sends groups only then. Optional. */
    public Builder groupsScope(String value) { this.groupsScope = value; return this; }
    /**
     * ID or email address of the member who gets the automations of people whom the directory deactivates. By default, and if that member
     * cannot run them, it is the owner who joined first. Responses have the ID. Optional.
     */
    public Builder successor(String value) { this.successor = value; return this; }
    /** URL to register at the provider for OpenID Connect Back-Channel Logout. */
    public Builder logoutUrl(String value) { this.logoutUrl = value; return this; }
    /** Base URL of the SCIM 2.0 endpoints. */
    public Builder scimUrl(String value) { this.scimUrl = value; return this; }
    /** Whether the SCIM endpoints accept a token. */
    public Builder hasScimToken(boolean value) { this.hasScimToken = value; return this; }

    public ProviderDirectory build() { return new ProviderDirectory(required, emergencyOwner, maxAgeMinutes, groupRoles, groupsClaim, groupsScope, successor, logoutUrl, scimUrl, hasScimToken); }
  }
}
