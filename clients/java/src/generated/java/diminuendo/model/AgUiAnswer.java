// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.OrNull;
import java.util.Map;
import java.util.Objects;

/**
 * The answer to an interrupt.
 * @param interruptId The question or permission request.
 * @param status {@code cancelled} dismisses the request, if it is still open. Values: {@code resolved}, {@code cancelled}.
 * @param payload The answer, as the {@code responseSchema} of the interrupt describes it. Optional.
 */
public record AgUiAnswer(
    String interruptId,
    String status,
    OrNull<Map<String, Object>> payload) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String interruptId;
    private String status;
    private OrNull<Map<String, Object>> payload;

    private Builder() {}

    /** The question or permission request. */
    public Builder interruptId(String value) { this.interruptId = value; return this; }
    /** {@code cancelled} dismisses the request, if it is still open. Values: {@code resolved}, {@code cancelled}. */
    public Builder status(String value) { this.status = value; return this; }
    /** The answer, as the {@code responseSchema} of the interrupt describes it. Optional. */
    public Builder payload(Map<String, Object> value) { this.payload = OrNull.unlessAbsent(value); return this; }
    /** Sends null as {@code payload}. */
    public Builder payloadAsNull() { this.payload = new OrNull<>(null); return this; }

    public AgUiAnswer build() { return new AgUiAnswer(Objects.requireNonNull(interruptId, "interruptId is required"), Objects.requireNonNull(status, "status is required"), payload); }
  }
}
