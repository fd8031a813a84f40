// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A gateway that has taken over claims of another one.
 * @param id ID of a gateway. Each start of its process has a new one.
 * @param name Host name and public port, for example {@code gateway-1:8080}. A later gateway can have the same name.
 * @param count Number of claims that it has taken over.
 */
public record TakeoverReceiver(
    String id,
    String name,
    long count) {}
