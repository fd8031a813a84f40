package diminuendo;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.Iterator;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The items of all pages of a list. Each loop or stream loads the pages again, on demand.
 *
 * @param <T> The type of the items.
 */
public final class Items<T> implements Iterable<T> {
  private final Caller caller;
  private final Class<T> type;
  private final Supplier<Call> firstPage;

  Items(Caller caller, Class<T> type, Supplier<Call> firstPage) {
    this.caller = caller;
    this.type = type;
    this.firstPage = firstPage;
  }

  @Override
  public Iterator<T> iterator() {
    return load(firstPage.get()).iterator();
  }

  /** Returns the items as a lazy stream. */
  public Stream<T> stream() {
    return load(firstPage.get()).stream();
  }

  private Sequence<T> load(Call call) {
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
