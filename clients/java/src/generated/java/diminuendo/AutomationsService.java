// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#automations}. */
public final class AutomationsService {
  private final Caller caller;

  AutomationsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the automations of the tenant, newest first.
   * <p>{@code GET /api/v1/automations}. Requires {@code automation:read}.
   */
  public AutomationPage list(AutomationsListParams params, CallOption... options) {
    return caller.fetch(AutomationPage.class, new Call("GET", "/api/v1/automations", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the automations of the tenant, newest first.
   * <p>{@code GET /api/v1/automations}. Requires {@code automation:read}.
   */
  public AutomationPage list(CallOption... options) {
    return caller.fetch(AutomationPage.class, new Call("GET", "/api/v1/automations", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/automations}, and loads the pages on demand. */
  public Items<Automation> listAll(AutomationsListParams params, CallOption... options) {
    return new Items<>(caller, Automation.class, () -> new Call("GET", "/api/v1/automations", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/automations}, and loads the pages on demand. */
  public Items<Automation> listAll(CallOption... options) {
    return new Items<>(caller, Automation.class, () -> new Call("GET", "/api/v1/automations", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Creates an automation. It acts for the caller, who therefore also needs {@code session:create} and {@code session:write}. Fails with {@code CONFLICT} if
   * the tenant has {@code automations} automations already.
   * <p>{@code POST /api/v1/automations}. Requires {@code automation:write} and {@code session:create} and {@code session:write}.
   */
  public Automation create(NewAutomation body, CallOption... options) {
    return caller.fetch(Automation.class, new Call("POST", "/api/v1/automations", Call.Mode.KEYED, options, 201).json(body));
  }

  /**
   * Returns the times at which triggers would start runs if they were set now. Creates nothing.
   * <p>{@code POST /api/v1/automations/preview}. Requires {@code automation:read}.
   */
  public PlannedRuns preview(TriggerPreview body, CallOption... options) {
    return caller.fetch(PlannedRuns.class, new Call("POST", "/api/v1/automations/preview", Call.Mode.KEYED, options, 200).json(body));
  }

  /**
   * Returns an automation. Its {@code ETag} also changes with its runs, but {@code If-Match} compares its settings only.
   * <p><code>GET /api/v1/automations/{automationId}</code>. Requires {@code automation:read}.
   */
  public Automation read(String automationId, CallOption... options) {
    return caller.fetch(Automation.class, new Call("GET", "/api/v1/automations/{automationId}", Call.Mode.PLAIN, options, 200).path("automationId", automationId));
  }

  /**
   * Updates an automation of the caller. Nobody else can, because it acts for its creator. Runs that have started are not affected.
   * <p><code>PATCH /api/v1/automations/{automationId}</code>. Requires {@code automation:write} and {@code session:create} and {@code session:write}.
   */
  public Automation update(String automationId, AutomationPatch body, CallOption... options) {
    return caller.fetch(Automation.class, new Call("PATCH", "/api/v1/automations/{automationId}", Call.Mode.PLAIN, options, 200).path("automationId", automationId).json(body));
  }

  /**
   * Deletes an automation with its runs, and stops those that have not ended. For automations of others, requires {@code automation:manage}.
   * <p><code>DELETE /api/v1/automations/{automationId}</code>. Requires {@code automation:write}.
   */
  public void delete(String automationId, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/automations/{automationId}", Call.Mode.KEYED, options, 204).path("automationId", automationId));
  }

  /**
   * Starts a run of an automation of the caller, even if it is paused. The policy {@code overlap} applies.
   * <p><code>POST /api/v1/automations/{automationId}/run</code>. Requires {@code automation:write} and {@code session:create} and {@code session:write}.
   */
  public RecordedRun run(String automationId, CallOption... options) {
    return caller.fetch(RecordedRun.class, new Call("POST", "/api/v1/automations/{automationId}/run", Call.Mode.KEYED, options, 202).path("automationId", automationId));
  }

  /**
   * Pauses an automation: its triggers start no runs, and queued runs wait until it is resumed. Runs that have started continue. For
   * automations of others, requires {@code automation:manage}.
   * <p><code>POST /api/v1/automations/{automationId}/pause</code>. Requires {@code automation:write}.
   */
  public Automation pause(String automationId, CallOption... options) {
    return caller.fetch(Automation.class, new Call("POST", "/api/v1/automations/{automationId}/pause", Call.Mode.KEYED, options, 200).path("automationId", automationId));
  }

  /**
   * Resumes a paused automation of the caller, with its queued runs. Runs that were due in the meantime are not made up for.
   * <p><code>POST /api/v1/automations/{automationId}/resume</code>. Requires {@code automation:write} and {@code session:create} and {@code session:write}.
   */
  public Automation resume(String automationId, CallOption... options) {
    return caller.fetch(Automation.class, new Call("POST", "/api/v1/automations/{automationId}/resume", Call.Mode.KEYED, options, 200).path("automationId", automationId));
  }

  /**
   * Replaces the secret in {@code webhookUrl} of an automation of the caller. The previous URL stops working at once. The response is not stored, so a
   * repeated request replaces the secret again.
   * <p><code>POST /api/v1/automations/{automationId}/rotate-url</code>. Requires {@code automation:write} and {@code session:create} and {@code session:write}.
   */
  public Automation rotateUrl(String automationId, CallOption... options) {
    return caller.fetch(Automation.class, new Call("POST", "/api/v1/automations/{automationId}/rotate-url", Call.Mode.PLAIN, options, 200).path("automationId", automationId));
  }

  /**
   * Returns the times at which an automation will run next, as if it were active. Events and webhooks have no planned times.
   * <p><code>GET /api/v1/automations/{automationId}/next</code>. Requires {@code automation:read}.
   */
  public PlannedRuns next(String automationId, AutomationsNextParams params, CallOption... options) {
    return caller.fetch(PlannedRuns.class, new Call("GET", "/api/v1/automations/{automationId}/next", Call.Mode.PLAIN, options, 200).path("automationId", automationId).query("count", params.count()));
  }

  /**
   * Returns the times at which an automation will run next, as if it were active. Events and webhooks have no planned times.
   * <p><code>GET /api/v1/automations/{automationId}/next</code>. Requires {@code automation:read}.
   */
  public PlannedRuns next(String automationId, CallOption... options) {
    return caller.fetch(PlannedRuns.class, new Call("GET", "/api/v1/automations/{automationId}/next", Call.Mode.PLAIN, options, 200).path("automationId", automationId));
  }

  /**
   * Lists the runs of an automation, newest first. The gateway keeps the last 1000.
   * <p><code>GET /api/v1/automations/{automationId}/runs</code>. Requires {@code automation:read}.
   */
  public RecordedRunPage runs(String automationId, AutomationsRunsParams params, CallOption... options) {
    return caller.fetch(RecordedRunPage.class, new Call("GET", "/api/v1/automations/{automationId}/runs", Call.Mode.PLAIN, options, 200).path("automationId", automationId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the runs of an automation, newest first. The gateway keeps the last 1000.
   * <p><code>GET /api/v1/automations/{automationId}/runs</code>. Requires {@code automation:read}.
   */
  public RecordedRunPage runs(String automationId, CallOption... options) {
    return caller.fetch(RecordedRunPage.class, new Call("GET", "/api/v1/automations/{automationId}/runs", Call.Mode.PLAIN, options, 200).path("automationId", automationId));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/automations/{automationId}/runs</code>, and loads the pages on demand. */
  public Items<RecordedRun> runsAll(String automationId, AutomationsRunsParams params, CallOption... options) {
    return new Items<>(caller, RecordedRun.class, () -> new Call("GET", "/api/v1/automations/{automationId}/runs", Call.Mode.PLAIN, options, 200).path("automationId", automationId).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of <code>GET /api/v1/automations/{automationId}/runs</code>, and loads the pages on demand. */
  public Items<RecordedRun> runsAll(String automationId, CallOption... options) {
    return new Items<>(caller, RecordedRun.class, () -> new Call("GET", "/api/v1/automations/{automationId}/runs", Call.Mode.PLAIN, options, 200).path("automationId", automationId));
  }
}
