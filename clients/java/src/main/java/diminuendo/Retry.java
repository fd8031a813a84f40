package diminuendo;

import java.time.Duration;

/**
 * A failed attempt after which another one follows.
 *
 * @param endpoint The method and the path, such as {@code GET /api/v1/sessions}.
 * @param error The failure.
 * @param delay The time until the next attempt.
 */
public record Retry(String endpoint, DiminuendoException error, Duration delay) {}
