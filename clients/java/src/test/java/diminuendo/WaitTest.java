package diminuendo;

import static diminuendo.ScriptedGateway.DROP;
import static diminuendo.ScriptedGateway.json;
import static org.junit.Assert.assertEquals;
import static org.junit.Assert.assertThrows;

import java.time.Duration;
import org.junit.Rule;
import org.junit.Test;

/** Waits for long-running work. */
public class WaitTest {
  @Rule public final ScriptedGateway gateway = new ScriptedGateway();

  @Test
  public void returnsForAPersonUnlessItIsUntilTheFinalState() {
    var landings = gateway.replying(in("waiting"), DROP, json(503, "{'code':'SHUTTING_DOWN'}"), in("future"), in("held"),
        json(200, "{'state':'working','needsPerson':true}"), in("held"), in("stopped")).build().landings();
    assertEquals("held", landings.waitFor("s", "l").state());
    assertEquals("working", landings.waitFor("s", "l").state());
    assertEquals("stopped", landings.waitFor("s", "l", CallOption.untilFinal()).state());
  }

  @Test
  public void outlastsARateLimitButNotItsPatience() {
    var client = gateway.replying(in("testing"), json(429, "{'code':'RATE_LIMITED'}"), json(503, "{'code':'SHUTTING_DOWN'}"))
        .patience(Duration.ZERO).build();
    assertEquals("SHUTTING_DOWN", assertThrows(ApiException.class, () -> client.landings().waitFor("s", "l")).code());
  }

  @Test
  public void endsWithItsTimeLimit() {
    var client = gateway.replying(in("testing"), json(200, "{").thenSilence()).build();
    assertThrows(RequestTimeoutException.class, () -> client.landings().waitFor("s", "l", CallOption.maxWait(Duration.ofMillis(500))));
  }

  private static ScriptedGateway.Reply in(String state) {
    return json(200, "{'state':'" + state + "'}");
  }
}
