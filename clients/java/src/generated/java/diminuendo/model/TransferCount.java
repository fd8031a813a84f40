// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo.model;

/**
 * Numbers of the items of one kind.
 * @param kind Kind of the items that are exported or imported. New versions of the gateway add kinds. See {@link TransferKind}.
 * @param done Items that were exported or imported. In a dry run, those that would be.
 * @param existing Items that were not imported because the tenant has them already.
 * @param failed Items that were left out because of an error.
 */
public record TransferCount(
    String kind,
    long done,
    long existing,
    long failed) {}
