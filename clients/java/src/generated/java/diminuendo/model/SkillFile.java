// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A file of a skill.
 * @param path Path within the folder of the skill.
 * @param size Size in bytes.
 */
public record SkillFile(
    String path,
    long size) {}
