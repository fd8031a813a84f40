package diminuendo;

import com.fasterxml.jackson.annotation.JsonInclude;
import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.JsonSerializer;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializerProvider;
import com.fasterxml.jackson.databind.module.SimpleModule;
import com.fasterxml.jackson.databind.node.MissingNode;
import com.fasterxml.jackson.databind.node.NullNode;
import java.io.IOException;
import java.time.Duration;
import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;

/** Converts between JSON and the types of the SDK or your own, such as a record for the output of a turn. */
public final class Json {
  /** UTC with milliseconds, which every gateway accepts. */
  static final DateTimeFormatter TIME = new DateTimeFormatterBuilder().appendInstant(3).toFormatter();

  private static final ObjectMapper MAPPER = createMapper();

  private Json() {}

  /** Returns a value as JSON. */
  public static JsonNode tree(Object value) {
    return value == null ? NullNode.getInstance() : MAPPER.valueToTree(value);
  }

  /**
   * Returns JSON as an object. Unknown fields are ignored.
   *
   * @throws IllegalArgumentException if the JSON does not fit the type
   */
  public static <T> T convert(JsonNode json, Class<T> type) {
    try {
      return MAPPER.treeToValue(json, type);
    } catch (JsonProcessingException error) {
      throw new IllegalArgumentException(error.getMessage(), error);
    }
  }

  /** Converts what a server has sent. */
  static <T> T decode(JsonNode json, Class<T> type) {
    try {
      return convert(json, type);
    } catch (IllegalArgumentException error) {
      throw new UnexpectedResponseException(200, " with invalid fields. " + error.getMessage(), Duration.ZERO);
    }
  }

  /** Returns a missing node for a text that is not JSON. */
  static JsonNode parse(String text) {
    try {
      return MAPPER.readTree(text);
    } catch (JsonProcessingException error) {
      return MissingNode.getInstance();
    }
  }

  /** Escapes half a surrogate pair, so that the gateway rejects it instead of storing a changed text. */
  static byte[] encode(Object value) {
    try {
      return MAPPER.writeValueAsBytes(value);
    } catch (JsonProcessingException error) {
      throw new IllegalArgumentException(error.getMessage(), error);
    }
  }

  private static ObjectMapper createMapper() {
    var module = new SimpleModule().addSerializer(Instant.class, new JsonSerializer<Instant>() {
      @Override
      public void serialize(Instant time, JsonGenerator generator, SerializerProvider provider) throws IOException {
        generator.writeString(TIME.format(time));
      }
    });
    module.setDeserializers(new JsonReaders());
    return new ObjectMapper()
        .registerModule(module)
        .disable(DeserializationFeature.FAIL_ON_UNKNOWN_PROPERTIES)
        .setDefaultPropertyInclusion(JsonInclude.Value.construct(JsonInclude.Include.NON_NULL, JsonInclude.Include.ALWAYS));
  }
}
