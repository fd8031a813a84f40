// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The policy of an automation with its defaults.
 * @param permissions Answer to the agent's permission requests. Values: {@code reject}, {@code allow}, {@code ask}.
 * @param questions Answer to the agent's questions. Values: {@code dismiss}, {@code ask}.
 * @param git Whether the agent can only fetch, or also push. Values: {@code read}, {@code write}.
 * @param hosts The only hosts that the agent can reach. Absent if it reaches all that the operator permits. Optional.
 */
public record EffectivePolicy(
    String permissions,
    String questions,
    String git,
    List<String> hosts) {}
