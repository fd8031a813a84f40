// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A package of a monorepo, or one of several applications in a file.
 * @param name Folder of the package, or name of the script.
 * @param settings The whole proposal for this choice.
 */
public record SetupChoice(
    String name,
    RepositorySetup settings) {}
