# The calls that the TypeScript SDK makes for the traces in rest/recorded. A flow with `agent` runs its turns with that real agent.
#
# A call names an endpoint of the spec, with its parameters and the fields of its body. A required parameter defaults to its last value,
# or to the ID of the item that was created last. These fields are special:
#
#   as               the caller's identity in the conformance suite; by default, owner
#   until            a pattern of the trace format for the response's body, which can set variables. A GET is repeated until it matches
#   body             the whole body, if a field has the name of a parameter
#   bytes, fileName  a body that is not JSON
#
# Sessions.events follows the stream of the session from its start, until an event matches.
#
# The agent repeats ${repeatedPrompt}. It asks for a permission after ${commandPrompt}, and after ${writingPrompt}, which writes notes.txt.
# A flow with ${repeatedPrompt} uses neither of the others.
# In a flow with `reachesLimit`, the agent reports its usage limit instead.
#
# A flow with `service` is written to conformance/recordings/services instead. services.manual.test.ts starts its service, sets further
# variables, and defines the steps in lower case, which somebody other than the SDK performs.

access:
  trace: An owner manages API keys, roles, members and invitations, and reads the records of that.
  calls:
    - ApiKeys.create: { name: CI, permissions: ["session:read"] }
    - ApiKeys.update: { name: Nightly }
    - ApiKeys.read
    - ApiKeys.list
    - ApiKeys.rotate
    - ApiKeys.delete
    - Roles.write: { name: auditor, permissions: ["session:read"] }
    - Roles.read
    - Roles.delete
    - Members.create: { userId: second, role: viewer }
    - Members.update: { userId: second, role: member }
    - Members.list
    - Users.readName
    - Members.delete
    - Invitations.create: { role: member, until: { token: { $is: text, as: token } } }
    - Invitations.list
    - Invitations.accept: { as: newcomer, token: "${token}" }
    - Audit.list: { until: { items: { $has: [{ type: invitation.accepted }] } } }
    - Journal.list: { until: { items: { $has: [{ type: invitation.accepted }] } } }
    - SignInProviders.list

settings:
  trace: A user keeps preferences, devices, settings and credentials, and reads a notification.
  calls:
    - Me.updatePreferences: { preferences: { theme: dark } }
    - Me.readPreferences
    - Me.writeDevice: { deviceId: phone, name: Phone }
    - Me.listDevices
    - Me.deleteDevice
    - TenantSettings.update: { settings: { language: en } }
    - TenantSettings.read
    - Credentials.write: { name: deploy, value: made-up }
    - Credentials.list: { until: { items: [{ name: deploy }] } }
    - Credentials.delete
    - PersonalCredentials.write: { value: made-up }
    - PersonalCredentials.list: { until: { items: [{ name: deploy }] } }
    - PersonalCredentials.delete
    - Notifications.replace: { timeZone: Europe/Berlin }
    - Notifications.read
    - Notifications.test: { channel: inbox }
    - Inbox.list: { until: { unread: 1 } }
    - Inbox.readAll
    - Inbox.list: { until: { unread: 0 } }
    - Billing.grant: { amount: "12", note: First }
    - Billing.ledger
    - Billing.balance
    - Integrations.list
    - Operations.health

sessions:
  trace: A private session of a project is shared, found, archived and deleted.
  calls:
    - Projects.create: { name: Website }
    - Projects.update: { name: Shop }
    - Projects.list
    - PreparedSession.prepare: { agentType: echo }
    - PreparedSession.discard
    - Sessions.create: { as: member, agentType: echo, name: Login, visibility: private, projectId: "${projectId}" }
    - PrivateSessions.list
    - PrivateSessions.open: { privateSessionId: "${sessionId}" }
    - Members.create: { userId: second, role: viewer }
    - SessionInvitations.invite: { as: member, userId: second }
    - SessionInvitations.uninvite: { as: member }
    - SessionValues.update: { values: { ticket: T-1 } }
    - SessionValues.read
    - Sessions.list
    - Search.find: { q: login, until: { total: 1, items: [{ type: session }] } }
    - Retention.preview: { policy: { deleteAfterDays: 30 } }
    - Storage.read: { until: { sessions: [{ name: Login }] } }
    - Storage.free: { sessionId: "${sessionId}" }
    - Sessions.archive: { until: { archived: true } }
    - Sessions.unarchive: { until: { archived: false } }
    - Sessions.delete
    - Projects.delete

