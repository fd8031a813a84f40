package diminuendo;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanDescription;
import com.fasterxml.jackson.databind.DeserializationConfig;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.module.SimpleDeserializers;
import diminuendo.model.Unknown;
import java.io.IOException;
import java.time.Instant;

/** Reads unions, times, and fields with three states. */
final class JsonReaders extends SimpleDeserializers {
  private static final long serialVersionUID = 1;

  @Override
  public JsonDeserializer<?> findBeanDeserializer(JavaType type, DeserializationConfig config, BeanDescription description) {
    if (type.hasRawClass(Instant.class)) {
      return deserializer((parser, context) -> Instant.parse(parser.getText()), null);
    }
    if (type.hasRawClass(OrNull.class)) {
      return deserializer((parser, context) -> new OrNull<>(context.readValue(parser, type.containedType(0))), new OrNull<>(null));
    }
    var variants = type.getRawClass().getDeclaredAnnotationsByType(Variant.class);
    return variants.length == 0 ? null : deserializer((parser, context) -> readVariant(context.readTree(parser), variants, context), null);
  }

  private static Object readVariant(JsonNode json, Variant[] variants, DeserializationContext context) throws IOException {
    for (var variant : variants) {
      if (json.has(variant.field()) && (variant.value().isEmpty() || variant.value().equals(json.get(variant.field()).textValue()))) {
        return context.readTreeAsValue(json, variant.type());
      }
    }
    return new Unknown(json);
  }

  private static JsonDeserializer<Object> deserializer(Reader reader, Object ifNull) {
    return new JsonDeserializer<>() {
      @Override
      public Object deserialize(JsonParser parser, DeserializationContext context) throws IOException {
        return reader.read(parser, context);
      }

      @Override
      public Object getNullValue(DeserializationContext context) {
        return ifNull;
      }

      @Override
      public Object getAbsentValue(DeserializationContext context) {
        return null;
      }
    };
  }

  private interface Reader {
    Object read(JsonParser parser, DeserializationContext context) throws IOException;
  }
}
