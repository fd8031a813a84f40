// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Request body for starting a review.
 * @param agentType Agent that reviews. By default that of the repository's {@code autoReview}, else another one than the author if one is set up. Optional.
 * @param settings Mode, model and other options of the reviewer, as in {@code NewSession}. Optional.
 * @param text Further instructions for the reviewer, such as what to look at. Optional.
 * @param permissions Policy for the reviewer's permission requests, as in {@code TurnRequest}. By default {@code allow} if the caller may approve requests, else {@code ask}. Values: {@code ask}, {@code allow}, {@code reject}. Optional.
 * @param maxCost Credits beyond which the reviewer is stopped. Fails with {@code INVALID_MESSAGE} if it has no price. Optional.
 */
public record NewReview(
    String agentType,
    SettingValues settings,
    String text,
    String permissions,
    String maxCost) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String agentType;
    private SettingValues settings;
    private String text;
    private String permissions;
    private String maxCost;

    private Builder() {}

    /** Agent that reviews. By default that of the repository's {@code autoReview}, else another one than the author if one is set up. Optional. */
    public Builder agentType(String value) { this.agentType = value; return this; }
    /** Mode, model and other options of the reviewer, as in {@code NewSession}. Optional. */
    public Builder settings(SettingValues value) { this.settings = value; return this; }
    /** Further instructions for the reviewer, such as what to look at. Optional. */
    public Builder text(String value) { this.text = value; return this; }
    /** Policy for the reviewer's permission requests, as in {@code TurnRequest}. By default {@code allow} if the caller may approve requests, else {@code ask}. Values: {@code ask}, {@code allow}, {@code reject}. Optional. */
    public Builder permissions(String value) { this.permissions = value; return this; }
    /** Credits beyond which the reviewer is stopped. Fails with {@code INVALID_MESSAGE} if it has no price. Optional. */
    public Builder maxCost(String value) { this.maxCost = value; return this; }

    public NewReview build() { return new NewReview(agentType, settings, text, permissions, maxCost); }
  }
}
