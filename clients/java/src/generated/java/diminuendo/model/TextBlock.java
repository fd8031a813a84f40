// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonProperty;

/**
 * Text returned by a tool.
 * @param text The text.
 * @param media Media that the tool returned. {@code text} describes it for clients that cannot display it. Optional.
 */
public record TextBlock(
    String text,
    Media media) implements ToolContent {
  /** Always {@code text}. */
  @JsonProperty("type") public String type() { return "text"; }

  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String text;
    private Media media;

    private Builder() {}

    /** The text. */
    public Builder text(String value) { this.text = value; return this; }
    /** Media that the tool returned. {@code text} describes it for clients that cannot display it. Optional. */
    public Builder media(Media value) { this.media = value; return this; }

    public TextBlock build() { return new TextBlock(text, media); }
  }
}
