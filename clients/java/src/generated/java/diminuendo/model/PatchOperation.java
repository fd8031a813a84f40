// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.databind.JsonNode;

/**
 * An operation of a JSON Patch (RFC 6902).
 * @param op Kind of the operation. Values: {@code add}, {@code remove}, {@code replace}.
 * @param path JSON Pointer (RFC 6901) to the value.
 * @param value New value. Absent for {@code remove}. Optional.
 */
public record PatchOperation(
    String op,
    String path,
    JsonNode value) {}