files:
  trace: Files and skills are uploaded and shared, and a session is exported and imported.
  calls:
    - Files.create: { fileName: names.txt, bytes: Ada, until: { name: names.txt, size: 3 } }
    - Files.list
    - Files.sign: { until: { token: { $is: text, as: token } } }
    - FileLinks.content: { until: Ada }
    - Files.delete
    - Uploads.create: { uploadLength: 4 }
    - Uploads.append: { uploadOffset: 0, bytes: ab }
    - Uploads.read
    - Uploads.append: { uploadOffset: 2, bytes: cd }
    - Files.content: { fileId: "${uploadId}", until: abcd }
    - Skills.create: { fileName: SKILL.md, bytes: "---\nname: pdf\ndescription: Reads PDFs\n---\nRead it.", until: { name: pdf } }
    - Skills.enable
    - Skills.list
    - Skills.delete
    - Sessions.create: { agentType: echo, name: Exported }
    - Exports.create: { what: session, sessionId: "${sessionId}" }
    - Exports.read: { until: { state: done, file: { id: { $is: text, as: fileId } } } }
    - Imports.create: { fileId: "${fileId}", copyExisting: true }
    - Imports.read: { until: { state: done } }
    - Jobs.list: { state: done, until: { items: { $has: [{ state: done }] } } }
    - Jobs.retryAll: { type: webhook.deliver }

agents:
  trace: An owner configures agents and their MCP servers, signs in to one, and runs a process in its session.
  calls:
    - Agents.write: { agentType: own, api: openai, url: "https://models.invalid/v1", model: small }
    - Agents.read
    - Agents.delete
    - AgentPrograms.list
    - LimitChoices.write: { agentType: scripted, action: ask }
    - McpServers.write: { name: docs, url: "https://docs.invalid/mcp" }
    - McpServers.read
    - McpConnections.list
    - McpServers.delete
    - AgentMcpServers.write: { command: docs-server }
    - AgentMcpServers.list
    - AgentMcpServers.delete
    - Sessions.create: { agentType: scripted }
    - SessionMcpServers.write: { command: docs-server }
    - SessionMcpServers.list
    - SessionMcpServers.delete
    - SessionProcesses.create: { command: cat }
    - SessionProcesses.list
    - SessionProcesses.delete
    - PersonalSignIns.start: { agentType: scripted }
    - PersonalSignIns.read: { until: { needsCode: true } }
    - PersonalSignIns.sendCode: { code: "1234" }
    - PersonalSignIns.read: { until: { status: complete } }
    - PersonalSignedInAgents.list
    - PersonalSignedInAgents.delete
    - Sessions.create: { agentType: coding-agent }
    - SessionSettings.update: { modeId: auto }
    - SessionSettings.read

automations:
  trace: An automation waits for an approval, a webhook is registered, and a room gets an event.
  calls:
    - Automations.create: { name: Release, steps: [{ type: approval, name: decide, question: "Continue?" }] }
    - Automations.list
    - Automations.run: { until: { id: { $is: text, as: runId } } }
    - AutomationRuns.read: { until: { status: waiting } }
    - AutomationRuns.cancel
    - AutomationRuns.read: { until: { status: cancelled } }
    - AutomationRuns.retry: { until: { id: { $is: text, as: runId } } }
    - AutomationRuns.read: { until: { status: waiting } }
    - AutomationRunSteps.decide: { step: decide, approved: true }
    - AutomationRuns.read: { until: { status: succeeded } }
    - Automations.delete
    - Webhooks.create: { url: "https://hooks.invalid/agents", types: [member.] }
    - Webhooks.update: { description: Status page }
    - Webhooks.list
    - Webhooks.rotateSecret
    - Webhooks.delete
    - Rooms.create: { id: support, name: Support }
    - Rooms.trigger: { event: note, data: One }
    - Rooms.events
    - RoomTokens.create: { visitorId: guest, rooms: [{ roomId: support, send: [note], receive: [note] }] }
    - RoomTokens.revoke: { visitorId: guest }
    - Rooms.delete

