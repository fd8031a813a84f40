// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.time.Instant;
import java.util.List;

/**
 * A skill: a folder with instructions for agents, in the open Agent Skills format.
 * <p>Its {@code SKILL.md} requires {@code name} and {@code description}. The gateway only keeps {@code license}, {@code metadata} and {@code allowed-tools}, so the last one
 * permits nothing. Symlinks are rejected. Names in an archive may have backslashes, and are read as UTF-8, or else as CP437 with a warning.
 * If the gateway shortens a text, the complete text precedes the instructions, but agents choose the skill by the shortened description.
 * <p>The gateway places skills in {@code .claude/skills} for Claude Code, {@code .agents/skills} for Codex and Copilot CLI, {@code .opencode/skills} for
 * OpenCode, {@code .gemini/skills} for Gemini CLI and {@code .qwen/skills} for Qwen Code. For other agents, see {@code skillsFolder}. It does not replace a
 * skill whose {@code SKILL.md} was changed in the workspace.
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
 */
public record Skill(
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
    Instant updatedAt) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String description;
    private String compatibility;
    private List<String> warnings;
    private long size;
    private String hash;
    private boolean enabled;
    private String enabledBy;
    private Instant createdAt;
    private String createdBy;
    private Instant updatedAt;

    private Builder() {}

    /** ID of a skill, assigned by the gateway. */
    public Builder id(String value) { this.id = value; return this; }
    /** Unique in the tenant. */
    public Builder name(String value) { this.name = value; return this; }
    /** Purpose of the skill, and when to use it. */
    public Builder description(String value) { this.description = value; return this; }
    /** Requirements of the skill, such as programs or network access. Empty if it names none. */
    public Builder compatibility(String value) { this.compatibility = value; return this; }
    /** Departures of the upload from the format, which the gateway has corrected so that agents load it. Absent if there are none. Optional. */
    public Builder warnings(List<String> value) { this.warnings = value; return this; }
    /** Total size of its files in bytes. */
    public Builder size(long value) { this.size = value; return this; }
    /** SHA-256 hash of its ZIP archive. Changes with its files. */
    public Builder hash(String value) { this.hash = value; return this; }
    /** Whether agents get the skill: everywhere in the tenant, or in the project or session that the request names. */
    public Builder enabled(boolean value) { this.enabled = value; return this; }
    /**
     * Scope whose setting decides on {@code enabled}: the nearest one that has a setting. The setting of a session precedes that of its project,
     * and both precede that of the tenant.
     * <p>Values: {@code tenant}, {@code project}, {@code session}.
     */
    public Builder enabledBy(String value) { this.enabledBy = value; return this; }
    /** Time of the first upload. */
    public Builder createdAt(Instant value) { this.createdAt = value; return this; }
    /** User who uploaded the skill first. */
    public Builder createdBy(String value) { this.createdBy = value; return this; }
    /** Time of the last change. */
    public Builder updatedAt(Instant value) { this.updatedAt = value; return this; }

    public Skill build() { return new Skill(id, name, description, compatibility, warnings, size, hash, enabled, enabledBy, createdAt, createdBy, updatedAt); }
  }
}
