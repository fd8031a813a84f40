// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.util.List;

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
   * <p>Downloading the archive requires {@code file:read}, and that of a tenant also the permissions to export it. The export fails if it would
   * exceed a limit. A gateway runs one export at a time, and retries it later if less than 256 MiB are free on the disk.
   * <ul>
   * <li>A workspace keeps its symlinks, executable bits, private permissions and read-only files. Other permissions, such as {@code 0666}, are reset.
   * <li>The export warns of sockets, pipes, unreadable files, names with a backslash, and names or targets of symlinks that are not UTF-8. It leaves them out unless the checkpoint has them.
   * <li>A repository is exported as a checkpoint with HEAD, branch, index and files, and with its other branches, tags and stash. The content hash covers all of these. Of a submodule, the archive has only the files, and of git's settings only the author and the remotes. A checkpoint with more than 500,000 files or 2 GiB is left out and reported.
   * <li>Folders that the set-up command or a build creates again are left out. Without a set-up command, nothing could rebuild dependencies such as {@code node_modules}, so the archive has them.
   * <li>A running turn is ended in the archive, and continues in the original. The provider's messages of a model agent are left out.
   * <li>Uploaded files that only private sessions use are left out, and so are the secrets and URLs of automations' webhooks.
   * </ul>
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
   * Repeats <code>GET /api/v1/exports/{exportId}</code> until the work has ended, and returns it.
   * <p>The work has ended if {@code state} is {@code done}, {@code failed} or {@code cancelled}.
   */
  public Export waitFor(String exportId, CallOption... options) {
    return caller.waitFor(Export.class, new WorkEnds("state", List.of("done", "failed", "cancelled"), List.of()), new Call("GET", "/api/v1/exports/{exportId}", Call.Mode.PLAIN, options, 200).path("exportId", exportId));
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