repositories:
  trace: A session changes a repository. Its work is read, discarded, restored, committed, tested and landed.
  calls:
    - Folders.list: { path: "${repositoryFolder}" }
    - Repositories.create: { kind: folder, location: "${repositoryFolder}", testCommand: sh tests/value.sh }
    - Repositories.branches
    - RepositorySetups.propose
    - Sessions.create: { agentType: scripted, name: Notes, source: { repositoryId: "${repositoryId}" } }
    - Sessions.read: { until: { source: { state: ready } } }
    - SessionFiles.save: { path: notes.txt, ifNoneMatch: "*", bytes: One }
    - SessionFiles.content: { until: { content: One } }
    - SessionChanges.list: { until: { from: { $is: text, as: from }, to: { $is: text, as: to } } }
    - SessionChanges.diff
    - SessionDiscards.create: { from: "${from}", to: "${to}", path: notes.txt, until: { discardId: { $is: text, as: discardId } } }
    - SessionDiscards.undo
    - SessionDrafts.create: { plain: true }
    - SessionBranchNames.rename: { name: notes }
    - SessionCommits.create: { message: Add notes, tree: "${to}" }
    - SessionBranch.read
    - SessionBranch.update: { until: { outcome: unchanged } }
    - SessionDeliveryWays.read
    - SessionTests.run
    - SessionTests.read: { until: { status: passed } }
    - Landings.create: { maxRounds: 0 }
    - Landings.read: { until: { state: landed } }
    - RepositorySetups.store
    - Sessions.delete
    - Repositories.delete

operator:
  trace: An operator manages tenants, flags, sign-ins and gateways. An owner opens a preview.
  env: { OPERATORS: operator, PREVIEW_DOMAIN: previews.invalid }
  calls:
    - Sessions.create: { agentType: echo }
    - SessionFiles.save: { path: index.html, ifNoneMatch: "*", bytes: Hello }
    - SessionPreviews.create: { path: index.html }
    - Tenants.create: { as: operator, id: "${tenant}-new", name: Acme }
    - Tenants.suspend: { as: operator }
    - Tenants.resume: { as: operator }
    - Tenants.read: { as: operator }
    - Flags.write: { as: operator, flags: [{ name: everybody, percentage: 100 }] }
    - Flags.read: { as: operator }
    - Me.read: { as: operator }
    - AgentSignIns.start: { as: operator, agentType: scripted }
    - AgentSignIns.read: { as: operator, until: { needsCode: true } }
    - AgentSignIns.sendCode: { as: operator, code: "1234" }
    - AgentSignIns.read: { as: operator, until: { status: complete } }
    - SignedInAgents.list: { as: operator }
    - SignedInAgents.delete: { as: operator, agentType: scripted }
    - Gateways.list: { as: operator, until: { items: [{ id: { $is: text, as: gatewayId }, state: serving }] } }
    - Gateways.drain: { as: operator, until: { state: draining } }

hosts:
  trace: An owner permits a host for the sandboxes of a repository, and withdraws the grant.
  env: { SANDBOX: auto, SANDBOX_GRANTABLE_HOSTS: "*.packages.invalid" }
  calls:
    - Repositories.create: { kind: folder, location: "${repositoryFolder}" }
    - Sessions.create: { agentType: echo, source: { repositoryId: "${repositoryId}" } }
    - SessionHostGrants.create: { host: "npm.packages.invalid:443", scope: repository }
    - SessionHostGrants.read
    - HostGrants.list
    - HostGrants.delete

turns:
  trace: Turns run through REST and AG-UI. Their session is read through MCP, and continued in a new conversation.
  agent: claude
  calls:
    - Sessions.create: { agentType: claude, name: Turns }
    - Turns.run: { sessionId: "${sessionId}", text: "${repeatedPrompt}", until: { status: completed } }
    - AgUi.run: { threadId: one, runId: one, messages: [{ id: one, role: user, content: "${repeatedPrompt}" }] }
    - Turns.run: { sessionId: "${sessionId}", text: "${repeatedPrompt}", whenBusy: queue, until: { turnId: { $is: text, as: turnId } } }
    - Sessions.messages
    - SessionFolders.read
    - Mcp.send: { jsonrpc: "2.0", id: 1, method: tools/call, params: { name: list_sessions, arguments: {} } }
    - SessionRewinds.preview
    - SessionConversations.start: { summary: So far }
    - AgUiThreads.run: { agentType: claude, threadId: two, runId: two, messages: [{ id: two, role: user, content: "${repeatedPrompt}" }] }

