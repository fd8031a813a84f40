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
    String testCommand) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private List<String> ways;
    private String ownLogin;
    private List<String> landingWays;
    private String testCommand;

    private Builder() {}

    /**
     * The possible ways, the most useful one first: {@code pull_request}, {@code push}, or a {@code DeliveryKind}. Empty if the session began without a
     * repository, works in place, or can no longer use its repository.
     * <p>Values: {@code pull_request}, {@code push}, {@code merge}, {@code branch}, {@code apply}.
     */
    public Builder ways(List<String> value) { this.ways = value; return this; }
    /** Present if a pull request needs the user's own login: the URL to set as {@code ownLogin} of the repository once they have agreed. Optional. */
    public Builder ownLogin(String value) { this.ownLogin = value; return this; }
    /** The ways in which the work can land, with the default first. Absent if there is none. All but {@code pull_request} need {@code testCommand}. Optional. */
    public Builder landingWays(List<String> value) { this.landingWays = value; return this; }
    /** The test command of the repository. Absent if it has none. Optional. */
    public Builder testCommand(String value) { this.testCommand = value; return this; }

    public DeliveryWays build() { return new DeliveryWays(ways, ownLogin, landingWays, testCommand); }
  }
}
