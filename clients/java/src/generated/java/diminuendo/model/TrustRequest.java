// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The parts of a repository that stay unused until somebody accepts them. To accept, update the repository with {@code acceptance}.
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
    TrustRequestAcceptance acceptance) {}