permissions:
  trace: A turn waits for a permission while the queue is edited. The answer becomes a rule, which is then deleted.
  agent: codex
  calls:
    - Repositories.create: { kind: folder, location: "${repositoryFolder}" }
    - Sessions.create: { agentType: codex, name: Asking, source: { repositoryId: "${repositoryId}" } }
    - Sessions.runTurn: { text: "${commandPrompt}" }
    - Activity.list:
        until:
          items:
            - pendingRequests:
                - requestId: { $is: text, as: requestId }
                  options: { $has: [{ kind: allow_always, optionId: { $is: text, as: optionId } }] }
    - Sessions.runTurn: { text: Later, whenBusy: queue, until: { turnId: { $is: text, as: turnId } } }
    - SessionQueue.update: { text: Much later }
    - SessionQueue.list
    - SessionQueue.withdraw
    - Sessions.answer: { requestId: "${requestId}", optionId: "${optionId}" }
    - Sessions.messages: { until: { items: { $has: [{ text: Finished., stopReason: end_turn }] } } }
    - PermissionRules.list: { until: { items: [{ id: { $is: text, as: ruleId } }] } }
    - PermissionRules.delete

comparisons:
  trace: Two attempts at a task are compared, one is kept, and a review of its work starts.
  agent: claude
  calls:
    - Repositories.create: { kind: folder, location: "${repositoryFolder}" }
    - Sessions.create: { agentType: claude, name: Compared, source: { repositoryId: "${repositoryId}" } }
    - Sessions.read: { until: { source: { state: ready } } }
    - Comparisons.create:
        text: "${repeatedPrompt}"
        attempts: [{ agentType: claude }, { agentType: claude }]
        until: { id: { $is: text, as: comparisonId } }
    - Comparisons.read: { until: { state: ready, attempts: [{ sessionId: { $is: text, as: sessionId } }, {}] } }
    - Comparisons.keep: { sessionId: "${sessionId}", until: { state: kept } }
    - SessionFiles.save: { path: notes.txt, ifNoneMatch: "*", bytes: One }
    - Reviews.create: { agentType: claude }
    - Reviews.read

pauses:
  trace: A session pauses at a usage limit, and another agent continues it.
  agent: codex
  reachesLimit: true
  calls:
    - Sessions.create: { agentType: codex, name: Paused }
    - Sessions.runTurn: { text: "${repeatedPrompt}" }
    - SessionQueue.list: { until: { pause: { reason: usageLimit } } }
    - SessionPauses.resume: { agentType: echo }
    - Sessions.read: { until: { agentType: echo } }

landing:
  trace: An agent writes a file, which is tested and landed. A new session on the repository has it.
  agent: claude
  calls:
    - Repositories.create: { kind: folder, location: "${repositoryFolder}", testCommand: test -f notes.txt }
    - Sessions.create: { agentType: claude, name: Notes, source: { repositoryId: "${repositoryId}" } }
    - Sessions.read: { until: { source: { state: ready } } }
    - Turns.run: { sessionId: "${sessionId}", text: "${writingPrompt}", permissions: allow, until: { changedFiles: [{ path: notes.txt }] } }
    - SessionTests.run
    - SessionTests.read: { until: { status: passed } }
    - Sessions.events: { until: { type: tests.updated, status: passed } }
    - Landings.create: { commitMessage: Add notes }
    - Landings.read: { until: { state: landed, subject: Add notes } }
    - Sessions.events: { until: { type: landing.updated, landing: { state: landed } } }
    - Landings.list: { sessionId: "${sessionId}", until: { items: [{ state: landed }] } }
    - Sessions.read: { until: { archived: true } }
    - Sessions.create: { agentType: echo, name: Next, source: { repositoryId: "${repositoryId}" } }
    - Sessions.read: { until: { source: { state: ready } } }
    - SessionFiles.content: { path: notes.txt, until: { content: one } }

waiting-landing:
  trace: A landing waits for a base whose tests fail. It is retried and stopped.
  calls:
    - Repositories.create: { kind: folder, location: "${repositoryFolder}", testCommand: grep -q two value }
    - Sessions.create: { agentType: scripted, name: Waiting, source: { repositoryId: "${repositoryId}" } }
    - Sessions.read: { until: { source: { state: ready } } }
    - SessionFiles.save: { path: notes.txt, ifNoneMatch: "*", bytes: One }
    - Landings.create: { commitMessage: Add notes }
    - Landings.read: { until: { state: waiting, reason: base_fails } }
    - Landings.retry
    - Landings.read: { until: { state: waiting, reason: base_fails, steps: { $has: [{ kind: rerun }] } } }
    - Landings.stop: { until: { state: stopped } }

