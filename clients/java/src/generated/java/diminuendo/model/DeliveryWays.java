// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

import java.util.List;

/**
 * The ways in which the work of a session can leave its workspace.
 * @param ways The possible ways, the most useful one first: {@code pull_request}, {@code push}, or a {@code DeliveryKind}. Empty if the session began without a
 * repository, works in place, or can no longer use its repository.
 * <p>Values: {@code pull_request}, {@code push}, {@code merge}, {@code branch}, {@code apply}.
 * @param ownLogin Present if a pull request needs the user's own login: the URL to set as {@code ownLogin} of the repository once they have agreed. Optional.
 * @param landingWays The ways in which the work can land, with the default first. Absent if there is none. All but {@code pull_request} need {@code testCommand}. Optional.
 * @param testCommand The test command of the repository. Absent if it has none. Optional.
 */
public record DeliveryWays(
    List<String> ways,
    String ownLogin,
    List<String> landingWays,
    String testCommand) {}
