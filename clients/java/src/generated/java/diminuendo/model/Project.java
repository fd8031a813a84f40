// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.Map;

/**
 * A project groups sessions. Stored as the entry {@code project} in the project's configuration scope.
 * @param id Project ID, assigned by the gateway.
 * @param name Display name of a project.
 * @param description Description of the project. Empty if none was given.
 * @param metadata Custom data of the client. The gateway only stores it.
 * @param agentType Agent type of new sessions, unless they name another one. Optional.
 * @param repository Repository of new sessions, unless they name another one. Optional.
 * @param source Registered repository of new sessions, unless they name another one. A project has this or {@code repository}. Optional.
 * @param settings Mode, model and other options of new sessions, unless they choose other values, or another agent than the project names. Optional.
 * @param createdAt Creation time.
 * @param createdBy User who created the project.
 * @param updatedAt Time of the last change.
 */
public record Project(
    String id,
    String name,
    String description,
    Map<String, Object> metadata,
    String agentType,
    RepositoryReference repository,
    SourceReference source,
    SettingValues settings,
    Instant createdAt,
    String createdBy,
    Instant updatedAt) {}
