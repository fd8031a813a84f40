// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Parameters of <code>DELETE /api/v1/members/{userId}</code>.
 * @param successor Member who becomes the creator of the automations and webhooks, and must be permitted to create automations. By default the caller, or
 * else the owner who joined first. Optional.
 */
public record MembersDeleteParams(
    String successor) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String successor;

    private Builder() {}

    /**
     * Member who becomes the creator of the automations and webhooks, and must be permitted to create automations. By default the caller, or
     * else the owner who joined first. Optional.
     */
    public Builder successor(String value) { this.successor = value; return this; }

    public MembersDeleteParams build() { return new MembersDeleteParams(successor); }
  }
}
