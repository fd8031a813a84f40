package diminuendo;

import static diminuendo.ScriptedGateway.events;
import static diminuendo.ScriptedGateway.json;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import diminuendo.model.NewTurn;
import diminuendo.model.PermissionRequested;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.StringJoiner;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.Rule;
import org.junit.Test;

/** Streams and turns, beyond the scenarios of the conformance suite. */
public class StreamsTest {
  private static final String SNAPSHOT = "{'type':'state_snapshot','epoch':'e','replayFrom':1}";

  @Rule public final ScriptedGateway gateway = new ScriptedGateway();

  @Test
  public void silentStreamReconnects() {
    var builder = gateway.replying(events(SNAPSHOT).thenSilence(), json(404, "{'code':'SESSION_NOT_FOUND'}"));
    var stream = builder.silenceTimeout(Duration.ofMillis(1)).build().sessions().eventsStream("s");
    assertEquals("StateSnapshot ApiException", classesOf(stream));
  }

  @Test
  public void anotherThreadEndsALoop() {
    var stream = gateway.replying(events(SNAPSHOT).thenSilence()).build().sessions().eventsStream("s");
    stream.iterator().next();
    CompletableFuture.delayedExecutor(20, TimeUnit.MILLISECONDS).execute(stream::close);
    assertEquals("", classesOf(stream));
  }

  @Test
  public void roomResumesWithGapsAndAfterAReset() {
    var event = "{'type':'room_event','seq':9,'ts':1}";
    var client = gateway.replying(events("{'type':'room_joined','epoch':'e','resume':'live','lastSeq':5}"), events(event, event),
        events("{'type':'room_joined','epoch':'f','resume':'reset'}", event, "{'type':'room_deleted'}")).build();
    assertEquals("RoomJoined RoomEvent RoomJoined RoomEvent RoomDeleted", classesOf(client.rooms().eventsStream("r")));
    assertEquals(Arrays.asList(null, "5", "9"), gateway.headers("Last-Event-ID"));
  }

  @Test
  public void activityOutlastsADeletedSession() {
    var client = gateway.replying(events("{'type':'session_deleted'}", "{'type':'newer'}"), json(403, "{'code':'FORBIDDEN'}")).build();
    assertEquals("SessionDeleted Unknown ApiException", classesOf(client.activity().listStream()));
  }

  @Test
  public void turnYieldsOnlyItsEvents() {
    assertEquals("Unknown TurnError", turnEndingWith("{'type':'turn_error','seq':3,'ts':1,'turnId':'t'}"));
    assertEquals("afterSeq=0&epoch=e", gateway.requests.get(2).getRequestURI().getQuery());
    assertEquals("Unknown TurnLostException", turnEndingWith("{'type':'state_snapshot','resume':'reset'}"));
    assertEquals("Unknown TurnLostException", turnEndingWith("{'type':'session_deleted'}"));
  }

  @Test
  public void allowIsNeverPermanentAndALateAnswerIsNoError() {
    var client = gateway.replying(json(404, "{'code':'QUESTION_NOT_FOUND'}")).build();
    var fields = Map.of("sessionId", "s", "requestId", "r", "options", List.of(Map.of("kind", "allow_always")));
    var request = Json.convert(Json.tree(fields), PermissionRequested.class);
    assertThrows(IllegalArgumentException.class, () -> client.allow(request));
    client.reject(request);
  }

  private String turnEndingWith(String last) {
    var other = "{'type':'turn_complete','seq':1,'ts':1,'turnId':'other'}";
    var client = gateway.replying(json(200, "{'lastSeq':7,'epoch':'e'}"), json(202, "{'turnId':'t','duplicate':true}"),
        events(SNAPSHOT, other, "{'type':'newer','seq':2,'ts':1,'turnId':'t'}", last)).build();
    return classesOf(client.streamTurn("s", NewTurn.builder().text("Hello").build()));
  }

  private static String classesOf(EventStream<?> stream) {
    var names = new StringJoiner(" ");
    try {
      stream.forEach(event -> names.add(event.getClass().getSimpleName()));
    } catch (DiminuendoException error) {
      names.add(error.getClass().getSimpleName());
    }
    return names.toString();
  }
}
