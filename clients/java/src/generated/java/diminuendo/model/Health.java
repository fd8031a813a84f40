// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/** Result of the liveness probe. */
public record Health() {
  /** Always {@code ok}. */
  @JsonProperty("status") public String status() { return "ok"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {

    private Builder() {}


    public Health build() { return new Health(); }
  }
}
