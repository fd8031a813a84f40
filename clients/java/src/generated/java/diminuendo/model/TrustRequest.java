// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The parts of a repository that stay unused until somebody accepts them. To accept, update the repository with {@code acceptance}.
 * <p>Without consent, the first turn has an {@code agent.notice} with the code {@code LEFT_OUT}, whose {@code consent} is such a request. The gateway keeps the
 * files out of the working tree with a sparse checkout.
 * <p>A pull request gets the settings of its base, or those of the default branch if the gateway cannot ask the server for the base. In a
 * fork's pull request, {@code package.json} keeps the base's version if the base's hooks or MCP servers use npm, and likewise for {@code make} and
 * {@code uv}. A symlink in the place of a folder of settings stays out even after the rest was accepted.
 * @param repositoryId ID of a registered repository, assigned by the gateway.
 * @param files The most important files: settings first, then the scripts that they run.
 * @param moreFiles Number of further files.
 * @param commands Saved commands of the repository that would run the code of a fork's pull request without a sandbox.
 * @param acceptance Fields for the {@code PATCH} of the repository. Running agents use the accepted files from their next turn.
 */
public record TrustRequest(
    String repositoryId,
    List<ProgramFile> files,
    long moreFiles,
    List<String> commands,
    TrustRequestAcceptance acceptance) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String repositoryId;
    private List<ProgramFile> files;
    private long moreFiles;
    private List<String> commands;
    private TrustRequestAcceptance acceptance;

    private Builder() {}

    /** ID of a registered repository, assigned by the gateway. */
    public Builder repositoryId(String value) { this.repositoryId = value; return this; }
    /** The most important files: settings first, then the scripts that they run. */
    public Builder files(List<ProgramFile> value) { this.files = value; return this; }
    /** Number of further files. */
    public Builder moreFiles(long value) { this.moreFiles = value; return this; }
    /** Saved commands of the repository that would run the code of a fork's pull request without a sandbox. */
    public Builder commands(List<String> value) { this.commands = value; return this; }
    /** Fields for the {@code PATCH} of the repository. Running agents use the accepted files from their next turn. */
    public Builder acceptance(TrustRequestAcceptance value) { this.acceptance = value; return this; }

    public TrustRequest build() { return new TrustRequest(repositoryId, files, moreFiles, commands, acceptance); }
  }
}
