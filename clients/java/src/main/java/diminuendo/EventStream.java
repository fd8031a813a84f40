package diminuendo;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.concurrent.CancellationException;
import java.util.stream.Stream;

/**
 * Server-sent events, each once and in order, also across lost connections. The stream connects when it is first read. Only its start has
 * a time limit.
 *
 * @param <T> The union of the events.
 */
public final class EventStream<T> extends Sequence<T> implements AutoCloseable {
  final Source source;
  private volatile boolean isClosed;

  EventStream(Class<T> type, Source source) {
    super(type);
    this.source = source;
  }

  /** Returns a stream of given events, for a test. */
  public static <T> EventStream<T> of(Class<T> type, Iterable<? extends T> events) {
    var remaining = events.iterator();
    return new EventStream<>(type, () -> remaining.hasNext() ? Json.tree(remaining.next()) : null);
  }

  /** Releases the connection. Any thread may call it; a loop that waits for an event then ends. */
  @Override
  public void close() {
    isClosed = true;
    source.close();
  }

  @Override
  public Stream<T> stream() {
    return super.stream().onClose(this::close);
  }

  @Override
  JsonNode receive() {
    JsonNode event = null;
    try {
      event = isClosed ? null : source.next();
    } catch (CancellationException error) {
      if (!isClosed) {
        throw error;
      }
    } finally {
      if (event == null) {
        close();
      }
    }
    return event;
  }

  /** Events before they are decoded. */
  interface Source {
    /** Waits for the next event. Returns null at the end. */
    JsonNode next();

    default void close() {}
  }
}
