package diminuendo;

import com.fasterxml.jackson.annotation.JsonFormat;
import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.model.Unknown;
import tools.jackson.core.JsonGenerator;
import tools.jackson.core.JsonParser;
import tools.jackson.databind.BeanDescription;
import tools.jackson.databind.DeserializationConfig;
import tools.jackson.databind.DeserializationContext;
import tools.jackson.databind.JavaType;
import tools.jackson.databind.SerializationConfig;
import tools.jackson.databind.SerializationContext;
import tools.jackson.databind.ValueDeserializer;
import tools.jackson.databind.ValueSerializer;
import tools.jackson.databind.json.JsonMapper;
import tools.jackson.databind.module.SimpleDeserializers;
import tools.jackson.databind.module.SimpleModule;
import tools.jackson.databind.module.SimpleSerializers;

/** Lets Jackson 3 read and write the SDK's records and free-form values as the gateway does. Spring Boot 4 finds it by itself. */
public final class Jackson3Module extends SimpleModule {
  private static final long serialVersionUID = 1;

  @Override
  public void setupModule(SetupContext context) {
    context.addSerializers(new SimpleSerializers() {
      @Override
      public ValueSerializer<?> findSerializer(SerializationConfig config, JavaType type, BeanDescription.Supplier bean,
          JsonFormat.Value format) {
        return isOfSdk(type) ? new Writer() : null;
      }
    });
    context.addDeserializers(new SimpleDeserializers() {
      @Override
      public ValueDeserializer<?> findBeanDeserializer(JavaType type, DeserializationConfig config, BeanDescription.Supplier bean) {
        return isOfSdk(type) ? reader(type.getRawClass()) : null;
      }
    });
  }

  private static boolean isOfSdk(JavaType type) {
    return type.isTypeOrSubTypeOf(JsonNode.class) || type.getRawClass().getPackageName().equals(Unknown.class.getPackageName());
  }

  private static ValueDeserializer<Object> reader(Class<?> type) {
    return new ValueDeserializer<>() {
      @Override
      public Object deserialize(JsonParser parser, DeserializationContext context) {
        try {
          return Json.convert(Json.parse(context.readTree(parser).toString()), type);
        } catch (IllegalArgumentException error) {
          return context.reportInputMismatch(type, "%s", error.getMessage());
        }
      }
    };
  }

  private static final class Writer extends ValueSerializer<Object> {
    @Override
    public void serialize(Object value, JsonGenerator generator, SerializationContext context) {
      JsonMapper.shared().readTree(Json.encode(value)).serialize(generator, context);
    }
  }
}
