// Generated from spec/main.tsp by `npm run generate`. Do not edit.

package diminuendo;

import diminuendo.model.*;

/** The endpoints of {@link Services#integrations}. */
public final class IntegrationsService {
  private final Caller caller;

  IntegrationsService(Caller caller) { this.caller = caller; }

  /**
   * Lists the services that the tenant can connect, by name, with the state of each connection.
   * <p>{@code GET /api/v1/integrations}. Requires {@code config:read}.
   */
  public IntegrationPage list(IntegrationsListParams params, CallOption... options) {
    return caller.fetch(IntegrationPage.class, new Call("GET", "/api/v1/integrations", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /**
   * Lists the services that the tenant can connect, by name, with the state of each connection.
   * <p>{@code GET /api/v1/integrations}. Requires {@code config:read}.
   */
  public IntegrationPage list(CallOption... options) {
    return caller.fetch(IntegrationPage.class, new Call("GET", "/api/v1/integrations", Call.Mode.PLAIN, options, 200));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/integrations}, and loads the pages on demand. */
  public Items<Integration> listAll(IntegrationsListParams params, CallOption... options) {
    return new Items<>(caller, Integration.class, () -> new Call("GET", "/api/v1/integrations", Call.Mode.PLAIN, options, 200).query("limit", params.limit()).query("cursor", params.cursor()));
  }

  /** Iterates over the items of all pages of {@code GET /api/v1/integrations}, and loads the pages on demand. */
  public Items<Integration> listAll(CallOption... options) {
    return new Items<>(caller, Integration.class, () -> new Call("GET", "/api/v1/integrations", Call.Mode.PLAIN, options, 200));
  }

  /**
   * Returns an integration. Fails with {@code NOT_FOUND} if the gateway does not support the service.
   * <p><code>GET /api/v1/integrations/{integration}</code>. Requires {@code config:read}.
   */
  public Integration read(String integration, CallOption... options) {
    return caller.fetch(Integration.class, new Call("GET", "/api/v1/integrations/{integration}", Call.Mode.PLAIN, options, 200).path("integration", integration));
  }

  /**
   * Connects a service, or changes its connection. The gateway asks the service first, and fails with {@code INVALID_MESSAGE} if the service
   * rejects the token or the key.
   * <p>**GitHub**
   * <ul>
   * <li>GitHub does not offer the permission Checks to fine-grained tokens. The gateway then reads the jobs of GitHub Actions and the commit statuses. Annotations and the check runs of other services need an App or a classic token.
   * <li>An App writes as {@code NAME[bot]}. Its key may also be on one line with <code>&#92;n</code> for line ends, in Base64, or in PKCS #8. To replace the key, connect again with the ID and the new key. Changing between a token and an App deletes the other secret.
   * <li>New permissions and installations need no restart, but a long list of repositories can be a minute old. A public repository without the App can still be registered and cloned. A renamed or transferred repository keeps working under its former name.
   * <li>If a pull request is part of a stack, merge those below it first. The gateway offers no automatic merge for a stack.
   * </ul>
   * <p>**Slack**
   * <ul>
   * <li>A workspace belongs to one tenant. To receive events over HTTP, switch off Socket Mode, pass {@code signingSecret} in place of {@code appToken}, and enter {@code https://GATEWAY/hooks/slack/TENANT} as the request URL of events and of interactivity.
   * <li>A message that follows a question and mentions nobody is its answer. It can have a number, several numbers such as {@code 1, 3} where that is allowed, or free text. If the agent asks several questions at once, write one line for each.
   * <li>The agent receives a message with forwarded messages and up to 5 files of 4 MiB. After the first message, it also receives what programs have posted meanwhile. Slack's rate limit can delay those posts to a later message, and a restart of the gateway then drops them. Attachments above 40,000 characters and earlier messages above 20,000 lose their middle, and the prompt says so.
   * <li>The bot's posts mention nobody. If Slack rejects the buttons of a request, answer it in the console.
   * <li>The bot works in channels that are shared by Slack Connect or within Enterprise Grid. People of all workspaces of your organization act as members. {@code strangers} does not apply to people of other companies, and their earlier messages are marked as theirs.
   * </ul>
   * <p>**Linear**
   * <ul>
   * <li>A comment answers a question in the same way as a message in Slack. The gateway's comments mention nobody, and a link on the issue shows the agent's progress.
   * <li>The gateway downloads the uploads of an issue itself, and attaches up to 5 files of 4 MiB to each prompt, images first. The prompt names the files that are missing.
   * <li>If a rule or an integration assigns or labels an issue, the agent works for the creator. If no person has created it, the agent works for {@code strangers}, or does not begin.
   * <li>If an issue is assigned or labelled again, its session gets another turn with the current issue and its comments.
   * <li>The gateway never changes the state of an issue that is completed, cancelled or a duplicate. It still answers comments in the session, but only a new assignment starts a session.
   * </ul>
   * <p>**Pull requests**
   * <ul>
   * <li>With {@code pullRequests}, turns from the console are delivered too. The member who has sent the last prompt must still have {@code session:write}. Nothing is delivered after a failed or stopped turn, or while work runs in the background.
   * <li>The title is the name of the session, and the description is the agent's answer. Later turns add commits and change neither text.
   * </ul>
   * <p><code>PUT /api/v1/integrations/{integration}</code>. Requires {@code integration:manage}.
   */
  public Integration write(String integration, NewIntegration body, CallOption... options) {
    return caller.fetch(Integration.class, new Call("PUT", "/api/v1/integrations/{integration}", Call.Mode.PLAIN, options, 200).path("integration", integration).json(body));
  }

  /**
   * Disconnects a service and deletes its secrets. Fails with {@code NOT_FOUND} if it is not connected.
   * <p><code>DELETE /api/v1/integrations/{integration}</code>. Requires {@code integration:manage}.
   */
  public void delete(String integration, CallOption... options) {
    caller.perform(new Call("DELETE", "/api/v1/integrations/{integration}", Call.Mode.KEYED, options, 204).path("integration", integration));
  }
}
