// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Number of the workspaces in one state.
 * @param state Whether the space of a workspace can be freed, or why not. See {@link WorkspaceState}.
 * @param count At least 1.
 */
public record WorkspaceCount(
    String state,
    long count) {}
