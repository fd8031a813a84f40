// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;

/**
 * An entry in the history of a landing.
 * @param at Time of the step.
 * @param kind Kind of the step. {@code flaky} is a failure that did not repeat. Values: {@code approved}, {@code passed}, {@code failed}, {@code flaky}, {@code repair}, {@code pushed}, {@code rerun}, {@code held}, {@code ended}.
 * @param text Description for people.
 * @param output Excerpt of the output of a failed test run. Lists of landings omit it. Optional.
 */
public record LandingStep(
    Instant at,
    String kind,
    String text,
    String output) {}
