package diminuendo;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.model.NewTurn;
import diminuendo.model.SessionPatch;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.Test;

/** The generated types as JSON. */
public class JsonTest {
  @Test
  public void sendsOnlyWhatIsSet() {
    assertEquals("{\"name\":\"a\"}", Json.tree(SessionPatch.builder().name("a").projectId(null).build()).toString());
    assertEquals("{\"projectId\":null}", Json.tree(SessionPatch.builder().projectIdAsNull().build()).toString());
    assertEquals("{\"projectId\":\"p\"}", Json.tree(SessionPatch.builder().projectId("p").build()).toString());
    assertEquals("text is required", assertThrows(NullPointerException.class, NewTurn.builder()::build).getMessage());
  }

  @Test
  public void examplesOfTheSpecSurviveARoundTrip() throws IOException, ClassNotFoundException {
    int count = 0;
    try (var paths = Files.newDirectoryStream(Path.of("../../spec/examples"), "*.json")) {
      for (var path : paths) {
        var name = path.getFileName().toString().replace(".json", "");
        if (getClass().getResource("model/" + name + ".class") == null) {
          continue;
        }
        var examples = Json.parse(Files.readString(path));
        for (var example : List.of(examples.get("valid-full"), examples.get("valid-minimal"))) {
          var again = Json.tree(Json.convert(example, Class.forName("diminuendo.model." + name)));
          assertTrue(path + " became " + again, example.equals((one, other) -> meaning(one).equals(meaning(other)) ? 0 : 1, again));
          count++;
        }
      }
    }
    assertTrue(count > 300);
  }

  private static Object meaning(JsonNode value) {
    return value.isNumber() ? value.doubleValue() : value.toString().replace(".000Z", "Z");
  }
}
