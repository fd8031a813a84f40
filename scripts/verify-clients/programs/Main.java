import java.util.Map;
import org.openapitools.client.ApiClient;
import org.openapitools.client.api.SessionsApi;
import org.openapitools.client.model.DurableEvent;
import org.openapitools.client.model.EventPage;
import org.openapitools.client.model.NewSession;
import org.openapitools.client.model.NewTurn;
import org.openapitools.client.model.SessionPatch;
import org.openapitools.client.model.TextDelta;
import org.openapitools.client.model.TurnComplete;

/** Runs a turn with a client that openapi-generator has generated, and prints the agent's answer. */
public class Main {
  public static void main(String[] args) throws Exception {
    ApiClient client = new ApiClient();
    client.updateBaseUri(args[0]);
    SessionsApi sessions = new SessionsApi(client);
    var session = sessions.sessionsCreate(new NewSession().agentType("echo").metadata(Map.<String, Object>of("ticket", 7)), null);
    var renamed = sessions.sessionsUpdate(session.getId(), new SessionPatch().name("Greeting"), null, null);
    if (renamed.getMetadata().isEmpty()) throw new IllegalStateException("Renaming removed the metadata.");
    sessions.sessionsRunTurn(session.getId(), new NewTurn().text("Hello"), null);

    long lastSeq = 0;
    while (true) {
      EventPage page = sessions.sessionsEvents(session.getId(), null, null, lastSeq, null, null);
      for (DurableEvent item : page.getItems()) {
        Object event = item.getActualInstance();
        if (event instanceof TextDelta) System.out.print(((TextDelta) event).getText());
        if (event instanceof TurnComplete) return;
      }
      // Events are numbered without gaps.
      lastSeq += page.getItems().size();
      Thread.sleep(50);
    }
  }
}
