// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * Fields for the {@code PATCH} of the repository. Running agents use the accepted files from their next turn.
 * @param isTrusted Present if the request is about the repository's own branches. Optional.
 * @param acceptedVersions Present if the request is about a pull request. Optional.
 */
public record TrustRequestAcceptance(
    Boolean isTrusted,
    List<String> acceptedVersions) {}
