// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Proposed settings of a repository. Nothing of them takes effect until a client saves it in the repository.
 * @param settings The settings of {@code file}, else those that the lock files and scripts suggest. If a file of another tool lacks a setting, it is the saved
 * or the suggested one.
 * @param choices Alternatives to {@code settings}.
 * @param file The first of {@code diminuendo.json}, {@code .conductor/settings.toml}, {@code conductor.json}, {@code paseo.json} and {@code .worktreeinclude} that exists.
 * <p>{@code diminuendo.json} replaces all settings. From Conductor, the gateway uses the set-up and run scripts and {@code file_include_globs}, also
 * those of {@code settings.local.toml}. From Paseo, it uses {@code worktree.setup}, the services and the script {@code test}. {@code .worktreeinclude} names the
 * files to copy, also beside the files of these two tools. Their scripts get the {@code CONDUCTOR_} and {@code PASEO_} variables for paths, names and
 * the port. In a sandbox and outside of development mode, the root path in these variables has only the copied files. Optional.
 * @param problem Reason why {@code file} is invalid, with the line and the column if they are known. Optional.
 * @param notes Sentences about the parts of the files that are not used.
 * @param hash Identifies the settings in {@code file}. Send it as {@code reviewedSetup} when a person has accepted or dismissed the proposal.
 * @param needsReview Whether to ask a person: {@code file} differs from the saved settings and from the last review, or there is a suggestion for a repository
 * without settings that nobody has reviewed.
 * @param consent Present if the repository is not trusted, and has files that start programs. Accepting them accepts none of {@code settings}. Optional.
 */
public record SetupProposal(
    RepositorySetup settings,
    List<SetupChoice> choices,
    String file,
    String problem,
    List<String> notes,
    String hash,
    boolean needsReview,
    TrustRequest consent) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private RepositorySetup settings;
    private List<SetupChoice> choices;
    private String file;
    private String problem;
    private List<String> notes;
    private String hash;
    private boolean needsReview;
    private TrustRequest consent;

    private Builder() {}

    /**
     * The settings of {@code file}, else those that the lock files and scripts suggest. If a file of another tool lacks a setting, it is the saved
     * or the suggested one.
     */
    public Builder settings(RepositorySetup value) { this.settings = value; return this; }
    /** Alternatives to {@code settings}. */
    public Builder choices(List<SetupChoice> value) { this.choices = value; return this; }
    /**
     * The first of {@code diminuendo.json}, {@code .conductor/settings.toml}, {@code conductor.json}, {@code paseo.json} and {@code .worktreeinclude} that exists.
     * <p>{@code diminuendo.json} replaces all settings. From Conductor, the gateway uses the set-up and run scripts and {@code file_include_globs}, also
     * those of {@code settings.local.toml}. From Paseo, it uses {@code worktree.setup}, the services and the script {@code test}. {@code .worktreeinclude} names the
     * files to copy, also beside the files of these two tools. Their scripts get the {@code CONDUCTOR_} and {@code PASEO_} variables for paths, names and
     * the port. In a sandbox and outside of development mode, the root path in these variables has only the copied files. Optional.
     */
    public Builder file(String value) { this.file = value; return this; }
    /** Reason why {@code file} is invalid, with the line and the column if they are known. Optional. */
    public Builder problem(String value) { this.problem = value; return this; }
    /** Sentences about the parts of the files that are not used. */
    public Builder notes(List<String> value) { this.notes = value; return this; }
    /** Identifies the settings in {@code file}. Send it as {@code reviewedSetup} when a person has accepted or dismissed the proposal. */
    public Builder hash(String value) { this.hash = value; return this; }
    /**
     * Whether to ask a person: {@code file} differs from the saved settings and from the last review, or there is a suggestion for a repository
     * without settings that nobody has reviewed.
     */
    public Builder needsReview(boolean value) { this.needsReview = value; return this; }
    /** Present if the repository is not trusted, and has files that start programs. Accepting them accepts none of {@code settings}. Optional. */
    public Builder consent(TrustRequest value) { this.consent = value; return this; }

    public SetupProposal build() { return new SetupProposal(settings, choices, file, problem, notes, hash, needsReview, consent); }
  }
}
