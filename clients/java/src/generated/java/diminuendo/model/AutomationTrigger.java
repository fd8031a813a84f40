// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import diminuendo.Variant;

/** Condition for starting runs. */
@Variant(type = ScheduleTrigger.class, field = "type", value = "schedule")
@Variant(type = IntervalTrigger.class, field = "type", value = "interval")
@Variant(type = EventTrigger.class, field = "type", value = "event")
@Variant(type = WebhookTrigger.class, field = "type", value = "webhook")
public sealed interface AutomationTrigger permits ScheduleTrigger, IntervalTrigger, EventTrigger, WebhookTrigger, Unknown {
  /** Name of the variant in JSON. */
  String type();
}
