// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * A stored version of a file.
 * @param iteration Version number of a file. Starts at 1, and increases by 1 whenever a turn or a user has changed the file.
 * @param timestamp Time at which the version was stored, in Unix milliseconds.
 * @param size Size in bytes.
 * @param hash SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits.
 */
public record FileIteration(
    long iteration,
    long timestamp,
    long size,
    String hash) {
  public static Builder builder() { return new Builder(); }

  public static final class Builder {
    private long iteration;
    private long timestamp;
    private long size;
    private String hash;

    private Builder() {}

    /** Version number of a file. Starts at 1, and increases by 1 whenever a turn or a user has changed the file. */
    public Builder iteration(long value) { this.iteration = value; return this; }
    /** Time at which the version was stored, in Unix milliseconds. */
    public Builder timestamp(long value) { this.timestamp = value; return this; }
    /** Size in bytes. */
    public Builder size(long value) { this.size = value; return this; }
    /** SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits. */
    public Builder hash(String value) { this.hash = value; return this; }

    public FileIteration build() { return new FileIteration(iteration, timestamp, size, hash); }
  }
}
