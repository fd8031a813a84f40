package diminuendo;

import com.fasterxml.jackson.databind.JsonNode;
import java.util.Collections;
import java.util.Iterator;

/**
 * The items of all pages of a list.
 *
 * @param <T> The type of the items.
 */
public final class Items<T> extends Sequence<T> {
  private final Caller caller;
  private final Call call;
  private Iterator<JsonNode> items = Collections.emptyIterator();
  private boolean hasMorePages = true;

  Items(Caller caller, Class<T> type, Call call) {
    super(type);
    this.caller = caller;
    this.call = call;
  }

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
}
