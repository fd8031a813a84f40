package diminuendo;

import static diminuendo.ScriptedGateway.DROP;
import static diminuendo.ScriptedGateway.json;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertFalse;
import static org.junit.Assert.assertNotNull;
import static org.junit.Assert.assertThrows;
import static org.junit.Assert.assertTrue;

import diminuendo.model.ApiKeyPatch;
import diminuendo.model.Fork;
import diminuendo.model.JournalListParams;
import diminuendo.model.NewSession;
import diminuendo.model.TextDelta;
import diminuendo.model.TurnRequest;
import diminuendo.model.Unknown;
import java.io.IOException;
import java.net.http.HttpClient;
import java.time.Duration;
import java.time.OffsetDateTime;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.logging.Logger;
import org.junit.Rule;
import org.junit.Test;

/** Requests, beyond the table of transport failures. */
public class CallsTest {
  private static final TurnRequest TURN = TurnRequest.builder().text("Hello").build();

  @Rule public final ScriptedGateway gateway = new ScriptedGateway();

  @Test
  public void requestsAndErrorsCanBeFoundInLogs() {
    var client = gateway.replying(json(404, "{'code':'NOT_FOUND','detail':'No.','instance':'r1'}")).build();
    var error = assertThrows(ApiException.class, () -> client.sessions().delete("s"));
    assertEquals("NOT_FOUND: No. (request r1)", error.getMessage());
    assertEquals("r1", new ApiException(error.problem()).requestId());
    assertTrue(gateway.headers("User-Agent").get(0).startsWith("diminuendo-java/"));
  }

  @Test
  public void timesAreSentInUtcWithMilliseconds() {
    var time = OffsetDateTime.parse("2027-03-01T01:00:00+01:00").toInstant();
    gateway.replying(json(200, "{'items':[]}")).build().journal().list(JournalListParams.builder().from(time).build());
    assertEquals("from=2027-03-01T00:00:00.000Z", gateway.requests.get(0).getRequestURI().getQuery());
    var patch = ApiKeyPatch.builder().expiresAt(time.plusNanos(1_500_000)).build();
    assertEquals("2027-03-01T00:00:00.001Z", Json.tree(patch).path("expiresAt").asText());
  }

  @Test
  public void onlyAGatewayThatHasNeverRespondedCausesAWarning() {
    var warnings = new ArrayList<String>();
    var logger = Logger.getLogger("diminuendo");
    logger.setFilter(entry -> warnings.add(entry.getMessage()));
    var known = gateway.replying(json(200, "{}"), json(502, ""), json(200, "{}")).build();
    known.me().read();
    known.me().read();
    assertEquals(List.of(), warnings);
    gateway.replying(json(502, ""), json(502, ""), json(200, "{}")).build().me().read();
    logger.setFilter(null);
    assertEquals(1, warnings.size());
    assertTrue(warnings.get(0).contains("/prefix has not responded"));
  }

  @Test
  public void invalidArgumentsSendNothing() {
    for (var url : List.of("", "localhost:8080", "ws://host", "http://host?a", "http://user:secret@host")) {
      assertThrows(IllegalArgumentException.class, DiminuendoClient.builder(url)::build);
    }
    var redirecting = HttpClient.newBuilder().followRedirects(HttpClient.Redirect.NORMAL).build();
    assertThrows(IllegalArgumentException.class, gateway.replying().httpClient(redirecting)::build);
    for (var id : Arrays.asList(null, "", ".", "..")) {
      assertThrows(IllegalArgumentException.class, () -> gateway.replying().build().sessions().delete(id));
    }
    var client = gateway.replying().token("secret\n").build();
    assertFalse(assertThrows(IllegalArgumentException.class, () -> client.sessions().delete("s")).getMessage().contains("secret"));
    assertEquals(List.of(), gateway.requests);
  }

  @Test
  public void pagesAreLoadedOnDemand() {
    var last = json(200, "{'items':[{'type':'text_delta'},{'type':'newer'}],'nextCursor':null}");
    var all = gateway.replying(json(200, "{'items':[],'nextCursor':'a+'}"), last, last).build().sessions().eventsAll("a/b");
    assertEquals(List.of(), gateway.requests);
    assertEquals(List.of(TextDelta.class, Unknown.class), all.stream().map(Object::getClass).toList());
    assertEquals("/prefix/api/v1/sessions/a%2Fb/events?cursor=a%2B", gateway.requests.get(1).getRequestURI().toString());
    assertEquals(2, all.stream().count());
    assertEquals("/prefix/api/v1/sessions/a%2Fb/events", gateway.requests.get(2).getRequestURI().toString());
  }

  @Test
  public void repeatedUploadKeepsItsKeyAndContent() {
    var client = gateway.replying(DROP, json(409, "{'code':'CONFLICT'}"), json(201, "{}")).build();
    client.files().create(List.of(FileUpload.of("a", new byte[100_000])));
    assertNotNull(gateway.headers("Idempotency-Key").get(0));
    assertEquals(Map.copyOf(gateway.requests.get(0).getRequestHeaders()), Map.copyOf(gateway.requests.get(2).getRequestHeaders()));
  }

  @Test
  public void conflictAfterLostResponseIsReported() {
    var running = json(409, "{'code':'CONFLICT','retryAfterMs':1}");
    var conflict = json(409, "{'code':'CONFLICT'}");
    var client = gateway.replying(DROP, conflict, running, running, conflict, json(201, "{}")).build();
    assertEquals("CONFLICT", assertThrows(ApiException.class, () -> client.sessions().create(NewSession.builder().build())).code());
    assertEquals(5, gateway.requests.size());
  }

  @Test
  public void silentDownloadFails() throws IOException {
    var client = gateway.replying(json(200, "{").thenSilence()).silenceTimeout(Duration.ofMillis(1)).build();
    try (var content = client.files().content("f")) {
      assertThrows(IOException.class, content::readAllBytes);
    }
  }

  @Test
  public void slowRequestReportsItsProgress() {
    var progress = new ScriptedGateway.Reply(202, "application/vnd.diminuendo.progress+json", "{'step':'Copying'}", true);
    var client = gateway.replying(progress, json(201, "{'id':'fork'}")).build();
    var seen = new ArrayList<String>();
    seen.add(client.sessions().fork("s", Fork.builder().build(), CallOption.onProgress(state -> seen.add(state.step()))).id());
    assertEquals(List.of("Copying", "fork"), seen);
  }

  @Test
  public void runWaitsThroughARestartAndNamesItsTurn() {
    var client = gateway.replying(json(202, "{'sessionId':'s'}"), DROP, json(409, "{'code':'CONFLICT','retryAfterMs':1}"),
        json(503, "{'code':'SHUTTING_DOWN','detail':'Failed.','turn':{'sessionId':'s'}}")).build();
    var error = assertThrows(ApiException.class, () -> client.turns().run(TURN, CallOption.idempotencyKey("k")));
    assertEquals("SHUTTING_DOWN: Failed. (session s, idempotency key k)", error.getMessage());
    assertEquals(List.of("wait=0", "wait=20", "wait=20", "wait=20"), gateway.headers("Prefer"));
  }

  @Test
  public void runEndsWithItsPatience() {
    var client = gateway.replying(json(202, "{'sessionId':'s'}"), DROP).patience(Duration.ZERO).build();
    var error = assertThrows(RequestTimeoutException.class, () -> client.turns().run(TURN));
    assertEquals("s", error.sessionId().orElseThrow());
    assertEquals(gateway.headers("Idempotency-Key").get(0), error.idempotencyKey().orElseThrow());
  }
}
