package diminuendo;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.Iterator;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The items of all pages of a list. Each loop or stream loads the pages again, on demand.
 *
 * @param <T> The type of the items.
 */
public final class Items<T> implements Iterable<T> {
  private final Supplier<Sequence<T>> loader;

  Items(Caller caller, Class<T> type, Supplier<Call> firstPage) {
    this(() -> load(caller, type, firstPage.get()));
  }

  private Items(Supplier<Sequence<T>> loader) {
    this.loader = loader;
  }

  /** Returns given items, for a test. */
  public static <T> Items<T> of(Class<T> type, List<? extends T> items) {
    return new Items<>(() -> EventStream.of(type, items));
  }

  @Override
  public Iterator<T> iterator() {
    return loader.get().iterator();
  }

  /** Returns the items as a lazy stream. */
  public Stream<T> stream() {
    return loader.get().stream();
  }

  private static <T> Sequence<T> load(Caller caller, Class<T> type, Call call) {
    return new Sequence<>(type) {
      private Iterator<JsonNode> items = Collections.emptyIterator();
      private boolean hasMorePages = true;

      @Override
      JsonNode receive() {
        while (!items.hasNext() && hasMorePages) {
          var page = caller.perform(call);
          var cursor = page.path("nextCursor").textValue();
          items = page.path("items").iterator();
          hasMorePages = cursor != null;
          call.query("cursor", cursor);
        }
        return items.hasNext() ? items.next() : null;
      }
    };
  }
}
