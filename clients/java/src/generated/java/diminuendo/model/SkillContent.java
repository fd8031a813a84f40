// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A skill with its instructions.
 * @param id ID of a skill, assigned by the gateway.
 * @param name Unique in the tenant.
 * @param description Purpose of the skill, and when to use it.
 * @param compatibility Requirements of the skill, such as programs or network access. Empty if it names none.
 * @param warnings Departures of the upload from the format, which the gateway has corrected so that agents load it. Absent if there are none. Optional.
 * @param size Total size of its files in bytes.
 * @param hash SHA-256 hash of its ZIP archive. Changes with its files.
 * @param enabled Whether agents get the skill: everywhere in the tenant, or in the project or session that the request names.
 * @param enabledBy Scope whose setting decides on {@code enabled}: the nearest one that has a setting. The setting of a session precedes that of its project,
 * and both precede that of the tenant.
 * <p>Values: {@code tenant}, {@code project}, {@code session}.
 * @param createdAt Time of the first upload.
 * @param createdBy User who uploaded the skill first.
 * @param updatedAt Time of the last change.
 * @param text Content of its {@code SKILL.md}.
 * @param files All files, sorted by path.
 */
public record SkillContent(
    String id,
    String name,
    String description,
    String compatibility,
    List<String> warnings,
    long size,
    String hash,
    boolean enabled,
    String enabledBy,
    Instant createdAt,
    String createdBy,
    Instant updatedAt,
    String text,
    List<SkillFile> files) {}
