// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A bad entry of an archive, or an item that needs attention.
 * @param severity {@code error} if something was left out, {@code warning} otherwise.
 * @param entry Name of the entry in the archive, or of the imported file.
 * @param position Number of the line, or of the conversation in the list, from 1. Absent if the problem concerns the whole entry. Optional.
 * @param message Description of the problem.
 */
public record TransferProblem(
    String severity,
    String entry,
    Long position,
    String message) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private String severity;
    private String entry;
    private Long position;
    private String message;

    private Builder() {}

    /** {@code error} if something was left out, {@code warning} otherwise. */
    public Builder severity(String value) { this.severity = value; return this; }
    /** Name of the entry in the archive, or of the imported file. */
    public Builder entry(String value) { this.entry = value; return this; }
    /** Number of the line, or of the conversation in the list, from 1. Absent if the problem concerns the whole entry. Optional. */
    public Builder position(long value) { this.position = value; return this; }
    /** Description of the problem. */
    public Builder message(String value) { this.message = value; return this; }

    public TransferProblem build() { return new TransferProblem(severity, entry, position, message); }
  }
}
