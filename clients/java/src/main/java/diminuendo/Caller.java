package diminuendo;

import com.fasterxml.jackson.databind.JsonNode;
import diminuendo.model.RequestProgress;
import diminuendo.model.TurnRequest;
import java.io.InputStream;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

/** Makes the calls of the generated services, and waits until their work has ended. */
final class Caller {
  private static final String PREFER = "Prefer";
  /** Longest wait of one request, in seconds. Proxies often end a silent one after 30 or 60. */
  private static final long MAX_WAIT = 20;
  private static final long PROGRESS_WAIT = 2;
  /** Shortest time between two requests that wait for the same work, in milliseconds. */
  private static final long MIN_INTERVAL = 1000;
  /** The pause between two reads of long-running work is a tenth of the wait so far, from this time to {@code MIN_INTERVAL}. */
  private static final long MIN_PAUSE = 100;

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

  /** Repeats a read until its work has ended or needs a person. */
  <T> T waitFor(Class<T> type, WorkEnds ends, Call call) {
    var limit = new CompletableFuture<Void>().completeOnTimeout(null, call.maxWait, TimeUnit.MILLISECONDS);
    limit.thenRun(call.waiter::cancel);
    try {
      long start = Waiter.now();
      while (true) {
        var work = readPatiently(call);
        if (ends.areMetBy(work, call.untilFinal)) {
          return Json.decode(work, type);
        }
        call.waiter.sleep(Math.min(MIN_INTERVAL, Math.max(MIN_PAUSE, (Waiter.now() - start) / 10)));
      }
    } catch (CancellationException error) {
      throw limit.isDone() ? new RequestTimeoutException(call.endpoint, new DiminuendoException("The work continues.", null)) : error;
    } finally {
      limit.cancel(false);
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

  /** Outlasts any rate limit, and an unreachable gateway for the client's patience. */
  private JsonNode readPatiently(Call call) {
    while (true) {
      try {
        call.isPatient = transport.hasContact;
        return read(call).json();
      } catch (DiminuendoException error) {
        boolean isLimited = error instanceof ApiException own && own.status() == 429 && own.isRetryable()
            || error instanceof UnexpectedResponseException foreign && foreign.status() == 429;
        if (!isLimited) {
          throw error;
        }
        transport.pause(call, error, Math.max(MIN_INTERVAL, error.retryAfter().toMillis()));
      }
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