held-landing:
  trace: The work of a task is held, because its reviewer gives no valid answer. It is reviewed again, rejected, and then approved.
  calls:
    - Repositories.create: { kind: folder, location: "${repositoryFolder}", testCommand: sh tests/value.sh }
    - Sessions.create: { agentType: scripted, name: Held, source: { repositoryId: "${repositoryId}" } }
    - Sessions.read: { until: { source: { state: ready } } }
    - Landings.create: { task: write notes.txt one, reviewer: echo }
    - Landings.read: { until: { state: held, reason: unread } }
    - Landings.review: { reviewer: echo }
    - Landings.read: { until: { state: held, reason: unread } }
    - Landings.reject: { comment: "Add another file.\nwrite more.txt two" }
    - Landings.read: { until: { state: held, reason: unread, steps: { $has: [{ kind: rejected }] } } }
    - Landings.approve
    - Landings.read: { until: { state: landed } }

github:
  trace: An owner connects GitHub and files an issue. The work of a session becomes a pull request, which is reviewed and merged.
  service: { name: GitHub, isMock: true }
  calls:
    - Integrations.write: { integration: github, url: "${url}", token: "${token}" }
    - Integrations.read: { until: { connected: true } }
    - Github.repositories
    - Github.branches: { owner: acme, repository: website }
    - Github.createIssue: { title: Add notes, until: { number: { $is: any, as: issue } } }
    - Github.comment: { number: "${issue}", body: { body: Started. } }
    - Github.issues: { until: { items: [{ title: Add notes }] } }
    - Sessions.create: { agentType: echo, name: Notes, repository: { owner: acme, name: website } }
    - Turns.run: { sessionId: "${sessionId}", text: Hello, until: { status: completed } }
    - SessionFiles.save: { path: notes.txt, ifNoneMatch: "*", bytes: One }
    - SessionChanges.list: { until: { to: { $is: text, as: to } } }
    - SessionCommits.create: { message: Add notes, tree: "${to}", until: { commit: { $is: text, as: commit } } }
    - SessionPullRequests.push: { commit: "${commit}" }
    - SessionPullRequests.propose: { commit: "${commit}", title: Add notes, until: { number: { $is: any, as: pull } } }
    - a reviewer comments
    - SessionPullRequests.feedback: { until: { threads: [{ id: { $is: text, as: threadId } }] } }
    - SessionPullRequests.reply: { body: { threadId: "${threadId}", body: The issue asks for it., resolve: true } }
    - the checks pass
    - a reviewer approves
    - SessionPullRequests.read
    - SessionPullRequests.merge: { commit: "${commit}", until: { state: merged } }
    - Integrations.delete

single-sign-on:
  trace: An owner adds a provider for single sign-on, and sets up its directory.
  service: { name: "an OpenID Connect provider (oidc-provider)", isMock: false }
  calls:
    - SignInProviders.write: { name: acme, body: "${provider}" }
    - SignInProviders.list: { until: { items: [{ name: acme }] } }
    - Directories.write: { groupRoles: [{ group: Engineers, role: member }] }
    - Directories.createToken
    - Directories.read: { until: { hasScimToken: true, groupRoles: [{ group: Engineers }] } }
    - Directories.deleteToken
    - SignInProviders.delete

mcp-connections:
  trace: A user connects their account at an MCP server, and disconnects it.
  service: { name: "the authorization server of an MCP server (oidc-provider)", isMock: false }
  calls:
    - McpServers.write: { name: docs, url: "${url}", oauth: {} }
    - McpConnections.authorize: { until: { url: { $is: text, as: page } } }
    - the user consents
    - McpConnections.complete: { body: "${consent}" }
    - McpConnections.list: { until: { items: [{ status: connected }] } }
    - McpConnections.delete

model-lists:
  trace: An owner lists the models of a provider.
  service: { name: the API of OpenAI, isMock: true }
  calls:
    - ModelLists.create: { api: openai, url: "${url}", apiKey: made-up, until: { items: { $has: [{ model: { $is: text } }] } } }

agent-programs:
  trace: An operator installs the newest version of an agent program.
  service: { name: npm and its registry, isMock: true }
  calls:
    - AgentPrograms.readNewest: { programId: codex, until: { version: { $is: text, as: version } } }
    - AgentPrograms.install: { version: "${version}" }
    - AgentPrograms.list: { until: { items: { $has: [{ id: codex, installedVersion: "${version}" }] } } }

paired-devices:
  trace: An owner pairs a phone, and removes it.
  service: { name: an HTTPS tunnel, isMock: true }
  calls:
    - PairedDevices.createLink: { url: "${url}", until: { link: { $is: text, as: link } } }
    - a phone opens the link
    - PairedDevices.list: { until: { items: [{ id: { $is: text, as: pairedDeviceId } }] } }
    - PairedDevices.delete
