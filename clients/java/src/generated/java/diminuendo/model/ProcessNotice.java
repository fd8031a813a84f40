// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A notice of the sandbox in which a process runs.
 * @param title Summary in plain text.
 * @param description Details or advice in plain text. Optional.
 * @param code Kind of a notice that the gateway itself adds, for clients that act on it. {@code HOST_NOT_PERMITTED}: the session's sandbox has rejected a
 * connection, and {@code description} explains how it can be permitted. A turn has one such notice for each of at most five hosts, and one
 * without {@code host} for all further ones. {@code NOT_IN_SANDBOX}: a program may have failed because the sandbox lacks a variable or a service of
 * the gateway's machine. {@code LEFT_OUT}: the agent works without files or commands of its repository, for lack of consent. Optional.
 * @param host The destination of a rejected connection, as {@code host:port}. Optional.
 * @param isGrantable True if members could permit {@code host} when it was rejected. The host grants of the session say whether the caller can do so now. Optional.
 */
public record ProcessNotice(
    String title,
    String description,
    String code,
    String host,
    Boolean isGrantable) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String title;
    private String description;
    private String code;
    private String host;
    private Boolean isGrantable;

    private Builder() {}

    /** Summary in plain text. */
    public Builder title(String value) { this.title = value; return this; }
    /** Details or advice in plain text. Optional. */
    public Builder description(String value) { this.description = value; return this; }
    /**
     * Kind of a notice that the gateway itself adds, for clients that act on it. {@code HOST_NOT_PERMITTED}: the session's sandbox has rejected a
     * connection, and {@code description} explains how it can be permitted. A turn has one such notice for each of at most five hosts, and one
     * without {@code host} for all further ones. {@code NOT_IN_SANDBOX}: a program may have failed because the sandbox lacks a variable or a service of
     * the gateway's machine. {@code LEFT_OUT}: the agent works without files or commands of its repository, for lack of consent. Optional.
     */
    public Builder code(String value) { this.code = value; return this; }
    /** The destination of a rejected connection, as {@code host:port}. Optional. */
    public Builder host(String value) { this.host = value; return this; }
    /** True if members could permit {@code host} when it was rejected. The host grants of the session say whether the caller can do so now. Optional. */
    public Builder isGrantable(boolean value) { this.isGrantable = value; return this; }

    public ProcessNotice build() { return new ProcessNotice(title, description, code, host, isGrantable); }
  }
}
