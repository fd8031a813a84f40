package diminuendo;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.model.ApiKeyWithSecret;
import diminuendo.model.DurableEvent;
import diminuendo.model.McpServerConfig;
import diminuendo.model.NewTurn;
import diminuendo.model.SessionPatch;
import diminuendo.model.TurnComplete;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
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
  public void secretsAreSentButNotPrinted() {
    var server = McpServerConfig.builder().command("run").env(Map.of("KEY", "k1")).build();
    assertEquals("McpServerConfig[command=run, args=null, env=***, url=null, headers=null, type=null]", server.toString());
    assertEquals("k1", Json.tree(server).at("/env/KEY").asText());
    assertTrue(ApiKeyWithSecret.builder().key("k1").build().toString().contains("key=***"));
  }

  @Test
  public void testsBuildResponsesWithSomeOfTheirFields() {
    var events = List.of(TurnComplete.builder().finalText("Done").build());
    assertEquals(events, EventStream.of(DurableEvent.class, events).stream().toList());
    assertEquals(events, Items.of(DurableEvent.class, events).stream().toList());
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
