package diminuendo;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Iterator;
import java.util.NoSuchElementException;
import java.util.Spliterator;
import java.util.Spliterators;
import java.util.stream.Stream;
import java.util.stream.StreamSupport;

/**
 * Values that are received on demand. Each is returned once: a second loop continues where the first one was left.
 *
 * @param <T> The type of the values.
 */
public abstract class Sequence<T> implements Iterable<T> {
  private final Class<T> type;
  private JsonNode upcoming;

  Sequence(Class<T> type) {
    this.type = type;
  }

  /** Waits for the next value. Returns null at the end. */
  abstract JsonNode receive();

  @Override
  public Iterator<T> iterator() {
    return new Iterator<>() {
      @Override
      public boolean hasNext() {
        if (upcoming == null) {
          upcoming = receive();
        }
        return upcoming != null;
      }

      @Override
      public T next() {
        if (!hasNext()) {
          throw new NoSuchElementException();
        }
        var json = upcoming;
        upcoming = null;
        return Json.decode(json, type);
      }
    };
  }

  /** Returns the remaining values as a lazy stream. */
  public Stream<T> stream() {
    return StreamSupport.stream(Spliterators.spliteratorUnknownSize(iterator(), Spliterator.ORDERED), false);
  }
}
