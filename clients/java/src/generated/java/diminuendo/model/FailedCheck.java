// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A failed check of a pull request.
 * @param id ID of a thread or failed check of a pull request. It changes with the content, for example with a reply.
 * @param name Name of the check.
 * @param status Whether the agent has received it. Values: {@code new}, {@code sent}.
 * @param url Page with the details. Optional.
 * @param log Its annotations, followed by the lines of its log around the failure or else by its description. Colours and recognizable secrets are
 * removed. Absent if the gateway can read none of these. Optional.
 */
public record FailedCheck(
    String id,
    String name,
    String status,
    String url,
    String log) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String id;
    private String name;
    private String status;
    private String url;
    private String log;

    private Builder() {}

    /** ID of a thread or failed check of a pull request. It changes with the content, for example with a reply. */
    public Builder id(String value) { this.id = value; return this; }
    /** Name of the check. */
    public Builder name(String value) { this.name = value; return this; }
    /** Whether the agent has received it. Values: {@code new}, {@code sent}. */
    public Builder status(String value) { this.status = value; return this; }
    /** Page with the details. Optional. */
    public Builder url(String value) { this.url = value; return this; }
    /**
     * Its annotations, followed by the lines of its log around the failure or else by its description. Colours and recognizable secrets are
     * removed. Absent if the gateway can read none of these. Optional.
     */
    public Builder log(String value) { this.log = value; return this; }

    public FailedCheck build() { return new FailedCheck(id, name, status, url, log); }
  }
}
