// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import com.fasterxml.jackson.annotation.JsonInclude;

/**
 * Location of a session's workspace.
 * @param path Absolute path of the workspace, for an editor on the gateway's machine. Null unless that is the caller's own, as it is for a single
 * gateway in development mode, and while the workspace does not exist.
 */
public record SessionFolder(
    @JsonInclude String path) {}
