package diminuendo;

import com.fasterxml.jackson.annotation.JsonValue;

/**
 * A field that is present, and either null or a value. An absent field has no {@code OrNull}. In a change, an absent field stays as it is,
 * and null removes it.
 *
 * @param <T> The type of the value.
 * @param value The value, or null.
 */
public record OrNull<T>(T value) {
  @JsonValue
  @Override
  public T value() {
    return value;
  }

  /** Wraps a value, but takes null for an absent field. */
  public static <T> OrNull<T> unlessAbsent(T value) {
    return value == null ? null : new OrNull<>(value);
  }
}
