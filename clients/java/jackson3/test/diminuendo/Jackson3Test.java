package diminuendo;

import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.model.AutomationTrigger;
import diminuendo.model.SessionPatch;
import java.util.List;
import org.junit.Test;
import tools.jackson.databind.exc.MismatchedInputException;
import tools.jackson.databind.json.JsonMapper;

/** The SDK's types in a mapper of Jackson 3. */
public class Jackson3Test {
  private final JsonMapper mapper = JsonMapper.builder().findAndAddModules().build();

  @Test
  public void unionsAbsentFieldsAndFreeFormValuesSurviveARoundTrip() {
    var json = """
        {"patches":[{"name":"a"},{"projectId":null}],"output":{"id":1234567890123456789},
         "triggers":[{"type":"schedule","cron":"0 3 * * *","timeZone":"UTC"},{"type":"newer"}]}""";
    assertEquals(mapper.readTree(json), mapper.readTree(mapper.writeValueAsString(mapper.readValue(json, Job.class))));
  }

  @Test
  public void invalidInputFailsAsForAnyOtherType() {
    assertThrows(MismatchedInputException.class, () -> mapper.readValue("{\"name\":[]}", SessionPatch.class));
  }

  record Job(List<SessionPatch> patches, JsonNode output, List<AutomationTrigger> triggers) {}
}
