// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;
import java.util.List;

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
   * <p>An archive that is truncated, has no usable manifest or exceeds a limit as a whole fails before anything is imported. The import
   * validates every event and git pack. It rejects entries that are symlinks, that the manifest does not list, or whose names are absolute,
   * contain {@code ..} or have more than 100 parts. An archive may be packed again on macOS or Windows. Names that are not Unicode are
   * read as CP437; an entry whose name then differs from the manifest is reported and left out.
   * <p>The uploaded archive counts against the quota until it is removed, and members with {@code file:manage} can list and delete it. Gateways that
   * share a database run one import at a time, and retry it later if less than 256 MiB are free on the disk. What a cancelled or failed
   * import has added stays.
   * <ul>
   * <li>A session appears whole or not at all, and sends no notifications. It gets a new ID only if a tenant of this gateway has or had a session with its ID, or if an earlier import has chosen its ID.
   * <li>The session's next turn repeats the set-up, and gives the agent the earlier conversation. The session can push or deliver only in a tenant that has its repository.
   * <li>Automations and the agents of rooms act for the caller. An automation arrives paused if another user wrote it, its agent is missing, or its webhook needs a secret.
   * <li>A repository must be at a location that the tenant may register. One that is registered already stays as it is.
   * <li>Skills are enabled for the tenant only with {@code skill:manage}. Roles require a recent sign-in and every permission that they grant, so an API key cannot import them.
   * </ul>
   * <p>Neither ChatGPT nor Claude guarantees the format of its export. The JSON may be an array or have one conversation per line, in UTF-8 or
   * UTF-16 with a byte order mark. Archives within the archive, as OpenAI's privacy portal sends them, are opened.
   * <ul>
   * <li>A session has the branch of the conversation that the product showed last, with citations, reasoning and tool calls, but without hidden messages. Its {@code metadata.importedFrom} names the product and the original ID.
   * <li>Canvas documents, artifacts and the files of Claude's file tools keep their versions. Changes that a person typed into a document, or that a command made, are missing. A later edit that depends on them stays only in its tool call.
   * <li>Pasted text, and text that Claude extracted from an upload, become attachments of the prompt. Uploads, images and recordings in ChatGPT's ZIP file become attachments or media, up to 100 MiB each.
   * </ul>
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
   * Repeats <code>GET /api/v1/imports/{importId}</code> until the work has ended, and returns it.
   * <p>The work has ended if {@code state} is {@code done}, {@code failed} or {@code cancelled}.
   */
  public Import waitFor(String importId, CallOption... options) {
    return caller.waitFor(Import.class, new WorkEnds("state", List.of("done", "failed", "cancelled"), List.of()), new Call("GET", "/api/v1/imports/{importId}", Call.Mode.PLAIN, options, 200).path("importId", importId));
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
