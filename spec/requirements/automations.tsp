using Protocol;

namespace Diminuendo;

/** Automations and their runs. */
@requirements("rest")
enum AutomationRules {
  /** A run of an automation without a workflow sends its prompt to an agent, in a turn of the creator, and ends after this turn. */
  `REST-AUTOMATION-1`,

  /** Nobody but its creator can change or run an automation. Members with `automation:manage` can pause and delete it. */
  `REST-AUTOMATION-2`,

  /** Planned times follow the clock of the trigger's time zone. */
  `REST-AUTOMATION-3`,

  /** Only the creator of an automation receives the URL of its webhook trigger. */
  `REST-AUTOMATION-4`,

  /** A step of a workflow starts after the steps that it waits for, and its prompt contains what they have answered. */
  `REST-AUTOMATION-5`,

  /** A run waits at a step that a person has to decide, and continues once it is approved. */
  `REST-AUTOMATION-6`,

  /** An automation with a webhook trigger is read-only, unless its policy says otherwise. */
  `REST-AUTOMATION-POLICY-1`,

  /** An automation whose policy lands its work is rejected if it has no project. */
  `REST-AUTOMATION-POLICY-2`,

  /** The answer of a run is the last message of its agent. A run whose agent refuses or reaches its token limit fails. */
  `REST-AUTOMATION-7`,

  /** A run that has not succeeded can be repeated once, by a new run that names it. */
  `REST-AUTOMATION-RETRY-1`,

  /** A run that was queued before its automation was paused does not start during the pause, and starts when the automation is resumed. */
  `REST-AUTOMATION-PAUSE-1`,
}
