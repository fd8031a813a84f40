package diminuendo;

import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.model.RequestProgress;
import diminuendo.model.TurnRequest;
import java.io.InputStream;

/** Makes the calls of the generated services, and waits until their work has ended. */
final class Caller {
  private static final String PREFER = "Prefer";
  /** Longest wait of one request, in seconds. Proxies often end a silent one after 30 or 60. */
  private static final long MAX_WAIT = 20;
  private static final long PROGRESS_WAIT = 2;
  /** Shortest time between two requests that wait for the same work, in milliseconds. */
  private static final long MIN_INTERVAL = 1000;

  private final Transport transport;

  Caller(ClientOptions options) {
    transport = new Transport(options);
  }

  <T> T fetch(Class<T> type, Call call) {
    return call.mode == Call.Mode.JOB ? completeJob(type, call) : Json.decode(perform(call), type);
  }

  JsonNode perform(Call call) {
    if (call.mode == Call.Mode.SLOW) {
      call.headers.putIfAbsent(PREFER, preference(call));
    }
    while (true) {
      long next = Waiter.now() + MIN_INTERVAL;
      var answer = read(call);
      if (!answer.response().isProgress()) {
        return answer.json();
      }
      if (call.onProgress != null) {
        call.onProgress.accept(Json.decode(answer.json(), RequestProgress.class));
      }
      call.isPatient = true;
      call.waiter.sleep(next - Waiter.now());
    }
  }

  InputStream download(Call call) {
    var body = transport.retry(call, Response::body);
    body.deadline = null;
    return body;
  }

  <T> EventStream<T> follow(Class<T> type, Call call) {
    return new EventStream<>(type, new ResumingSource(transport, call));
  }

  /** Waits for the result of a turn. A caller who sets {@code Prefer} receives the first response. */
  private <T> T completeJob(Class<T> type, Call call) {
    var sessionId = call.body instanceof TurnRequest request ? request.sessionId() : null;
    // The first response comes at once, so that the session is known if the gateway becomes unreachable.
    boolean waits = call.headers.putIfAbsent(PREFER, "wait=0") == null;
    try {
      var answer = read(call);
      long next = Waiter.now();
      while (waits && answer.response().status() == 202) {
        sessionId = answer.json().path("sessionId").textValue();
        call.isPatient = true;
        call.waiter.sleep(next - Waiter.now());
        next = Waiter.now() + MIN_INTERVAL;
        answer = read(call.header(PREFER, preference(call)));
      }
      return Json.decode(answer.json(), type);
    } catch (DiminuendoException error) {
      var turn = error instanceof ApiException rejection ? rejection.problem().turn() : null;
      throw error.inTurn(turn == null ? sessionId : turn.sessionId(), call.headers.get(Call.IDEMPOTENCY_KEY));
    }
  }

  private String preference(Call call) {
    return "wait=" + Math.min(call.onProgress == null ? MAX_WAIT : PROGRESS_WAIT, Math.max(1, transport.options.timeout() / 1500));
  }

  private Answer read(Call call) {
    return transport.retry(call, response -> new Answer(response, response.json()));
  }

  private record Answer(Response response, JsonNode json) {}
}
