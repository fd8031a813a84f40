// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Reason why an AG-UI run has ended.
 * @param type {@code cancelled} if the turn was stopped. Values: {@code success}, {@code interrupt}, {@code cancelled}.
 * @param interrupts With {@code interrupt}: the requests to answer in {@code resume}. Optional.
 * @param pendingToolCallIds With {@code success}: calls of front-end tools whose results the turn waits for. Optional.
 */
public record AgUiOutcome(
    String type,
    List<AgUiInterrupt> interrupts,
    List<String> pendingToolCallIds) {}
