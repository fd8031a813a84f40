// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.Variant;

/** Step of a workflow. */
@Variant(type = AgentStep.class, field = "type", value = "agent")
@Variant(type = ApprovalStep.class, field = "type", value = "approval")
public sealed interface AutomationStep permits AgentStep, ApprovalStep, Unknown {
  /** Name of the variant in JSON. */
  String type();
}
