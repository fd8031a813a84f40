// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Identifies a gateway for programs and for people.
 * @param id ID of a gateway. Each start of its process has a new one.
 * @param name Host name and public port, for example {@code gateway-1:8080}. A later gateway can have the same name.
 */
public record GatewayReference(
    String id,
    String name) {}
