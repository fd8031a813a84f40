// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#imports}. */
public final class ImportsService {
  private final Caller caller;

  ImportsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the imports of the caller, newest first.
   * <p>{@code GET /api/v1/imports}. Requires {@code session:read}.
   */
  public ImportPage list(ImportsListParams params, CallOption... options) {
    return caller.fetch(ImportPage.class, new Call("GET", "/api/v1/imports", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the imports of the caller, newest first.
   * <p>{@code GET /api/v1/imports}. Requires {@code session:read}.
   */
  public ImportPage list(CallOption... options) {
    return caller.fetch(ImportPage.class, new Call("GET", "/api/v1/imports", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/imports}, and loads the pages on demand. */
  public Items<Import> listAll(ImportsListParams params, CallOption... options) {
    return new Items<>(caller, Import.class, () -> new Call("GET", "/api/v1/imports", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/imports}, and loads the pages on demand. */
  public Items<Import> listAll(CallOption... options) {
    return new Items<>(caller, Import.class, () -> new Call("GET", "/api/v1/imports", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Starts the import of an uploaded file. It adds what the tenant lacks and replaces nothing. Each item requires the permissions of the
   * request that would create it; bad and forbidden items are reported and left out. Without {@code tenant:admin}, the caller becomes the author
   * of everything. The file of another user requires {@code file:read}. Fails with {@code CONFLICT} if the caller has {@code openTransfers} exports and
   * imports that have not ended.
   * <p>{@code POST /api/v1/imports}. Requires {@code session:create}.
   */
  public Import create(NewImport body, CallOption... options) {
    return caller.fetch(Import.class, new Call("POST", "/api/v1/imports", Call.Mode.KEYED, options, 201).json(body));
  }

  /**
   * Returns an import with its progress. Fails with {@code NOT_FOUND} if it does not exist or belongs to another user.
   * <p><code>GET /api/v1/imports/{importId}</code>. Requires {@code session:read}.
   */
  public Import read(String importId, CallOption... options) {
    return caller.fetch(Import.class, new Call("GET", "/api/v1/imports/{importId}", Call.Mode.PLAIN, options, 200).path("importId", importId));
  }

  /**
   * Lists the bad entries and the warnings of an import, at most {@code transferProblems}. The list is empty until the import is done.
   * <p><code>GET /api/v1/imports/{importId}/problems</code>. Requires {@code session:read}.
   */
  public TransferProblemPage problems(String importId, ImportsProblemsParams params, CallOption... options) {
    return caller.fetch(TransferProblemPage.class, new Call("GET", "/api/v1/imports/{importId}/problems", Call.Mode.PLAIN, options, 200).path("importId", importId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the bad entries and the warnings of an import, at most {@code transferProblems}. The list is empty until the import is done.
   * <p><code>GET /api/v1/imports/{importId}/problems</code>. Requires {@code session:read}.
   */
  public TransferProblemPage problems(String importId, CallOption... options) {
    return caller.fetch(TransferProblemPage.class, new Call("GET", "/api/v1/imports/{importId}/problems", Call.Mode.PLAIN, options, 200).path("importId", importId));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/imports/{importId}/problems</code>, and loads the pages on demand. */
  public Items<TransferProblem> problemsAll(String importId, ImportsProblemsParams params, CallOption... options) {
    return new Items<>(caller, TransferProblem.class, () -> new Call("GET", "/api/v1/imports/{importId}/problems", Call.Mode.PLAIN, options, 200).path("importId", importId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/imports/{importId}/problems</code>, and loads the pages on demand. */
  public Items<TransferProblem> problemsAll(String importId, CallOption... options) {
    return new Items<>(caller, TransferProblem.class, () -> new Call("GET", "/api/v1/imports/{importId}/problems", Call.Mode.PLAIN, options, 200).path("importId", importId));
  }
}
