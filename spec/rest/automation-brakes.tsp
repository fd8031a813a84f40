namespace Diminuendo;

/** Number of runs that may fail in a row. The last one pauses the automation, and its creator receives one summary. */
@minValue(1)
@maxValue(1000)
scalar FailureCount extends safeint;

/** Number of runs that may start on a day in UTC, including repeated ones. Further runs stay `queued` until the next day. */
@minValue(1)
@maxValue(100000)
scalar DailyRuns extends safeint;

/** Limits that stop an automation when nobody watches it. */
model AutomationBrakes {
  /** Number of failed runs in a row that pause the automation. By default `automationFailures`. */
  maxFailures?: FailureCount;

  /** Maximum number of runs that start on a day in UTC. By default there is no limit. */
  maxRunsPerDay?: DailyRuns;

  /**
   * Maximum cost of the runs of a day in UTC, in credits. The run that exceeds it is stopped and fails; further runs stay `queued` until the
   * next day. Like `maxCost`, it requires agents with a price. By default there is no limit.
   *
   * It includes the repairs of their landings, and the automatic reviews of their turns. These count on the day on which they spend the
   * credits, and are not part of a run's `cost`. At the limit, the landing is held and the review fails.
   */
  maxCostPerDay?: CreditAmount;
}

/** Changes of the limits that stop an automation. They also apply to runs that are queued. */
model AutomationBrakesPatch {
  /** Number of failed runs in a row that pause the automation; null for `automationFailures`. */
  maxFailures?: FailureCount | null;

  /** Maximum number of runs that start on a day in UTC; null for no limit. */
  maxRunsPerDay?: DailyRuns | null;

  /** Maximum cost of the runs of a day in UTC, in credits; null for no limit. A new amount is checked like `maxCost`. */
  maxCostPerDay?: CreditAmount | null;
}

/**
 * Reason why a queued run does not start.
 * - `pause`: the automation is paused. The run starts when it is resumed.
 * - `dailyLimit`: `maxRunsPerDay` or `maxCostPerDay` is reached.
 * - `overload`: the run repeats one whose provider was overloaded, after a delay.
 */
enum RunHold {
  pause,
  dailyLimit,
  overload,
}
