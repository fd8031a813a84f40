// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#exports}. */
public final class ExportsService {
  private final Caller caller;

  ExportsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the exports of the caller, newest first.
   * <p>{@code GET /api/v1/exports}. Requires {@code session:read}.
   */
  public ExportPage list(ExportsListParams params, CallOption... options) {
    return caller.fetch(ExportPage.class, new Call("GET", "/api/v1/exports", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the exports of the caller, newest first.
   * <p>{@code GET /api/v1/exports}. Requires {@code session:read}.
   */
  public ExportPage list(CallOption... options) {
    return caller.fetch(ExportPage.class, new Call("GET", "/api/v1/exports", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/exports}, and loads the pages on demand. */
  public Items<Export> listAll(ExportsListParams params, CallOption... options) {
    return new Items<>(caller, Export.class, () -> new Call("GET", "/api/v1/exports", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/exports}, and loads the pages on demand. */
  public Items<Export> listAll(CallOption... options) {
    return new Items<>(caller, Export.class, () -> new Call("GET", "/api/v1/exports", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Starts an export. A whole tenant also requires the permissions to read files, configuration, projects, skills, automations, members
   * and credentials. Fails with {@code CONFLICT} if the caller has {@code openTransfers} exports and imports that have not ended.
   * <p>{@code POST /api/v1/exports}. Requires {@code session:read}.
   */
  public Export create(NewExport body, CallOption... options) {
    return caller.fetch(Export.class, new Call("POST", "/api/v1/exports", Call.Mode.KEYED, options, 201).json(body));
  }

  /**
   * Returns an export with its progress. Fails with {@code NOT_FOUND} if it does not exist or belongs to another user.
   * <p><code>GET /api/v1/exports/{exportId}</code>. Requires {@code session:read}.
   */
  public Export read(String exportId, CallOption... options) {
    return caller.fetch(Export.class, new Call("GET", "/api/v1/exports/{exportId}", Call.Mode.PLAIN, options, 200).path("exportId", exportId));
  }

  /**
   * Lists the items that an export has left out, at most {@code transferProblems}. The list is empty until the export is done.
   * <p><code>GET /api/v1/exports/{exportId}/problems</code>. Requires {@code session:read}.
   */
  public TransferProblemPage problems(String exportId, ExportsProblemsParams params, CallOption... options) {
    return caller.fetch(TransferProblemPage.class, new Call("GET", "/api/v1/exports/{exportId}/problems", Call.Mode.PLAIN, options, 200).path("exportId", exportId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the items that an export has left out, at most {@code transferProblems}. The list is empty until the export is done.
   * <p><code>GET /api/v1/exports/{exportId}/problems</code>. Requires {@code session:read}.
   */
  public TransferProblemPage problems(String exportId, CallOption... options) {
    return caller.fetch(TransferProblemPage.class, new Call("GET", "/api/v1/exports/{exportId}/problems", Call.Mode.PLAIN, options, 200).path("exportId", exportId));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/exports/{exportId}/problems</code>, and loads the pages on demand. */
  public Items<TransferProblem> problemsAll(String exportId, ExportsProblemsParams params, CallOption... options) {
    return new Items<>(caller, TransferProblem.class, () -> new Call("GET", "/api/v1/exports/{exportId}/problems", Call.Mode.PLAIN, options, 200).path("exportId", exportId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/exports/{exportId}/problems</code>, and loads the pages on demand. */
  public Items<TransferProblem> problemsAll(String exportId, CallOption... options) {
    return new Items<>(caller, TransferProblem.class, () -> new Call("GET", "/api/v1/exports/{exportId}/problems", Call.Mode.PLAIN, options, 200).path("exportId", exportId));
  }
}
