// Generated from spec/main.tsp by `npm run generate`. Do not edit.
/* eslint-disable */
import { codePoints, isNumeral, jsonBytes, utf8Bytes, lowerUuid } from "../runtime/validation.ts";
export const Archive = validate_whole_Archive;
export const ArchiveManifest = validate_whole_ArchiveManifest;
export const ArchivedSession = validate_whole_ArchivedSession;
export const DurableEvent = validate_whole_DurableEvent;
export const Project = validate_whole_Project;
export const ArchivedRepository = validate_whole_ArchivedRepository;
export const ArchivedFile = validate_whole_ArchivedFile;
export const ArchivedSkill = validate_whole_ArchivedSkill;
export const ArchivedAutomation = validate_whole_ArchivedAutomation;
export const ArchivedSetting = validate_whole_ArchivedSetting;
export const ArchivedRole = validate_whole_ArchivedRole;
export const ArchivedRoom = validate_whole_ArchivedRoom;
export const RoomEvent = validate_whole_RoomEvent;
export const ArchivedMember = validate_whole_ArchivedMember;
export const ArchivedCredential = validate_whole_ArchivedCredential;

const func_0044e423799d = codePoints;

const func_223810ecdb56 = lowerUuid;

const func_af38e15c7e24 = utf8Bytes;

const func_d00d3541ce50 = jsonBytes;

const pattern_0b426fb2f296 = new RegExp("^(?!\\.\\.?$)[A-Za-z0-9._-]+$");

const pattern_0c384b868124 = new RegExp("^[ -~]*$");

const pattern_1401a3e7c43e = new RegExp("^[0-9a-f]{40}$");

const pattern_2cc762e757a6 = new RegExp("^[a-z0-9][a-z0-9._-]*$");

const pattern_2d869bb73753 = new RegExp("^https?://\\S+$");

const pattern_33e7e49a4ba8 = new RegExp("^[0-9a-f]{12}$");

const pattern_44b24c003954 = new RegExp("^[a-z][a-z0-9_.]{0,99}$");

const pattern_4557c6f7301c = new RegExp("^[A-Za-z0-9][A-Za-z0-9_-]*$");

const pattern_47499711b604 = new RegExp("^[A-Za-z0-9][A-Za-z0-9_-]*/(?!\\.\\.?$)[A-Za-z0-9._-]+$");

const pattern_49f64bfce65b = new RegExp("^([01]\\d|2[0-3]):[0-5]\\d$");

const pattern_4ba7c4dde302 = new RegExp("^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$");

const pattern_4fefa7372b14 = new RegExp("^\\w[\\w.-]*$");

const pattern_69ff3d1d4d2e = new RegExp("^([a-z0-9._-]*|inbox:.+)$");

const pattern_7048d6116204 = new RegExp("^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$");

const pattern_7fd537dcad87 = new RegExp("^(?:[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/])*(?:[A-Za-z0-9+/][A-Za-z0-9+/]==|[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/]=)?$");

const pattern_8aad5ce69ab7 = new RegExp("^[a-z0-9][a-z0-9._=-]*$");

const pattern_95f1ff475fbc = new RegExp("^(\\*|[A-Za-z0-9._:/-]*)$");

const pattern_a9ecf3101f00 = new RegExp("^[a-z][a-z0-9_]{0,39}$");

const pattern_be135fba95f1 = new RegExp("^-?\\d{1,18}(\\.\\d{1,18})?$");

const pattern_c53adc2f12d8 = new RegExp("^[a-z][a-z0-9_-]*$");

const pattern_c55edb89f249 = new RegExp("^[0-9a-f]{64}$");

const pattern_c618be416424 = new RegExp("^(body|headers)([.][A-Za-z0-9_-]+)+$");

const pattern_c722d28f5dfe = new RegExp("^[A-Za-z0-9._:/-]*$");

const pattern_cfff0627bab8 = new RegExp("^[^,\\s\\x00-\\x1f]([^,\\x00-\\x1f]*[^,\\s\\x00-\\x1f])?$");

const pattern_d5982f8a3cdc = new RegExp("^[A-Z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$");

const pattern_d718591ce245 = new RegExp("^[a-z0-9._-]*$");

const pattern_ed0a923071ed = new RegExp("^(?!\\.{1,2}$)[^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*(?:[\\ud800-\\udbff][\\udc00-\\udfff][^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*)*$");

const pattern_f1b6aacfe57f = new RegExp("^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$");

const pattern_f950d5ebe423 = new RegExp("^[A-Za-z_][A-Za-z0-9_]*$");

const pattern_ff2eb8677a2e = new RegExp("^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$");

const schema_01f72e10fb4c = {"type":"object","properties":{"type":{"type":"string","const":"file_saved"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"$ref":"spec://protocol/#/$defs/UnixMillis"},"path":{"$ref":"spec://protocol/#/$defs/WorkspacePath"},"iteration":{"$ref":"spec://protocol/#/$defs/Iteration"},"size":{"$ref":"spec://protocol/#/$defs/Count"},"hash":{"$ref":"spec://protocol/#/$defs/ContentHash"},"mode":{"$ref":"spec://protocol/#/$defs/FileMode"},"change":{"type":"string","enum":["created","modified"]},"baseline":{"$ref":"spec://protocol/#/$defs/FileBaseline"},"userId":{"$ref":"spec://protocol/#/$defs/UserId"}},"required":["type","sessionId","seq","ts","path","iteration","size","hash","change","userId"]};

const schema_0345012993e9 = {"type":"string","enum":["own","new"]};

const schema_07c92cbaafdd = {"type":"string","enum":["session:create","session:read","session:write","session:delete","session:delete_own","session:archive","session:steer","session:manage","host:grant","member:read","member:write","member:delete","billing:read","billing:read_own","billing:write","tenant:admin","project:read","project:write","project:manage","automation:read","automation:write","automation:manage","skill:read","skill:write","skill:manage","file:read","file:write","file:manage","room:read","room:write","room:create","room:manage","credential:read","credential:manage","integration:manage","config:read","config:write","config:manage","audit:read"]};

const schema_08f6aa4f1d9d = {"type":"string","enum":["active","paused"]};

const schema_0f50b12d824e = {"type":"object","properties":{"type":{"type":"string","const":"subagent.text"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"parentToolCallId":{"$ref":"spec://protocol/#/$defs/ToolCallId"},"kind":{"type":"string","enum":["message","thought"]},"text":{"type":"string"}},"required":["type","sessionId","seq","ts","turnId","parentToolCallId","kind","text"]};

const schema_0ff525a7a831 = {"type":"object","properties":{"type":{"type":"string","const":"commit.delivered"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"$ref":"spec://protocol/#/$defs/UnixMillis"},"commit":{"$ref":"spec://protocol/#/$defs/GitObjectId"},"how":{"type":"string","enum":["branch","merge","apply","push"]},"branch":{"type":"string"},"userId":{"$ref":"spec://protocol/#/$defs/UserId"}},"required":["type","sessionId","seq","ts","commit","how","userId"]};

const schema_187f84f70265 = {"type":"object","properties":{"type":{"type":"string","const":"checkpoint.created"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"moment":{"type":"string","enum":["before_turn","after_turn","other"]},"checkpoint":{"$ref":"spec://protocol/#/$defs/GitObjectId"},"tree":{"$ref":"spec://protocol/#/$defs/GitObjectId"},"head":{"anyOf":[{"$ref":"spec://protocol/#/$defs/GitObjectId"},{"type":"null"}]},"branch":{"type":"string"},"skipped":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/SkippedPath"}},"changedPaths":{"type":"array","items":{"type":"string"}}},"required":["type","sessionId","seq","ts","moment","checkpoint","tree","head"]};

const schema_21b5d77dd9db = {"type":"object","required":["type"],"properties":{"type":{"enum":["text","diff","terminal"]}},"discriminator":{"propertyName":"type"},"oneOf":[{"$ref":"spec://protocol/#/$defs/TextBlock"},{"$ref":"spec://protocol/#/$defs/DiffBlock"},{"$ref":"spec://protocol/#/$defs/TerminalBlock"}]};

const schema_2413489796f3 = {"type":"object","properties":{"path":{"$ref":"spec://protocol/#/$defs/WorkspacePath"},"reason":{"type":"string","enum":["size","repository","submodule"]},"unreadable":{"type":"boolean","const":true}},"required":["path","reason"]};

const schema_25de0dae9b66 = {"type":"object","properties":{"kind":{"type":"string","enum":["command","subagent"]},"title":{"type":"string"},"startedAt":{"$ref":"spec://protocol/#/$defs/UnixMillis"}},"required":["kind","title","startedAt"]};

const schema_2ce5f086ea78 = {"type":"object","properties":{"type":{"type":"string","const":"file_restored"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"$ref":"spec://protocol/#/$defs/UnixMillis"},"path":{"$ref":"spec://protocol/#/$defs/WorkspacePath"},"iteration":{"$ref":"spec://protocol/#/$defs/Iteration"},"size":{"$ref":"spec://protocol/#/$defs/Count"},"hash":{"$ref":"spec://protocol/#/$defs/ContentHash"},"mode":{"$ref":"spec://protocol/#/$defs/FileMode"},"change":{"type":"string","enum":["created","modified","deleted"]},"baseline":{"$ref":"spec://protocol/#/$defs/FileBaseline"},"userId":{"$ref":"spec://protocol/#/$defs/UserId"}},"required":["type","sessionId","seq","ts","path","iteration","size","hash","change","userId"]};

const schema_2f1852c2d20f = {"type":"object","properties":{"permissions":{"type":"string","enum":["reject","allow","ask"]},"questions":{"type":"string","enum":["dismiss","ask"]},"git":{"type":"string","enum":["read","write"]},"hosts":{"$ref":"spec://protocol/#/$defs/PermittedHosts"}},"required":[]};

const schema_2ff1e6ea3ccc = {"type":"string","enum":["file","executable","link"]};

const schema_3354b6ace124 = {"type":"object","properties":{"id":{"$ref":"spec://protocol/#/$defs/RepositoryId"},"kind":{"type":"string","enum":["folder","git","github","gitlab","gitea"]},"location":{"type":"string","minLength":1,"maxLength":4096},"name":{"$ref":"spec://protocol/#/$defs/RepositoryTitle"},"isTrusted":{"type":"boolean"},"setupCommand":{"$ref":"spec://protocol/#/$defs/SetupCommand"},"copyFiles":{"$ref":"spec://protocol/#/$defs/CopyFiles"},"runCommand":{"$ref":"spec://protocol/#/$defs/SetupCommand"},"branchPattern":{"$ref":"spec://protocol/#/$defs/BranchPattern"},"testCommand":{"$ref":"spec://protocol/#/$defs/SetupCommand"},"testPaths":{"$ref":"spec://protocol/#/$defs/TestPaths"},"testTimeLimitMs":{"$ref":"spec://protocol/#/$defs/TestTimeLimit"},"workerLabels":{"$ref":"spec://protocol/#/$defs/WorkerLabels"},"autoReview":{"$ref":"spec://protocol/#/$defs/AutoReview"},"createdBy":{"$ref":"spec://protocol/#/$defs/UserId"},"createdAt":{"$ref":"spec://protocol/#/$defs/Instant"}},"required":["id","kind","location","createdBy","createdAt"]};

const schema_336ec9814ac7 = {"type":"string","enum":["public","private"]};

const schema_374a78063643 = {"type":"object","required":["type"],"properties":{"type":{"enum":["schedule","interval","event","webhook"]}},"discriminator":{"propertyName":"type"},"oneOf":[{"$ref":"spec://protocol/#/$defs/ScheduleTrigger"},{"$ref":"spec://protocol/#/$defs/IntervalTrigger"},{"$ref":"spec://protocol/#/$defs/EventTrigger"},{"$ref":"spec://protocol/#/$defs/WebhookTrigger"}]};

const schema_3b104feb6af1 = {"type":"object","required":["type"],"properties":{"type":{"enum":["agent","approval"]}},"discriminator":{"propertyName":"type"},"oneOf":[{"$ref":"spec://protocol/#/$defs/AgentStep"},{"$ref":"spec://protocol/#/$defs/ApprovalStep"}]};

const schema_40217a52c100 = {"type":"object","properties":{"content":{"type":"string"},"priority":{"type":"string","enum":["high","medium","low"]},"status":{"type":"string","enum":["pending","in_progress","completed"]}},"required":["content","priority","status"]};

const schema_50882e1c0414 = {"type":"object","properties":{"type":{"type":"string","const":"context.restored"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"how":{"type":"string","enum":["loaded","retold","lost"]},"messages":{"$ref":"spec://protocol/#/$defs/Count"},"leftOut":{"$ref":"spec://protocol/#/$defs/Count"},"reason":{"$ref":"spec://protocol/#/$defs/ErrorMessage"},"isIntended":{"type":"boolean"}},"required":["type","sessionId","seq","ts","turnId","how","messages"]};

const schema_5156802085c9 = {"type":"string","enum":["never","always","findings"]};

const schema_521a6fccdb1d = {"type":"object","properties":{"type":{"type":"string","const":"tool_call_update"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"toolCallId":{"$ref":"spec://protocol/#/$defs/ToolCallId"},"title":{"type":"string"},"kind":{"$ref":"spec://protocol/#/$defs/ToolKind"},"status":{"type":"string","enum":["pending","in_progress"]},"input":{},"locations":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/ToolLocation"}},"content":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/ToolContent"}},"output":{},"allowedByRule":{"type":"boolean"}},"required":["type","sessionId","seq","ts","turnId","toolCallId"]};

const schema_5696378187a1 = {"type":"string","enum":["INVALID_JSON","INVALID_MESSAGE","INVALID_REQUEST","METHOD_NOT_FOUND","REQUEST_CANCELLED","MESSAGE_TOO_LARGE","UNAUTHENTICATED","AUTH_FAILED","AUTH_TIMEOUT","AUTH_RATE_LIMITED","FORBIDDEN","STEP_UP_REQUIRED","RATE_LIMITED","PROTOCOL_VERSION_MISMATCH","SESSION_NOT_FOUND","SESSION_ARCHIVED","INVALID_STATE","TURN_IN_PROGRESS","NO_ACTIVE_TURN","QUESTION_NOT_FOUND","FILE_NOT_FOUND","ITERATION_NOT_FOUND","PATH_OUTSIDE_WORKSPACE","FILE_TOO_LARGE","RANGE_NOT_SATISFIABLE","QUOTA_EXCEEDED","UNSUPPORTED_MEDIA_TYPE","OBJECTS_UNAVAILABLE","QUEUE_FULL","TURN_NOT_QUEUED","TURN_STOPPED","TURN_TIMED_OUT","OUTPUT_INVALID","AGENT_NOT_FOUND","AGENT_UNAVAILABLE","AGENT_FAILED","UPSTREAM_TIMEOUT","GATEWAY_RESTARTED","INSUFFICIENT_CREDITS","BUDGET_EXCEEDED","ROOM_NOT_FOUND","ROOM_EXISTS","ROOM_FULL","JOIN_DENIED","EVENT_NOT_ALLOWED","VALIDATION_FAILED","MEMBER_NOT_FOUND","LAST_OWNER","TENANT_SUSPENDED","TENANT_ARCHIVED","NOT_FOUND","CONFLICT","VERSION_CONFLICT","PRECONDITION_FAILED","INTEGRATION_NOT_CONNECTED","INTEGRATION_REFUSED","INTEGRATION_UNAVAILABLE","CONFIG_UNAVAILABLE","COMPACTED","SLOW_CONSUMER","SHUTTING_DOWN","OWNER_UNAVAILABLE","OUTCOME_UNKNOWN","INTERNAL"]};

const schema_63245454dd17 = {"type":"object","properties":{"type":{"type":"string","const":"file_changed"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"path":{"$ref":"spec://protocol/#/$defs/WorkspacePath"},"iteration":{"$ref":"spec://protocol/#/$defs/Iteration"},"size":{"$ref":"spec://protocol/#/$defs/Count"},"hash":{"$ref":"spec://protocol/#/$defs/ContentHash"},"mode":{"$ref":"spec://protocol/#/$defs/FileMode"},"change":{"type":"string","enum":["created","modified","deleted"]},"baseline":{"$ref":"spec://protocol/#/$defs/FileBaseline"},"earlier":{"type":"string","enum":["absent","unknown"]},"formerPermissions":{"type":"integer","minimum":0,"maximum":511}},"required":["type","sessionId","seq","ts","turnId","path","iteration","size","hash","change"]};

const schema_678cb4c3dae1 = {"type":"object","properties":{"owner":{"$ref":"spec://protocol/#/$defs/RepositoryOwner"},"name":{"$ref":"spec://protocol/#/$defs/RepositoryName"},"ref":{"$ref":"spec://protocol/#/$defs/GitReference"},"state":{"type":"string","enum":["cloning","ready","failed"]},"progress":{"type":"integer","minimum":0,"maximum":100},"message":{"$ref":"spec://protocol/#/$defs/ErrorMessage"}},"required":["owner","name","ref","state"]};

const schema_6ee8495ef5d4 = {"type":"object","required":["type"],"properties":{"type":{"enum":["session_state","turn_started","text_delta","turn_complete","turn_stopped","turn_error","steered","thinking.start","thinking.progress","thinking.complete","tool_call_start","tool_call_delta","tool_call","tool_call_update","tool_result","tool_error","question_requested","permission_requested","question_answered","approval_resolved","terminal.stream","terminal.complete","sandbox.provisioning","sandbox.init","sandbox.removed","sandbox.limit_exceeded","plan.updated","commands.updated","settings.updated","usage.updated","file_changed","agent.starting","agent.retrying","queue.updated","files_skipped","subagent.text","agent.notice","context.restored","mcp_server.failed","file_restored","file_saved","session_rewound","conversation.started","checkpoint.created","checkpoint.failed","files_lost","files_unstored","files_stored","changes.discarded","changes.restored","commit.created","commit.delivered","branch.updated","pull_request.updated","comparison.updated","review.updated","process.started","process.output","process.exited"]}},"discriminator":{"propertyName":"type"},"oneOf":[{"$ref":"spec://protocol/#/$defs/SessionState"},{"$ref":"spec://protocol/#/$defs/TurnStarted"},{"$ref":"spec://protocol/#/$defs/TextDelta"},{"$ref":"spec://protocol/#/$defs/TurnComplete"},{"$ref":"spec://protocol/#/$defs/TurnStopped"},{"$ref":"spec://protocol/#/$defs/TurnError"},{"$ref":"spec://protocol/#/$defs/Steered"},{"$ref":"spec://protocol/#/$defs/ThinkingStart"},{"$ref":"spec://protocol/#/$defs/ThinkingProgress"},{"$ref":"spec://protocol/#/$defs/ThinkingComplete"},{"$ref":"spec://protocol/#/$defs/ToolCallStart"},{"$ref":"spec://protocol/#/$defs/ToolCallDelta"},{"$ref":"spec://protocol/#/$defs/ToolCall"},{"$ref":"spec://protocol/#/$defs/ToolCallUpdate"},{"$ref":"spec://protocol/#/$defs/ToolResult"},{"$ref":"spec://protocol/#/$defs/ToolError"},{"$ref":"spec://protocol/#/$defs/QuestionRequested"},{"$ref":"spec://protocol/#/$defs/PermissionRequested"},{"$ref":"spec://protocol/#/$defs/QuestionAnswered"},{"$ref":"spec://protocol/#/$defs/ApprovalResolved"},{"$ref":"spec://protocol/#/$defs/TerminalStream"},{"$ref":"spec://protocol/#/$defs/TerminalComplete"},{"$ref":"spec://protocol/#/$defs/SandboxProvisioning"},{"$ref":"spec://protocol/#/$defs/SandboxInit"},{"$ref":"spec://protocol/#/$defs/SandboxRemoved"},{"$ref":"spec://protocol/#/$defs/SandboxLimitExceeded"},{"$ref":"spec://protocol/#/$defs/PlanUpdated"},{"$ref":"spec://protocol/#/$defs/CommandsUpdated"},{"$ref":"spec://protocol/#/$defs/SettingsUpdated"},{"$ref":"spec://protocol/#/$defs/UsageUpdated"},{"$ref":"spec://protocol/#/$defs/FileChanged"},{"$ref":"spec://protocol/#/$defs/AgentStarting"},{"$ref":"spec://protocol/#/$defs/AgentRetrying"},{"$ref":"spec://protocol/#/$defs/QueueUpdated"},{"$ref":"spec://protocol/#/$defs/FilesSkipped"},{"$ref":"spec://protocol/#/$defs/SubagentText"},{"$ref":"spec://protocol/#/$defs/AgentNotice"},{"$ref":"spec://protocol/#/$defs/ContextRestored"},{"$ref":"spec://protocol/#/$defs/McpServerFailed"},{"$ref":"spec://protocol/#/$defs/FileRestored"},{"$ref":"spec://protocol/#/$defs/FileSaved"},{"$ref":"spec://protocol/#/$defs/SessionRewound"},{"$ref":"spec://protocol/#/$defs/ConversationStarted"},{"$ref":"spec://protocol/#/$defs/CheckpointCreated"},{"$ref":"spec://protocol/#/$defs/CheckpointFailed"},{"$ref":"spec://protocol/#/$defs/FilesLost"},{"$ref":"spec://protocol/#/$defs/FilesUnstored"},{"$ref":"spec://protocol/#/$defs/FilesStored"},{"$ref":"spec://protocol/#/$defs/ChangesDiscarded"},{"$ref":"spec://protocol/#/$defs/ChangesRestored"},{"$ref":"spec://protocol/#/$defs/CommitCreated"},{"$ref":"spec://protocol/#/$defs/CommitDelivered"},{"$ref":"spec://protocol/#/$defs/BranchUpdated"},{"$ref":"spec://protocol/#/$defs/PullRequestUpdated"},{"$ref":"spec://protocol/#/$defs/ComparisonUpdated"},{"$ref":"spec://protocol/#/$defs/ReviewUpdated"},{"$ref":"spec://protocol/#/$defs/ProcessStarted"},{"$ref":"spec://protocol/#/$defs/ProcessOutput"},{"$ref":"spec://protocol/#/$defs/ProcessExited"}]};

const schema_7435901a9386 = {"type":"string","enum":["skip","queue","allow"]};

const schema_7f0248ac586d = {"type":"object","properties":{"optionId":{"type":"string","minLength":1,"maxLength":256},"name":{"type":"string"},"description":{"type":"string"},"category":{"type":"string"},"kind":{"type":"string","enum":["select","boolean"]},"value":{"anyOf":[{"type":"string"},{"type":"boolean"}]},"choices":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/SessionOptionChoice"}}},"required":["optionId","name","kind","value"]};

const schema_8aa546904c18 = {"type":"string","enum":["none","github","slack","stripe","standard"]};

const schema_97f617b54df6 = {"type":"object","properties":{"name":{"type":"string"},"state":{"type":"string","enum":["pending","passed","failed","skipped"]},"url":{"type":"string"},"optional":{"type":"boolean"}},"required":["name","state"]};

const schema_9878f4c5e6fc = {"type":"string","enum":["running","testing","ready","stopped","kept"]};

const schema_9cb5c1cf8a27 = {"type":"object","properties":{"number":{"type":"integer","minimum":1},"url":{"type":"string"},"title":{"type":"string"},"state":{"type":"string","enum":["open","closed","merged"]},"draft":{"type":"boolean"},"head":{"type":"string"},"base":{"type":"string"},"commit":{"$ref":"spec://protocol/#/$defs/GitObjectId"},"checks":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/PullRequestCheck"}},"feedback":{"$ref":"spec://protocol/#/$defs/FeedbackSummary"},"merge":{"$ref":"spec://protocol/#/$defs/MergeStatus"}},"required":["number","url","title","state","draft","head","base","commit","checks"]};

const schema_a1c15f938a10 = {"type":"string","enum":["merge","squash","rebase","fastForward"]};

const schema_a5503637e5f9 = {"type":"string","enum":["MON","TUE","WED","THU","FRI","SAT","SUN"]};

const schema_a5873c7a46a0 = {"type":"string","enum":["draft","conflict","behind","checks","review","permission","checking","queued","other"]};

const schema_ae2666ce0fee = {"type":"string","enum":["comment","review","pullRequest"]};

const schema_b9c66a000f75 = {"type":"string","enum":["reviewing","waiting","testing","ready","fixing","confirming","stopped","failed"]};

const schema_bbe3e955154e = {"type":"object","properties":{"type":{"type":"string","const":"turn_complete"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"finalText":{"type":"string"},"stopReason":{"type":"string","enum":["end_turn","max_tokens","max_turn_requests","refusal"]},"usage":{"$ref":"spec://protocol/#/$defs/TurnUsage"},"background":{"type":"array","items":{"$ref":"spec://protocol/#/$defs/BackgroundWork"}}},"required":["type","sessionId","seq","ts","turnId","finalText","stopReason","usage"]};

const schema_c2780b0cd047 = {"type":"object","properties":{"type":{"type":"string","const":"branch.updated"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"$ref":"spec://protocol/#/$defs/UnixMillis"},"commit":{"$ref":"spec://protocol/#/$defs/GitObjectId"},"how":{"type":"string","enum":["merge","rebase","continue","abort"]},"branch":{"type":"string"},"hasConflicts":{"type":"boolean"},"userId":{"$ref":"spec://protocol/#/$defs/UserId"}},"required":["type","sessionId","seq","ts","commit","how","hasConflicts","userId"]};

const schema_cc41be6417b8 = {"type":"string","enum":["inactive","activating","ready","running","waiting","deactivating","error"]};

const schema_d0a38248786d = {"type":"object","properties":{"repositoryId":{"$ref":"spec://protocol/#/$defs/RepositoryId"},"kind":{"$ref":"spec://protocol/#/$defs/RepositoryKind"},"name":{"type":"string"},"ref":{"$ref":"spec://protocol/#/$defs/GitReference"},"remote":{"type":"string","maxLength":250,"pattern":"^\\w[\\w.-]*$"},"pullRequest":{"$ref":"spec://protocol/#/$defs/PullRequestNumber"},"pullRequestUrl":{"type":"string"},"forkCommit":{"$ref":"spec://protocol/#/$defs/GitObjectId"},"isBaseInferred":{"type":"boolean"},"head":{"$ref":"spec://protocol/#/$defs/GitReference"},"branch":{"$ref":"spec://protocol/#/$defs/GitReference"},"isRenamed":{"type":"boolean"},"includeUncommitted":{"type":"boolean"},"state":{"type":"string","enum":["cloning","ready","failed"]},"progress":{"type":"integer","minimum":0,"maximum":100},"message":{"$ref":"spec://protocol/#/$defs/ErrorMessage"}},"required":["repositoryId","kind","name","ref","branch","includeUncommitted","state"]};

const schema_d967711f99f2 = {"type":"object","properties":{"type":{"type":"string","const":"agent.retrying"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"reason":{"type":"string","enum":["overloaded","rate_limited"]},"retryAt":{"$ref":"spec://protocol/#/$defs/UnixMillis"},"message":{"$ref":"spec://protocol/#/$defs/ErrorMessage"}},"required":["type","sessionId","seq","ts","turnId","reason","retryAt"]};

const schema_db14534433ba = {"type":"object","properties":{"type":{"type":"string","const":"agent.notice"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"severity":{"type":"string","enum":["info","warning","error"]},"title":{"type":"string"},"description":{"type":"string"},"code":{"type":"string"},"host":{"type":"string"},"isGrantable":{"type":"boolean"},"consent":{"$ref":"spec://protocol/#/$defs/TrustRequest"}},"required":["type","sessionId","seq","ts","turnId","severity","title"]};

const schema_ed59b2168112 = {"type":"object","properties":{"type":{"type":"string","const":"sandbox.limit_exceeded"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"resource":{"type":"string","enum":["processes","memory","disk"]},"limit":{"$ref":"spec://protocol/#/$defs/Count"},"killed":{"type":"string","enum":["program","sandbox","nothing"]},"program":{"type":"string"},"setting":{"type":"string"},"message":{"$ref":"spec://protocol/#/$defs/ErrorMessage"}},"required":["type","sessionId","seq","ts","resource","limit","killed","setting","message"]};

const schema_efa26cb600fe = {"type":"object","properties":{"optionId":{"$ref":"spec://protocol/#/$defs/OptionId"},"name":{"type":"string"},"kind":{"type":"string","enum":["allow_once","allow_always","reject_once","reject_always"]}},"required":["optionId","name","kind"]};

const schema_f02372c4e6f0 = {"type":"object","properties":{"scope":{"type":"string","enum":["tenant","project","session"]},"id":{"$ref":"spec://protocol/#/$defs/Uuid"},"key":{"$ref":"spec://protocol/#/$defs/ConfigKey"},"value":{},"expiresAt":{"$ref":"spec://protocol/#/$defs/UnixMillis"}},"required":["scope","key","value"]};

const schema_f46cc0ba2aae = {"type":"string","enum":["none","one","all"]};

const schema_f66e0278098d = {"type":"object","properties":{"type":{"type":"string","const":"terminal.stream"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"terminalId":{"type":"string"},"toolCallId":{"$ref":"spec://protocol/#/$defs/ToolCallId"},"stream":{"type":"string","enum":["stdout","stderr"]},"data":{"type":"string"}},"required":["type","sessionId","seq","ts","turnId","terminalId","stream","data"]};

const schema_f6ee9c5be26c = {"type":"string","enum":["read","edit","delete","move","search","execute","think","fetch","switch_mode","other"]};

const schema_fe340a616086 = {"type":"string","enum":["tenant","private"]};

function validate_type_AcceptedVersions(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 100){
validate_type_AcceptedVersions.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_c55edb89f249.test(data0)){
validate_type_AcceptedVersions.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate_type_AcceptedVersions.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_AcceptedVersions.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_AcceptedVersions.errors = vErrors;
return errors === 0;
}

function validate_type_ActiveHours(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.from === undefined) && (missing0 = "from")) || ((data.to === undefined) && (missing0 = "to"))) || ((data.timeZone === undefined) && (missing0 = "timeZone"))){
validate_type_ActiveHours.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.from !== undefined){
let data0 = data.from;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_49f64bfce65b.test(data0)){
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/TimeOfDay/pattern",keyword:"pattern",params:{},message:"must match pattern \"^([01]\\d|2[0-3]):[0-5]\\d$\""}];
return false;
}
}
else {
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/TimeOfDay/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.to !== undefined){
let data1 = data.to;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_49f64bfce65b.test(data1)){
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/to",schemaPath:"spec://protocol/#/$defs/TimeOfDay/pattern",keyword:"pattern",params:{},message:"must match pattern \"^([01]\\d|2[0-3]):[0-5]\\d$\""}];
return false;
}
}
else {
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/to",schemaPath:"spec://protocol/#/$defs/TimeOfDay/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.days !== undefined){
let data2 = data.days;
const _errs7 = errors;
if(errors === _errs7){
if(Array.isArray(data2)){
if(data2.length > 7){
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/days",schemaPath:"#/properties/days/maxItems",keyword:"maxItems",params:{limit: 7},message:"must NOT have more than 7 items"}];
return false;
}
else {
if(data2.length < 1){
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/days",schemaPath:"#/properties/days/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid3 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
const _errs9 = errors;
if(typeof data3 !== "string"){
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/days/" + i0,schemaPath:"spec://protocol/#/$defs/Weekday/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((data3 === "MON") || (data3 === "TUE")) || (data3 === "WED")) || (data3 === "THU")) || (data3 === "FRI")) || (data3 === "SAT")) || (data3 === "SUN"))){
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/days/" + i0,schemaPath:"spec://protocol/#/$defs/Weekday/enum",keyword:"enum",params:{allowedValues: schema_a5503637e5f9.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid3 = _errs9 === errors;
if(!valid3){
break;
}
}
}
}
}
else {
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/days",schemaPath:"#/properties/days/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.timeZone !== undefined){
let data4 = data.timeZone;
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(data4.length > 64 && func_0044e423799d(data4) > 64){
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(!pattern_d5982f8a3cdc.test(data4)){
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$\""}];
return false;
}
}
}
else {
validate_type_ActiveHours.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_type_ActiveHours.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ActiveHours.errors = vErrors;
return errors === 0;
}

function validate_type_AgentNotice(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.severity === undefined) && (missing0 = "severity"))) || ((data.title === undefined) && (missing0 = "title"))){
validate_type_AgentNotice.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("agent.notice" !== data0){
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "agent.notice"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.severity !== undefined){
let data5 = data.severity;
const _errs15 = errors;
if(typeof data5 !== "string"){
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/severity",schemaPath:"#/properties/severity/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data5 === "info") || (data5 === "warning")) || (data5 === "error"))){
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/severity",schemaPath:"#/properties/severity/enum",keyword:"enum",params:{allowedValues: schema_db14534433ba.properties.severity.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.title !== undefined){
const _errs17 = errors;
if(typeof data.title !== "string"){
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.description !== undefined){
const _errs19 = errors;
if(typeof data.description !== "string"){
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.code !== undefined){
const _errs21 = errors;
if(typeof data.code !== "string"){
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/code",schemaPath:"#/properties/code/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.host !== undefined){
const _errs23 = errors;
if(typeof data.host !== "string"){
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/host",schemaPath:"#/properties/host/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.isGrantable !== undefined){
const _errs25 = errors;
if(typeof data.isGrantable !== "boolean"){
validate_type_AgentNotice.errors = [{instancePath:instancePath+"/isGrantable",schemaPath:"#/properties/isGrantable/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs25 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.consent !== undefined){
const _errs27 = errors;
if(!(validate_type_TrustRequest(data.consent, {instancePath:instancePath+"/consent",parentData:data,parentDataProperty:"consent",rootData}))){
vErrors = vErrors === null ? validate_type_TrustRequest.errors : vErrors.concat(validate_type_TrustRequest.errors);
errors = vErrors.length;
}
var valid0 = _errs27 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_AgentNotice.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AgentNotice.errors = vErrors;
return errors === 0;
}

function validate_type_AgentRetrying(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.reason === undefined) && (missing0 = "reason"))) || ((data.retryAt === undefined) && (missing0 = "retryAt"))){
validate_type_AgentRetrying.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_AgentRetrying.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("agent.retrying" !== data0){
validate_type_AgentRetrying.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "agent.retrying"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_AgentRetrying.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_AgentRetrying.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_AgentRetrying.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_AgentRetrying.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_AgentRetrying.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_AgentRetrying.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_AgentRetrying.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_AgentRetrying.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reason !== undefined){
let data5 = data.reason;
const _errs15 = errors;
if(typeof data5 !== "string"){
validate_type_AgentRetrying.errors = [{instancePath:instancePath+"/reason",schemaPath:"#/properties/reason/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data5 === "overloaded") || (data5 === "rate_limited"))){
validate_type_AgentRetrying.errors = [{instancePath:instancePath+"/reason",schemaPath:"#/properties/reason/enum",keyword:"enum",params:{allowedValues: schema_d967711f99f2.properties.reason.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.retryAt !== undefined){
let data6 = data.retryAt;
const _errs17 = errors;
const _errs18 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
validate_type_AgentRetrying.errors = [{instancePath:instancePath+"/retryAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs18){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
validate_type_AgentRetrying.errors = [{instancePath:instancePath+"/retryAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.message !== undefined){
let data7 = data.message;
const _errs20 = errors;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data7 === "string"){
if(data7.length > 500 && func_0044e423799d(data7) > 500){
validate_type_AgentRetrying.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate_type_AgentRetrying.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
validate_type_AgentRetrying.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AgentRetrying.errors = vErrors;
return errors === 0;
}

function validate_type_AgentStarting(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.elapsedMs === undefined) && (missing0 = "elapsedMs"))){
validate_type_AgentStarting.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("agent.starting" !== data0){
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "agent.starting"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.elapsedMs !== undefined){
let data5 = data.elapsedMs;
const _errs15 = errors;
const _errs16 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/elapsedMs",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs16){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 0 || isNaN(data5)){
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/elapsedMs",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.output !== undefined){
let data6 = data.output;
const _errs18 = errors;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data6 === "string"){
if(data6.length > 500 && func_0044e423799d(data6) > 500){
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/output",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/output",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.isWaiting !== undefined){
const _errs21 = errors;
if(typeof data.isWaiting !== "boolean"){
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/isWaiting",schemaPath:"#/properties/isWaiting/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.workerLabels !== undefined){
let data8 = data.workerLabels;
const _errs23 = errors;
if(errors === _errs23){
if(Array.isArray(data8)){
var valid7 = true;
const len0 = data8.length;
for(let i0=0; i0<len0; i0++){
let data9 = data8[i0];
const _errs25 = errors;
const _errs26 = errors;
if(errors === _errs26){
if(typeof data9 === "string"){
if(data9.length > 63 && func_0044e423799d(data9) > 63){
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/workerLabels/" + i0,schemaPath:"spec://protocol/#/$defs/WorkerLabel/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 63 characters"}];
return false;
}
else {
if(!pattern_8aad5ce69ab7.test(data9)){
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/workerLabels/" + i0,schemaPath:"spec://protocol/#/$defs/WorkerLabel/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._=-]*$\""}];
return false;
}
}
}
else {
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/workerLabels/" + i0,schemaPath:"spec://protocol/#/$defs/WorkerLabel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid7 = _errs25 === errors;
if(!valid7){
break;
}
}
}
else {
validate_type_AgentStarting.errors = [{instancePath:instancePath+"/workerLabels",schemaPath:"#/properties/workerLabels/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_AgentStarting.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AgentStarting.errors = vErrors;
return errors === 0;
}

function validate_type_AgentStep(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.type === undefined) && (missing0 = "type")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.prompt === undefined) && (missing0 = "prompt"))){
validate_type_AgentStep.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("agent" !== data0){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "agent"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_a9ecf3101f00.test(data1)){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/StepName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_]{0,39}$\""}];
return false;
}
}
else {
validate_type_AgentStep.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/StepName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.after !== undefined){
const _errs6 = errors;
if(!(validate_type_EarlierSteps(data.after, {instancePath:instancePath+"/after",parentData:data,parentDataProperty:"after",rootData}))){
vErrors = vErrors === null ? validate_type_EarlierSteps.errors : vErrors.concat(validate_type_EarlierSteps.errors);
errors = vErrors.length;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agentType !== undefined){
let data3 = data.agentType;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(data3.length > 64 && func_0044e423799d(data3) > 64){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data3)){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_type_AgentStep.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.prompt !== undefined){
let data4 = data.prompt;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data4 === "string"){
if(data4.length > 100000 && func_0044e423799d(data4) > 100000){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_AgentStep.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.continues !== undefined){
let data5 = data.continues;
const _errs13 = errors;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data5 === "string"){
if(!pattern_a9ecf3101f00.test(data5)){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/continues",schemaPath:"spec://protocol/#/$defs/StepName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_]{0,39}$\""}];
return false;
}
}
else {
validate_type_AgentStep.errors = [{instancePath:instancePath+"/continues",schemaPath:"spec://protocol/#/$defs/StepName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
let data6 = data.settings;
const _errs16 = errors;
if(!(validate_type_SettingValues(data6, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
else {
if((typeof data6 !== "string" || data6.length > 5461) && func_d00d3541ce50(data6) > 32768){
validate_type_AgentStep.errors = [{instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 32768 bytes as JSON"}];
return false;
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_AgentStep.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AgentStep.errors = vErrors;
return errors === 0;
}

function validate_type_ApprovalResolved(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.requestId === undefined) && (missing0 = "requestId"))) || ((data.approved === undefined) && (missing0 = "approved"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate_type_ApprovalResolved.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("approval_resolved" !== data0){
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "approval_resolved"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.requestId !== undefined){
let data5 = data.requestId;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 128 && func_0044e423799d(data5) > 128){
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.optionId !== undefined){
let data6 = data.optionId;
const _errs18 = errors;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data6 === "string"){
if(data6.length > 128 && func_0044e423799d(data6) > 128){
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.approved !== undefined){
const _errs21 = errors;
if(typeof data.approved !== "boolean"){
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/approved",schemaPath:"#/properties/approved/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data8 = data.userId;
const _errs23 = errors;
const _errs24 = errors;
if(errors === _errs24){
if(typeof data8 === "string"){
if(data8.length > 255 && func_0044e423799d(data8) > 255){
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data8.length < 1){
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.byPolicy !== undefined){
const _errs26 = errors;
if(typeof data.byPolicy !== "boolean"){
validate_type_ApprovalResolved.errors = [{instancePath:instancePath+"/byPolicy",schemaPath:"#/properties/byPolicy/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_ApprovalResolved.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ApprovalResolved.errors = vErrors;
return errors === 0;
}

function validate_type_ApprovalStep(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.withinHours === undefined){
data.withinHours = 168;
}
let missing0;
if((((data.type === undefined) && (missing0 = "type")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.question === undefined) && (missing0 = "question"))){
validate_type_ApprovalStep.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("approval" !== data0){
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "approval"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_a9ecf3101f00.test(data1)){
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/StepName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_]{0,39}$\""}];
return false;
}
}
else {
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/StepName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.after !== undefined){
const _errs6 = errors;
if(!(validate_type_EarlierSteps(data.after, {instancePath:instancePath+"/after",parentData:data,parentDataProperty:"after",rootData}))){
vErrors = vErrors === null ? validate_type_EarlierSteps.errors : vErrors.concat(validate_type_EarlierSteps.errors);
errors = vErrors.length;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.question !== undefined){
let data3 = data.question;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(data3.length > 100000 && func_0044e423799d(data3) > 100000){
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/question",schemaPath:"spec://protocol/#/$defs/PromptTemplate/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/question",schemaPath:"spec://protocol/#/$defs/PromptTemplate/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/question",schemaPath:"spec://protocol/#/$defs/PromptTemplate/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data4 = data.withinHours;
const _errs10 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/withinHours",schemaPath:"#/properties/withinHours/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 720 || isNaN(data4)){
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/withinHours",schemaPath:"#/properties/withinHours/maximum",keyword:"maximum",params:{comparison: "<=", limit: 720},message:"must be <= 720"}];
return false;
}
else {
if(data4 < 1 || isNaN(data4)){
validate_type_ApprovalStep.errors = [{instancePath:instancePath+"/withinHours",schemaPath:"#/properties/withinHours/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs10 === errors;
}
}
}
}
}
}
else {
validate_type_ApprovalStep.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ApprovalStep.errors = vErrors;
return errors === 0;
}

function validate_type_ArchiveEntry(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.name === undefined) && (missing0 = "name")) || ((data.size === undefined) && (missing0 = "size"))) || ((data.hash === undefined) && (missing0 = "hash"))){
validate_type_ArchiveEntry.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
const _errs1 = errors;
if(typeof data.name !== "string"){
validate_type_ArchiveEntry.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.size !== undefined){
let data1 = data.size;
const _errs3 = errors;
const _errs4 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_ArchiveEntry.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 0 || isNaN(data1)){
validate_type_ArchiveEntry.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hash !== undefined){
let data2 = data.hash;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(!pattern_c55edb89f249.test(data2)){
validate_type_ArchiveEntry.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate_type_ArchiveEntry.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.executable !== undefined){
let data3 = data.executable;
const _errs9 = errors;
if(typeof data3 !== "boolean"){
validate_type_ArchiveEntry.errors = [{instancePath:instancePath+"/executable",schemaPath:"#/properties/executable/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
if(true !== data3){
validate_type_ArchiveEntry.errors = [{instancePath:instancePath+"/executable",schemaPath:"#/properties/executable/const",keyword:"const",params:{allowedValue: true},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.privatePaths !== undefined){
let data4 = data.privatePaths;
const _errs11 = errors;
if(errors === _errs11){
if(Array.isArray(data4)){
var valid3 = true;
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
let data5 = data4[i0];
const _errs13 = errors;
const _errs14 = errors;
if(errors === _errs14){
if(data5 && typeof data5 == "object" && !Array.isArray(data5)){
let missing1;
if(((data5.paths === undefined) && (missing1 = "paths")) || ((data5.permissions === undefined) && (missing1 = "permissions"))){
validate_type_ArchiveEntry.errors = [{instancePath:instancePath+"/privatePaths/" + i0,schemaPath:"spec://protocol/#/$defs/ArchivedPrivatePaths/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data5.paths !== undefined){
let data6 = data5.paths;
const _errs16 = errors;
if(errors === _errs16){
if(Array.isArray(data6)){
var valid6 = true;
const len1 = data6.length;
for(let i1=0; i1<len1; i1++){
const _errs18 = errors;
if(typeof data6[i1] !== "string"){
validate_type_ArchiveEntry.errors = [{instancePath:instancePath+"/privatePaths/" + i0+"/paths/" + i1,schemaPath:"spec://protocol/#/$defs/ArchivedPrivatePaths/properties/paths/items/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid6 = _errs18 === errors;
if(!valid6){
break;
}
}
}
else {
validate_type_ArchiveEntry.errors = [{instancePath:instancePath+"/privatePaths/" + i0+"/paths",schemaPath:"spec://protocol/#/$defs/ArchivedPrivatePaths/properties/paths/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid5 = _errs16 === errors;
}
else {
var valid5 = true;
}
if(valid5){
if(data5.permissions !== undefined){
let data8 = data5.permissions;
const _errs20 = errors;
if(!(((typeof data8 == "number") && (!(data8 % 1) && !isNaN(data8))) && (isFinite(data8)))){
validate_type_ArchiveEntry.errors = [{instancePath:instancePath+"/privatePaths/" + i0+"/permissions",schemaPath:"spec://protocol/#/$defs/ArchivedPrivatePaths/properties/permissions/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs20){
if((typeof data8 == "number") && (isFinite(data8))){
if(data8 > 511 || isNaN(data8)){
validate_type_ArchiveEntry.errors = [{instancePath:instancePath+"/privatePaths/" + i0+"/permissions",schemaPath:"spec://protocol/#/$defs/ArchivedPrivatePaths/properties/permissions/maximum",keyword:"maximum",params:{comparison: "<=", limit: 511},message:"must be <= 511"}];
return false;
}
else {
if(data8 < 0 || isNaN(data8)){
validate_type_ArchiveEntry.errors = [{instancePath:instancePath+"/privatePaths/" + i0+"/permissions",schemaPath:"spec://protocol/#/$defs/ArchivedPrivatePaths/properties/permissions/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid5 = _errs20 === errors;
}
else {
var valid5 = true;
}
}
}
}
else {
validate_type_ArchiveEntry.errors = [{instancePath:instancePath+"/privatePaths/" + i0,schemaPath:"spec://protocol/#/$defs/ArchivedPrivatePaths/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid3 = _errs13 === errors;
if(!valid3){
break;
}
}
}
else {
validate_type_ArchiveEntry.errors = [{instancePath:instancePath+"/privatePaths",schemaPath:"#/properties/privatePaths/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
validate_type_ArchiveEntry.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ArchiveEntry.errors = vErrors;
return errors === 0;
}

function validate_type_ArchiveManifest(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.format === undefined) && (missing0 = "format")) || ((data.version === undefined) && (missing0 = "version"))) || ((data.entries === undefined) && (missing0 = "entries"))){
validate_type_ArchiveManifest.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.format !== undefined){
let data0 = data.format;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ArchiveManifest.errors = [{instancePath:instancePath+"/format",schemaPath:"#/properties/format/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("diminuendo" !== data0){
validate_type_ArchiveManifest.errors = [{instancePath:instancePath+"/format",schemaPath:"#/properties/format/const",keyword:"const",params:{allowedValue: "diminuendo"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.version !== undefined){
let data1 = data.version;
const _errs3 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_ArchiveManifest.errors = [{instancePath:instancePath+"/version",schemaPath:"#/properties/version/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs3){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 2147483647 || isNaN(data1)){
validate_type_ArchiveManifest.errors = [{instancePath:instancePath+"/version",schemaPath:"#/properties/version/maximum",keyword:"maximum",params:{comparison: "<=", limit: 2147483647},message:"must be <= 2147483647"}];
return false;
}
else {
if(data1 < 1 || isNaN(data1)){
validate_type_ArchiveManifest.errors = [{instancePath:instancePath+"/version",schemaPath:"#/properties/version/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.entries !== undefined){
let data2 = data.entries;
const _errs5 = errors;
if(errors === _errs5){
if(Array.isArray(data2)){
var valid1 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
const _errs7 = errors;
if(!(validate_type_ArchiveEntry(data2[i0], {instancePath:instancePath+"/entries/" + i0,parentData:data2,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_ArchiveEntry.errors : vErrors.concat(validate_type_ArchiveEntry.errors);
errors = vErrors.length;
}
var valid1 = _errs7 === errors;
if(!valid1){
break;
}
}
}
else {
validate_type_ArchiveManifest.errors = [{instancePath:instancePath+"/entries",schemaPath:"#/properties/entries/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_ArchiveManifest.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ArchiveManifest.errors = vErrors;
return errors === 0;
}

function validate_type_ArchivedAutomation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.id === undefined) && (missing0 = "id")) || ((data.definition === undefined) && (missing0 = "definition"))) || ((data.state === undefined) && (missing0 = "state"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))){
validate_type_ArchivedAutomation.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_ArchivedAutomation.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/AutomationId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ArchivedAutomation.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/AutomationId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.definition !== undefined){
const _errs4 = errors;
if(!(validate_type_NewAutomation(data.definition, {instancePath:instancePath+"/definition",parentData:data,parentDataProperty:"definition",rootData}))){
vErrors = vErrors === null ? validate_type_NewAutomation.errors : vErrors.concat(validate_type_NewAutomation.errors);
errors = vErrors.length;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.state !== undefined){
let data2 = data.state;
const _errs5 = errors;
if(typeof data2 !== "string"){
validate_type_ArchivedAutomation.errors = [{instancePath:instancePath+"/state",schemaPath:"spec://protocol/#/$defs/AutomationState/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data2 === "active") || (data2 === "paused"))){
validate_type_ArchivedAutomation.errors = [{instancePath:instancePath+"/state",schemaPath:"spec://protocol/#/$defs/AutomationState/enum",keyword:"enum",params:{allowedValues: schema_08f6aa4f1d9d.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data3 = data.sessionId;
const _errs8 = errors;
const _errs9 = errors;
if(typeof data3 === "string"){
func_223810ecdb56(data3, data, "sessionId");
}
if(errors === _errs9){
if(typeof data3 === "string"){
if(!pattern_7048d6116204.test(data3)){
validate_type_ArchivedAutomation.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ArchivedAutomation.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data4 = data.createdBy;
const _errs11 = errors;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(data4.length > 255 && func_0044e423799d(data4) > 255){
validate_type_ArchivedAutomation.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_type_ArchivedAutomation.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedAutomation.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdAt !== undefined){
let data5 = data.createdAt;
const _errs14 = errors;
const _errs15 = errors;
if(errors === _errs15){
if(typeof data5 === "string"){
if(!pattern_f1b6aacfe57f.test(data5)){
validate_type_ArchivedAutomation.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate_type_ArchivedAutomation.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_type_ArchivedAutomation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ArchivedAutomation.errors = vErrors;
return errors === 0;
}

function validate_type_ArchivedBaselineFile(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.path === undefined) && (missing0 = "path")) || ((data.iteration === undefined) && (missing0 = "iteration"))) || ((data.size === undefined) && (missing0 = "size"))) || ((data.hash === undefined) && (missing0 = "hash"))) || ((data.deleted === undefined) && (missing0 = "deleted"))) || ((data.offset === undefined) && (missing0 = "offset"))){
validate_type_ArchivedBaselineFile.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.path !== undefined){
const _errs1 = errors;
if(typeof data.path !== "string"){
validate_type_ArchivedBaselineFile.errors = [{instancePath:instancePath+"/path",schemaPath:"#/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.iteration !== undefined){
let data1 = data.iteration;
const _errs3 = errors;
const _errs4 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_ArchivedBaselineFile.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 1 || isNaN(data1)){
validate_type_ArchivedBaselineFile.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.size !== undefined){
let data2 = data.size;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ArchivedBaselineFile.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 0 || isNaN(data2)){
validate_type_ArchivedBaselineFile.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hash !== undefined){
let data3 = data.hash;
const _errs9 = errors;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data3 === "string"){
if(!pattern_c55edb89f249.test(data3)){
validate_type_ArchivedBaselineFile.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate_type_ArchivedBaselineFile.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.deleted !== undefined){
const _errs12 = errors;
if(typeof data.deleted !== "boolean"){
validate_type_ArchivedBaselineFile.errors = [{instancePath:instancePath+"/deleted",schemaPath:"#/properties/deleted/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mode !== undefined){
let data5 = data.mode;
const _errs14 = errors;
if(typeof data5 !== "string"){
validate_type_ArchivedBaselineFile.errors = [{instancePath:instancePath+"/mode",schemaPath:"spec://protocol/#/$defs/FileMode/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data5 === "file") || (data5 === "executable")) || (data5 === "link"))){
validate_type_ArchivedBaselineFile.errors = [{instancePath:instancePath+"/mode",schemaPath:"spec://protocol/#/$defs/FileMode/enum",keyword:"enum",params:{allowedValues: schema_2ff1e6ea3ccc.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.offset !== undefined){
let data6 = data.offset;
const _errs17 = errors;
const _errs18 = errors;
let valid5 = false;
const _errs19 = errors;
const _errs20 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
const err0 = {instancePath:instancePath+"/offset",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
if(errors === _errs20){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
const err1 = {instancePath:instancePath+"/offset",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
}
var _valid0 = _errs19 === errors;
valid5 = valid5 || _valid0;
if(!valid5){
const _errs22 = errors;
if(data6 !== null){
const err2 = {instancePath:instancePath+"/offset",schemaPath:"#/properties/offset/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var _valid0 = _errs22 === errors;
valid5 = valid5 || _valid0;
}
if(!valid5){
const err3 = {instancePath:instancePath+"/offset",schemaPath:"#/properties/offset/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
validate_type_ArchivedBaselineFile.errors = vErrors;
return false;
}
else {
errors = _errs18;
if(vErrors !== null){
if(_errs18){
vErrors.length = _errs18;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_ArchivedBaselineFile.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ArchivedBaselineFile.errors = vErrors;
return errors === 0;
}

function validate_type_ArchivedCheckpoints(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.ids === undefined) && (missing0 = "ids")){
validate_type_ArchivedCheckpoints.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.ids !== undefined){
let data0 = data.ids;
const _errs1 = errors;
if(errors === _errs1){
if(Array.isArray(data0)){
var valid1 = true;
const len0 = data0.length;
for(let i0=0; i0<len0; i0++){
let data1 = data0[i0];
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_1401a3e7c43e.test(data1)){
validate_type_ArchivedCheckpoints.errors = [{instancePath:instancePath+"/ids/" + i0,schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_type_ArchivedCheckpoints.errors = [{instancePath:instancePath+"/ids/" + i0,schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid1 = _errs3 === errors;
if(!valid1){
break;
}
}
}
else {
validate_type_ArchivedCheckpoints.errors = [{instancePath:instancePath+"/ids",schemaPath:"#/properties/ids/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.current !== undefined){
let data2 = data.current;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(!pattern_1401a3e7c43e.test(data2)){
validate_type_ArchivedCheckpoints.errors = [{instancePath:instancePath+"/current",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_type_ArchivedCheckpoints.errors = [{instancePath:instancePath+"/current",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.base !== undefined){
let data3 = data.base;
const _errs9 = errors;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data3 === "string"){
if(!pattern_1401a3e7c43e.test(data3)){
validate_type_ArchivedCheckpoints.errors = [{instancePath:instancePath+"/base",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_type_ArchivedCheckpoints.errors = [{instancePath:instancePath+"/base",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_ArchivedCheckpoints.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ArchivedCheckpoints.errors = vErrors;
return errors === 0;
}

function validate_type_ArchivedCredential(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
validate_type_ArchivedCredential.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100 && func_0044e423799d(data0) > 100){
validate_type_ArchivedCredential.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_ArchivedCredential.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f950d5ebe423.test(data0)){
validate_type_ArchivedCredential.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate_type_ArchivedCredential.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_type_ArchivedCredential.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ArchivedCredential.errors = vErrors;
return errors === 0;
}

function validate_type_ArchivedFile(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.mimeType === undefined) && (missing0 = "mimeType"))) || ((data.hash === undefined) && (missing0 = "hash"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))){
validate_type_ArchivedFile.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_ArchivedFile.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/FileId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ArchivedFile.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/FileId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 255 && func_0044e423799d(data1) > 255){
validate_type_ArchivedFile.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_ArchivedFile.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedFile.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mimeType !== undefined){
let data2 = data.mimeType;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 127 && func_0044e423799d(data2) > 127){
validate_type_ArchivedFile.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 127 characters"}];
return false;
}
}
else {
validate_type_ArchivedFile.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hash !== undefined){
let data3 = data.hash;
const _errs8 = errors;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(!pattern_c55edb89f249.test(data3)){
validate_type_ArchivedFile.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate_type_ArchivedFile.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data4 = data.createdBy;
const _errs11 = errors;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(data4.length > 255 && func_0044e423799d(data4) > 255){
validate_type_ArchivedFile.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_type_ArchivedFile.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedFile.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdAt !== undefined){
let data5 = data.createdAt;
const _errs14 = errors;
const _errs15 = errors;
if(errors === _errs15){
if(typeof data5 === "string"){
if(!pattern_f1b6aacfe57f.test(data5)){
validate_type_ArchivedFile.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate_type_ArchivedFile.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_type_ArchivedFile.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ArchivedFile.errors = vErrors;
return errors === 0;
}

function validate_type_ArchivedMember(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.userId === undefined) && (missing0 = "userId")) || ((data.role === undefined) && (missing0 = "role"))){
validate_type_ArchivedMember.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.userId !== undefined){
let data0 = data.userId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 255 && func_0044e423799d(data0) > 255){
validate_type_ArchivedMember.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_ArchivedMember.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedMember.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.email !== undefined){
let data1 = data.email;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 320 && func_0044e423799d(data1) > 320){
validate_type_ArchivedMember.errors = [{instancePath:instancePath+"/email",schemaPath:"#/properties/email/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 320 characters"}];
return false;
}
}
else {
validate_type_ArchivedMember.errors = [{instancePath:instancePath+"/email",schemaPath:"#/properties/email/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.role !== undefined){
let data2 = data.role;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 64 && func_0044e423799d(data2) > 64){
validate_type_ArchivedMember.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_type_ArchivedMember.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_c53adc2f12d8.test(data2)){
validate_type_ArchivedMember.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_type_ArchivedMember.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_ArchivedMember.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ArchivedMember.errors = vErrors;
return errors === 0;
}

function validate_type_ArchivedRepository(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.id === undefined) && (missing0 = "id")) || ((data.kind === undefined) && (missing0 = "kind"))) || ((data.location === undefined) && (missing0 = "location"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))){
validate_type_ArchivedRepository.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RepositoryId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RepositoryId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.kind !== undefined){
let data1 = data.kind;
const _errs4 = errors;
if(typeof data1 !== "string"){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((data1 === "folder") || (data1 === "git")) || (data1 === "github")) || (data1 === "gitlab")) || (data1 === "gitea"))){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/enum",keyword:"enum",params:{allowedValues: schema_3354b6ace124.properties.kind.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.location !== undefined){
let data2 = data.location;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 4096 && func_0044e423799d(data2) > 4096){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/location",schemaPath:"#/properties/location/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/location",schemaPath:"#/properties/location/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/location",schemaPath:"#/properties/location/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data3 = data.name;
const _errs8 = errors;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(data3.length > 200 && func_0044e423799d(data3) > 200){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryTitle/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryTitle/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryTitle/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.isTrusted !== undefined){
const _errs11 = errors;
if(typeof data.isTrusted !== "boolean"){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/isTrusted",schemaPath:"#/properties/isTrusted/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.setupCommand !== undefined){
let data5 = data.setupCommand;
const _errs13 = errors;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data5 === "string"){
if(data5.length > 4000 && func_0044e423799d(data5) > 4000){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/setupCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/setupCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/setupCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.copyFiles !== undefined){
const _errs16 = errors;
if(!(validate_type_CopyFiles(data.copyFiles, {instancePath:instancePath+"/copyFiles",parentData:data,parentDataProperty:"copyFiles",rootData}))){
vErrors = vErrors === null ? validate_type_CopyFiles.errors : vErrors.concat(validate_type_CopyFiles.errors);
errors = vErrors.length;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.runCommand !== undefined){
let data7 = data.runCommand;
const _errs17 = errors;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data7 === "string"){
if(data7.length > 4000 && func_0044e423799d(data7) > 4000){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/runCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"}];
return false;
}
else {
if(data7.length < 1){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/runCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/runCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.branchPattern !== undefined){
let data8 = data.branchPattern;
const _errs20 = errors;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data8 === "string"){
if(data8.length > 100 && func_0044e423799d(data8) > 100){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/branchPattern",schemaPath:"spec://protocol/#/$defs/BranchPattern/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data8.length < 1){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/branchPattern",schemaPath:"spec://protocol/#/$defs/BranchPattern/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/branchPattern",schemaPath:"spec://protocol/#/$defs/BranchPattern/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.testCommand !== undefined){
let data9 = data.testCommand;
const _errs23 = errors;
const _errs24 = errors;
if(errors === _errs24){
if(typeof data9 === "string"){
if(data9.length > 4000 && func_0044e423799d(data9) > 4000){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/testCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"}];
return false;
}
else {
if(data9.length < 1){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/testCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/testCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.testPaths !== undefined){
const _errs26 = errors;
if(!(validate_type_TestPaths(data.testPaths, {instancePath:instancePath+"/testPaths",parentData:data,parentDataProperty:"testPaths",rootData}))){
vErrors = vErrors === null ? validate_type_TestPaths.errors : vErrors.concat(validate_type_TestPaths.errors);
errors = vErrors.length;
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.testTimeLimitMs !== undefined){
let data11 = data.testTimeLimitMs;
const _errs27 = errors;
const _errs28 = errors;
if(!(((typeof data11 == "number") && (!(data11 % 1) && !isNaN(data11))) && (isFinite(data11)))){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/testTimeLimitMs",schemaPath:"spec://protocol/#/$defs/TestTimeLimit/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs28){
if((typeof data11 == "number") && (isFinite(data11))){
if(data11 > 3600000 || isNaN(data11)){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/testTimeLimitMs",schemaPath:"spec://protocol/#/$defs/TestTimeLimit/maximum",keyword:"maximum",params:{comparison: "<=", limit: 3600000},message:"must be <= 3600000"}];
return false;
}
else {
if(data11 < 1000 || isNaN(data11)){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/testTimeLimitMs",schemaPath:"spec://protocol/#/$defs/TestTimeLimit/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"}];
return false;
}
}
}
}
var valid0 = _errs27 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.workerLabels !== undefined){
const _errs30 = errors;
if(!(validate_type_WorkerLabels(data.workerLabels, {instancePath:instancePath+"/workerLabels",parentData:data,parentDataProperty:"workerLabels",rootData}))){
vErrors = vErrors === null ? validate_type_WorkerLabels.errors : vErrors.concat(validate_type_WorkerLabels.errors);
errors = vErrors.length;
}
var valid0 = _errs30 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.autoReview !== undefined){
const _errs31 = errors;
if(!(validate_type_AutoReview(data.autoReview, {instancePath:instancePath+"/autoReview",parentData:data,parentDataProperty:"autoReview",rootData}))){
vErrors = vErrors === null ? validate_type_AutoReview.errors : vErrors.concat(validate_type_AutoReview.errors);
errors = vErrors.length;
}
var valid0 = _errs31 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data14 = data.createdBy;
const _errs32 = errors;
const _errs33 = errors;
if(errors === _errs33){
if(typeof data14 === "string"){
if(data14.length > 255 && func_0044e423799d(data14) > 255){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data14.length < 1){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs32 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdAt !== undefined){
let data15 = data.createdAt;
const _errs35 = errors;
const _errs36 = errors;
if(errors === _errs36){
if(typeof data15 === "string"){
if(!pattern_f1b6aacfe57f.test(data15)){
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate_type_ArchivedRepository.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs35 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_ArchivedRepository.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ArchivedRepository.errors = vErrors;
return errors === 0;
}

function validate_type_ArchivedRole(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.description === undefined){
data.description = "";
}
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.permissions === undefined) && (missing0 = "permissions"))){
validate_type_ArchivedRole.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_type_ArchivedRole.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoleName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_ArchivedRole.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoleName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_c53adc2f12d8.test(data0)){
validate_type_ArchivedRole.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoleName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_type_ArchivedRole.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoleName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.description;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 2000 && func_0044e423799d(data1) > 2000){
validate_type_ArchivedRole.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_type_ArchivedRole.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.permissions !== undefined){
let data2 = data.permissions;
const _errs6 = errors;
if(errors === _errs6){
if(Array.isArray(data2)){
if(data2.length > 100){
validate_type_ArchivedRole.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
const _errs8 = errors;
if(typeof data3 !== "string"){
validate_type_ArchivedRole.errors = [{instancePath:instancePath+"/permissions/" + i0,schemaPath:"spec://protocol/#/$defs/Permission/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((((((((((((((((((((((((((((((((((data3 === "session:create") || (data3 === "session:read")) || (data3 === "session:write")) || (data3 === "session:delete")) || (data3 === "session:delete_own")) || (data3 === "session:archive")) || (data3 === "session:steer")) || (data3 === "session:manage")) || (data3 === "host:grant")) || (data3 === "member:read")) || (data3 === "member:write")) || (data3 === "member:delete")) || (data3 === "billing:read")) || (data3 === "billing:read_own")) || (data3 === "billing:write")) || (data3 === "tenant:admin")) || (data3 === "project:read")) || (data3 === "project:write")) || (data3 === "project:manage")) || (data3 === "automation:read")) || (data3 === "automation:write")) || (data3 === "automation:manage")) || (data3 === "skill:read")) || (data3 === "skill:write")) || (data3 === "skill:manage")) || (data3 === "file:read")) || (data3 === "file:write")) || (data3 === "file:manage")) || (data3 === "room:read")) || (data3 === "room:write")) || (data3 === "room:create")) || (data3 === "room:manage")) || (data3 === "credential:read")) || (data3 === "credential:manage")) || (data3 === "integration:manage")) || (data3 === "config:read")) || (data3 === "config:write")) || (data3 === "config:manage")) || (data3 === "audit:read"))){
validate_type_ArchivedRole.errors = [{instancePath:instancePath+"/permissions/" + i0,schemaPath:"spec://protocol/#/$defs/Permission/enum",keyword:"enum",params:{allowedValues: schema_07c92cbaafdd.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid2 = _errs8 === errors;
if(!valid2){
break;
}
}
}
}
else {
validate_type_ArchivedRole.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_ArchivedRole.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ArchivedRole.errors = vErrors;
return errors === 0;
}

function validate_type_ArchivedRoom(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))){
validate_type_ArchivedRoom.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_d718591ce245.test(data0)){
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.description !== undefined){
let data2 = data.description;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 2000 && func_0044e423799d(data2) > 2000){
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxSize !== undefined){
let data3 = data.maxSize;
const _errs10 = errors;
const _errs11 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs11){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 1000000 || isNaN(data3)){
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000000},message:"must be <= 1000000"}];
return false;
}
else {
if(data3 < 1 || isNaN(data3)){
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.visibility !== undefined){
let data4 = data.visibility;
const _errs13 = errors;
if(typeof data4 !== "string"){
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/RoomVisibility/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data4 === "public") || (data4 === "private"))){
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/RoomVisibility/enum",keyword:"enum",params:{allowedValues: schema_336ec9814ac7.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.members !== undefined){
const _errs16 = errors;
if(!(validate_type_RoomMembers(data.members, {instancePath:instancePath+"/members",parentData:data,parentDataProperty:"members",rootData}))){
vErrors = vErrors === null ? validate_type_RoomMembers.errors : vErrors.concat(validate_type_RoomMembers.errors);
errors = vErrors.length;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.defaultSubscriptions !== undefined){
const _errs17 = errors;
if(!(validate_type_RoomSubscriptions(data.defaultSubscriptions, {instancePath:instancePath+"/defaultSubscriptions",parentData:data,parentDataProperty:"defaultSubscriptions",rootData}))){
vErrors = vErrors === null ? validate_type_RoomSubscriptions.errors : vErrors.concat(validate_type_RoomSubscriptions.errors);
errors = vErrors.length;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.syncHistoryOnJoin !== undefined){
let data7 = data.syncHistoryOnJoin;
const _errs18 = errors;
const _errs19 = errors;
if(!(((typeof data7 == "number") && (!(data7 % 1) && !isNaN(data7))) && (isFinite(data7)))){
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 > 1000 || isNaN(data7)){
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"}];
return false;
}
else {
if(data7 < 0 || isNaN(data7)){
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.events !== undefined){
const _errs21 = errors;
if(!(validate_type_RoomEventDefinitions(data.events, {instancePath:instancePath+"/events",parentData:data,parentDataProperty:"events",rootData}))){
vErrors = vErrors === null ? validate_type_RoomEventDefinitions.errors : vErrors.concat(validate_type_RoomEventDefinitions.errors);
errors = vErrors.length;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agents !== undefined){
const _errs22 = errors;
if(!(validate_type_RoomAgents(data.agents, {instancePath:instancePath+"/agents",parentData:data,parentDataProperty:"agents",rootData}))){
vErrors = vErrors === null ? validate_type_RoomAgents.errors : vErrors.concat(validate_type_RoomAgents.errors);
errors = vErrors.length;
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data10 = data.createdBy;
const _errs23 = errors;
const _errs24 = errors;
if(errors === _errs24){
if(typeof data10 === "string"){
if(data10.length > 255 && func_0044e423799d(data10) > 255){
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data10.length < 1){
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedRoom.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_ArchivedRoom.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ArchivedRoom.errors = vErrors;
return errors === 0;
}

function validate_type_ArchivedSession(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.agentType === undefined) && (missing0 = "agentType"))) || ((data.metadata === undefined) && (missing0 = "metadata"))) || ((data.archived === undefined) && (missing0 = "archived"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))) || ((data.updatedAt === undefined) && (missing0 = "updatedAt"))) || ((data.emptyFolders === undefined) && (missing0 = "emptyFolders"))) || ((data.baseline === undefined) && (missing0 = "baseline"))){
validate_type_ArchivedSession.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agentType !== undefined){
let data2 = data.agentType;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 64 && func_0044e423799d(data2) > 64){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data2)){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.projectId !== undefined){
let data3 = data.projectId;
const _errs10 = errors;
const _errs11 = errors;
if(typeof data3 === "string"){
func_223810ecdb56(data3, data, "projectId");
}
if(errors === _errs11){
if(typeof data3 === "string"){
if(!pattern_7048d6116204.test(data3)){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.metadata !== undefined){
let data4 = data.metadata;
const _errs13 = errors;
if((typeof data4 !== "string" || data4.length > 2730) && func_d00d3541ce50(data4) > 16384){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 16384 bytes as JSON"}];
return false;
}
if(errors === _errs13){
if(data4 && typeof data4 == "object" && !Array.isArray(data4)){
}
else {
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.instructions !== undefined){
let data5 = data.instructions;
const _errs16 = errors;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data5 === "string"){
if(data5.length > 20000 && func_0044e423799d(data5) > 20000){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/instructions",schemaPath:"spec://protocol/#/$defs/SessionInstructions/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 20000 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/instructions",schemaPath:"spec://protocol/#/$defs/SessionInstructions/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/instructions",schemaPath:"spec://protocol/#/$defs/SessionInstructions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.restrictions !== undefined){
const _errs19 = errors;
if(!(validate_type_SessionRestrictions(data.restrictions, {instancePath:instancePath+"/restrictions",parentData:data,parentDataProperty:"restrictions",rootData}))){
vErrors = vErrors === null ? validate_type_SessionRestrictions.errors : vErrors.concat(validate_type_SessionRestrictions.errors);
errors = vErrors.length;
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.visibility !== undefined){
let data7 = data.visibility;
const _errs20 = errors;
if(typeof data7 !== "string"){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/SessionVisibility/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data7 === "tenant") || (data7 === "private"))){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/SessionVisibility/enum",keyword:"enum",params:{allowedValues: schema_fe340a616086.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.members !== undefined){
const _errs23 = errors;
if(!(validate_type_SessionMembers(data.members, {instancePath:instancePath+"/members",parentData:data,parentDataProperty:"members",rootData}))){
vErrors = vErrors === null ? validate_type_SessionMembers.errors : vErrors.concat(validate_type_SessionMembers.errors);
errors = vErrors.length;
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.excludesCreator !== undefined){
const _errs24 = errors;
if(typeof data.excludesCreator !== "boolean"){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/excludesCreator",schemaPath:"#/properties/excludesCreator/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.archived !== undefined){
const _errs26 = errors;
if(typeof data.archived !== "boolean"){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/archived",schemaPath:"#/properties/archived/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cwd !== undefined){
let data11 = data.cwd;
const _errs28 = errors;
if(errors === _errs28){
if(typeof data11 === "string"){
if(data11.length > 4096 && func_0044e423799d(data11) > 4096){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/cwd",schemaPath:"#/properties/cwd/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/cwd",schemaPath:"#/properties/cwd/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs28 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.repository !== undefined){
const _errs30 = errors;
if(!(validate_type_SessionRepository(data.repository, {instancePath:instancePath+"/repository",parentData:data,parentDataProperty:"repository",rootData}))){
vErrors = vErrors === null ? validate_type_SessionRepository.errors : vErrors.concat(validate_type_SessionRepository.errors);
errors = vErrors.length;
}
var valid0 = _errs30 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.source !== undefined){
const _errs31 = errors;
if(!(validate_type_SessionSource(data.source, {instancePath:instancePath+"/source",parentData:data,parentDataProperty:"source",rootData}))){
vErrors = vErrors === null ? validate_type_SessionSource.errors : vErrors.concat(validate_type_SessionSource.errors);
errors = vErrors.length;
}
var valid0 = _errs31 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.checkpoints !== undefined){
const _errs32 = errors;
if(!(validate_type_ArchivedCheckpoints(data.checkpoints, {instancePath:instancePath+"/checkpoints",parentData:data,parentDataProperty:"checkpoints",rootData}))){
vErrors = vErrors === null ? validate_type_ArchivedCheckpoints.errors : vErrors.concat(validate_type_ArchivedCheckpoints.errors);
errors = vErrors.length;
}
var valid0 = _errs32 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.links !== undefined){
let data15 = data.links;
const _errs33 = errors;
if(errors === _errs33){
if(Array.isArray(data15)){
var valid7 = true;
const len0 = data15.length;
for(let i0=0; i0<len0; i0++){
let data16 = data15[i0];
const _errs35 = errors;
const _errs36 = errors;
if(errors === _errs36){
if(data16 && typeof data16 == "object" && !Array.isArray(data16)){
let missing1;
if(((data16.path === undefined) && (missing1 = "path")) || ((data16.target === undefined) && (missing1 = "target"))){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/links/" + i0,schemaPath:"spec://protocol/#/$defs/ArchivedLink/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data16.path !== undefined){
const _errs38 = errors;
if(typeof data16.path !== "string"){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/links/" + i0+"/path",schemaPath:"spec://protocol/#/$defs/ArchivedLink/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid9 = _errs38 === errors;
}
else {
var valid9 = true;
}
if(valid9){
if(data16.target !== undefined){
let data18 = data16.target;
const _errs40 = errors;
if(errors === _errs40){
if(typeof data18 === "string"){
if(data18.length > 4095 && func_0044e423799d(data18) > 4095){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/links/" + i0+"/target",schemaPath:"spec://protocol/#/$defs/ArchivedLink/properties/target/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4095 characters"}];
return false;
}
else {
if(data18.length < 1){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/links/" + i0+"/target",schemaPath:"spec://protocol/#/$defs/ArchivedLink/properties/target/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/links/" + i0+"/target",schemaPath:"spec://protocol/#/$defs/ArchivedLink/properties/target/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid9 = _errs40 === errors;
}
else {
var valid9 = true;
}
}
}
}
else {
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/links/" + i0,schemaPath:"spec://protocol/#/$defs/ArchivedLink/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid7 = _errs35 === errors;
if(!valid7){
break;
}
}
}
else {
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/links",schemaPath:"#/properties/links/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs33 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data19 = data.createdBy;
const _errs42 = errors;
const _errs43 = errors;
if(errors === _errs43){
if(typeof data19 === "string"){
if(data19.length > 255 && func_0044e423799d(data19) > 255){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data19.length < 1){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs42 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdAt !== undefined){
let data20 = data.createdAt;
const _errs45 = errors;
const _errs46 = errors;
if(errors === _errs46){
if(typeof data20 === "string"){
if(!pattern_f1b6aacfe57f.test(data20)){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs45 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.updatedAt !== undefined){
let data21 = data.updatedAt;
const _errs48 = errors;
const _errs49 = errors;
if(errors === _errs49){
if(typeof data21 === "string"){
if(!pattern_f1b6aacfe57f.test(data21)){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/updatedAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/updatedAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs48 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.emptyFolders !== undefined){
let data22 = data.emptyFolders;
const _errs51 = errors;
if(errors === _errs51){
if(Array.isArray(data22)){
var valid13 = true;
const len1 = data22.length;
for(let i1=0; i1<len1; i1++){
const _errs53 = errors;
if(typeof data22[i1] !== "string"){
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/emptyFolders/" + i1,schemaPath:"#/properties/emptyFolders/items/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid13 = _errs53 === errors;
if(!valid13){
break;
}
}
}
else {
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/emptyFolders",schemaPath:"#/properties/emptyFolders/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs51 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.baseline !== undefined){
let data24 = data.baseline;
const _errs55 = errors;
if(errors === _errs55){
if(Array.isArray(data24)){
var valid14 = true;
const len2 = data24.length;
for(let i2=0; i2<len2; i2++){
const _errs57 = errors;
if(!(validate_type_ArchivedBaselineFile(data24[i2], {instancePath:instancePath+"/baseline/" + i2,parentData:data24,parentDataProperty:i2,rootData}))){
vErrors = vErrors === null ? validate_type_ArchivedBaselineFile.errors : vErrors.concat(validate_type_ArchivedBaselineFile.errors);
errors = vErrors.length;
}
var valid14 = _errs57 === errors;
if(!valid14){
break;
}
}
}
else {
validate_type_ArchivedSession.errors = [{instancePath:instancePath+"/baseline",schemaPath:"#/properties/baseline/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs55 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_ArchivedSession.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ArchivedSession.errors = vErrors;
return errors === 0;
}

function validate_type_ArchivedSetting(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.scope === undefined) && (missing0 = "scope")) || ((data.key === undefined) && (missing0 = "key"))) || ((data.value === undefined) && (missing0 = "value"))){
validate_type_ArchivedSetting.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.scope !== undefined){
let data0 = data.scope;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ArchivedSetting.errors = [{instancePath:instancePath+"/scope",schemaPath:"#/properties/scope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data0 === "tenant") || (data0 === "project")) || (data0 === "session"))){
validate_type_ArchivedSetting.errors = [{instancePath:instancePath+"/scope",schemaPath:"#/properties/scope/enum",keyword:"enum",params:{allowedValues: schema_f02372c4e6f0.properties.scope.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.id !== undefined){
let data1 = data.id;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "id");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ArchivedSetting.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/Uuid/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ArchivedSetting.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/Uuid/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.key !== undefined){
let data2 = data.key;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 512 && func_0044e423799d(data2) > 512){
validate_type_ArchivedSetting.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_type_ArchivedSetting.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data2.length > 170 && func_af38e15c7e24(data2) > 512){
validate_type_ArchivedSetting.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_ed0a923071ed.test(data2)){
validate_type_ArchivedSetting.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_type_ArchivedSetting.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.expiresAt !== undefined){
let data3 = data.expiresAt;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ArchivedSetting.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ArchivedSetting.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_type_ArchivedSetting.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ArchivedSetting.errors = vErrors;
return errors === 0;
}

function validate_type_ArchivedSkill(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.enabled === undefined) && (missing0 = "enabled"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))){
validate_type_ArchivedSkill.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_ArchivedSkill.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/SkillId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ArchivedSkill.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/SkillId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
const _errs4 = errors;
if(typeof data.name !== "string"){
validate_type_ArchivedSkill.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.enabled !== undefined){
const _errs6 = errors;
if(typeof data.enabled !== "boolean"){
validate_type_ArchivedSkill.errors = [{instancePath:instancePath+"/enabled",schemaPath:"#/properties/enabled/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data3 = data.createdBy;
const _errs8 = errors;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(data3.length > 255 && func_0044e423799d(data3) > 255){
validate_type_ArchivedSkill.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_type_ArchivedSkill.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedSkill.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.warnings !== undefined){
let data4 = data.warnings;
const _errs11 = errors;
if(errors === _errs11){
if(Array.isArray(data4)){
if(data4.length > 10){
validate_type_ArchivedSkill.errors = [{instancePath:instancePath+"/warnings",schemaPath:"#/properties/warnings/maxItems",keyword:"maxItems",params:{limit: 10},message:"must NOT have more than 10 items"}];
return false;
}
else {
var valid3 = true;
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
let data5 = data4[i0];
const _errs13 = errors;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data5 === "string"){
if(data5.length > 500 && func_0044e423799d(data5) > 500){
validate_type_ArchivedSkill.errors = [{instancePath:instancePath+"/warnings/" + i0,schemaPath:"spec://protocol/#/$defs/SkillWarning/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_ArchivedSkill.errors = [{instancePath:instancePath+"/warnings/" + i0,schemaPath:"spec://protocol/#/$defs/SkillWarning/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ArchivedSkill.errors = [{instancePath:instancePath+"/warnings/" + i0,schemaPath:"spec://protocol/#/$defs/SkillWarning/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid3 = _errs13 === errors;
if(!valid3){
break;
}
}
}
}
else {
validate_type_ArchivedSkill.errors = [{instancePath:instancePath+"/warnings",schemaPath:"#/properties/warnings/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
validate_type_ArchivedSkill.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ArchivedSkill.errors = vErrors;
return errors === 0;
}

function validate_type_AutoReview(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.agentType === undefined) && (missing0 = "agentType")) || ((data.maxRounds === undefined) && (missing0 = "maxRounds"))){
validate_type_AutoReview.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.agentType !== undefined){
let data0 = data.agentType;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_type_AutoReview.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_AutoReview.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data0)){
validate_type_AutoReview.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_type_AutoReview.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxRounds !== undefined){
let data1 = data.maxRounds;
const _errs4 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_AutoReview.errors = [{instancePath:instancePath+"/maxRounds",schemaPath:"#/properties/maxRounds/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 5 || isNaN(data1)){
validate_type_AutoReview.errors = [{instancePath:instancePath+"/maxRounds",schemaPath:"#/properties/maxRounds/maximum",keyword:"maximum",params:{comparison: "<=", limit: 5},message:"must be <= 5"}];
return false;
}
else {
if(data1 < 0 || isNaN(data1)){
validate_type_AutoReview.errors = [{instancePath:instancePath+"/maxRounds",schemaPath:"#/properties/maxRounds/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxCost !== undefined){
let data2 = data.maxCost;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(!pattern_ff2eb8677a2e.test(data2)){
validate_type_AutoReview.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""}];
return false;
}
}
else {
validate_type_AutoReview.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_AutoReview.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AutoReview.errors = vErrors;
return errors === 0;
}

function validate_type_AutomationPolicy(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.permissions !== undefined){
let data0 = data.permissions;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_AutomationPolicy.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data0 === "reject") || (data0 === "allow")) || (data0 === "ask"))){
validate_type_AutomationPolicy.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/enum",keyword:"enum",params:{allowedValues: schema_2f1852c2d20f.properties.permissions.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.questions !== undefined){
let data1 = data.questions;
const _errs3 = errors;
if(typeof data1 !== "string"){
validate_type_AutomationPolicy.errors = [{instancePath:instancePath+"/questions",schemaPath:"#/properties/questions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data1 === "dismiss") || (data1 === "ask"))){
validate_type_AutomationPolicy.errors = [{instancePath:instancePath+"/questions",schemaPath:"#/properties/questions/enum",keyword:"enum",params:{allowedValues: schema_2f1852c2d20f.properties.questions.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.git !== undefined){
let data2 = data.git;
const _errs5 = errors;
if(typeof data2 !== "string"){
validate_type_AutomationPolicy.errors = [{instancePath:instancePath+"/git",schemaPath:"#/properties/git/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data2 === "read") || (data2 === "write"))){
validate_type_AutomationPolicy.errors = [{instancePath:instancePath+"/git",schemaPath:"#/properties/git/enum",keyword:"enum",params:{allowedValues: schema_2f1852c2d20f.properties.git.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hosts !== undefined){
const _errs7 = errors;
if(!(validate_type_PermittedHosts(data.hosts, {instancePath:instancePath+"/hosts",parentData:data,parentDataProperty:"hosts",rootData}))){
vErrors = vErrors === null ? validate_type_PermittedHosts.errors : vErrors.concat(validate_type_PermittedHosts.errors);
errors = vErrors.length;
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_AutomationPolicy.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AutomationPolicy.errors = vErrors;
return errors === 0;
}

function validate_type_AutomationReview(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.repositoryId === undefined) && (missing0 = "repositoryId")){
validate_type_AutomationReview.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.repositoryId !== undefined){
let data0 = data.repositoryId;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "repositoryId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_AutomationReview.errors = [{instancePath:instancePath+"/repositoryId",schemaPath:"spec://protocol/#/$defs/RepositoryId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_AutomationReview.errors = [{instancePath:instancePath+"/repositoryId",schemaPath:"spec://protocol/#/$defs/RepositoryId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_type_AutomationReview.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AutomationReview.errors = vErrors;
return errors === 0;
}

function validate_type_AutomationStep(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.type === undefined) && (missing0 = "type")){
validate_type_AutomationStep.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs2 = errors;
if(!((data0 === "agent") || (data0 === "approval"))){
validate_type_AutomationStep.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/enum",keyword:"enum",params:{allowedValues: schema_3b104feb6af1.properties.type.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const tag0 = data.type;
if(typeof tag0 == "string"){
if(tag0 === "agent"){
if(!(validate_type_AgentStep(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_AgentStep.errors : vErrors.concat(validate_type_AgentStep.errors);
errors = vErrors.length;
}
}
else if(tag0 === "approval"){
if(!(validate_type_ApprovalStep(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ApprovalStep.errors : vErrors.concat(validate_type_ApprovalStep.errors);
errors = vErrors.length;
}
}
else {
validate_type_AutomationStep.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "type", tagValue: tag0},message:"value of tag \"type\" must be in oneOf"}];
return false;
}
}
else {
validate_type_AutomationStep.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "type", tagValue: tag0},message:"tag \"type\" must be string"}];
return false;
}
}
}
}
else {
validate_type_AutomationStep.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AutomationStep.errors = vErrors;
return errors === 0;
}

function validate_type_AutomationSteps(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 20){
validate_type_AutomationSteps.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
if(data.length < 1){
validate_type_AutomationSteps.errors = [{instancePath,schemaPath:"#/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
const _errs1 = errors;
if(!(validate_type_AutomationStep(data[i0], {instancePath:instancePath+"/" + i0,parentData:data,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_AutomationStep.errors : vErrors.concat(validate_type_AutomationStep.errors);
errors = vErrors.length;
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
}
else {
validate_type_AutomationSteps.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_AutomationSteps.errors = vErrors;
return errors === 0;
}

function validate_type_AutomationTrigger(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.type === undefined) && (missing0 = "type")){
validate_type_AutomationTrigger.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs2 = errors;
if(!((((data0 === "schedule") || (data0 === "interval")) || (data0 === "event")) || (data0 === "webhook"))){
validate_type_AutomationTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/enum",keyword:"enum",params:{allowedValues: schema_374a78063643.properties.type.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const tag0 = data.type;
if(typeof tag0 == "string"){
if(tag0 === "schedule"){
if(!(validate_type_ScheduleTrigger(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ScheduleTrigger.errors : vErrors.concat(validate_type_ScheduleTrigger.errors);
errors = vErrors.length;
}
}
else if(tag0 === "interval"){
if(!(validate_type_IntervalTrigger(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_IntervalTrigger.errors : vErrors.concat(validate_type_IntervalTrigger.errors);
errors = vErrors.length;
}
}
else if(tag0 === "event"){
if(!(validate_type_EventTrigger(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_EventTrigger.errors : vErrors.concat(validate_type_EventTrigger.errors);
errors = vErrors.length;
}
}
else if(tag0 === "webhook"){
if(!(validate_type_WebhookTrigger(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_WebhookTrigger.errors : vErrors.concat(validate_type_WebhookTrigger.errors);
errors = vErrors.length;
}
}
else {
validate_type_AutomationTrigger.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "type", tagValue: tag0},message:"value of tag \"type\" must be in oneOf"}];
return false;
}
}
else {
validate_type_AutomationTrigger.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "type", tagValue: tag0},message:"tag \"type\" must be string"}];
return false;
}
}
}
}
else {
validate_type_AutomationTrigger.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_AutomationTrigger.errors = vErrors;
return errors === 0;
}

function validate_type_AutomationTriggers(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 10){
validate_type_AutomationTriggers.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 10},message:"must NOT have more than 10 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
const _errs1 = errors;
if(!(validate_type_AutomationTrigger(data[i0], {instancePath:instancePath+"/" + i0,parentData:data,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_AutomationTrigger.errors : vErrors.concat(validate_type_AutomationTrigger.errors);
errors = vErrors.length;
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_AutomationTriggers.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_AutomationTriggers.errors = vErrors;
return errors === 0;
}

function validate_type_BackgroundWork(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.kind === undefined) && (missing0 = "kind")) || ((data.title === undefined) && (missing0 = "title"))) || ((data.startedAt === undefined) && (missing0 = "startedAt"))){
validate_type_BackgroundWork.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.kind !== undefined){
let data0 = data.kind;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_BackgroundWork.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data0 === "command") || (data0 === "subagent"))){
validate_type_BackgroundWork.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/enum",keyword:"enum",params:{allowedValues: schema_25de0dae9b66.properties.kind.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.title !== undefined){
const _errs3 = errors;
if(typeof data.title !== "string"){
validate_type_BackgroundWork.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.startedAt !== undefined){
let data2 = data.startedAt;
const _errs5 = errors;
const _errs6 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_BackgroundWork.errors = [{instancePath:instancePath+"/startedAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs6){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 0 || isNaN(data2)){
validate_type_BackgroundWork.errors = [{instancePath:instancePath+"/startedAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_BackgroundWork.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_BackgroundWork.errors = vErrors;
return errors === 0;
}

function validate_type_BranchUpdated(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.commit === undefined) && (missing0 = "commit"))) || ((data.how === undefined) && (missing0 = "how"))) || ((data.hasConflicts === undefined) && (missing0 = "hasConflicts"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate_type_BranchUpdated.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("branch.updated" !== data0){
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "branch.updated"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.commit !== undefined){
let data4 = data.commit;
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_1401a3e7c43e.test(data4)){
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.how !== undefined){
let data5 = data.how;
const _errs15 = errors;
if(typeof data5 !== "string"){
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/how",schemaPath:"#/properties/how/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data5 === "merge") || (data5 === "rebase")) || (data5 === "continue")) || (data5 === "abort"))){
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/how",schemaPath:"#/properties/how/enum",keyword:"enum",params:{allowedValues: schema_c2780b0cd047.properties.how.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.branch !== undefined){
const _errs17 = errors;
if(typeof data.branch !== "string"){
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/branch",schemaPath:"#/properties/branch/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hasConflicts !== undefined){
const _errs19 = errors;
if(typeof data.hasConflicts !== "boolean"){
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/hasConflicts",schemaPath:"#/properties/hasConflicts/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data8 = data.userId;
const _errs21 = errors;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data8 === "string"){
if(data8.length > 255 && func_0044e423799d(data8) > 255){
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data8.length < 1){
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_BranchUpdated.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_BranchUpdated.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_BranchUpdated.errors = vErrors;
return errors === 0;
}

function validate_type_ChangedTurn(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.turnId === undefined) && (missing0 = "turnId")) || ((data.text === undefined) && (missing0 = "text"))){
validate_type_ChangedTurn.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.turnId !== undefined){
let data0 = data.turnId;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "turnId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_ChangedTurn.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ChangedTurn.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.text !== undefined){
let data1 = data.text;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 100000 && func_0044e423799d(data1) > 100000){
validate_type_ChangedTurn.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_ChangedTurn.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ChangedTurn.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_type_ChangedTurn.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ChangedTurn.errors = vErrors;
return errors === 0;
}

function validate_type_ChangesDiscarded(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.discardId === undefined) && (missing0 = "discardId"))) || ((data.path === undefined) && (missing0 = "path"))) || ((data.before === undefined) && (missing0 = "before"))) || ((data.after === undefined) && (missing0 = "after"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate_type_ChangesDiscarded.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("changes.discarded" !== data0){
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "changes.discarded"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.discardId !== undefined){
let data4 = data.discardId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "discardId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/discardId",schemaPath:"spec://protocol/#/$defs/DiscardId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/discardId",schemaPath:"spec://protocol/#/$defs/DiscardId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.path !== undefined){
let data5 = data.path;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 4096 && func_0044e423799d(data5) > 4096){
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.oldPath !== undefined){
let data6 = data.oldPath;
const _errs18 = errors;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data6 === "string"){
if(data6.length > 4096 && func_0044e423799d(data6) > 4096){
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/oldPath",schemaPath:"spec://protocol/#/$defs/WorkspacePath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/oldPath",schemaPath:"spec://protocol/#/$defs/WorkspacePath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hunk !== undefined){
const _errs21 = errors;
if(!(validate_type_HunkRange(data.hunk, {instancePath:instancePath+"/hunk",parentData:data,parentDataProperty:"hunk",rootData}))){
vErrors = vErrors === null ? validate_type_HunkRange.errors : vErrors.concat(validate_type_HunkRange.errors);
errors = vErrors.length;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.before !== undefined){
let data8 = data.before;
const _errs22 = errors;
const _errs23 = errors;
if(errors === _errs23){
if(typeof data8 === "string"){
if(!pattern_1401a3e7c43e.test(data8)){
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/before",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/before",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.after !== undefined){
let data9 = data.after;
const _errs25 = errors;
const _errs26 = errors;
if(errors === _errs26){
if(typeof data9 === "string"){
if(!pattern_1401a3e7c43e.test(data9)){
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/after",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/after",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs25 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data10 = data.userId;
const _errs28 = errors;
const _errs29 = errors;
if(errors === _errs29){
if(typeof data10 === "string"){
if(data10.length > 255 && func_0044e423799d(data10) > 255){
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data10.length < 1){
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ChangesDiscarded.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs28 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_ChangesDiscarded.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ChangesDiscarded.errors = vErrors;
return errors === 0;
}

function validate_type_ChangesRestored(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.discardId === undefined) && (missing0 = "discardId"))) || ((data.path === undefined) && (missing0 = "path"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate_type_ChangesRestored.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ChangesRestored.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("changes.restored" !== data0){
validate_type_ChangesRestored.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "changes.restored"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ChangesRestored.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ChangesRestored.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ChangesRestored.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ChangesRestored.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ChangesRestored.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ChangesRestored.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.discardId !== undefined){
let data4 = data.discardId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "discardId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ChangesRestored.errors = [{instancePath:instancePath+"/discardId",schemaPath:"spec://protocol/#/$defs/DiscardId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ChangesRestored.errors = [{instancePath:instancePath+"/discardId",schemaPath:"spec://protocol/#/$defs/DiscardId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.path !== undefined){
let data5 = data.path;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 4096 && func_0044e423799d(data5) > 4096){
validate_type_ChangesRestored.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate_type_ChangesRestored.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data6 = data.userId;
const _errs18 = errors;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data6 === "string"){
if(data6.length > 255 && func_0044e423799d(data6) > 255){
validate_type_ChangesRestored.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_type_ChangesRestored.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ChangesRestored.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_ChangesRestored.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ChangesRestored.errors = vErrors;
return errors === 0;
}

function validate_type_CheckpointCreated(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.moment === undefined) && (missing0 = "moment"))) || ((data.checkpoint === undefined) && (missing0 = "checkpoint"))) || ((data.tree === undefined) && (missing0 = "tree"))) || ((data.head === undefined) && (missing0 = "head"))){
validate_type_CheckpointCreated.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("checkpoint.created" !== data0){
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "checkpoint.created"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.moment !== undefined){
let data5 = data.moment;
const _errs15 = errors;
if(typeof data5 !== "string"){
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/moment",schemaPath:"#/properties/moment/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data5 === "before_turn") || (data5 === "after_turn")) || (data5 === "other"))){
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/moment",schemaPath:"#/properties/moment/enum",keyword:"enum",params:{allowedValues: schema_187f84f70265.properties.moment.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.checkpoint !== undefined){
let data6 = data.checkpoint;
const _errs17 = errors;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data6 === "string"){
if(!pattern_1401a3e7c43e.test(data6)){
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/checkpoint",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/checkpoint",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.tree !== undefined){
let data7 = data.tree;
const _errs20 = errors;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data7 === "string"){
if(!pattern_1401a3e7c43e.test(data7)){
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/tree",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/tree",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.head !== undefined){
let data8 = data.head;
const _errs23 = errors;
const _errs24 = errors;
let valid7 = false;
const _errs25 = errors;
const _errs26 = errors;
if(errors === _errs26){
if(typeof data8 === "string"){
if(!pattern_1401a3e7c43e.test(data8)){
const err0 = {instancePath:instancePath+"/head",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
else {
const err1 = {instancePath:instancePath+"/head",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
var _valid0 = _errs25 === errors;
valid7 = valid7 || _valid0;
if(!valid7){
const _errs28 = errors;
if(data8 !== null){
const err2 = {instancePath:instancePath+"/head",schemaPath:"#/properties/head/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var _valid0 = _errs28 === errors;
valid7 = valid7 || _valid0;
}
if(!valid7){
const err3 = {instancePath:instancePath+"/head",schemaPath:"#/properties/head/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
validate_type_CheckpointCreated.errors = vErrors;
return false;
}
else {
errors = _errs24;
if(vErrors !== null){
if(_errs24){
vErrors.length = _errs24;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.branch !== undefined){
const _errs30 = errors;
if(typeof data.branch !== "string"){
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/branch",schemaPath:"#/properties/branch/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs30 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skipped !== undefined){
let data10 = data.skipped;
const _errs32 = errors;
if(errors === _errs32){
if(Array.isArray(data10)){
var valid9 = true;
const len0 = data10.length;
for(let i0=0; i0<len0; i0++){
const _errs34 = errors;
if(!(validate_type_SkippedPath(data10[i0], {instancePath:instancePath+"/skipped/" + i0,parentData:data10,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_SkippedPath.errors : vErrors.concat(validate_type_SkippedPath.errors);
errors = vErrors.length;
}
var valid9 = _errs34 === errors;
if(!valid9){
break;
}
}
}
else {
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/skipped",schemaPath:"#/properties/skipped/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs32 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.changedPaths !== undefined){
let data12 = data.changedPaths;
const _errs35 = errors;
if(errors === _errs35){
if(Array.isArray(data12)){
var valid10 = true;
const len1 = data12.length;
for(let i1=0; i1<len1; i1++){
const _errs37 = errors;
if(typeof data12[i1] !== "string"){
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/changedPaths/" + i1,schemaPath:"#/properties/changedPaths/items/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid10 = _errs37 === errors;
if(!valid10){
break;
}
}
}
else {
validate_type_CheckpointCreated.errors = [{instancePath:instancePath+"/changedPaths",schemaPath:"#/properties/changedPaths/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs35 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_CheckpointCreated.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_CheckpointCreated.errors = vErrors;
return errors === 0;
}

function validate_type_CheckpointFailed(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.message === undefined) && (missing0 = "message"))){
validate_type_CheckpointFailed.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_CheckpointFailed.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("checkpoint.failed" !== data0){
validate_type_CheckpointFailed.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "checkpoint.failed"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_CheckpointFailed.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_CheckpointFailed.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_CheckpointFailed.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_CheckpointFailed.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_CheckpointFailed.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_CheckpointFailed.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_CheckpointFailed.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_CheckpointFailed.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.message !== undefined){
let data5 = data.message;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 500 && func_0044e423799d(data5) > 500){
validate_type_CheckpointFailed.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate_type_CheckpointFailed.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_type_CheckpointFailed.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_CheckpointFailed.errors = vErrors;
return errors === 0;
}

function validate_type_CommandsUpdated(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.commands === undefined) && (missing0 = "commands"))){
validate_type_CommandsUpdated.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_CommandsUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("commands.updated" !== data0){
validate_type_CommandsUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "commands.updated"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_CommandsUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_CommandsUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_CommandsUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_CommandsUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_CommandsUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_CommandsUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.commands !== undefined){
let data4 = data.commands;
const _errs12 = errors;
if(errors === _errs12){
if(Array.isArray(data4)){
var valid4 = true;
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
let data5 = data4[i0];
const _errs14 = errors;
const _errs15 = errors;
if(errors === _errs15){
if(data5 && typeof data5 == "object" && !Array.isArray(data5)){
let missing1;
if(((data5.name === undefined) && (missing1 = "name")) || ((data5.description === undefined) && (missing1 = "description"))){
validate_type_CommandsUpdated.errors = [{instancePath:instancePath+"/commands/" + i0,schemaPath:"spec://protocol/#/$defs/AgentCommand/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data5.name !== undefined){
let data6 = data5.name;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data6 === "string"){
if(data6.length > 200 && func_0044e423799d(data6) > 200){
validate_type_CommandsUpdated.errors = [{instancePath:instancePath+"/commands/" + i0+"/name",schemaPath:"spec://protocol/#/$defs/AgentCommand/properties/name/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_type_CommandsUpdated.errors = [{instancePath:instancePath+"/commands/" + i0+"/name",schemaPath:"spec://protocol/#/$defs/AgentCommand/properties/name/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_CommandsUpdated.errors = [{instancePath:instancePath+"/commands/" + i0+"/name",schemaPath:"spec://protocol/#/$defs/AgentCommand/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid6 = _errs17 === errors;
}
else {
var valid6 = true;
}
if(valid6){
if(data5.description !== undefined){
const _errs19 = errors;
if(typeof data5.description !== "string"){
validate_type_CommandsUpdated.errors = [{instancePath:instancePath+"/commands/" + i0+"/description",schemaPath:"spec://protocol/#/$defs/AgentCommand/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid6 = _errs19 === errors;
}
else {
var valid6 = true;
}
if(valid6){
if(data5.hint !== undefined){
const _errs21 = errors;
if(typeof data5.hint !== "string"){
validate_type_CommandsUpdated.errors = [{instancePath:instancePath+"/commands/" + i0+"/hint",schemaPath:"spec://protocol/#/$defs/AgentCommand/properties/hint/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid6 = _errs21 === errors;
}
else {
var valid6 = true;
}
}
}
}
}
else {
validate_type_CommandsUpdated.errors = [{instancePath:instancePath+"/commands/" + i0,schemaPath:"spec://protocol/#/$defs/AgentCommand/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid4 = _errs14 === errors;
if(!valid4){
break;
}
}
}
else {
validate_type_CommandsUpdated.errors = [{instancePath:instancePath+"/commands",schemaPath:"#/properties/commands/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
validate_type_CommandsUpdated.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_CommandsUpdated.errors = vErrors;
return errors === 0;
}

function validate_type_CommitCreated(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.commit === undefined) && (missing0 = "commit"))) || ((data.subject === undefined) && (missing0 = "subject"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate_type_CommitCreated.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_CommitCreated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("commit.created" !== data0){
validate_type_CommitCreated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "commit.created"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_CommitCreated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_CommitCreated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_CommitCreated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_CommitCreated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_CommitCreated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_CommitCreated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.commit !== undefined){
let data4 = data.commit;
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_1401a3e7c43e.test(data4)){
validate_type_CommitCreated.errors = [{instancePath:instancePath+"/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_type_CommitCreated.errors = [{instancePath:instancePath+"/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.subject !== undefined){
const _errs15 = errors;
if(typeof data.subject !== "string"){
validate_type_CommitCreated.errors = [{instancePath:instancePath+"/subject",schemaPath:"#/properties/subject/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data6 = data.userId;
const _errs17 = errors;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data6 === "string"){
if(data6.length > 255 && func_0044e423799d(data6) > 255){
validate_type_CommitCreated.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_type_CommitCreated.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_CommitCreated.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_CommitCreated.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_CommitCreated.errors = vErrors;
return errors === 0;
}

function validate_type_CommitDelivered(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.commit === undefined) && (missing0 = "commit"))) || ((data.how === undefined) && (missing0 = "how"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate_type_CommitDelivered.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_CommitDelivered.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("commit.delivered" !== data0){
validate_type_CommitDelivered.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "commit.delivered"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_CommitDelivered.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_CommitDelivered.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_CommitDelivered.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_CommitDelivered.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_CommitDelivered.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_CommitDelivered.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.commit !== undefined){
let data4 = data.commit;
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_1401a3e7c43e.test(data4)){
validate_type_CommitDelivered.errors = [{instancePath:instancePath+"/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_type_CommitDelivered.errors = [{instancePath:instancePath+"/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.how !== undefined){
let data5 = data.how;
const _errs15 = errors;
if(typeof data5 !== "string"){
validate_type_CommitDelivered.errors = [{instancePath:instancePath+"/how",schemaPath:"#/properties/how/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data5 === "branch") || (data5 === "merge")) || (data5 === "apply")) || (data5 === "push"))){
validate_type_CommitDelivered.errors = [{instancePath:instancePath+"/how",schemaPath:"#/properties/how/enum",keyword:"enum",params:{allowedValues: schema_0ff525a7a831.properties.how.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.branch !== undefined){
const _errs17 = errors;
if(typeof data.branch !== "string"){
validate_type_CommitDelivered.errors = [{instancePath:instancePath+"/branch",schemaPath:"#/properties/branch/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data7 = data.userId;
const _errs19 = errors;
const _errs20 = errors;
if(errors === _errs20){
if(typeof data7 === "string"){
if(data7.length > 255 && func_0044e423799d(data7) > 255){
validate_type_CommitDelivered.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data7.length < 1){
validate_type_CommitDelivered.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_CommitDelivered.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
validate_type_CommitDelivered.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_CommitDelivered.errors = vErrors;
return errors === 0;
}

function validate_type_ComparisonUpdated(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.comparisonId === undefined) && (missing0 = "comparisonId"))) || ((data.state === undefined) && (missing0 = "state"))){
validate_type_ComparisonUpdated.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ComparisonUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("comparison.updated" !== data0){
validate_type_ComparisonUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "comparison.updated"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ComparisonUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ComparisonUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ComparisonUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ComparisonUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ComparisonUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ComparisonUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.comparisonId !== undefined){
let data4 = data.comparisonId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "comparisonId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ComparisonUpdated.errors = [{instancePath:instancePath+"/comparisonId",schemaPath:"spec://protocol/#/$defs/ComparisonId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ComparisonUpdated.errors = [{instancePath:instancePath+"/comparisonId",schemaPath:"spec://protocol/#/$defs/ComparisonId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.state !== undefined){
let data5 = data.state;
const _errs15 = errors;
if(typeof data5 !== "string"){
validate_type_ComparisonUpdated.errors = [{instancePath:instancePath+"/state",schemaPath:"spec://protocol/#/$defs/ComparisonState/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((data5 === "running") || (data5 === "testing")) || (data5 === "ready")) || (data5 === "stopped")) || (data5 === "kept"))){
validate_type_ComparisonUpdated.errors = [{instancePath:instancePath+"/state",schemaPath:"spec://protocol/#/$defs/ComparisonState/enum",keyword:"enum",params:{allowedValues: schema_9878f4c5e6fc.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_type_ComparisonUpdated.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ComparisonUpdated.errors = vErrors;
return errors === 0;
}

function validate_type_ContextRestored(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.how === undefined) && (missing0 = "how"))) || ((data.messages === undefined) && (missing0 = "messages"))){
validate_type_ContextRestored.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("context.restored" !== data0){
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "context.restored"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.how !== undefined){
let data5 = data.how;
const _errs15 = errors;
if(typeof data5 !== "string"){
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/how",schemaPath:"#/properties/how/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data5 === "loaded") || (data5 === "retold")) || (data5 === "lost"))){
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/how",schemaPath:"#/properties/how/enum",keyword:"enum",params:{allowedValues: schema_50882e1c0414.properties.how.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.messages !== undefined){
let data6 = data.messages;
const _errs17 = errors;
const _errs18 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/messages",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs18){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/messages",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.leftOut !== undefined){
let data7 = data.leftOut;
const _errs20 = errors;
const _errs21 = errors;
if(!(((typeof data7 == "number") && (!(data7 % 1) && !isNaN(data7))) && (isFinite(data7)))){
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/leftOut",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs21){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 < 0 || isNaN(data7)){
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/leftOut",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reason !== undefined){
let data8 = data.reason;
const _errs23 = errors;
const _errs24 = errors;
if(errors === _errs24){
if(typeof data8 === "string"){
if(data8.length > 500 && func_0044e423799d(data8) > 500){
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.isIntended !== undefined){
const _errs26 = errors;
if(typeof data.isIntended !== "boolean"){
validate_type_ContextRestored.errors = [{instancePath:instancePath+"/isIntended",schemaPath:"#/properties/isIntended/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_ContextRestored.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ContextRestored.errors = vErrors;
return errors === 0;
}

function validate_type_ContextSize(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.used === undefined) && (missing0 = "used")) || ((data.size === undefined) && (missing0 = "size"))){
validate_type_ContextSize.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.used !== undefined){
let data0 = data.used;
const _errs1 = errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_type_ContextSize.errors = [{instancePath:instancePath+"/used",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 < 0 || isNaN(data0)){
validate_type_ContextSize.errors = [{instancePath:instancePath+"/used",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.size !== undefined){
let data1 = data.size;
const _errs4 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_ContextSize.errors = [{instancePath:instancePath+"/size",schemaPath:"#/properties/size/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 1 || isNaN(data1)){
validate_type_ContextSize.errors = [{instancePath:instancePath+"/size",schemaPath:"#/properties/size/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_type_ContextSize.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ContextSize.errors = vErrors;
return errors === 0;
}

function validate_type_ConversationStarted(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.agentType === undefined) && (missing0 = "agentType"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate_type_ConversationStarted.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("conversation.started" !== data0){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "conversation.started"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agentType !== undefined){
let data4 = data.agentType;
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(data4.length > 64 && func_0044e423799d(data4) > 64){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data4)){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.previousAgentType !== undefined){
let data5 = data.previousAgentType;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 64 && func_0044e423799d(data5) > 64){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/previousAgentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/previousAgentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data5)){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/previousAgentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/previousAgentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.summary !== undefined){
let data6 = data.summary;
const _errs18 = errors;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data6 === "string"){
if(data6.length > 20000 && func_0044e423799d(data6) > 20000){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/summary",schemaPath:"spec://protocol/#/$defs/ConversationSummary/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 20000 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/summary",schemaPath:"spec://protocol/#/$defs/ConversationSummary/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/summary",schemaPath:"spec://protocol/#/$defs/ConversationSummary/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data7 = data.userId;
const _errs21 = errors;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data7 === "string"){
if(data7.length > 255 && func_0044e423799d(data7) > 255){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data7.length < 1){
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ConversationStarted.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
validate_type_ConversationStarted.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ConversationStarted.errors = vErrors;
return errors === 0;
}

function validate_type_CopyFiles(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 50){
validate_type_CopyFiles.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 500 && func_0044e423799d(data0) > 500){
validate_type_CopyFiles.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/CopyFilePattern/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_CopyFiles.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/CopyFilePattern/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_CopyFiles.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/CopyFilePattern/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_CopyFiles.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_CopyFiles.errors = vErrors;
return errors === 0;
}

function validate_type_Cost(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.amount === undefined) && (missing0 = "amount")) || ((data.currency === undefined) && (missing0 = "currency"))){
validate_type_Cost.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.amount !== undefined){
let data0 = data.amount;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_be135fba95f1.test(data0)){
validate_type_Cost.errors = [{instancePath:instancePath+"/amount",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_Cost.errors = [{instancePath:instancePath+"/amount",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.currency !== undefined){
let data1 = data.currency;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 16 && func_0044e423799d(data1) > 16){
validate_type_Cost.errors = [{instancePath:instancePath+"/currency",schemaPath:"#/properties/currency/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_Cost.errors = [{instancePath:instancePath+"/currency",schemaPath:"#/properties/currency/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_Cost.errors = [{instancePath:instancePath+"/currency",schemaPath:"#/properties/currency/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_type_Cost.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_Cost.errors = vErrors;
return errors === 0;
}

function validate_type_DurableEvent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.type === undefined) && (missing0 = "type")){
validate_type_DurableEvent.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs2 = errors;
if(!(((((((((((((((((((((((((((((((((((((((((((((((((((((((((((data0 === "session_state") || (data0 === "turn_started")) || (data0 === "text_delta")) || (data0 === "turn_complete")) || (data0 === "turn_stopped")) || (data0 === "turn_error")) || (data0 === "steered")) || (data0 === "thinking.start")) || (data0 === "thinking.progress")) || (data0 === "thinking.complete")) || (data0 === "tool_call_start")) || (data0 === "tool_call_delta")) || (data0 === "tool_call")) || (data0 === "tool_call_update")) || (data0 === "tool_result")) || (data0 === "tool_error")) || (data0 === "question_requested")) || (data0 === "permission_requested")) || (data0 === "question_answered")) || (data0 === "approval_resolved")) || (data0 === "terminal.stream")) || (data0 === "terminal.complete")) || (data0 === "sandbox.provisioning")) || (data0 === "sandbox.init")) || (data0 === "sandbox.removed")) || (data0 === "sandbox.limit_exceeded")) || (data0 === "plan.updated")) || (data0 === "commands.updated")) || (data0 === "settings.updated")) || (data0 === "usage.updated")) || (data0 === "file_changed")) || (data0 === "agent.starting")) || (data0 === "agent.retrying")) || (data0 === "queue.updated")) || (data0 === "files_skipped")) || (data0 === "subagent.text")) || (data0 === "agent.notice")) || (data0 === "context.restored")) || (data0 === "mcp_server.failed")) || (data0 === "file_restored")) || (data0 === "file_saved")) || (data0 === "session_rewound")) || (data0 === "conversation.started")) || (data0 === "checkpoint.created")) || (data0 === "checkpoint.failed")) || (data0 === "files_lost")) || (data0 === "files_unstored")) || (data0 === "files_stored")) || (data0 === "changes.discarded")) || (data0 === "changes.restored")) || (data0 === "commit.created")) || (data0 === "commit.delivered")) || (data0 === "branch.updated")) || (data0 === "pull_request.updated")) || (data0 === "comparison.updated")) || (data0 === "review.updated")) || (data0 === "process.started")) || (data0 === "process.output")) || (data0 === "process.exited"))){
validate_type_DurableEvent.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/enum",keyword:"enum",params:{allowedValues: schema_6ee8495ef5d4.properties.type.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const tag0 = data.type;
if(typeof tag0 == "string"){
if(tag0 === "session_state"){
if(!(validate_type_SessionState(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SessionState.errors : vErrors.concat(validate_type_SessionState.errors);
errors = vErrors.length;
}
}
else if(tag0 === "turn_started"){
if(!(validate_type_TurnStarted(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_TurnStarted.errors : vErrors.concat(validate_type_TurnStarted.errors);
errors = vErrors.length;
}
}
else if(tag0 === "text_delta"){
if(!(validate_type_TextDelta(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_TextDelta.errors : vErrors.concat(validate_type_TextDelta.errors);
errors = vErrors.length;
}
}
else if(tag0 === "turn_complete"){
if(!(validate_type_TurnComplete(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_TurnComplete.errors : vErrors.concat(validate_type_TurnComplete.errors);
errors = vErrors.length;
}
}
else if(tag0 === "turn_stopped"){
if(!(validate_type_TurnStopped(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_TurnStopped.errors : vErrors.concat(validate_type_TurnStopped.errors);
errors = vErrors.length;
}
}
else if(tag0 === "turn_error"){
if(!(validate_type_TurnError(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_TurnError.errors : vErrors.concat(validate_type_TurnError.errors);
errors = vErrors.length;
}
}
else if(tag0 === "steered"){
if(!(validate_type_Steered(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_Steered.errors : vErrors.concat(validate_type_Steered.errors);
errors = vErrors.length;
}
}
else if(tag0 === "thinking.start"){
if(!(validate_type_ThinkingStart(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ThinkingStart.errors : vErrors.concat(validate_type_ThinkingStart.errors);
errors = vErrors.length;
}
}
else if(tag0 === "thinking.progress"){
if(!(validate_type_ThinkingProgress(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ThinkingProgress.errors : vErrors.concat(validate_type_ThinkingProgress.errors);
errors = vErrors.length;
}
}
else if(tag0 === "thinking.complete"){
if(!(validate_type_ThinkingComplete(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ThinkingComplete.errors : vErrors.concat(validate_type_ThinkingComplete.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_call_start"){
if(!(validate_type_ToolCallStart(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ToolCallStart.errors : vErrors.concat(validate_type_ToolCallStart.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_call_delta"){
if(!(validate_type_ToolCallDelta(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ToolCallDelta.errors : vErrors.concat(validate_type_ToolCallDelta.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_call"){
if(!(validate_type_ToolCall(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ToolCall.errors : vErrors.concat(validate_type_ToolCall.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_call_update"){
if(!(validate_type_ToolCallUpdate(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ToolCallUpdate.errors : vErrors.concat(validate_type_ToolCallUpdate.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_result"){
if(!(validate_type_ToolResult(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ToolResult.errors : vErrors.concat(validate_type_ToolResult.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_error"){
if(!(validate_type_ToolError(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ToolError.errors : vErrors.concat(validate_type_ToolError.errors);
errors = vErrors.length;
}
}
else if(tag0 === "question_requested"){
if(!(validate_type_QuestionRequested(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_QuestionRequested.errors : vErrors.concat(validate_type_QuestionRequested.errors);
errors = vErrors.length;
}
}
else if(tag0 === "permission_requested"){
if(!(validate_type_PermissionRequested(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_PermissionRequested.errors : vErrors.concat(validate_type_PermissionRequested.errors);
errors = vErrors.length;
}
}
else if(tag0 === "question_answered"){
if(!(validate_type_QuestionAnswered(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_QuestionAnswered.errors : vErrors.concat(validate_type_QuestionAnswered.errors);
errors = vErrors.length;
}
}
else if(tag0 === "approval_resolved"){
if(!(validate_type_ApprovalResolved(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ApprovalResolved.errors : vErrors.concat(validate_type_ApprovalResolved.errors);
errors = vErrors.length;
}
}
else if(tag0 === "terminal.stream"){
if(!(validate_type_TerminalStream(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_TerminalStream.errors : vErrors.concat(validate_type_TerminalStream.errors);
errors = vErrors.length;
}
}
else if(tag0 === "terminal.complete"){
if(!(validate_type_TerminalComplete(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_TerminalComplete.errors : vErrors.concat(validate_type_TerminalComplete.errors);
errors = vErrors.length;
}
}
else if(tag0 === "sandbox.provisioning"){
if(!(validate_type_SandboxProvisioning(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SandboxProvisioning.errors : vErrors.concat(validate_type_SandboxProvisioning.errors);
errors = vErrors.length;
}
}
else if(tag0 === "sandbox.init"){
if(!(validate_type_SandboxInit(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SandboxInit.errors : vErrors.concat(validate_type_SandboxInit.errors);
errors = vErrors.length;
}
}
else if(tag0 === "sandbox.removed"){
if(!(validate_type_SandboxRemoved(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SandboxRemoved.errors : vErrors.concat(validate_type_SandboxRemoved.errors);
errors = vErrors.length;
}
}
else if(tag0 === "sandbox.limit_exceeded"){
if(!(validate_type_SandboxLimitExceeded(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SandboxLimitExceeded.errors : vErrors.concat(validate_type_SandboxLimitExceeded.errors);
errors = vErrors.length;
}
}
else if(tag0 === "plan.updated"){
if(!(validate_type_PlanUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_PlanUpdated.errors : vErrors.concat(validate_type_PlanUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "commands.updated"){
if(!(validate_type_CommandsUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_CommandsUpdated.errors : vErrors.concat(validate_type_CommandsUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "settings.updated"){
if(!(validate_type_SettingsUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SettingsUpdated.errors : vErrors.concat(validate_type_SettingsUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "usage.updated"){
if(!(validate_type_UsageUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_UsageUpdated.errors : vErrors.concat(validate_type_UsageUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "file_changed"){
if(!(validate_type_FileChanged(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_FileChanged.errors : vErrors.concat(validate_type_FileChanged.errors);
errors = vErrors.length;
}
}
else if(tag0 === "agent.starting"){
if(!(validate_type_AgentStarting(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_AgentStarting.errors : vErrors.concat(validate_type_AgentStarting.errors);
errors = vErrors.length;
}
}
else if(tag0 === "agent.retrying"){
if(!(validate_type_AgentRetrying(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_AgentRetrying.errors : vErrors.concat(validate_type_AgentRetrying.errors);
errors = vErrors.length;
}
}
else if(tag0 === "queue.updated"){
if(!(validate_type_QueueUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_QueueUpdated.errors : vErrors.concat(validate_type_QueueUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "files_skipped"){
if(!(validate_type_FilesSkipped(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_FilesSkipped.errors : vErrors.concat(validate_type_FilesSkipped.errors);
errors = vErrors.length;
}
}
else if(tag0 === "subagent.text"){
if(!(validate_type_SubagentText(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SubagentText.errors : vErrors.concat(validate_type_SubagentText.errors);
errors = vErrors.length;
}
}
else if(tag0 === "agent.notice"){
if(!(validate_type_AgentNotice(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_AgentNotice.errors : vErrors.concat(validate_type_AgentNotice.errors);
errors = vErrors.length;
}
}
else if(tag0 === "context.restored"){
if(!(validate_type_ContextRestored(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ContextRestored.errors : vErrors.concat(validate_type_ContextRestored.errors);
errors = vErrors.length;
}
}
else if(tag0 === "mcp_server.failed"){
if(!(validate_type_McpServerFailed(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_McpServerFailed.errors : vErrors.concat(validate_type_McpServerFailed.errors);
errors = vErrors.length;
}
}
else if(tag0 === "file_restored"){
if(!(validate_type_FileRestored(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_FileRestored.errors : vErrors.concat(validate_type_FileRestored.errors);
errors = vErrors.length;
}
}
else if(tag0 === "file_saved"){
if(!(validate_type_FileSaved(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_FileSaved.errors : vErrors.concat(validate_type_FileSaved.errors);
errors = vErrors.length;
}
}
else if(tag0 === "session_rewound"){
if(!(validate_type_SessionRewound(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SessionRewound.errors : vErrors.concat(validate_type_SessionRewound.errors);
errors = vErrors.length;
}
}
else if(tag0 === "conversation.started"){
if(!(validate_type_ConversationStarted(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ConversationStarted.errors : vErrors.concat(validate_type_ConversationStarted.errors);
errors = vErrors.length;
}
}
else if(tag0 === "checkpoint.created"){
if(!(validate_type_CheckpointCreated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_CheckpointCreated.errors : vErrors.concat(validate_type_CheckpointCreated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "checkpoint.failed"){
if(!(validate_type_CheckpointFailed(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_CheckpointFailed.errors : vErrors.concat(validate_type_CheckpointFailed.errors);
errors = vErrors.length;
}
}
else if(tag0 === "files_lost"){
if(!(validate_type_FilesLost(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_FilesLost.errors : vErrors.concat(validate_type_FilesLost.errors);
errors = vErrors.length;
}
}
else if(tag0 === "files_unstored"){
if(!(validate_type_FilesUnstored(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_FilesUnstored.errors : vErrors.concat(validate_type_FilesUnstored.errors);
errors = vErrors.length;
}
}
else if(tag0 === "files_stored"){
if(!(validate_type_FilesStored(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_FilesStored.errors : vErrors.concat(validate_type_FilesStored.errors);
errors = vErrors.length;
}
}
else if(tag0 === "changes.discarded"){
if(!(validate_type_ChangesDiscarded(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ChangesDiscarded.errors : vErrors.concat(validate_type_ChangesDiscarded.errors);
errors = vErrors.length;
}
}
else if(tag0 === "changes.restored"){
if(!(validate_type_ChangesRestored(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ChangesRestored.errors : vErrors.concat(validate_type_ChangesRestored.errors);
errors = vErrors.length;
}
}
else if(tag0 === "commit.created"){
if(!(validate_type_CommitCreated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_CommitCreated.errors : vErrors.concat(validate_type_CommitCreated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "commit.delivered"){
if(!(validate_type_CommitDelivered(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_CommitDelivered.errors : vErrors.concat(validate_type_CommitDelivered.errors);
errors = vErrors.length;
}
}
else if(tag0 === "branch.updated"){
if(!(validate_type_BranchUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_BranchUpdated.errors : vErrors.concat(validate_type_BranchUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "pull_request.updated"){
if(!(validate_type_PullRequestUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_PullRequestUpdated.errors : vErrors.concat(validate_type_PullRequestUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "comparison.updated"){
if(!(validate_type_ComparisonUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ComparisonUpdated.errors : vErrors.concat(validate_type_ComparisonUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "review.updated"){
if(!(validate_type_ReviewUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ReviewUpdated.errors : vErrors.concat(validate_type_ReviewUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "process.started"){
if(!(validate_type_ProcessStarted(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ProcessStarted.errors : vErrors.concat(validate_type_ProcessStarted.errors);
errors = vErrors.length;
}
}
else if(tag0 === "process.output"){
if(!(validate_type_ProcessOutput(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ProcessOutput.errors : vErrors.concat(validate_type_ProcessOutput.errors);
errors = vErrors.length;
}
}
else if(tag0 === "process.exited"){
if(!(validate_type_ProcessExited(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ProcessExited.errors : vErrors.concat(validate_type_ProcessExited.errors);
errors = vErrors.length;
}
}
else {
validate_type_DurableEvent.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "type", tagValue: tag0},message:"value of tag \"type\" must be in oneOf"}];
return false;
}
}
else {
validate_type_DurableEvent.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "type", tagValue: tag0},message:"tag \"type\" must be string"}];
return false;
}
}
}
}
else {
validate_type_DurableEvent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_DurableEvent.errors = vErrors;
return errors === 0;
}

function validate_type_EarlierSteps(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 20){
validate_type_EarlierSteps.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_a9ecf3101f00.test(data0)){
validate_type_EarlierSteps.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/StepName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_]{0,39}$\""}];
return false;
}
}
else {
validate_type_EarlierSteps.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/StepName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_EarlierSteps.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_EarlierSteps.errors = vErrors;
return errors === 0;
}

function validate_type_EventTrigger(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.type === undefined) && (missing0 = "type")) || ((data.types === undefined) && (missing0 = "types"))){
validate_type_EventTrigger.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_EventTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("event" !== data0){
validate_type_EventTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "event"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.types !== undefined){
let data1 = data.types;
const _errs3 = errors;
if(errors === _errs3){
if(Array.isArray(data1)){
if(data1.length > 20){
validate_type_EventTrigger.errors = [{instancePath:instancePath+"/types",schemaPath:"#/properties/types/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
if(data1.length < 1){
validate_type_EventTrigger.errors = [{instancePath:instancePath+"/types",schemaPath:"#/properties/types/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs5 = errors;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(!pattern_44b24c003954.test(data2)){
validate_type_EventTrigger.errors = [{instancePath:instancePath+"/types/" + i0,schemaPath:"spec://protocol/#/$defs/EntryTypePrefix/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_.]{0,99}$\""}];
return false;
}
}
else {
validate_type_EventTrigger.errors = [{instancePath:instancePath+"/types/" + i0,schemaPath:"spec://protocol/#/$defs/EntryTypePrefix/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid1 = _errs5 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
validate_type_EventTrigger.errors = [{instancePath:instancePath+"/types",schemaPath:"#/properties/types/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_type_EventTrigger.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_EventTrigger.errors = vErrors;
return errors === 0;
}

function validate_type_FeedbackSummary(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.comments === undefined) && (missing0 = "comments")) || ((data.checks === undefined) && (missing0 = "checks"))) || ((data.version === undefined) && (missing0 = "version"))) || ((data.sent === undefined) && (missing0 = "sent"))){
validate_type_FeedbackSummary.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.comments !== undefined){
let data0 = data.comments;
const _errs1 = errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_type_FeedbackSummary.errors = [{instancePath:instancePath+"/comments",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 < 0 || isNaN(data0)){
validate_type_FeedbackSummary.errors = [{instancePath:instancePath+"/comments",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.checks !== undefined){
let data1 = data.checks;
const _errs4 = errors;
const _errs5 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_FeedbackSummary.errors = [{instancePath:instancePath+"/checks",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs5){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 0 || isNaN(data1)){
validate_type_FeedbackSummary.errors = [{instancePath:instancePath+"/checks",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.version !== undefined){
const _errs7 = errors;
if(typeof data.version !== "string"){
validate_type_FeedbackSummary.errors = [{instancePath:instancePath+"/version",schemaPath:"#/properties/version/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sent !== undefined){
let data3 = data.sent;
const _errs9 = errors;
if(errors === _errs9){
if(Array.isArray(data3)){
var valid3 = true;
const len0 = data3.length;
for(let i0=0; i0<len0; i0++){
let data4 = data3[i0];
const _errs11 = errors;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(!pattern_33e7e49a4ba8.test(data4)){
validate_type_FeedbackSummary.errors = [{instancePath:instancePath+"/sent/" + i0,schemaPath:"spec://protocol/#/$defs/FeedbackId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{12}$\""}];
return false;
}
}
else {
validate_type_FeedbackSummary.errors = [{instancePath:instancePath+"/sent/" + i0,schemaPath:"spec://protocol/#/$defs/FeedbackId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid3 = _errs11 === errors;
if(!valid3){
break;
}
}
}
else {
validate_type_FeedbackSummary.errors = [{instancePath:instancePath+"/sent",schemaPath:"#/properties/sent/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_type_FeedbackSummary.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_FeedbackSummary.errors = vErrors;
return errors === 0;
}

function validate_type_FileBaseline(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.size === undefined) && (missing0 = "size")) || ((data.hash === undefined) && (missing0 = "hash"))){
validate_type_FileBaseline.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.size !== undefined){
let data0 = data.size;
const _errs1 = errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_type_FileBaseline.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 < 0 || isNaN(data0)){
validate_type_FileBaseline.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hash !== undefined){
let data1 = data.hash;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_c55edb89f249.test(data1)){
validate_type_FileBaseline.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate_type_FileBaseline.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mode !== undefined){
let data2 = data.mode;
const _errs7 = errors;
if(typeof data2 !== "string"){
validate_type_FileBaseline.errors = [{instancePath:instancePath+"/mode",schemaPath:"spec://protocol/#/$defs/FileMode/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data2 === "file") || (data2 === "executable")) || (data2 === "link"))){
validate_type_FileBaseline.errors = [{instancePath:instancePath+"/mode",schemaPath:"spec://protocol/#/$defs/FileMode/enum",keyword:"enum",params:{allowedValues: schema_2ff1e6ea3ccc.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_FileBaseline.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_FileBaseline.errors = vErrors;
return errors === 0;
}

function validate_type_FileChanged(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.path === undefined) && (missing0 = "path"))) || ((data.iteration === undefined) && (missing0 = "iteration"))) || ((data.size === undefined) && (missing0 = "size"))) || ((data.hash === undefined) && (missing0 = "hash"))) || ((data.change === undefined) && (missing0 = "change"))){
validate_type_FileChanged.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("file_changed" !== data0){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "file_changed"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_FileChanged.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_FileChanged.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.path !== undefined){
let data5 = data.path;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 4096 && func_0044e423799d(data5) > 4096){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate_type_FileChanged.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.iteration !== undefined){
let data6 = data.iteration;
const _errs18 = errors;
const _errs19 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 1 || isNaN(data6)){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.size !== undefined){
let data7 = data.size;
const _errs21 = errors;
const _errs22 = errors;
if(!(((typeof data7 == "number") && (!(data7 % 1) && !isNaN(data7))) && (isFinite(data7)))){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs22){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 < 0 || isNaN(data7)){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hash !== undefined){
let data8 = data.hash;
const _errs24 = errors;
const _errs25 = errors;
if(errors === _errs25){
if(typeof data8 === "string"){
if(!pattern_c55edb89f249.test(data8)){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate_type_FileChanged.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mode !== undefined){
let data9 = data.mode;
const _errs27 = errors;
if(typeof data9 !== "string"){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/mode",schemaPath:"spec://protocol/#/$defs/FileMode/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data9 === "file") || (data9 === "executable")) || (data9 === "link"))){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/mode",schemaPath:"spec://protocol/#/$defs/FileMode/enum",keyword:"enum",params:{allowedValues: schema_2ff1e6ea3ccc.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs27 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.change !== undefined){
let data10 = data.change;
const _errs30 = errors;
if(typeof data10 !== "string"){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/change",schemaPath:"#/properties/change/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data10 === "created") || (data10 === "modified")) || (data10 === "deleted"))){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/change",schemaPath:"#/properties/change/enum",keyword:"enum",params:{allowedValues: schema_63245454dd17.properties.change.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs30 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.baseline !== undefined){
const _errs32 = errors;
if(!(validate_type_FileBaseline(data.baseline, {instancePath:instancePath+"/baseline",parentData:data,parentDataProperty:"baseline",rootData}))){
vErrors = vErrors === null ? validate_type_FileBaseline.errors : vErrors.concat(validate_type_FileBaseline.errors);
errors = vErrors.length;
}
var valid0 = _errs32 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.earlier !== undefined){
let data12 = data.earlier;
const _errs33 = errors;
if(typeof data12 !== "string"){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/earlier",schemaPath:"#/properties/earlier/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data12 === "absent") || (data12 === "unknown"))){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/earlier",schemaPath:"#/properties/earlier/enum",keyword:"enum",params:{allowedValues: schema_63245454dd17.properties.earlier.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs33 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.formerPermissions !== undefined){
let data13 = data.formerPermissions;
const _errs35 = errors;
if(!(((typeof data13 == "number") && (!(data13 % 1) && !isNaN(data13))) && (isFinite(data13)))){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/formerPermissions",schemaPath:"#/properties/formerPermissions/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs35){
if((typeof data13 == "number") && (isFinite(data13))){
if(data13 > 511 || isNaN(data13)){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/formerPermissions",schemaPath:"#/properties/formerPermissions/maximum",keyword:"maximum",params:{comparison: "<=", limit: 511},message:"must be <= 511"}];
return false;
}
else {
if(data13 < 0 || isNaN(data13)){
validate_type_FileChanged.errors = [{instancePath:instancePath+"/formerPermissions",schemaPath:"#/properties/formerPermissions/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs35 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_FileChanged.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_FileChanged.errors = vErrors;
return errors === 0;
}

function validate_type_FileRestored(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.path === undefined) && (missing0 = "path"))) || ((data.iteration === undefined) && (missing0 = "iteration"))) || ((data.size === undefined) && (missing0 = "size"))) || ((data.hash === undefined) && (missing0 = "hash"))) || ((data.change === undefined) && (missing0 = "change"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate_type_FileRestored.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("file_restored" !== data0){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "file_restored"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_FileRestored.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.path !== undefined){
let data4 = data.path;
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(data4.length > 4096 && func_0044e423799d(data4) > 4096){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate_type_FileRestored.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.iteration !== undefined){
let data5 = data.iteration;
const _errs15 = errors;
const _errs16 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs16){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 1 || isNaN(data5)){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.size !== undefined){
let data6 = data.size;
const _errs18 = errors;
const _errs19 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hash !== undefined){
let data7 = data.hash;
const _errs21 = errors;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data7 === "string"){
if(!pattern_c55edb89f249.test(data7)){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate_type_FileRestored.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mode !== undefined){
let data8 = data.mode;
const _errs24 = errors;
if(typeof data8 !== "string"){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/mode",schemaPath:"spec://protocol/#/$defs/FileMode/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data8 === "file") || (data8 === "executable")) || (data8 === "link"))){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/mode",schemaPath:"spec://protocol/#/$defs/FileMode/enum",keyword:"enum",params:{allowedValues: schema_2ff1e6ea3ccc.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.change !== undefined){
let data9 = data.change;
const _errs27 = errors;
if(typeof data9 !== "string"){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/change",schemaPath:"#/properties/change/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data9 === "created") || (data9 === "modified")) || (data9 === "deleted"))){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/change",schemaPath:"#/properties/change/enum",keyword:"enum",params:{allowedValues: schema_2ce5f086ea78.properties.change.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs27 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.baseline !== undefined){
const _errs29 = errors;
if(!(validate_type_FileBaseline(data.baseline, {instancePath:instancePath+"/baseline",parentData:data,parentDataProperty:"baseline",rootData}))){
vErrors = vErrors === null ? validate_type_FileBaseline.errors : vErrors.concat(validate_type_FileBaseline.errors);
errors = vErrors.length;
}
var valid0 = _errs29 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data11 = data.userId;
const _errs30 = errors;
const _errs31 = errors;
if(errors === _errs31){
if(typeof data11 === "string"){
if(data11.length > 255 && func_0044e423799d(data11) > 255){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data11.length < 1){
validate_type_FileRestored.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_FileRestored.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs30 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_FileRestored.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_FileRestored.errors = vErrors;
return errors === 0;
}

function validate_type_FileSaved(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.path === undefined) && (missing0 = "path"))) || ((data.iteration === undefined) && (missing0 = "iteration"))) || ((data.size === undefined) && (missing0 = "size"))) || ((data.hash === undefined) && (missing0 = "hash"))) || ((data.change === undefined) && (missing0 = "change"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate_type_FileSaved.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("file_saved" !== data0){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "file_saved"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_FileSaved.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.path !== undefined){
let data4 = data.path;
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(data4.length > 4096 && func_0044e423799d(data4) > 4096){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate_type_FileSaved.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.iteration !== undefined){
let data5 = data.iteration;
const _errs15 = errors;
const _errs16 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs16){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 1 || isNaN(data5)){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.size !== undefined){
let data6 = data.size;
const _errs18 = errors;
const _errs19 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hash !== undefined){
let data7 = data.hash;
const _errs21 = errors;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data7 === "string"){
if(!pattern_c55edb89f249.test(data7)){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate_type_FileSaved.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mode !== undefined){
let data8 = data.mode;
const _errs24 = errors;
if(typeof data8 !== "string"){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/mode",schemaPath:"spec://protocol/#/$defs/FileMode/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data8 === "file") || (data8 === "executable")) || (data8 === "link"))){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/mode",schemaPath:"spec://protocol/#/$defs/FileMode/enum",keyword:"enum",params:{allowedValues: schema_2ff1e6ea3ccc.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.change !== undefined){
let data9 = data.change;
const _errs27 = errors;
if(typeof data9 !== "string"){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/change",schemaPath:"#/properties/change/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data9 === "created") || (data9 === "modified"))){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/change",schemaPath:"#/properties/change/enum",keyword:"enum",params:{allowedValues: schema_01f72e10fb4c.properties.change.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs27 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.baseline !== undefined){
const _errs29 = errors;
if(!(validate_type_FileBaseline(data.baseline, {instancePath:instancePath+"/baseline",parentData:data,parentDataProperty:"baseline",rootData}))){
vErrors = vErrors === null ? validate_type_FileBaseline.errors : vErrors.concat(validate_type_FileBaseline.errors);
errors = vErrors.length;
}
var valid0 = _errs29 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data11 = data.userId;
const _errs30 = errors;
const _errs31 = errors;
if(errors === _errs31){
if(typeof data11 === "string"){
if(data11.length > 255 && func_0044e423799d(data11) > 255){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data11.length < 1){
validate_type_FileSaved.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_FileSaved.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs30 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_FileSaved.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_FileSaved.errors = vErrors;
return errors === 0;
}

function validate_type_FilesLost(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.afterSeq === undefined) && (missing0 = "afterSeq"))){
validate_type_FilesLost.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_FilesLost.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("files_lost" !== data0){
validate_type_FilesLost.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "files_lost"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_FilesLost.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_FilesLost.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_FilesLost.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_FilesLost.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_FilesLost.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_FilesLost.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.afterSeq !== undefined){
let data4 = data.afterSeq;
const _errs12 = errors;
const _errs13 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_type_FilesLost.errors = [{instancePath:instancePath+"/afterSeq",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs13){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 < 0 || isNaN(data4)){
validate_type_FilesLost.errors = [{instancePath:instancePath+"/afterSeq",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.storedAt !== undefined){
let data5 = data.storedAt;
const _errs15 = errors;
const _errs16 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_type_FilesLost.errors = [{instancePath:instancePath+"/storedAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs16){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 0 || isNaN(data5)){
validate_type_FilesLost.errors = [{instancePath:instancePath+"/storedAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.lostEvents !== undefined){
let data6 = data.lostEvents;
const _errs18 = errors;
const _errs19 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
validate_type_FilesLost.errors = [{instancePath:instancePath+"/lostEvents",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
validate_type_FilesLost.errors = [{instancePath:instancePath+"/lostEvents",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_FilesLost.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_FilesLost.errors = vErrors;
return errors === 0;
}

function validate_type_FilesSkipped(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.count === undefined) && (missing0 = "count"))) || ((data.reason === undefined) && (missing0 = "reason"))){
validate_type_FilesSkipped.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_FilesSkipped.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("files_skipped" !== data0){
validate_type_FilesSkipped.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "files_skipped"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_FilesSkipped.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_FilesSkipped.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_FilesSkipped.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_FilesSkipped.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_FilesSkipped.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_FilesSkipped.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_FilesSkipped.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_FilesSkipped.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.count !== undefined){
let data5 = data.count;
const _errs15 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_type_FilesSkipped.errors = [{instancePath:instancePath+"/count",schemaPath:"#/properties/count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs15){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 1 || isNaN(data5)){
validate_type_FilesSkipped.errors = [{instancePath:instancePath+"/count",schemaPath:"#/properties/count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reason !== undefined){
let data6 = data.reason;
const _errs17 = errors;
const _errs19 = errors;
let valid6 = false;
const _errs20 = errors;
if(typeof data6 !== "string"){
const err0 = {instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/SkippedReason/anyOf/0/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
var _valid0 = _errs20 === errors;
valid6 = valid6 || _valid0;
if(!valid6){
const _errs22 = errors;
if(typeof data6 !== "string"){
const err1 = {instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/SkippedReason/anyOf/1/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
if("files" !== data6){
const err2 = {instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/SkippedReason/anyOf/1/const",keyword:"const",params:{allowedValue: "files"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var _valid0 = _errs22 === errors;
valid6 = valid6 || _valid0;
if(!valid6){
const _errs24 = errors;
if(typeof data6 !== "string"){
const err3 = {instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/SkippedReason/anyOf/2/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
if("bytes" !== data6){
const err4 = {instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/SkippedReason/anyOf/2/const",keyword:"const",params:{allowedValue: "bytes"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
var _valid0 = _errs24 === errors;
valid6 = valid6 || _valid0;
if(!valid6){
const _errs26 = errors;
if(typeof data6 !== "string"){
const err5 = {instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/SkippedReason/anyOf/3/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
}
if("unreadable" !== data6){
const err6 = {instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/SkippedReason/anyOf/3/const",keyword:"const",params:{allowedValue: "unreadable"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
}
var _valid0 = _errs26 === errors;
valid6 = valid6 || _valid0;
if(!valid6){
const _errs28 = errors;
if(typeof data6 !== "string"){
const err7 = {instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/SkippedReason/anyOf/4/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err7];
}
else {
vErrors.push(err7);
}
errors++;
}
if("storage" !== data6){
const err8 = {instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/SkippedReason/anyOf/4/const",keyword:"const",params:{allowedValue: "storage"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err8];
}
else {
vErrors.push(err8);
}
errors++;
}
var _valid0 = _errs28 === errors;
valid6 = valid6 || _valid0;
if(!valid6){
const _errs30 = errors;
if(typeof data6 !== "string"){
const err9 = {instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/SkippedReason/anyOf/5/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err9];
}
else {
vErrors.push(err9);
}
errors++;
}
if("stopped" !== data6){
const err10 = {instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/SkippedReason/anyOf/5/const",keyword:"const",params:{allowedValue: "stopped"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err10];
}
else {
vErrors.push(err10);
}
errors++;
}
var _valid0 = _errs30 === errors;
valid6 = valid6 || _valid0;
}
}
}
}
}
if(!valid6){
const err11 = {instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/SkippedReason/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err11];
}
else {
vErrors.push(err11);
}
errors++;
validate_type_FilesSkipped.errors = vErrors;
return false;
}
else {
errors = _errs19;
if(vErrors !== null){
if(_errs19){
vErrors.length = _errs19;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_FilesSkipped.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_FilesSkipped.errors = vErrors;
return errors === 0;
}

function validate_type_FilesStored(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))){
validate_type_FilesStored.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_FilesStored.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("files_stored" !== data0){
validate_type_FilesStored.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "files_stored"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_FilesStored.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_FilesStored.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_FilesStored.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_FilesStored.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_FilesStored.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_FilesStored.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_type_FilesStored.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_FilesStored.errors = vErrors;
return errors === 0;
}

function validate_type_FilesUnstored(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))){
validate_type_FilesUnstored.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_FilesUnstored.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("files_unstored" !== data0){
validate_type_FilesUnstored.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "files_unstored"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_FilesUnstored.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_FilesUnstored.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_FilesUnstored.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_FilesUnstored.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_FilesUnstored.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_FilesUnstored.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_type_FilesUnstored.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_FilesUnstored.errors = vErrors;
return errors === 0;
}

function validate_type_GithubResults(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.post !== undefined){
let data0 = data.post;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/post",schemaPath:"spec://protocol/#/$defs/GithubPostKind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data0 === "comment") || (data0 === "review")) || (data0 === "pullRequest"))){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/post",schemaPath:"spec://protocol/#/$defs/GithubPostKind/enum",keyword:"enum",params:{allowedValues: schema_ae2666ce0fee.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.labels !== undefined){
let data1 = data.labels;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 50){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/labels",schemaPath:"#/properties/labels/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
if(data1.length < 1){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/labels",schemaPath:"#/properties/labels/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 50 && func_0044e423799d(data2) > 50){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/labels/" + i0,schemaPath:"spec://protocol/#/$defs/GithubLabel/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 50 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/labels/" + i0,schemaPath:"spec://protocol/#/$defs/GithubLabel/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_cfff0627bab8.test(data2)){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/labels/" + i0,schemaPath:"spec://protocol/#/$defs/GithubLabel/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[^,\\s\\x00-\\x1f]([^,\\x00-\\x1f]*[^,\\s\\x00-\\x1f])?$\""}];
return false;
}
}
}
}
else {
validate_type_GithubResults.errors = [{instancePath:instancePath+"/labels/" + i0,schemaPath:"spec://protocol/#/$defs/GithubLabel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid2 = _errs6 === errors;
if(!valid2){
break;
}
}
}
}
}
else {
validate_type_GithubResults.errors = [{instancePath:instancePath+"/labels",schemaPath:"#/properties/labels/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.repository !== undefined){
let data3 = data.repository;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(data3.length > 201 && func_0044e423799d(data3) > 201){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/repository",schemaPath:"#/properties/repository/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 201 characters"}];
return false;
}
else {
if(!pattern_47499711b604.test(data3)){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/repository",schemaPath:"#/properties/repository/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*/(?!\\.\\.?$)[A-Za-z0-9._-]+$\""}];
return false;
}
}
}
else {
validate_type_GithubResults.errors = [{instancePath:instancePath+"/repository",schemaPath:"#/properties/repository/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.number !== undefined){
let data4 = data.number;
const _errs11 = errors;
const _errs12 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/number",schemaPath:"spec://protocol/#/$defs/GithubNumber/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs12){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 < 1 || isNaN(data4)){
validate_type_GithubResults.errors = [{instancePath:instancePath+"/number",schemaPath:"spec://protocol/#/$defs/GithubNumber/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_GithubResults.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_GithubResults.errors = vErrors;
return errors === 0;
}

function validate_type_HunkRange(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.oldStart === undefined) && (missing0 = "oldStart")) || ((data.oldLines === undefined) && (missing0 = "oldLines"))) || ((data.newStart === undefined) && (missing0 = "newStart"))) || ((data.newLines === undefined) && (missing0 = "newLines"))){
validate_type_HunkRange.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.oldStart !== undefined){
let data0 = data.oldStart;
const _errs1 = errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_type_HunkRange.errors = [{instancePath:instancePath+"/oldStart",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 < 0 || isNaN(data0)){
validate_type_HunkRange.errors = [{instancePath:instancePath+"/oldStart",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.oldLines !== undefined){
let data1 = data.oldLines;
const _errs4 = errors;
const _errs5 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_HunkRange.errors = [{instancePath:instancePath+"/oldLines",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs5){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 0 || isNaN(data1)){
validate_type_HunkRange.errors = [{instancePath:instancePath+"/oldLines",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.newStart !== undefined){
let data2 = data.newStart;
const _errs7 = errors;
const _errs8 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_HunkRange.errors = [{instancePath:instancePath+"/newStart",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs8){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 0 || isNaN(data2)){
validate_type_HunkRange.errors = [{instancePath:instancePath+"/newStart",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.newLines !== undefined){
let data3 = data.newLines;
const _errs10 = errors;
const _errs11 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_HunkRange.errors = [{instancePath:instancePath+"/newLines",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs11){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_HunkRange.errors = [{instancePath:instancePath+"/newLines",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_type_HunkRange.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_HunkRange.errors = vErrors;
return errors === 0;
}

function validate_type_IntervalTrigger(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.type === undefined) && (missing0 = "type")) || ((data.seconds === undefined) && (missing0 = "seconds"))){
validate_type_IntervalTrigger.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_IntervalTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("interval" !== data0){
validate_type_IntervalTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "interval"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seconds !== undefined){
let data1 = data.seconds;
const _errs3 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_IntervalTrigger.errors = [{instancePath:instancePath+"/seconds",schemaPath:"#/properties/seconds/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs3){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 31536000 || isNaN(data1)){
validate_type_IntervalTrigger.errors = [{instancePath:instancePath+"/seconds",schemaPath:"#/properties/seconds/maximum",keyword:"maximum",params:{comparison: "<=", limit: 31536000},message:"must be <= 31536000"}];
return false;
}
else {
if(data1 < 1 || isNaN(data1)){
validate_type_IntervalTrigger.errors = [{instancePath:instancePath+"/seconds",schemaPath:"#/properties/seconds/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.activeHours !== undefined){
const _errs5 = errors;
if(!(validate_type_ActiveHours(data.activeHours, {instancePath:instancePath+"/activeHours",parentData:data,parentDataProperty:"activeHours",rootData}))){
vErrors = vErrors === null ? validate_type_ActiveHours.errors : vErrors.concat(validate_type_ActiveHours.errors);
errors = vErrors.length;
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_IntervalTrigger.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_IntervalTrigger.errors = vErrors;
return errors === 0;
}

function validate_type_McpServerFailed(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.name === undefined) && (missing0 = "name"))) || ((data.reason === undefined) && (missing0 = "reason"))){
validate_type_McpServerFailed.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_McpServerFailed.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("mcp_server.failed" !== data0){
validate_type_McpServerFailed.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "mcp_server.failed"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_McpServerFailed.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_McpServerFailed.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_McpServerFailed.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_McpServerFailed.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_McpServerFailed.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_McpServerFailed.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_McpServerFailed.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_McpServerFailed.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
const _errs15 = errors;
if(typeof data.name !== "string"){
validate_type_McpServerFailed.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reason !== undefined){
let data6 = data.reason;
const _errs17 = errors;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data6 === "string"){
if(data6.length > 500 && func_0044e423799d(data6) > 500){
validate_type_McpServerFailed.errors = [{instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate_type_McpServerFailed.errors = [{instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.needsConnection !== undefined){
const _errs20 = errors;
if(typeof data.needsConnection !== "boolean"){
validate_type_McpServerFailed.errors = [{instancePath:instancePath+"/needsConnection",schemaPath:"#/properties/needsConnection/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
validate_type_McpServerFailed.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_McpServerFailed.errors = vErrors;
return errors === 0;
}

function validate_type_Media(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.mimeType === undefined) && (missing0 = "mimeType")){
validate_type_Media.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.mimeType !== undefined){
let data0 = data.mimeType;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 255 && func_0044e423799d(data0) > 255){
validate_type_Media.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_Media.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_Media.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.data !== undefined){
let data1 = data.data;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7fd537dcad87.test(data1)){
validate_type_Media.errors = [{instancePath:instancePath+"/data",schemaPath:"spec://protocol/#/$defs/Base64/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?:[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/])*(?:[A-Za-z0-9+/][A-Za-z0-9+/]==|[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/]=)?$\""}];
return false;
}
}
else {
validate_type_Media.errors = [{instancePath:instancePath+"/data",schemaPath:"spec://protocol/#/$defs/Base64/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.url !== undefined){
const _errs6 = errors;
if(typeof data.url !== "string"){
validate_type_Media.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.path !== undefined){
const _errs8 = errors;
if(typeof data.path !== "string"){
validate_type_Media.errors = [{instancePath:instancePath+"/path",schemaPath:"#/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
const _errs10 = errors;
if(typeof data.name !== "string"){
validate_type_Media.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.size !== undefined){
let data5 = data.size;
const _errs12 = errors;
const _errs13 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_type_Media.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs13){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 0 || isNaN(data5)){
validate_type_Media.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.fileId !== undefined){
let data6 = data.fileId;
const _errs15 = errors;
const _errs16 = errors;
if(typeof data6 === "string"){
func_223810ecdb56(data6, data, "fileId");
}
if(errors === _errs16){
if(typeof data6 === "string"){
if(!pattern_7048d6116204.test(data6)){
validate_type_Media.errors = [{instancePath:instancePath+"/fileId",schemaPath:"spec://protocol/#/$defs/FileId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_Media.errors = [{instancePath:instancePath+"/fileId",schemaPath:"spec://protocol/#/$defs/FileId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_Media.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_Media.errors = vErrors;
return errors === 0;
}

function validate_type_MergeStatus(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.methods === undefined) && (missing0 = "methods")){
validate_type_MergeStatus.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.methods !== undefined){
let data0 = data.methods;
const _errs1 = errors;
if(errors === _errs1){
if(Array.isArray(data0)){
var valid1 = true;
const len0 = data0.length;
for(let i0=0; i0<len0; i0++){
let data1 = data0[i0];
const _errs3 = errors;
if(typeof data1 !== "string"){
validate_type_MergeStatus.errors = [{instancePath:instancePath+"/methods/" + i0,schemaPath:"spec://protocol/#/$defs/MergeMethod/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data1 === "merge") || (data1 === "squash")) || (data1 === "rebase")) || (data1 === "fastForward"))){
validate_type_MergeStatus.errors = [{instancePath:instancePath+"/methods/" + i0,schemaPath:"spec://protocol/#/$defs/MergeMethod/enum",keyword:"enum",params:{allowedValues: schema_a1c15f938a10.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid1 = _errs3 === errors;
if(!valid1){
break;
}
}
}
else {
validate_type_MergeStatus.errors = [{instancePath:instancePath+"/methods",schemaPath:"#/properties/methods/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.usesQueue !== undefined){
const _errs6 = errors;
if(typeof data.usesQueue !== "boolean"){
validate_type_MergeStatus.errors = [{instancePath:instancePath+"/usesQueue",schemaPath:"#/properties/usesQueue/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.blocker !== undefined){
let data3 = data.blocker;
const _errs8 = errors;
if(typeof data3 !== "string"){
validate_type_MergeStatus.errors = [{instancePath:instancePath+"/blocker",schemaPath:"spec://protocol/#/$defs/MergeBlocker/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((((data3 === "draft") || (data3 === "conflict")) || (data3 === "behind")) || (data3 === "checks")) || (data3 === "review")) || (data3 === "permission")) || (data3 === "checking")) || (data3 === "queued")) || (data3 === "other"))){
validate_type_MergeStatus.errors = [{instancePath:instancePath+"/blocker",schemaPath:"spec://protocol/#/$defs/MergeBlocker/enum",keyword:"enum",params:{allowedValues: schema_a5873c7a46a0.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.message !== undefined){
const _errs11 = errors;
if(typeof data.message !== "string"){
validate_type_MergeStatus.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_type_MergeStatus.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_MergeStatus.errors = vErrors;
return errors === 0;
}

function validate_type_ModelUsage(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.model === undefined) && (missing0 = "model")) || ((data.inputTokens === undefined) && (missing0 = "inputTokens"))) || ((data.outputTokens === undefined) && (missing0 = "outputTokens"))){
validate_type_ModelUsage.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.model !== undefined){
let data0 = data.model;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/model",schemaPath:"#/properties/model/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/model",schemaPath:"#/properties/model/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/model",schemaPath:"#/properties/model/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.inputTokens !== undefined){
let data1 = data.inputTokens;
const _errs3 = errors;
const _errs4 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 0 || isNaN(data1)){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.outputTokens !== undefined){
let data2 = data.outputTokens;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 0 || isNaN(data2)){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cachedInputTokens !== undefined){
let data3 = data.cachedInputTokens;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cacheWriteTokens !== undefined){
let data4 = data.cacheWriteTokens;
const _errs12 = errors;
const _errs13 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs13){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 < 0 || isNaN(data4)){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credits !== undefined){
let data5 = data.credits;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(!pattern_be135fba95f1.test(data5)){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/credits",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/credits",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.unchargedCredits !== undefined){
let data6 = data.unchargedCredits;
const _errs18 = errors;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data6 === "string"){
if(!pattern_be135fba95f1.test(data6)){
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_ModelUsage.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_ModelUsage.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ModelUsage.errors = vErrors;
return errors === 0;
}

function validate_type_NewAutomation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.session === undefined){
data.session = "new";
}
if(data.triggers === undefined){
data.triggers = [];
}
if(data.catchUp === undefined){
data.catchUp = "one";
}
if(data.timeoutMinutes === undefined){
data.timeoutMinutes = 60;
}
if(data.report === undefined){
data.report = "never";
}
let missing0;
if((data.name === undefined) && (missing0 = "name")){
validate_type_NewAutomation.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/AutomationName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/AutomationName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/AutomationName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agentType !== undefined){
let data1 = data.agentType;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 64 && func_0044e423799d(data1) > 64){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data1)){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.projectId !== undefined){
let data2 = data.projectId;
const _errs7 = errors;
const _errs8 = errors;
if(typeof data2 === "string"){
func_223810ecdb56(data2, data, "projectId");
}
if(errors === _errs8){
if(typeof data2 === "string"){
if(!pattern_7048d6116204.test(data2)){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.prompt !== undefined){
let data3 = data.prompt;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data3 === "string"){
if(data3.length > 100000 && func_0044e423799d(data3) > 100000){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.steps !== undefined){
const _errs13 = errors;
if(!(validate_type_AutomationSteps(data.steps, {instancePath:instancePath+"/steps",parentData:data,parentDataProperty:"steps",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationSteps.errors : vErrors.concat(validate_type_AutomationSteps.errors);
errors = vErrors.length;
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
let data5 = data.settings;
const _errs14 = errors;
if(!(validate_type_SettingValues(data5, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
else {
if((typeof data5 !== "string" || data5.length > 5461) && func_d00d3541ce50(data5) > 32768){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 32768 bytes as JSON"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.policy !== undefined){
const _errs15 = errors;
if(!(validate_type_AutomationPolicy(data.policy, {instancePath:instancePath+"/policy",parentData:data,parentDataProperty:"policy",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationPolicy.errors : vErrors.concat(validate_type_AutomationPolicy.errors);
errors = vErrors.length;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data7 = data.session;
const _errs16 = errors;
if(typeof data7 !== "string"){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/session",schemaPath:"spec://protocol/#/$defs/AutomationSession/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data7 === "own") || (data7 === "new"))){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/session",schemaPath:"spec://protocol/#/$defs/AutomationSession/enum",keyword:"enum",params:{allowedValues: schema_0345012993e9.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs16 === errors;
if(valid0){
const _errs19 = errors;
if(!(validate_type_AutomationTriggers(data.triggers, {instancePath:instancePath+"/triggers",parentData:data,parentDataProperty:"triggers",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationTriggers.errors : vErrors.concat(validate_type_AutomationTriggers.errors);
errors = vErrors.length;
}
var valid0 = _errs19 === errors;
if(valid0){
if(data.webhookSecret !== undefined){
let data9 = data.webhookSecret;
const _errs20 = errors;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data9 === "string"){
if(data9.length > 2000 && func_0044e423799d(data9) > 2000){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/webhookSecret",schemaPath:"spec://protocol/#/$defs/WebhookSecret/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
else {
if(data9.length < 1){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/webhookSecret",schemaPath:"spec://protocol/#/$defs/WebhookSecret/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/webhookSecret",schemaPath:"spec://protocol/#/$defs/WebhookSecret/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.overlap !== undefined){
let data10 = data.overlap;
const _errs23 = errors;
if(typeof data10 !== "string"){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/overlap",schemaPath:"spec://protocol/#/$defs/OverlapPolicy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data10 === "skip") || (data10 === "queue")) || (data10 === "allow"))){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/overlap",schemaPath:"spec://protocol/#/$defs/OverlapPolicy/enum",keyword:"enum",params:{allowedValues: schema_7435901a9386.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxFailures !== undefined){
let data11 = data.maxFailures;
const _errs26 = errors;
const _errs27 = errors;
if(!(((typeof data11 == "number") && (!(data11 % 1) && !isNaN(data11))) && (isFinite(data11)))){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/maxFailures",schemaPath:"spec://protocol/#/$defs/FailureCount/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs27){
if((typeof data11 == "number") && (isFinite(data11))){
if(data11 > 1000 || isNaN(data11)){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/maxFailures",schemaPath:"spec://protocol/#/$defs/FailureCount/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"}];
return false;
}
else {
if(data11 < 1 || isNaN(data11)){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/maxFailures",schemaPath:"spec://protocol/#/$defs/FailureCount/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxRunsPerDay !== undefined){
let data12 = data.maxRunsPerDay;
const _errs29 = errors;
const _errs30 = errors;
if(!(((typeof data12 == "number") && (!(data12 % 1) && !isNaN(data12))) && (isFinite(data12)))){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/maxRunsPerDay",schemaPath:"spec://protocol/#/$defs/DailyRuns/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs30){
if((typeof data12 == "number") && (isFinite(data12))){
if(data12 > 100000 || isNaN(data12)){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/maxRunsPerDay",schemaPath:"spec://protocol/#/$defs/DailyRuns/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100000},message:"must be <= 100000"}];
return false;
}
else {
if(data12 < 1 || isNaN(data12)){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/maxRunsPerDay",schemaPath:"spec://protocol/#/$defs/DailyRuns/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs29 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxCostPerDay !== undefined){
let data13 = data.maxCostPerDay;
const _errs32 = errors;
const _errs33 = errors;
if(errors === _errs33){
if(typeof data13 === "string"){
if(!pattern_ff2eb8677a2e.test(data13)){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/maxCostPerDay",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""}];
return false;
}
}
else {
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/maxCostPerDay",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs32 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data14 = data.catchUp;
const _errs35 = errors;
if(typeof data14 !== "string"){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/catchUp",schemaPath:"spec://protocol/#/$defs/CatchUpPolicy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data14 === "none") || (data14 === "one")) || (data14 === "all"))){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/catchUp",schemaPath:"spec://protocol/#/$defs/CatchUpPolicy/enum",keyword:"enum",params:{allowedValues: schema_f46cc0ba2aae.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs35 === errors;
if(valid0){
let data15 = data.timeoutMinutes;
const _errs38 = errors;
const _errs39 = errors;
if(!(((typeof data15 == "number") && (!(data15 % 1) && !isNaN(data15))) && (isFinite(data15)))){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/timeoutMinutes",schemaPath:"spec://protocol/#/$defs/TimeoutMinutes/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs39){
if((typeof data15 == "number") && (isFinite(data15))){
if(data15 > 1440 || isNaN(data15)){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/timeoutMinutes",schemaPath:"spec://protocol/#/$defs/TimeoutMinutes/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1440},message:"must be <= 1440"}];
return false;
}
else {
if(data15 < 1 || isNaN(data15)){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/timeoutMinutes",schemaPath:"spec://protocol/#/$defs/TimeoutMinutes/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs38 === errors;
if(valid0){
let data16 = data.report;
const _errs41 = errors;
if(typeof data16 !== "string"){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/report",schemaPath:"spec://protocol/#/$defs/AutomationReport/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data16 === "never") || (data16 === "always")) || (data16 === "findings"))){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/report",schemaPath:"spec://protocol/#/$defs/AutomationReport/enum",keyword:"enum",params:{allowedValues: schema_5156802085c9.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs41 === errors;
if(valid0){
if(data.github !== undefined){
const _errs44 = errors;
if(!(validate_type_GithubResults(data.github, {instancePath:instancePath+"/github",parentData:data,parentDataProperty:"github",rootData}))){
vErrors = vErrors === null ? validate_type_GithubResults.errors : vErrors.concat(validate_type_GithubResults.errors);
errors = vErrors.length;
}
var valid0 = _errs44 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.retention !== undefined){
const _errs45 = errors;
if(!(validate_type_RetentionPolicy(data.retention, {instancePath:instancePath+"/retention",parentData:data,parentDataProperty:"retention",rootData}))){
vErrors = vErrors === null ? validate_type_RetentionPolicy.errors : vErrors.concat(validate_type_RetentionPolicy.errors);
errors = vErrors.length;
}
var valid0 = _errs45 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.review !== undefined){
const _errs46 = errors;
if(!(validate_type_AutomationReview(data.review, {instancePath:instancePath+"/review",parentData:data,parentDataProperty:"review",rootData}))){
vErrors = vErrors === null ? validate_type_AutomationReview.errors : vErrors.concat(validate_type_AutomationReview.errors);
errors = vErrors.length;
}
var valid0 = _errs46 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxCost !== undefined){
let data20 = data.maxCost;
const _errs47 = errors;
const _errs48 = errors;
if(errors === _errs48){
if(typeof data20 === "string"){
if(!pattern_ff2eb8677a2e.test(data20)){
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""}];
return false;
}
}
else {
validate_type_NewAutomation.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs47 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_NewAutomation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_NewAutomation.errors = vErrors;
return errors === 0;
}

function validate_type_PermissionOption(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.optionId === undefined) && (missing0 = "optionId")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.kind === undefined) && (missing0 = "kind"))){
validate_type_PermissionOption.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.optionId !== undefined){
let data0 = data.optionId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 128 && func_0044e423799d(data0) > 128){
validate_type_PermissionOption.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_PermissionOption.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_PermissionOption.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
const _errs4 = errors;
if(typeof data.name !== "string"){
validate_type_PermissionOption.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.kind !== undefined){
let data2 = data.kind;
const _errs6 = errors;
if(typeof data2 !== "string"){
validate_type_PermissionOption.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data2 === "allow_once") || (data2 === "allow_always")) || (data2 === "reject_once")) || (data2 === "reject_always"))){
validate_type_PermissionOption.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/enum",keyword:"enum",params:{allowedValues: schema_efa26cb600fe.properties.kind.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_PermissionOption.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_PermissionOption.errors = vErrors;
return errors === 0;
}

function validate_type_PermissionRequested(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.requestId === undefined) && (missing0 = "requestId"))) || ((data.title === undefined) && (missing0 = "title"))) || ((data.options === undefined) && (missing0 = "options"))){
validate_type_PermissionRequested.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("permission_requested" !== data0){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "permission_requested"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.requestId !== undefined){
let data5 = data.requestId;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 128 && func_0044e423799d(data5) > 128){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.toolCallId !== undefined){
let data6 = data.toolCallId;
const _errs18 = errors;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data6 === "string"){
if(data6.length > 256 && func_0044e423799d(data6) > 256){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.title !== undefined){
const _errs21 = errors;
if(typeof data.title !== "string"){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.toolName !== undefined){
const _errs23 = errors;
if(typeof data.toolName !== "string"){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/toolName",schemaPath:"#/properties/toolName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.kind !== undefined){
let data9 = data.kind;
const _errs25 = errors;
if(typeof data9 !== "string"){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((((((((data9 === "read") || (data9 === "edit")) || (data9 === "delete")) || (data9 === "move")) || (data9 === "search")) || (data9 === "execute")) || (data9 === "think")) || (data9 === "fetch")) || (data9 === "switch_mode")) || (data9 === "other"))){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/enum",keyword:"enum",params:{allowedValues: schema_f6ee9c5be26c.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs25 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.locations !== undefined){
let data10 = data.locations;
const _errs28 = errors;
if(errors === _errs28){
if(Array.isArray(data10)){
var valid8 = true;
const len0 = data10.length;
for(let i0=0; i0<len0; i0++){
let data11 = data10[i0];
const _errs30 = errors;
const _errs31 = errors;
if(errors === _errs31){
if(data11 && typeof data11 == "object" && !Array.isArray(data11)){
let missing1;
if((data11.path === undefined) && (missing1 = "path")){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data11.path !== undefined){
const _errs33 = errors;
if(typeof data11.path !== "string"){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/locations/" + i0+"/path",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid10 = _errs33 === errors;
}
else {
var valid10 = true;
}
if(valid10){
if(data11.line !== undefined){
let data13 = data11.line;
const _errs35 = errors;
if(!(((typeof data13 == "number") && (!(data13 % 1) && !isNaN(data13))) && (isFinite(data13)))){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs35){
if((typeof data13 == "number") && (isFinite(data13))){
if(data13 < 1 || isNaN(data13)){
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid10 = _errs35 === errors;
}
else {
var valid10 = true;
}
}
}
}
else {
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid8 = _errs30 === errors;
if(!valid8){
break;
}
}
}
else {
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/locations",schemaPath:"#/properties/locations/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs28 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.content !== undefined){
let data14 = data.content;
const _errs37 = errors;
if(errors === _errs37){
if(Array.isArray(data14)){
var valid11 = true;
const len1 = data14.length;
for(let i1=0; i1<len1; i1++){
const _errs39 = errors;
if(!(validate_type_ToolContent(data14[i1], {instancePath:instancePath+"/content/" + i1,parentData:data14,parentDataProperty:i1,rootData}))){
vErrors = vErrors === null ? validate_type_ToolContent.errors : vErrors.concat(validate_type_ToolContent.errors);
errors = vErrors.length;
}
var valid11 = _errs39 === errors;
if(!valid11){
break;
}
}
}
else {
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/content",schemaPath:"#/properties/content/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs37 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.options !== undefined){
let data16 = data.options;
const _errs40 = errors;
if(errors === _errs40){
if(Array.isArray(data16)){
var valid12 = true;
const len2 = data16.length;
for(let i2=0; i2<len2; i2++){
const _errs42 = errors;
if(!(validate_type_PermissionOption(data16[i2], {instancePath:instancePath+"/options/" + i2,parentData:data16,parentDataProperty:i2,rootData}))){
vErrors = vErrors === null ? validate_type_PermissionOption.errors : vErrors.concat(validate_type_PermissionOption.errors);
errors = vErrors.length;
}
var valid12 = _errs42 === errors;
if(!valid12){
break;
}
}
}
else {
validate_type_PermissionRequested.errors = [{instancePath:instancePath+"/options",schemaPath:"#/properties/options/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs40 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_PermissionRequested.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_PermissionRequested.errors = vErrors;
return errors === 0;
}

function validate_type_PermittedHosts(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 50){
validate_type_PermittedHosts.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 300 && func_0044e423799d(data0) > 300){
validate_type_PermittedHosts.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/HostEntry/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 300 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_PermittedHosts.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/HostEntry/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_PermittedHosts.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/HostEntry/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_PermittedHosts.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_PermittedHosts.errors = vErrors;
return errors === 0;
}

function validate_type_PlanUpdated(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.entries === undefined) && (missing0 = "entries"))){
validate_type_PlanUpdated.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("plan.updated" !== data0){
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "plan.updated"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.entries !== undefined){
let data5 = data.entries;
const _errs15 = errors;
if(errors === _errs15){
if(Array.isArray(data5)){
var valid5 = true;
const len0 = data5.length;
for(let i0=0; i0<len0; i0++){
let data6 = data5[i0];
const _errs17 = errors;
const _errs18 = errors;
if(errors === _errs18){
if(data6 && typeof data6 == "object" && !Array.isArray(data6)){
let missing1;
if((((data6.content === undefined) && (missing1 = "content")) || ((data6.priority === undefined) && (missing1 = "priority"))) || ((data6.status === undefined) && (missing1 = "status"))){
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/entries/" + i0,schemaPath:"spec://protocol/#/$defs/PlanEntry/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data6.content !== undefined){
const _errs20 = errors;
if(typeof data6.content !== "string"){
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/entries/" + i0+"/content",schemaPath:"spec://protocol/#/$defs/PlanEntry/properties/content/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid7 = _errs20 === errors;
}
else {
var valid7 = true;
}
if(valid7){
if(data6.priority !== undefined){
let data8 = data6.priority;
const _errs22 = errors;
if(typeof data8 !== "string"){
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/entries/" + i0+"/priority",schemaPath:"spec://protocol/#/$defs/PlanEntry/properties/priority/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data8 === "high") || (data8 === "medium")) || (data8 === "low"))){
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/entries/" + i0+"/priority",schemaPath:"spec://protocol/#/$defs/PlanEntry/properties/priority/enum",keyword:"enum",params:{allowedValues: schema_40217a52c100.properties.priority.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid7 = _errs22 === errors;
}
else {
var valid7 = true;
}
if(valid7){
if(data6.status !== undefined){
let data9 = data6.status;
const _errs24 = errors;
if(typeof data9 !== "string"){
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/entries/" + i0+"/status",schemaPath:"spec://protocol/#/$defs/PlanEntry/properties/status/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data9 === "pending") || (data9 === "in_progress")) || (data9 === "completed"))){
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/entries/" + i0+"/status",schemaPath:"spec://protocol/#/$defs/PlanEntry/properties/status/enum",keyword:"enum",params:{allowedValues: schema_40217a52c100.properties.status.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid7 = _errs24 === errors;
}
else {
var valid7 = true;
}
}
}
}
}
else {
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/entries/" + i0,schemaPath:"spec://protocol/#/$defs/PlanEntry/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid5 = _errs17 === errors;
if(!valid5){
break;
}
}
}
else {
validate_type_PlanUpdated.errors = [{instancePath:instancePath+"/entries",schemaPath:"#/properties/entries/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_type_PlanUpdated.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_PlanUpdated.errors = vErrors;
return errors === 0;
}

function validate_type_ProcessExited(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.processId === undefined) && (missing0 = "processId"))) || ((data.exitCode === undefined) && (missing0 = "exitCode"))){
validate_type_ProcessExited.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ProcessExited.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("process.exited" !== data0){
validate_type_ProcessExited.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "process.exited"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ProcessExited.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ProcessExited.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ProcessExited.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ProcessExited.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ProcessExited.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ProcessExited.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.processId !== undefined){
let data4 = data.processId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "processId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ProcessExited.errors = [{instancePath:instancePath+"/processId",schemaPath:"spec://protocol/#/$defs/ProcessId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ProcessExited.errors = [{instancePath:instancePath+"/processId",schemaPath:"spec://protocol/#/$defs/ProcessId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.exitCode !== undefined){
let data5 = data.exitCode;
const _errs15 = errors;
const _errs16 = errors;
let valid5 = false;
const _errs17 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
const err0 = {instancePath:instancePath+"/exitCode",schemaPath:"#/properties/exitCode/anyOf/0/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
if(errors === _errs17){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 2147483647 || isNaN(data5)){
const err1 = {instancePath:instancePath+"/exitCode",schemaPath:"#/properties/exitCode/anyOf/0/maximum",keyword:"maximum",params:{comparison: "<=", limit: 2147483647},message:"must be <= 2147483647"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
else {
if(data5 < -2147483648 || isNaN(data5)){
const err2 = {instancePath:instancePath+"/exitCode",schemaPath:"#/properties/exitCode/anyOf/0/minimum",keyword:"minimum",params:{comparison: ">=", limit: -2147483648},message:"must be >= -2147483648"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
}
}
}
var _valid0 = _errs17 === errors;
valid5 = valid5 || _valid0;
if(!valid5){
const _errs19 = errors;
if(data5 !== null){
const err3 = {instancePath:instancePath+"/exitCode",schemaPath:"#/properties/exitCode/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
var _valid0 = _errs19 === errors;
valid5 = valid5 || _valid0;
}
if(!valid5){
const err4 = {instancePath:instancePath+"/exitCode",schemaPath:"#/properties/exitCode/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
validate_type_ProcessExited.errors = vErrors;
return false;
}
else {
errors = _errs16;
if(vErrors !== null){
if(_errs16){
vErrors.length = _errs16;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.message !== undefined){
let data6 = data.message;
const _errs21 = errors;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data6 === "string"){
if(data6.length > 500 && func_0044e423799d(data6) > 500){
validate_type_ProcessExited.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate_type_ProcessExited.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_ProcessExited.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ProcessExited.errors = vErrors;
return errors === 0;
}

function validate_type_ProcessOutput(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.processId === undefined) && (missing0 = "processId"))) || ((data.data === undefined) && (missing0 = "data"))){
validate_type_ProcessOutput.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ProcessOutput.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("process.output" !== data0){
validate_type_ProcessOutput.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "process.output"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ProcessOutput.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ProcessOutput.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ProcessOutput.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ProcessOutput.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ProcessOutput.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ProcessOutput.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.processId !== undefined){
let data4 = data.processId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "processId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ProcessOutput.errors = [{instancePath:instancePath+"/processId",schemaPath:"spec://protocol/#/$defs/ProcessId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ProcessOutput.errors = [{instancePath:instancePath+"/processId",schemaPath:"spec://protocol/#/$defs/ProcessId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.data !== undefined){
const _errs15 = errors;
if(typeof data.data !== "string"){
validate_type_ProcessOutput.errors = [{instancePath:instancePath+"/data",schemaPath:"#/properties/data/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_type_ProcessOutput.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ProcessOutput.errors = vErrors;
return errors === 0;
}

function validate_type_ProcessStarted(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.processId === undefined) && (missing0 = "processId"))) || ((data.purpose === undefined) && (missing0 = "purpose"))) || ((data.command === undefined) && (missing0 = "command"))){
validate_type_ProcessStarted.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ProcessStarted.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("process.started" !== data0){
validate_type_ProcessStarted.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "process.started"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ProcessStarted.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ProcessStarted.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ProcessStarted.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ProcessStarted.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ProcessStarted.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ProcessStarted.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.processId !== undefined){
let data4 = data.processId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "processId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ProcessStarted.errors = [{instancePath:instancePath+"/processId",schemaPath:"spec://protocol/#/$defs/ProcessId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ProcessStarted.errors = [{instancePath:instancePath+"/processId",schemaPath:"spec://protocol/#/$defs/ProcessId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.purpose !== undefined){
let data5 = data.purpose;
const _errs15 = errors;
const _errs16 = errors;
let valid5 = false;
const _errs17 = errors;
if(typeof data5 !== "string"){
const err0 = {instancePath:instancePath+"/purpose",schemaPath:"#/properties/purpose/anyOf/0/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
var _valid0 = _errs17 === errors;
valid5 = valid5 || _valid0;
if(!valid5){
const _errs19 = errors;
if(typeof data5 !== "string"){
const err1 = {instancePath:instancePath+"/purpose",schemaPath:"#/properties/purpose/anyOf/1/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
if("setup" !== data5){
const err2 = {instancePath:instancePath+"/purpose",schemaPath:"#/properties/purpose/anyOf/1/const",keyword:"const",params:{allowedValue: "setup"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var _valid0 = _errs19 === errors;
valid5 = valid5 || _valid0;
}
if(!valid5){
const err3 = {instancePath:instancePath+"/purpose",schemaPath:"#/properties/purpose/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
validate_type_ProcessStarted.errors = vErrors;
return false;
}
else {
errors = _errs16;
if(vErrors !== null){
if(_errs16){
vErrors.length = _errs16;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.command !== undefined){
const _errs21 = errors;
if(typeof data.command !== "string"){
validate_type_ProcessStarted.errors = [{instancePath:instancePath+"/command",schemaPath:"#/properties/command/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_ProcessStarted.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ProcessStarted.errors = vErrors;
return errors === 0;
}

function validate_type_Project(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.description === undefined) && (missing0 = "description"))) || ((data.metadata === undefined) && (missing0 = "metadata"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.updatedAt === undefined) && (missing0 = "updatedAt"))){
validate_type_Project.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_Project.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_Project.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_type_Project.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_Project.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_Project.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.description !== undefined){
let data2 = data.description;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 2000 && func_0044e423799d(data2) > 2000){
validate_type_Project.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_type_Project.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.metadata !== undefined){
let data3 = data.metadata;
const _errs9 = errors;
if(errors === _errs9){
if(data3 && typeof data3 == "object" && !Array.isArray(data3)){
}
else {
validate_type_Project.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agentType !== undefined){
let data4 = data.agentType;
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(data4.length > 64 && func_0044e423799d(data4) > 64){
validate_type_Project.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_type_Project.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data4)){
validate_type_Project.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_type_Project.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.repository !== undefined){
const _errs15 = errors;
if(!(validate_type_RepositoryReference(data.repository, {instancePath:instancePath+"/repository",parentData:data,parentDataProperty:"repository",rootData}))){
vErrors = vErrors === null ? validate_type_RepositoryReference.errors : vErrors.concat(validate_type_RepositoryReference.errors);
errors = vErrors.length;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.source !== undefined){
const _errs16 = errors;
if(!(validate_type_SourceReference(data.source, {instancePath:instancePath+"/source",parentData:data,parentDataProperty:"source",rootData}))){
vErrors = vErrors === null ? validate_type_SourceReference.errors : vErrors.concat(validate_type_SourceReference.errors);
errors = vErrors.length;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
const _errs17 = errors;
if(!(validate_type_SettingValues(data.settings, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdAt !== undefined){
let data8 = data.createdAt;
const _errs18 = errors;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data8 === "string"){
if(!pattern_f1b6aacfe57f.test(data8)){
validate_type_Project.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate_type_Project.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data9 = data.createdBy;
const _errs21 = errors;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data9 === "string"){
if(data9.length > 255 && func_0044e423799d(data9) > 255){
validate_type_Project.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data9.length < 1){
validate_type_Project.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_Project.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.updatedAt !== undefined){
let data10 = data.updatedAt;
const _errs24 = errors;
const _errs25 = errors;
if(errors === _errs25){
if(typeof data10 === "string"){
if(!pattern_f1b6aacfe57f.test(data10)){
validate_type_Project.errors = [{instancePath:instancePath+"/updatedAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate_type_Project.errors = [{instancePath:instancePath+"/updatedAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_Project.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_Project.errors = vErrors;
return errors === 0;
}

function validate_type_PullRequestUpdated(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.pullRequest === undefined) && (missing0 = "pullRequest"))){
validate_type_PullRequestUpdated.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_PullRequestUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("pull_request.updated" !== data0){
validate_type_PullRequestUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "pull_request.updated"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_PullRequestUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_PullRequestUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_PullRequestUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_PullRequestUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_PullRequestUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_PullRequestUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.pullRequest !== undefined){
const _errs12 = errors;
if(!(validate_type_SessionPullRequest(data.pullRequest, {instancePath:instancePath+"/pullRequest",parentData:data,parentDataProperty:"pullRequest",rootData}))){
vErrors = vErrors === null ? validate_type_SessionPullRequest.errors : vErrors.concat(validate_type_SessionPullRequest.errors);
errors = vErrors.length;
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
validate_type_PullRequestUpdated.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_PullRequestUpdated.errors = vErrors;
return errors === 0;
}

function validate_type_QuestionAnswered(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.requestId === undefined) && (missing0 = "requestId"))) || ((data.dismissed === undefined) && (missing0 = "dismissed"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate_type_QuestionAnswered.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("question_answered" !== data0){
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "question_answered"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.requestId !== undefined){
let data5 = data.requestId;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 128 && func_0044e423799d(data5) > 128){
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.answers !== undefined){
let data6 = data.answers;
const _errs18 = errors;
if(errors === _errs18){
if(data6 && typeof data6 == "object" && !Array.isArray(data6)){
}
else {
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/answers",schemaPath:"#/properties/answers/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.dismissed !== undefined){
const _errs21 = errors;
if(typeof data.dismissed !== "boolean"){
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/dismissed",schemaPath:"#/properties/dismissed/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data8 = data.userId;
const _errs23 = errors;
const _errs24 = errors;
if(errors === _errs24){
if(typeof data8 === "string"){
if(data8.length > 255 && func_0044e423799d(data8) > 255){
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data8.length < 1){
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_QuestionAnswered.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_QuestionAnswered.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_QuestionAnswered.errors = vErrors;
return errors === 0;
}

function validate_type_QuestionOption(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.optionId === undefined) && (missing0 = "optionId")) || ((data.name === undefined) && (missing0 = "name"))){
validate_type_QuestionOption.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.optionId !== undefined){
let data0 = data.optionId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 128 && func_0044e423799d(data0) > 128){
validate_type_QuestionOption.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_QuestionOption.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_QuestionOption.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
const _errs4 = errors;
if(typeof data.name !== "string"){
validate_type_QuestionOption.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.description !== undefined){
const _errs6 = errors;
if(typeof data.description !== "string"){
validate_type_QuestionOption.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_QuestionOption.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_QuestionOption.errors = vErrors;
return errors === 0;
}

function validate_type_QuestionRequested(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.requestId === undefined) && (missing0 = "requestId"))) || ((data.question === undefined) && (missing0 = "question"))){
validate_type_QuestionRequested.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("question_requested" !== data0){
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "question_requested"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.requestId !== undefined){
let data5 = data.requestId;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 128 && func_0044e423799d(data5) > 128){
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.question !== undefined){
const _errs18 = errors;
if(typeof data.question !== "string"){
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/question",schemaPath:"#/properties/question/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.fields !== undefined){
let data7 = data.fields;
const _errs20 = errors;
if(errors === _errs20){
if(data7 && typeof data7 == "object" && !Array.isArray(data7)){
}
else {
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/fields",schemaPath:"#/properties/fields/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.options !== undefined){
let data8 = data.options;
const _errs23 = errors;
if(errors === _errs23){
if(Array.isArray(data8)){
var valid6 = true;
const len0 = data8.length;
for(let i0=0; i0<len0; i0++){
const _errs25 = errors;
if(!(validate_type_QuestionOption(data8[i0], {instancePath:instancePath+"/options/" + i0,parentData:data8,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_QuestionOption.errors : vErrors.concat(validate_type_QuestionOption.errors);
errors = vErrors.length;
}
var valid6 = _errs25 === errors;
if(!valid6){
break;
}
}
}
else {
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/options",schemaPath:"#/properties/options/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.toolCallId !== undefined){
let data10 = data.toolCallId;
const _errs26 = errors;
const _errs27 = errors;
if(errors === _errs27){
if(typeof data10 === "string"){
if(data10.length > 256 && func_0044e423799d(data10) > 256){
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data10.length < 1){
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_QuestionRequested.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_QuestionRequested.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_QuestionRequested.errors = vErrors;
return errors === 0;
}

function validate_type_QueueUpdated(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.order === undefined) && (missing0 = "order"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate_type_QueueUpdated.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_QueueUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("queue.updated" !== data0){
validate_type_QueueUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "queue.updated"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_QueueUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_QueueUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_QueueUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_QueueUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_QueueUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_QueueUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.order !== undefined){
let data4 = data.order;
const _errs12 = errors;
if(errors === _errs12){
if(Array.isArray(data4)){
var valid4 = true;
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
let data5 = data4[i0];
const _errs14 = errors;
const _errs15 = errors;
if(typeof data5 === "string"){
func_223810ecdb56(data5, data4, i0);
}
if(errors === _errs15){
if(typeof data5 === "string"){
if(!pattern_7048d6116204.test(data5)){
validate_type_QueueUpdated.errors = [{instancePath:instancePath+"/order/" + i0,schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_QueueUpdated.errors = [{instancePath:instancePath+"/order/" + i0,schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid4 = _errs14 === errors;
if(!valid4){
break;
}
}
}
else {
validate_type_QueueUpdated.errors = [{instancePath:instancePath+"/order",schemaPath:"#/properties/order/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.changed !== undefined){
const _errs17 = errors;
if(!(validate_type_ChangedTurn(data.changed, {instancePath:instancePath+"/changed",parentData:data,parentDataProperty:"changed",rootData}))){
vErrors = vErrors === null ? validate_type_ChangedTurn.errors : vErrors.concat(validate_type_ChangedTurn.errors);
errors = vErrors.length;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.withdrawn !== undefined){
let data7 = data.withdrawn;
const _errs18 = errors;
const _errs19 = errors;
if(typeof data7 === "string"){
func_223810ecdb56(data7, data, "withdrawn");
}
if(errors === _errs19){
if(typeof data7 === "string"){
if(!pattern_7048d6116204.test(data7)){
validate_type_QueueUpdated.errors = [{instancePath:instancePath+"/withdrawn",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_QueueUpdated.errors = [{instancePath:instancePath+"/withdrawn",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data8 = data.userId;
const _errs21 = errors;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data8 === "string"){
if(data8.length > 255 && func_0044e423799d(data8) > 255){
validate_type_QueueUpdated.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data8.length < 1){
validate_type_QueueUpdated.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_QueueUpdated.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
validate_type_QueueUpdated.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_QueueUpdated.errors = vErrors;
return errors === 0;
}

function validate_type_RepositoryReference(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.owner === undefined) && (missing0 = "owner")) || ((data.name === undefined) && (missing0 = "name"))){
validate_type_RepositoryReference.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.owner !== undefined){
let data0 = data.owner;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100 && func_0044e423799d(data0) > 100){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4557c6f7301c.test(data0)){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 100 && func_0044e423799d(data1) > 100){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_0b426fb2f296.test(data1)){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!\\.\\.?$)[A-Za-z0-9._-]+$\""}];
return false;
}
}
}
}
else {
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ref !== undefined){
let data2 = data.ref;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 250 && func_0044e423799d(data2) > 250){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data2)){
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_type_RepositoryReference.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_RepositoryReference.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_RepositoryReference.errors = vErrors;
return errors === 0;
}

function validate_type_RetentionPolicy(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.archiveAfterDays !== undefined){
let data0 = data.archiveAfterDays;
const _errs1 = errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_type_RetentionPolicy.errors = [{instancePath:instancePath+"/archiveAfterDays",schemaPath:"spec://protocol/#/$defs/RetentionDays/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 > 3650 || isNaN(data0)){
validate_type_RetentionPolicy.errors = [{instancePath:instancePath+"/archiveAfterDays",schemaPath:"spec://protocol/#/$defs/RetentionDays/maximum",keyword:"maximum",params:{comparison: "<=", limit: 3650},message:"must be <= 3650"}];
return false;
}
else {
if(data0 < 1 || isNaN(data0)){
validate_type_RetentionPolicy.errors = [{instancePath:instancePath+"/archiveAfterDays",schemaPath:"spec://protocol/#/$defs/RetentionDays/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.deleteAfterDays !== undefined){
let data1 = data.deleteAfterDays;
const _errs4 = errors;
const _errs5 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_RetentionPolicy.errors = [{instancePath:instancePath+"/deleteAfterDays",schemaPath:"spec://protocol/#/$defs/RetentionDays/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs5){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 3650 || isNaN(data1)){
validate_type_RetentionPolicy.errors = [{instancePath:instancePath+"/deleteAfterDays",schemaPath:"spec://protocol/#/$defs/RetentionDays/maximum",keyword:"maximum",params:{comparison: "<=", limit: 3650},message:"must be <= 3650"}];
return false;
}
else {
if(data1 < 1 || isNaN(data1)){
validate_type_RetentionPolicy.errors = [{instancePath:instancePath+"/deleteAfterDays",schemaPath:"spec://protocol/#/$defs/RetentionDays/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
else {
validate_type_RetentionPolicy.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_RetentionPolicy.errors = vErrors;
return errors === 0;
}

function validate_type_ReviewUpdated(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.reviewId === undefined) && (missing0 = "reviewId"))) || ((data.state === undefined) && (missing0 = "state"))){
validate_type_ReviewUpdated.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ReviewUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("review.updated" !== data0){
validate_type_ReviewUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "review.updated"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ReviewUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ReviewUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ReviewUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ReviewUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ReviewUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ReviewUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reviewId !== undefined){
let data4 = data.reviewId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "reviewId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ReviewUpdated.errors = [{instancePath:instancePath+"/reviewId",schemaPath:"spec://protocol/#/$defs/ReviewId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ReviewUpdated.errors = [{instancePath:instancePath+"/reviewId",schemaPath:"spec://protocol/#/$defs/ReviewId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.state !== undefined){
let data5 = data.state;
const _errs15 = errors;
if(typeof data5 !== "string"){
validate_type_ReviewUpdated.errors = [{instancePath:instancePath+"/state",schemaPath:"spec://protocol/#/$defs/ReviewState/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((((((data5 === "reviewing") || (data5 === "waiting")) || (data5 === "testing")) || (data5 === "ready")) || (data5 === "fixing")) || (data5 === "confirming")) || (data5 === "stopped")) || (data5 === "failed"))){
validate_type_ReviewUpdated.errors = [{instancePath:instancePath+"/state",schemaPath:"spec://protocol/#/$defs/ReviewState/enum",keyword:"enum",params:{allowedValues: schema_b9c66a000f75.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_type_ReviewUpdated.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ReviewUpdated.errors = vErrors;
return errors === 0;
}

function validate_type_RoomAgent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.agentType === undefined) && (missing0 = "agentType")) || ((data.events === undefined) && (missing0 = "events"))) || ((data.answerEvent === undefined) && (missing0 = "answerEvent"))){
validate_type_RoomAgent.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.agentType !== undefined){
let data0 = data.agentType;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data0)){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.events !== undefined){
let data1 = data.events;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 20){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/events",schemaPath:"#/properties/events/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
if(data1.length < 1){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/events",schemaPath:"#/properties/events/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 64 && func_0044e423799d(data2) > 64){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/events/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/events/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_95f1ff475fbc.test(data2)){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/events/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(\\*|[A-Za-z0-9._:/-]*)$\""}];
return false;
}
}
}
}
else {
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/events/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid2 = _errs6 === errors;
if(!valid2){
break;
}
}
}
}
}
else {
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/events",schemaPath:"#/properties/events/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.answerEvent !== undefined){
let data3 = data.answerEvent;
const _errs9 = errors;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data3 === "string"){
if(data3.length > 64 && func_0044e423799d(data3) > 64){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/answerEvent",schemaPath:"spec://protocol/#/$defs/RoomEventName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/answerEvent",schemaPath:"spec://protocol/#/$defs/RoomEventName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_c722d28f5dfe.test(data3)){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/answerEvent",schemaPath:"spec://protocol/#/$defs/RoomEventName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9._:/-]*$\""}];
return false;
}
}
}
}
else {
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/answerEvent",schemaPath:"spec://protocol/#/$defs/RoomEventName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.instructions !== undefined){
let data4 = data.instructions;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(data4.length > 10000 && func_0044e423799d(data4) > 10000){
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/instructions",schemaPath:"#/properties/instructions/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 10000 characters"}];
return false;
}
}
else {
validate_type_RoomAgent.errors = [{instancePath:instancePath+"/instructions",schemaPath:"#/properties/instructions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.visitors !== undefined){
const _errs14 = errors;
if(!(validate_type_VisitorBudget(data.visitors, {instancePath:instancePath+"/visitors",parentData:data,parentDataProperty:"visitors",rootData}))){
vErrors = vErrors === null ? validate_type_VisitorBudget.errors : vErrors.concat(validate_type_VisitorBudget.errors);
errors = vErrors.length;
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
validate_type_RoomAgent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_RoomAgent.errors = vErrors;
return errors === 0;
}

function validate_type_RoomAgents(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 5){
validate_type_RoomAgents.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 5},message:"must NOT have more than 5 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
const _errs1 = errors;
if(!(validate_type_RoomAgent(data[i0], {instancePath:instancePath+"/" + i0,parentData:data,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_RoomAgent.errors : vErrors.concat(validate_type_RoomAgent.errors);
errors = vErrors.length;
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_RoomAgents.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_RoomAgents.errors = vErrors;
return errors === 0;
}

function validate_type_RoomEvent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.roomId === undefined) && (missing0 = "roomId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.event === undefined) && (missing0 = "event"))) || ((data.from === undefined) && (missing0 = "from"))) || ((data.data === undefined) && (missing0 = "data"))){
validate_type_RoomEvent.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("room_event" !== data0){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "room_event"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.roomId !== undefined){
let data1 = data.roomId;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 261 && func_0044e423799d(data1) > 261){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomAddress/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 261 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomAddress/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_69ff3d1d4d2e.test(data1)){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomAddress/pattern",keyword:"pattern",params:{},message:"must match pattern \"^([a-z0-9._-]*|inbox:.+)$\""}];
return false;
}
}
}
}
else {
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomAddress/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.event !== undefined){
let data4 = data.event;
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(data4.length > 64 && func_0044e423799d(data4) > 64){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_c722d28f5dfe.test(data4)){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9._:/-]*$\""}];
return false;
}
}
}
}
else {
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.from !== undefined){
let data5 = data.from;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 255 && func_0044e423799d(data5) > 255){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.meta !== undefined){
let data6 = data.meta;
const _errs18 = errors;
if(errors === _errs18){
if(data6 && typeof data6 == "object" && !Array.isArray(data6)){
}
else {
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/meta",schemaPath:"#/properties/meta/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.clientEventId !== undefined){
let data7 = data.clientEventId;
const _errs21 = errors;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data7 === "string"){
if(data7.length > 64 && func_0044e423799d(data7) > 64){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data7.length < 1){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_0c384b868124.test(data7)){
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[ -~]*$\""}];
return false;
}
}
}
}
else {
validate_type_RoomEvent.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
validate_type_RoomEvent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_RoomEvent.errors = vErrors;
return errors === 0;
}

function validate_type_RoomEventDefinition(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
validate_type_RoomEventDefinition.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomEventFilter/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomEventFilter/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_95f1ff475fbc.test(data0)){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomEventFilter/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(\\*|[A-Za-z0-9._:/-]*)$\""}];
return false;
}
}
}
}
else {
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomEventFilter/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.description !== undefined){
let data1 = data.description;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 2000 && func_0044e423799d(data1) > 2000){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.schema !== undefined){
let data2 = data.schema;
const _errs7 = errors;
if((typeof data2 !== "string" || data2.length > 2730) && func_d00d3541ce50(data2) > 16384){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/schema",schemaPath:"#/properties/schema/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 16384 bytes as JSON"}];
return false;
}
if(errors === _errs7){
if(data2 && typeof data2 == "object" && !Array.isArray(data2)){
}
else {
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/schema",schemaPath:"#/properties/schema/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.history !== undefined){
let data3 = data.history;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(data3 && typeof data3 == "object" && !Array.isArray(data3)){
let missing1;
if(((data3.enabled === undefined) && (missing1 = "enabled")) || ((data3.limit === undefined) && (missing1 = "limit"))){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/history",schemaPath:"spec://protocol/#/$defs/RoomHistory/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data3.enabled !== undefined){
const _errs13 = errors;
if(typeof data3.enabled !== "boolean"){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/history/enabled",schemaPath:"spec://protocol/#/$defs/RoomHistory/properties/enabled/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid4 = _errs13 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data3.limit !== undefined){
let data5 = data3.limit;
const _errs15 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/history/limit",schemaPath:"spec://protocol/#/$defs/RoomHistory/properties/limit/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs15){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 100000 || isNaN(data5)){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/history/limit",schemaPath:"spec://protocol/#/$defs/RoomHistory/properties/limit/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100000},message:"must be <= 100000"}];
return false;
}
else {
if(data5 < 1 || isNaN(data5)){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/history/limit",schemaPath:"spec://protocol/#/$defs/RoomHistory/properties/limit/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid4 = _errs15 === errors;
}
else {
var valid4 = true;
}
}
}
}
else {
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/history",schemaPath:"spec://protocol/#/$defs/RoomHistory/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.backendOnly !== undefined){
const _errs17 = errors;
if(typeof data.backendOnly !== "boolean"){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/backendOnly",schemaPath:"#/properties/backendOnly/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.droppable !== undefined){
const _errs19 = errors;
if(typeof data.droppable !== "boolean"){
validate_type_RoomEventDefinition.errors = [{instancePath:instancePath+"/droppable",schemaPath:"#/properties/droppable/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_type_RoomEventDefinition.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_RoomEventDefinition.errors = vErrors;
return errors === 0;
}

function validate_type_RoomEventDefinitions(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 50){
validate_type_RoomEventDefinitions.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
const _errs1 = errors;
if(!(validate_type_RoomEventDefinition(data[i0], {instancePath:instancePath+"/" + i0,parentData:data,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_RoomEventDefinition.errors : vErrors.concat(validate_type_RoomEventDefinition.errors);
errors = vErrors.length;
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_RoomEventDefinitions.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_RoomEventDefinitions.errors = vErrors;
return errors === 0;
}

function validate_type_RoomMembers(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 1000){
validate_type_RoomMembers.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 1000},message:"must NOT have more than 1000 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 255 && func_0044e423799d(data0) > 255){
validate_type_RoomMembers.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_RoomMembers.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_RoomMembers.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_RoomMembers.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_RoomMembers.errors = vErrors;
return errors === 0;
}

function validate_type_RoomSubscriptions(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 100){
validate_type_RoomSubscriptions.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_type_RoomSubscriptions.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_RoomSubscriptions.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_95f1ff475fbc.test(data0)){
validate_type_RoomSubscriptions.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(\\*|[A-Za-z0-9._:/-]*)$\""}];
return false;
}
}
}
}
else {
validate_type_RoomSubscriptions.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_RoomSubscriptions.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_RoomSubscriptions.errors = vErrors;
return errors === 0;
}

function validate_type_SandboxInit(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.sandboxId === undefined) && (missing0 = "sandboxId"))){
validate_type_SandboxInit.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_SandboxInit.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("sandbox.init" !== data0){
validate_type_SandboxInit.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "sandbox.init"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_SandboxInit.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SandboxInit.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_SandboxInit.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_SandboxInit.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_SandboxInit.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_SandboxInit.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_SandboxInit.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SandboxInit.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sandboxId !== undefined){
const _errs15 = errors;
if(typeof data.sandboxId !== "string"){
validate_type_SandboxInit.errors = [{instancePath:instancePath+"/sandboxId",schemaPath:"#/properties/sandboxId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.message !== undefined){
const _errs17 = errors;
if(typeof data.message !== "string"){
validate_type_SandboxInit.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_SandboxInit.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SandboxInit.errors = vErrors;
return errors === 0;
}

function validate_type_SandboxLimitExceeded(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.resource === undefined) && (missing0 = "resource"))) || ((data.limit === undefined) && (missing0 = "limit"))) || ((data.killed === undefined) && (missing0 = "killed"))) || ((data.setting === undefined) && (missing0 = "setting"))) || ((data.message === undefined) && (missing0 = "message"))){
validate_type_SandboxLimitExceeded.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("sandbox.limit_exceeded" !== data0){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "sandbox.limit_exceeded"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.resource !== undefined){
let data5 = data.resource;
const _errs15 = errors;
if(typeof data5 !== "string"){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/resource",schemaPath:"#/properties/resource/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data5 === "processes") || (data5 === "memory")) || (data5 === "disk"))){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/resource",schemaPath:"#/properties/resource/enum",keyword:"enum",params:{allowedValues: schema_ed59b2168112.properties.resource.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.limit !== undefined){
let data6 = data.limit;
const _errs17 = errors;
const _errs18 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/limit",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs18){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/limit",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.killed !== undefined){
let data7 = data.killed;
const _errs20 = errors;
if(typeof data7 !== "string"){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/killed",schemaPath:"#/properties/killed/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data7 === "program") || (data7 === "sandbox")) || (data7 === "nothing"))){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/killed",schemaPath:"#/properties/killed/enum",keyword:"enum",params:{allowedValues: schema_ed59b2168112.properties.killed.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.program !== undefined){
const _errs22 = errors;
if(typeof data.program !== "string"){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/program",schemaPath:"#/properties/program/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.setting !== undefined){
const _errs24 = errors;
if(typeof data.setting !== "string"){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/setting",schemaPath:"#/properties/setting/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.message !== undefined){
let data10 = data.message;
const _errs26 = errors;
const _errs27 = errors;
if(errors === _errs27){
if(typeof data10 === "string"){
if(data10.length > 500 && func_0044e423799d(data10) > 500){
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate_type_SandboxLimitExceeded.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_SandboxLimitExceeded.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SandboxLimitExceeded.errors = vErrors;
return errors === 0;
}

function validate_type_SandboxProvisioning(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.sandboxId === undefined) && (missing0 = "sandboxId"))){
validate_type_SandboxProvisioning.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_SandboxProvisioning.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("sandbox.provisioning" !== data0){
validate_type_SandboxProvisioning.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "sandbox.provisioning"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_SandboxProvisioning.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SandboxProvisioning.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_SandboxProvisioning.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_SandboxProvisioning.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_SandboxProvisioning.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_SandboxProvisioning.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_SandboxProvisioning.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SandboxProvisioning.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sandboxId !== undefined){
const _errs15 = errors;
if(typeof data.sandboxId !== "string"){
validate_type_SandboxProvisioning.errors = [{instancePath:instancePath+"/sandboxId",schemaPath:"#/properties/sandboxId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.message !== undefined){
const _errs17 = errors;
if(typeof data.message !== "string"){
validate_type_SandboxProvisioning.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_SandboxProvisioning.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SandboxProvisioning.errors = vErrors;
return errors === 0;
}

function validate_type_SandboxRemoved(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.sandboxId === undefined) && (missing0 = "sandboxId"))){
validate_type_SandboxRemoved.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_SandboxRemoved.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("sandbox.removed" !== data0){
validate_type_SandboxRemoved.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "sandbox.removed"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_SandboxRemoved.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SandboxRemoved.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_SandboxRemoved.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_SandboxRemoved.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_SandboxRemoved.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_SandboxRemoved.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_SandboxRemoved.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SandboxRemoved.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sandboxId !== undefined){
const _errs15 = errors;
if(typeof data.sandboxId !== "string"){
validate_type_SandboxRemoved.errors = [{instancePath:instancePath+"/sandboxId",schemaPath:"#/properties/sandboxId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.message !== undefined){
const _errs17 = errors;
if(typeof data.message !== "string"){
validate_type_SandboxRemoved.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_SandboxRemoved.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SandboxRemoved.errors = vErrors;
return errors === 0;
}

function validate_type_ScheduleTrigger(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.type === undefined) && (missing0 = "type")) || ((data.cron === undefined) && (missing0 = "cron"))) || ((data.timeZone === undefined) && (missing0 = "timeZone"))){
validate_type_ScheduleTrigger.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ScheduleTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("schedule" !== data0){
validate_type_ScheduleTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "schedule"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cron !== undefined){
let data1 = data.cron;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_type_ScheduleTrigger.errors = [{instancePath:instancePath+"/cron",schemaPath:"spec://protocol/#/$defs/CronPattern/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_ScheduleTrigger.errors = [{instancePath:instancePath+"/cron",schemaPath:"spec://protocol/#/$defs/CronPattern/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ScheduleTrigger.errors = [{instancePath:instancePath+"/cron",schemaPath:"spec://protocol/#/$defs/CronPattern/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.timeZone !== undefined){
let data2 = data.timeZone;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 64 && func_0044e423799d(data2) > 64){
validate_type_ScheduleTrigger.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(!pattern_d5982f8a3cdc.test(data2)){
validate_type_ScheduleTrigger.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$\""}];
return false;
}
}
}
else {
validate_type_ScheduleTrigger.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_ScheduleTrigger.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ScheduleTrigger.errors = vErrors;
return errors === 0;
}

function validate_type_SessionMembers(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 100){
validate_type_SessionMembers.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 255 && func_0044e423799d(data0) > 255){
validate_type_SessionMembers.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_SessionMembers.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_SessionMembers.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_SessionMembers.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_SessionMembers.errors = vErrors;
return errors === 0;
}

function validate_type_SessionModes(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.currentModeId === undefined) && (missing0 = "currentModeId")) || ((data.available === undefined) && (missing0 = "available"))){
validate_type_SessionModes.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.currentModeId !== undefined){
const _errs1 = errors;
if(typeof data.currentModeId !== "string"){
validate_type_SessionModes.errors = [{instancePath:instancePath+"/currentModeId",schemaPath:"#/properties/currentModeId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.available !== undefined){
let data1 = data.available;
const _errs3 = errors;
if(errors === _errs3){
if(Array.isArray(data1)){
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs5 = errors;
const _errs6 = errors;
if(errors === _errs6){
if(data2 && typeof data2 == "object" && !Array.isArray(data2)){
let missing1;
if(((data2.modeId === undefined) && (missing1 = "modeId")) || ((data2.name === undefined) && (missing1 = "name"))){
validate_type_SessionModes.errors = [{instancePath:instancePath+"/available/" + i0,schemaPath:"spec://protocol/#/$defs/SessionMode/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data2.modeId !== undefined){
let data3 = data2.modeId;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(data3.length > 256 && func_0044e423799d(data3) > 256){
validate_type_SessionModes.errors = [{instancePath:instancePath+"/available/" + i0+"/modeId",schemaPath:"spec://protocol/#/$defs/SessionMode/properties/modeId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_type_SessionModes.errors = [{instancePath:instancePath+"/available/" + i0+"/modeId",schemaPath:"spec://protocol/#/$defs/SessionMode/properties/modeId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_SessionModes.errors = [{instancePath:instancePath+"/available/" + i0+"/modeId",schemaPath:"spec://protocol/#/$defs/SessionMode/properties/modeId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid3 = _errs8 === errors;
}
else {
var valid3 = true;
}
if(valid3){
if(data2.name !== undefined){
const _errs10 = errors;
if(typeof data2.name !== "string"){
validate_type_SessionModes.errors = [{instancePath:instancePath+"/available/" + i0+"/name",schemaPath:"spec://protocol/#/$defs/SessionMode/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid3 = _errs10 === errors;
}
else {
var valid3 = true;
}
if(valid3){
if(data2.description !== undefined){
const _errs12 = errors;
if(typeof data2.description !== "string"){
validate_type_SessionModes.errors = [{instancePath:instancePath+"/available/" + i0+"/description",schemaPath:"spec://protocol/#/$defs/SessionMode/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid3 = _errs12 === errors;
}
else {
var valid3 = true;
}
}
}
}
}
else {
validate_type_SessionModes.errors = [{instancePath:instancePath+"/available/" + i0,schemaPath:"spec://protocol/#/$defs/SessionMode/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid1 = _errs5 === errors;
if(!valid1){
break;
}
}
}
else {
validate_type_SessionModes.errors = [{instancePath:instancePath+"/available",schemaPath:"#/properties/available/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_type_SessionModes.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SessionModes.errors = vErrors;
return errors === 0;
}

function validate_type_SessionOption(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.optionId === undefined) && (missing0 = "optionId")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.kind === undefined) && (missing0 = "kind"))) || ((data.value === undefined) && (missing0 = "value"))){
validate_type_SessionOption.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.optionId !== undefined){
let data0 = data.optionId;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 256 && func_0044e423799d(data0) > 256){
validate_type_SessionOption.errors = [{instancePath:instancePath+"/optionId",schemaPath:"#/properties/optionId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_SessionOption.errors = [{instancePath:instancePath+"/optionId",schemaPath:"#/properties/optionId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_SessionOption.errors = [{instancePath:instancePath+"/optionId",schemaPath:"#/properties/optionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
const _errs3 = errors;
if(typeof data.name !== "string"){
validate_type_SessionOption.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.description !== undefined){
const _errs5 = errors;
if(typeof data.description !== "string"){
validate_type_SessionOption.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.category !== undefined){
const _errs7 = errors;
if(typeof data.category !== "string"){
validate_type_SessionOption.errors = [{instancePath:instancePath+"/category",schemaPath:"#/properties/category/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.kind !== undefined){
let data4 = data.kind;
const _errs9 = errors;
if(typeof data4 !== "string"){
validate_type_SessionOption.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data4 === "select") || (data4 === "boolean"))){
validate_type_SessionOption.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/enum",keyword:"enum",params:{allowedValues: schema_7f0248ac586d.properties.kind.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.value !== undefined){
let data5 = data.value;
const _errs11 = errors;
const _errs12 = errors;
let valid1 = false;
const _errs13 = errors;
if(typeof data5 !== "string"){
const err0 = {instancePath:instancePath+"/value",schemaPath:"#/properties/value/anyOf/0/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
var _valid0 = _errs13 === errors;
valid1 = valid1 || _valid0;
if(!valid1){
const _errs15 = errors;
if(typeof data5 !== "boolean"){
const err1 = {instancePath:instancePath+"/value",schemaPath:"#/properties/value/anyOf/1/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
var _valid0 = _errs15 === errors;
valid1 = valid1 || _valid0;
}
if(!valid1){
const err2 = {instancePath:instancePath+"/value",schemaPath:"#/properties/value/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
validate_type_SessionOption.errors = vErrors;
return false;
}
else {
errors = _errs12;
if(vErrors !== null){
if(_errs12){
vErrors.length = _errs12;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.choices !== undefined){
let data6 = data.choices;
const _errs17 = errors;
if(errors === _errs17){
if(Array.isArray(data6)){
var valid2 = true;
const len0 = data6.length;
for(let i0=0; i0<len0; i0++){
let data7 = data6[i0];
const _errs19 = errors;
const _errs20 = errors;
if(errors === _errs20){
if(data7 && typeof data7 == "object" && !Array.isArray(data7)){
let missing1;
if(((data7.value === undefined) && (missing1 = "value")) || ((data7.name === undefined) && (missing1 = "name"))){
validate_type_SessionOption.errors = [{instancePath:instancePath+"/choices/" + i0,schemaPath:"spec://protocol/#/$defs/SessionOptionChoice/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data7.value !== undefined){
const _errs22 = errors;
if(typeof data7.value !== "string"){
validate_type_SessionOption.errors = [{instancePath:instancePath+"/choices/" + i0+"/value",schemaPath:"spec://protocol/#/$defs/SessionOptionChoice/properties/value/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid4 = _errs22 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data7.name !== undefined){
const _errs24 = errors;
if(typeof data7.name !== "string"){
validate_type_SessionOption.errors = [{instancePath:instancePath+"/choices/" + i0+"/name",schemaPath:"spec://protocol/#/$defs/SessionOptionChoice/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid4 = _errs24 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data7.description !== undefined){
const _errs26 = errors;
if(typeof data7.description !== "string"){
validate_type_SessionOption.errors = [{instancePath:instancePath+"/choices/" + i0+"/description",schemaPath:"spec://protocol/#/$defs/SessionOptionChoice/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid4 = _errs26 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data7.group !== undefined){
const _errs28 = errors;
if(typeof data7.group !== "string"){
validate_type_SessionOption.errors = [{instancePath:instancePath+"/choices/" + i0+"/group",schemaPath:"spec://protocol/#/$defs/SessionOptionChoice/properties/group/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid4 = _errs28 === errors;
}
else {
var valid4 = true;
}
}
}
}
}
}
else {
validate_type_SessionOption.errors = [{instancePath:instancePath+"/choices/" + i0,schemaPath:"spec://protocol/#/$defs/SessionOptionChoice/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid2 = _errs19 === errors;
if(!valid2){
break;
}
}
}
else {
validate_type_SessionOption.errors = [{instancePath:instancePath+"/choices",schemaPath:"#/properties/choices/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_SessionOption.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SessionOption.errors = vErrors;
return errors === 0;
}

function validate_type_SessionPullRequest(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((((data.number === undefined) && (missing0 = "number")) || ((data.url === undefined) && (missing0 = "url"))) || ((data.title === undefined) && (missing0 = "title"))) || ((data.state === undefined) && (missing0 = "state"))) || ((data.draft === undefined) && (missing0 = "draft"))) || ((data.head === undefined) && (missing0 = "head"))) || ((data.base === undefined) && (missing0 = "base"))) || ((data.commit === undefined) && (missing0 = "commit"))) || ((data.checks === undefined) && (missing0 = "checks"))){
validate_type_SessionPullRequest.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.number !== undefined){
let data0 = data.number;
const _errs1 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/number",schemaPath:"#/properties/number/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs1){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 < 1 || isNaN(data0)){
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/number",schemaPath:"#/properties/number/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.url !== undefined){
const _errs3 = errors;
if(typeof data.url !== "string"){
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.title !== undefined){
const _errs5 = errors;
if(typeof data.title !== "string"){
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.state !== undefined){
let data3 = data.state;
const _errs7 = errors;
if(typeof data3 !== "string"){
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/state",schemaPath:"#/properties/state/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data3 === "open") || (data3 === "closed")) || (data3 === "merged"))){
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/state",schemaPath:"#/properties/state/enum",keyword:"enum",params:{allowedValues: schema_9cb5c1cf8a27.properties.state.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.draft !== undefined){
const _errs9 = errors;
if(typeof data.draft !== "boolean"){
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/draft",schemaPath:"#/properties/draft/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.head !== undefined){
const _errs11 = errors;
if(typeof data.head !== "string"){
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/head",schemaPath:"#/properties/head/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.base !== undefined){
const _errs13 = errors;
if(typeof data.base !== "string"){
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/base",schemaPath:"#/properties/base/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.commit !== undefined){
let data7 = data.commit;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data7 === "string"){
if(!pattern_1401a3e7c43e.test(data7)){
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/commit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.checks !== undefined){
let data8 = data.checks;
const _errs18 = errors;
if(errors === _errs18){
if(Array.isArray(data8)){
var valid2 = true;
const len0 = data8.length;
for(let i0=0; i0<len0; i0++){
let data9 = data8[i0];
const _errs20 = errors;
const _errs21 = errors;
if(errors === _errs21){
if(data9 && typeof data9 == "object" && !Array.isArray(data9)){
let missing1;
if(((data9.name === undefined) && (missing1 = "name")) || ((data9.state === undefined) && (missing1 = "state"))){
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/checks/" + i0,schemaPath:"spec://protocol/#/$defs/PullRequestCheck/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data9.name !== undefined){
const _errs23 = errors;
if(typeof data9.name !== "string"){
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/checks/" + i0+"/name",schemaPath:"spec://protocol/#/$defs/PullRequestCheck/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid4 = _errs23 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data9.state !== undefined){
let data11 = data9.state;
const _errs25 = errors;
if(typeof data11 !== "string"){
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/checks/" + i0+"/state",schemaPath:"spec://protocol/#/$defs/PullRequestCheck/properties/state/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data11 === "pending") || (data11 === "passed")) || (data11 === "failed")) || (data11 === "skipped"))){
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/checks/" + i0+"/state",schemaPath:"spec://protocol/#/$defs/PullRequestCheck/properties/state/enum",keyword:"enum",params:{allowedValues: schema_97f617b54df6.properties.state.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid4 = _errs25 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data9.url !== undefined){
const _errs27 = errors;
if(typeof data9.url !== "string"){
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/checks/" + i0+"/url",schemaPath:"spec://protocol/#/$defs/PullRequestCheck/properties/url/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid4 = _errs27 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data9.optional !== undefined){
const _errs29 = errors;
if(typeof data9.optional !== "boolean"){
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/checks/" + i0+"/optional",schemaPath:"spec://protocol/#/$defs/PullRequestCheck/properties/optional/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid4 = _errs29 === errors;
}
else {
var valid4 = true;
}
}
}
}
}
}
else {
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/checks/" + i0,schemaPath:"spec://protocol/#/$defs/PullRequestCheck/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid2 = _errs20 === errors;
if(!valid2){
break;
}
}
}
else {
validate_type_SessionPullRequest.errors = [{instancePath:instancePath+"/checks",schemaPath:"#/properties/checks/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.feedback !== undefined){
const _errs31 = errors;
if(!(validate_type_FeedbackSummary(data.feedback, {instancePath:instancePath+"/feedback",parentData:data,parentDataProperty:"feedback",rootData}))){
vErrors = vErrors === null ? validate_type_FeedbackSummary.errors : vErrors.concat(validate_type_FeedbackSummary.errors);
errors = vErrors.length;
}
var valid0 = _errs31 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.merge !== undefined){
const _errs32 = errors;
if(!(validate_type_MergeStatus(data.merge, {instancePath:instancePath+"/merge",parentData:data,parentDataProperty:"merge",rootData}))){
vErrors = vErrors === null ? validate_type_MergeStatus.errors : vErrors.concat(validate_type_MergeStatus.errors);
errors = vErrors.length;
}
var valid0 = _errs32 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_SessionPullRequest.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SessionPullRequest.errors = vErrors;
return errors === 0;
}

function validate_type_SessionRepository(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.owner === undefined) && (missing0 = "owner")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.ref === undefined) && (missing0 = "ref"))) || ((data.state === undefined) && (missing0 = "state"))){
validate_type_SessionRepository.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.owner !== undefined){
let data0 = data.owner;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100 && func_0044e423799d(data0) > 100){
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4557c6f7301c.test(data0)){
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 100 && func_0044e423799d(data1) > 100){
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_0b426fb2f296.test(data1)){
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!\\.\\.?$)[A-Za-z0-9._-]+$\""}];
return false;
}
}
}
}
else {
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ref !== undefined){
let data2 = data.ref;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 250 && func_0044e423799d(data2) > 250){
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data2)){
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.state !== undefined){
let data3 = data.state;
const _errs10 = errors;
if(typeof data3 !== "string"){
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/state",schemaPath:"#/properties/state/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data3 === "cloning") || (data3 === "ready")) || (data3 === "failed"))){
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/state",schemaPath:"#/properties/state/enum",keyword:"enum",params:{allowedValues: schema_678cb4c3dae1.properties.state.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.progress !== undefined){
let data4 = data.progress;
const _errs12 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/progress",schemaPath:"#/properties/progress/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs12){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 100 || isNaN(data4)){
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/progress",schemaPath:"#/properties/progress/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100},message:"must be <= 100"}];
return false;
}
else {
if(data4 < 0 || isNaN(data4)){
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/progress",schemaPath:"#/properties/progress/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.message !== undefined){
let data5 = data.message;
const _errs14 = errors;
const _errs15 = errors;
if(errors === _errs15){
if(typeof data5 === "string"){
if(data5.length > 500 && func_0044e423799d(data5) > 500){
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate_type_SessionRepository.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_type_SessionRepository.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SessionRepository.errors = vErrors;
return errors === 0;
}

function validate_type_SessionRestrictions(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.git !== undefined){
let data0 = data.git;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_SessionRestrictions.errors = [{instancePath:instancePath+"/git",schemaPath:"#/properties/git/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("read" !== data0){
validate_type_SessionRestrictions.errors = [{instancePath:instancePath+"/git",schemaPath:"#/properties/git/const",keyword:"const",params:{allowedValue: "read"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hosts !== undefined){
const _errs3 = errors;
if(!(validate_type_PermittedHosts(data.hosts, {instancePath:instancePath+"/hosts",parentData:data,parentDataProperty:"hosts",rootData}))){
vErrors = vErrors === null ? validate_type_PermittedHosts.errors : vErrors.concat(validate_type_PermittedHosts.errors);
errors = vErrors.length;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credentials !== undefined){
let data2 = data.credentials;
const _errs4 = errors;
if(typeof data2 !== "string"){
validate_type_SessionRestrictions.errors = [{instancePath:instancePath+"/credentials",schemaPath:"#/properties/credentials/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("none" !== data2){
validate_type_SessionRestrictions.errors = [{instancePath:instancePath+"/credentials",schemaPath:"#/properties/credentials/const",keyword:"const",params:{allowedValue: "none"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_type_SessionRestrictions.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SessionRestrictions.errors = vErrors;
return errors === 0;
}

function validate_type_SessionRewound(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.fromTurnId === undefined) && (missing0 = "fromTurnId"))) || ((data.afterSeq === undefined) && (missing0 = "afterSeq"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate_type_SessionRewound.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("session_rewound" !== data0){
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "session_rewound"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.fromTurnId !== undefined){
let data4 = data.fromTurnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "fromTurnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/fromTurnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/fromTurnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.afterSeq !== undefined){
let data5 = data.afterSeq;
const _errs15 = errors;
const _errs16 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/afterSeq",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs16){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 0 || isNaN(data5)){
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/afterSeq",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.filesLeft !== undefined){
let data6 = data.filesLeft;
const _errs18 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/filesLeft",schemaPath:"#/properties/filesLeft/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs18){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 1 || isNaN(data6)){
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/filesLeft",schemaPath:"#/properties/filesLeft/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.pathsLeft !== undefined){
let data7 = data.pathsLeft;
const _errs20 = errors;
if(errors === _errs20){
if(Array.isArray(data7)){
var valid6 = true;
const len0 = data7.length;
for(let i0=0; i0<len0; i0++){
let data8 = data7[i0];
const _errs22 = errors;
const _errs23 = errors;
if(errors === _errs23){
if(typeof data8 === "string"){
if(data8.length > 4096 && func_0044e423799d(data8) > 4096){
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/pathsLeft/" + i0,schemaPath:"spec://protocol/#/$defs/WorkspacePath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/pathsLeft/" + i0,schemaPath:"spec://protocol/#/$defs/WorkspacePath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid6 = _errs22 === errors;
if(!valid6){
break;
}
}
}
else {
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/pathsLeft",schemaPath:"#/properties/pathsLeft/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.checkpoint !== undefined){
let data9 = data.checkpoint;
const _errs25 = errors;
const _errs26 = errors;
if(errors === _errs26){
if(typeof data9 === "string"){
if(!pattern_1401a3e7c43e.test(data9)){
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/checkpoint",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/checkpoint",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs25 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data10 = data.userId;
const _errs28 = errors;
const _errs29 = errors;
if(errors === _errs29){
if(typeof data10 === "string"){
if(data10.length > 255 && func_0044e423799d(data10) > 255){
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data10.length < 1){
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_SessionRewound.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs28 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_SessionRewound.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SessionRewound.errors = vErrors;
return errors === 0;
}

function validate_type_SessionSource(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.repositoryId === undefined) && (missing0 = "repositoryId")) || ((data.kind === undefined) && (missing0 = "kind"))) || ((data.name === undefined) && (missing0 = "name"))) || ((data.ref === undefined) && (missing0 = "ref"))) || ((data.branch === undefined) && (missing0 = "branch"))) || ((data.includeUncommitted === undefined) && (missing0 = "includeUncommitted"))) || ((data.state === undefined) && (missing0 = "state"))){
validate_type_SessionSource.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.repositoryId !== undefined){
let data0 = data.repositoryId;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "repositoryId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/repositoryId",schemaPath:"spec://protocol/#/$defs/RepositoryId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SessionSource.errors = [{instancePath:instancePath+"/repositoryId",schemaPath:"spec://protocol/#/$defs/RepositoryId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.kind !== undefined){
let data1 = data.kind;
const _errs4 = errors;
const _errs6 = errors;
let valid3 = false;
const _errs7 = errors;
if(typeof data1 !== "string"){
const err0 = {instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/RepositoryKind/anyOf/0/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
var _valid0 = _errs7 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
const _errs9 = errors;
if(typeof data1 !== "string"){
const err1 = {instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/RepositoryKind/anyOf/1/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
if("folder" !== data1){
const err2 = {instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/RepositoryKind/anyOf/1/const",keyword:"const",params:{allowedValue: "folder"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var _valid0 = _errs9 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
const _errs11 = errors;
if(typeof data1 !== "string"){
const err3 = {instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/RepositoryKind/anyOf/2/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
if("git" !== data1){
const err4 = {instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/RepositoryKind/anyOf/2/const",keyword:"const",params:{allowedValue: "git"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
var _valid0 = _errs11 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
const _errs13 = errors;
if(typeof data1 !== "string"){
const err5 = {instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/RepositoryKind/anyOf/3/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
}
if("github" !== data1){
const err6 = {instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/RepositoryKind/anyOf/3/const",keyword:"const",params:{allowedValue: "github"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
}
var _valid0 = _errs13 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
const _errs15 = errors;
if(typeof data1 !== "string"){
const err7 = {instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/RepositoryKind/anyOf/4/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err7];
}
else {
vErrors.push(err7);
}
errors++;
}
if("gitlab" !== data1){
const err8 = {instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/RepositoryKind/anyOf/4/const",keyword:"const",params:{allowedValue: "gitlab"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err8];
}
else {
vErrors.push(err8);
}
errors++;
}
var _valid0 = _errs15 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
const _errs17 = errors;
if(typeof data1 !== "string"){
const err9 = {instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/RepositoryKind/anyOf/5/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err9];
}
else {
vErrors.push(err9);
}
errors++;
}
if("gitea" !== data1){
const err10 = {instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/RepositoryKind/anyOf/5/const",keyword:"const",params:{allowedValue: "gitea"},message:"must be equal to constant"};
if(vErrors === null){
vErrors = [err10];
}
else {
vErrors.push(err10);
}
errors++;
}
var _valid0 = _errs17 === errors;
valid3 = valid3 || _valid0;
}
}
}
}
}
if(!valid3){
const err11 = {instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/RepositoryKind/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err11];
}
else {
vErrors.push(err11);
}
errors++;
validate_type_SessionSource.errors = vErrors;
return false;
}
else {
errors = _errs6;
if(vErrors !== null){
if(_errs6){
vErrors.length = _errs6;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
const _errs19 = errors;
if(typeof data.name !== "string"){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ref !== undefined){
let data3 = data.ref;
const _errs21 = errors;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data3 === "string"){
if(data3.length > 250 && func_0044e423799d(data3) > 250){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data3)){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_type_SessionSource.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.remote !== undefined){
let data4 = data.remote;
const _errs24 = errors;
if(errors === _errs24){
if(typeof data4 === "string"){
if(data4.length > 250 && func_0044e423799d(data4) > 250){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/remote",schemaPath:"#/properties/remote/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(!pattern_4fefa7372b14.test(data4)){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/remote",schemaPath:"#/properties/remote/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\w[\\w.-]*$\""}];
return false;
}
}
}
else {
validate_type_SessionSource.errors = [{instancePath:instancePath+"/remote",schemaPath:"#/properties/remote/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.pullRequest !== undefined){
let data5 = data.pullRequest;
const _errs26 = errors;
const _errs27 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/pullRequest",schemaPath:"spec://protocol/#/$defs/PullRequestNumber/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs27){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 2147483647 || isNaN(data5)){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/pullRequest",schemaPath:"spec://protocol/#/$defs/PullRequestNumber/maximum",keyword:"maximum",params:{comparison: "<=", limit: 2147483647},message:"must be <= 2147483647"}];
return false;
}
else {
if(data5 < 1 || isNaN(data5)){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/pullRequest",schemaPath:"spec://protocol/#/$defs/PullRequestNumber/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.pullRequestUrl !== undefined){
const _errs29 = errors;
if(typeof data.pullRequestUrl !== "string"){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/pullRequestUrl",schemaPath:"#/properties/pullRequestUrl/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs29 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.forkCommit !== undefined){
let data7 = data.forkCommit;
const _errs31 = errors;
const _errs32 = errors;
if(errors === _errs32){
if(typeof data7 === "string"){
if(!pattern_1401a3e7c43e.test(data7)){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/forkCommit",schemaPath:"spec://protocol/#/$defs/GitObjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{40}$\""}];
return false;
}
}
else {
validate_type_SessionSource.errors = [{instancePath:instancePath+"/forkCommit",schemaPath:"spec://protocol/#/$defs/GitObjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs31 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.isBaseInferred !== undefined){
const _errs34 = errors;
if(typeof data.isBaseInferred !== "boolean"){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/isBaseInferred",schemaPath:"#/properties/isBaseInferred/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs34 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.head !== undefined){
let data9 = data.head;
const _errs36 = errors;
const _errs37 = errors;
if(errors === _errs37){
if(typeof data9 === "string"){
if(data9.length > 250 && func_0044e423799d(data9) > 250){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/head",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data9.length < 1){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/head",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data9)){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/head",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_type_SessionSource.errors = [{instancePath:instancePath+"/head",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs36 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.branch !== undefined){
let data10 = data.branch;
const _errs39 = errors;
const _errs40 = errors;
if(errors === _errs40){
if(typeof data10 === "string"){
if(data10.length > 250 && func_0044e423799d(data10) > 250){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/branch",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data10.length < 1){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/branch",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data10)){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/branch",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_type_SessionSource.errors = [{instancePath:instancePath+"/branch",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs39 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.isRenamed !== undefined){
const _errs42 = errors;
if(typeof data.isRenamed !== "boolean"){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/isRenamed",schemaPath:"#/properties/isRenamed/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs42 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.includeUncommitted !== undefined){
const _errs44 = errors;
if(typeof data.includeUncommitted !== "boolean"){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/includeUncommitted",schemaPath:"#/properties/includeUncommitted/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs44 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.state !== undefined){
let data13 = data.state;
const _errs46 = errors;
if(typeof data13 !== "string"){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/state",schemaPath:"#/properties/state/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data13 === "cloning") || (data13 === "ready")) || (data13 === "failed"))){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/state",schemaPath:"#/properties/state/enum",keyword:"enum",params:{allowedValues: schema_d0a38248786d.properties.state.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs46 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.progress !== undefined){
let data14 = data.progress;
const _errs48 = errors;
if(!(((typeof data14 == "number") && (!(data14 % 1) && !isNaN(data14))) && (isFinite(data14)))){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/progress",schemaPath:"#/properties/progress/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs48){
if((typeof data14 == "number") && (isFinite(data14))){
if(data14 > 100 || isNaN(data14)){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/progress",schemaPath:"#/properties/progress/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100},message:"must be <= 100"}];
return false;
}
else {
if(data14 < 0 || isNaN(data14)){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/progress",schemaPath:"#/properties/progress/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs48 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.message !== undefined){
let data15 = data.message;
const _errs50 = errors;
const _errs51 = errors;
if(errors === _errs51){
if(typeof data15 === "string"){
if(data15.length > 500 && func_0044e423799d(data15) > 500){
validate_type_SessionSource.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate_type_SessionSource.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs50 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_SessionSource.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SessionSource.errors = vErrors;
return errors === 0;
}

function validate_type_SessionState(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.status === undefined) && (missing0 = "status"))) || ((data.previous === undefined) && (missing0 = "previous"))){
validate_type_SessionState.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_SessionState.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("session_state" !== data0){
validate_type_SessionState.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "session_state"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_SessionState.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SessionState.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_SessionState.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_SessionState.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_SessionState.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_SessionState.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.status !== undefined){
let data4 = data.status;
const _errs12 = errors;
if(typeof data4 !== "string"){
validate_type_SessionState.errors = [{instancePath:instancePath+"/status",schemaPath:"spec://protocol/#/$defs/SessionStatus/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((data4 === "inactive") || (data4 === "activating")) || (data4 === "ready")) || (data4 === "running")) || (data4 === "waiting")) || (data4 === "deactivating")) || (data4 === "error"))){
validate_type_SessionState.errors = [{instancePath:instancePath+"/status",schemaPath:"spec://protocol/#/$defs/SessionStatus/enum",keyword:"enum",params:{allowedValues: schema_cc41be6417b8.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.previous !== undefined){
let data5 = data.previous;
const _errs15 = errors;
if(typeof data5 !== "string"){
validate_type_SessionState.errors = [{instancePath:instancePath+"/previous",schemaPath:"spec://protocol/#/$defs/SessionStatus/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((data5 === "inactive") || (data5 === "activating")) || (data5 === "ready")) || (data5 === "running")) || (data5 === "waiting")) || (data5 === "deactivating")) || (data5 === "error"))){
validate_type_SessionState.errors = [{instancePath:instancePath+"/previous",schemaPath:"spec://protocol/#/$defs/SessionStatus/enum",keyword:"enum",params:{allowedValues: schema_cc41be6417b8.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reason !== undefined){
const _errs18 = errors;
if(typeof data.reason !== "string"){
validate_type_SessionState.errors = [{instancePath:instancePath+"/reason",schemaPath:"#/properties/reason/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_SessionState.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SessionState.errors = vErrors;
return errors === 0;
}

function validate_type_SettingValues(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.modeId !== undefined){
let data0 = data.modeId;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 256 && func_0044e423799d(data0) > 256){
validate_type_SettingValues.errors = [{instancePath:instancePath+"/modeId",schemaPath:"#/properties/modeId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_SettingValues.errors = [{instancePath:instancePath+"/modeId",schemaPath:"#/properties/modeId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_SettingValues.errors = [{instancePath:instancePath+"/modeId",schemaPath:"#/properties/modeId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.options !== undefined){
let data1 = data.options;
const _errs3 = errors;
if(errors === _errs3){
if(data1 && typeof data1 == "object" && !Array.isArray(data1)){
for(const key0 in data1){
let data2 = data1[key0];
const _errs6 = errors;
const _errs7 = errors;
let valid2 = false;
const _errs8 = errors;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data2 === "string"){
if(data2.length > 4096 && func_0044e423799d(data2) > 4096){
const err0 = {instancePath:instancePath+"/options/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/OptionValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
}
else {
const err1 = {instancePath:instancePath+"/options/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"spec://protocol/#/$defs/OptionValue/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
var _valid0 = _errs8 === errors;
valid2 = valid2 || _valid0;
if(!valid2){
const _errs11 = errors;
if(typeof data2 !== "boolean"){
const err2 = {instancePath:instancePath+"/options/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"#/properties/options/additionalProperties/anyOf/1/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var _valid0 = _errs11 === errors;
valid2 = valid2 || _valid0;
}
if(!valid2){
const err3 = {instancePath:instancePath+"/options/" + key0.replace(/~/g, "~0").replace(/\//g, "~1"),schemaPath:"#/properties/options/additionalProperties/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
validate_type_SettingValues.errors = vErrors;
return false;
}
else {
errors = _errs7;
if(vErrors !== null){
if(_errs7){
vErrors.length = _errs7;
}
else {
vErrors = null;
}
}
}
var valid1 = _errs6 === errors;
if(!valid1){
break;
}
}
}
else {
validate_type_SettingValues.errors = [{instancePath:instancePath+"/options",schemaPath:"#/properties/options/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
}
}
else {
validate_type_SettingValues.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SettingValues.errors = vErrors;
return errors === 0;
}

function validate_type_SettingsUpdated(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.modes === undefined) && (missing0 = "modes"))) || ((data.options === undefined) && (missing0 = "options"))){
validate_type_SettingsUpdated.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("settings.updated" !== data0){
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "settings.updated"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.modes !== undefined){
let data4 = data.modes;
const _errs12 = errors;
const _errs13 = errors;
let valid4 = false;
const _errs14 = errors;
if(!(validate_type_SessionModes(data4, {instancePath:instancePath+"/modes",parentData:data,parentDataProperty:"modes",rootData}))){
vErrors = vErrors === null ? validate_type_SessionModes.errors : vErrors.concat(validate_type_SessionModes.errors);
errors = vErrors.length;
}
var _valid0 = _errs14 === errors;
valid4 = valid4 || _valid0;
if(!valid4){
const _errs15 = errors;
if(data4 !== null){
const err0 = {instancePath:instancePath+"/modes",schemaPath:"#/properties/modes/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
var _valid0 = _errs15 === errors;
valid4 = valid4 || _valid0;
}
if(!valid4){
const err1 = {instancePath:instancePath+"/modes",schemaPath:"#/properties/modes/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
validate_type_SettingsUpdated.errors = vErrors;
return false;
}
else {
errors = _errs13;
if(vErrors !== null){
if(_errs13){
vErrors.length = _errs13;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.options !== undefined){
let data5 = data.options;
const _errs17 = errors;
if(errors === _errs17){
if(Array.isArray(data5)){
var valid5 = true;
const len0 = data5.length;
for(let i0=0; i0<len0; i0++){
const _errs19 = errors;
if(!(validate_type_SessionOption(data5[i0], {instancePath:instancePath+"/options/" + i0,parentData:data5,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_SessionOption.errors : vErrors.concat(validate_type_SessionOption.errors);
errors = vErrors.length;
}
var valid5 = _errs19 === errors;
if(!valid5){
break;
}
}
}
else {
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/options",schemaPath:"#/properties/options/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.account !== undefined){
let data7 = data.account;
const _errs20 = errors;
const _errs21 = errors;
if(errors === _errs21){
if(data7 && typeof data7 == "object" && !Array.isArray(data7)){
let missing1;
if((data7.signedIn === undefined) && (missing1 = "signedIn")){
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/account",schemaPath:"spec://protocol/#/$defs/AgentAccount/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data7.signedIn !== undefined){
const _errs23 = errors;
if(typeof data7.signedIn !== "boolean"){
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/account/signedIn",schemaPath:"spec://protocol/#/$defs/AgentAccount/properties/signedIn/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid7 = _errs23 === errors;
}
else {
var valid7 = true;
}
if(valid7){
if(data7.method !== undefined){
const _errs25 = errors;
if(typeof data7.method !== "string"){
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/account/method",schemaPath:"spec://protocol/#/$defs/AgentAccount/properties/method/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid7 = _errs25 === errors;
}
else {
var valid7 = true;
}
if(valid7){
if(data7.email !== undefined){
const _errs27 = errors;
if(typeof data7.email !== "string"){
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/account/email",schemaPath:"spec://protocol/#/$defs/AgentAccount/properties/email/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid7 = _errs27 === errors;
}
else {
var valid7 = true;
}
if(valid7){
if(data7.organization !== undefined){
const _errs29 = errors;
if(typeof data7.organization !== "string"){
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/account/organization",schemaPath:"spec://protocol/#/$defs/AgentAccount/properties/organization/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid7 = _errs29 === errors;
}
else {
var valid7 = true;
}
}
}
}
}
}
else {
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/account",schemaPath:"spec://protocol/#/$defs/AgentAccount/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data12 = data.userId;
const _errs31 = errors;
const _errs32 = errors;
if(errors === _errs32){
if(typeof data12 === "string"){
if(data12.length > 255 && func_0044e423799d(data12) > 255){
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data12.length < 1){
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs31 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.chosen !== undefined){
const _errs34 = errors;
if(!(validate_type_SettingValues(data.chosen, {instancePath:instancePath+"/chosen",parentData:data,parentDataProperty:"chosen",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
var valid0 = _errs34 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.isReset !== undefined){
const _errs35 = errors;
if(typeof data.isReset !== "boolean"){
validate_type_SettingsUpdated.errors = [{instancePath:instancePath+"/isReset",schemaPath:"#/properties/isReset/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs35 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_SettingsUpdated.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SettingsUpdated.errors = vErrors;
return errors === 0;
}

function validate_type_SkippedPath(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.path === undefined) && (missing0 = "path")) || ((data.reason === undefined) && (missing0 = "reason"))){
validate_type_SkippedPath.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.path !== undefined){
let data0 = data.path;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 4096 && func_0044e423799d(data0) > 4096){
validate_type_SkippedPath.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate_type_SkippedPath.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.reason !== undefined){
let data1 = data.reason;
const _errs4 = errors;
if(typeof data1 !== "string"){
validate_type_SkippedPath.errors = [{instancePath:instancePath+"/reason",schemaPath:"#/properties/reason/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data1 === "size") || (data1 === "repository")) || (data1 === "submodule"))){
validate_type_SkippedPath.errors = [{instancePath:instancePath+"/reason",schemaPath:"#/properties/reason/enum",keyword:"enum",params:{allowedValues: schema_2413489796f3.properties.reason.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.unreadable !== undefined){
let data2 = data.unreadable;
const _errs6 = errors;
if(typeof data2 !== "boolean"){
validate_type_SkippedPath.errors = [{instancePath:instancePath+"/unreadable",schemaPath:"#/properties/unreadable/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
if(true !== data2){
validate_type_SkippedPath.errors = [{instancePath:instancePath+"/unreadable",schemaPath:"#/properties/unreadable/const",keyword:"const",params:{allowedValue: true},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_SkippedPath.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SkippedPath.errors = vErrors;
return errors === 0;
}

function validate_type_SourceReference(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.includeUncommitted === undefined){
data.includeUncommitted = false;
}
let missing0;
if((data.repositoryId === undefined) && (missing0 = "repositoryId")){
validate_type_SourceReference.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.repositoryId !== undefined){
let data0 = data.repositoryId;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "repositoryId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_SourceReference.errors = [{instancePath:instancePath+"/repositoryId",schemaPath:"spec://protocol/#/$defs/RepositoryId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SourceReference.errors = [{instancePath:instancePath+"/repositoryId",schemaPath:"spec://protocol/#/$defs/RepositoryId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ref !== undefined){
let data1 = data.ref;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 250 && func_0044e423799d(data1) > 250){
validate_type_SourceReference.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_SourceReference.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_4ba7c4dde302.test(data1)){
validate_type_SourceReference.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate_type_SourceReference.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.pullRequest !== undefined){
let data2 = data.pullRequest;
const _errs7 = errors;
const _errs8 = errors;
let valid3 = false;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
const err0 = {instancePath:instancePath+"/pullRequest",schemaPath:"spec://protocol/#/$defs/PullRequestNumber/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
if(errors === _errs10){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 > 2147483647 || isNaN(data2)){
const err1 = {instancePath:instancePath+"/pullRequest",schemaPath:"spec://protocol/#/$defs/PullRequestNumber/maximum",keyword:"maximum",params:{comparison: "<=", limit: 2147483647},message:"must be <= 2147483647"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
else {
if(data2 < 1 || isNaN(data2)){
const err2 = {instancePath:instancePath+"/pullRequest",schemaPath:"spec://protocol/#/$defs/PullRequestNumber/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
}
}
}
var _valid0 = _errs9 === errors;
valid3 = valid3 || _valid0;
if(!valid3){
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data2 === "string"){
if(data2.length > 2000 && func_0044e423799d(data2) > 2000){
const err3 = {instancePath:instancePath+"/pullRequest",schemaPath:"spec://protocol/#/$defs/PullRequestPage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
else {
if(!pattern_2d869bb73753.test(data2)){
const err4 = {instancePath:instancePath+"/pullRequest",schemaPath:"spec://protocol/#/$defs/PullRequestPage/pattern",keyword:"pattern",params:{},message:"must match pattern \"^https?://\\S+$\""};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
}
}
}
else {
const err5 = {instancePath:instancePath+"/pullRequest",schemaPath:"spec://protocol/#/$defs/PullRequestPage/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err5];
}
else {
vErrors.push(err5);
}
errors++;
}
}
var _valid0 = _errs12 === errors;
valid3 = valid3 || _valid0;
}
if(!valid3){
const err6 = {instancePath:instancePath+"/pullRequest",schemaPath:"#/properties/pullRequest/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err6];
}
else {
vErrors.push(err6);
}
errors++;
validate_type_SourceReference.errors = vErrors;
return false;
}
else {
errors = _errs8;
if(vErrors !== null){
if(_errs8){
vErrors.length = _errs8;
}
else {
vErrors = null;
}
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs15 = errors;
if(typeof data.includeUncommitted !== "boolean"){
validate_type_SourceReference.errors = [{instancePath:instancePath+"/includeUncommitted",schemaPath:"#/properties/includeUncommitted/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs15 === errors;
}
}
}
}
}
else {
validate_type_SourceReference.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SourceReference.errors = vErrors;
return errors === 0;
}

function validate_type_Steered(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.content === undefined) && (missing0 = "content"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate_type_Steered.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_Steered.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("steered" !== data0){
validate_type_Steered.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "steered"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_Steered.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_Steered.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_Steered.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_Steered.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_Steered.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_Steered.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_Steered.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_Steered.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.content !== undefined){
const _errs15 = errors;
if(typeof data.content !== "string"){
validate_type_Steered.errors = [{instancePath:instancePath+"/content",schemaPath:"#/properties/content/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data6 = data.userId;
const _errs17 = errors;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data6 === "string"){
if(data6.length > 255 && func_0044e423799d(data6) > 255){
validate_type_Steered.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_type_Steered.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_Steered.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_Steered.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_Steered.errors = vErrors;
return errors === 0;
}

function validate_type_SubagentText(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.parentToolCallId === undefined) && (missing0 = "parentToolCallId"))) || ((data.kind === undefined) && (missing0 = "kind"))) || ((data.text === undefined) && (missing0 = "text"))){
validate_type_SubagentText.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_SubagentText.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("subagent.text" !== data0){
validate_type_SubagentText.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "subagent.text"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_SubagentText.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SubagentText.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_SubagentText.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_SubagentText.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_SubagentText.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_SubagentText.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_SubagentText.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_SubagentText.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.parentToolCallId !== undefined){
let data5 = data.parentToolCallId;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 256 && func_0044e423799d(data5) > 256){
validate_type_SubagentText.errors = [{instancePath:instancePath+"/parentToolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_SubagentText.errors = [{instancePath:instancePath+"/parentToolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_SubagentText.errors = [{instancePath:instancePath+"/parentToolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.kind !== undefined){
let data6 = data.kind;
const _errs18 = errors;
if(typeof data6 !== "string"){
validate_type_SubagentText.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data6 === "message") || (data6 === "thought"))){
validate_type_SubagentText.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/enum",keyword:"enum",params:{allowedValues: schema_0f50b12d824e.properties.kind.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.text !== undefined){
const _errs20 = errors;
if(typeof data.text !== "string"){
validate_type_SubagentText.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
validate_type_SubagentText.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SubagentText.errors = vErrors;
return errors === 0;
}

function validate_type_TerminalComplete(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.terminalId === undefined) && (missing0 = "terminalId"))){
validate_type_TerminalComplete.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_TerminalComplete.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("terminal.complete" !== data0){
validate_type_TerminalComplete.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "terminal.complete"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_TerminalComplete.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_TerminalComplete.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_TerminalComplete.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_TerminalComplete.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_TerminalComplete.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_TerminalComplete.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_TerminalComplete.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_TerminalComplete.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.terminalId !== undefined){
const _errs15 = errors;
if(typeof data.terminalId !== "string"){
validate_type_TerminalComplete.errors = [{instancePath:instancePath+"/terminalId",schemaPath:"#/properties/terminalId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.toolCallId !== undefined){
let data6 = data.toolCallId;
const _errs17 = errors;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data6 === "string"){
if(data6.length > 256 && func_0044e423799d(data6) > 256){
validate_type_TerminalComplete.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_type_TerminalComplete.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_TerminalComplete.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.exitCode !== undefined){
let data7 = data.exitCode;
const _errs20 = errors;
if(!(((typeof data7 == "number") && (!(data7 % 1) && !isNaN(data7))) && (isFinite(data7)))){
validate_type_TerminalComplete.errors = [{instancePath:instancePath+"/exitCode",schemaPath:"#/properties/exitCode/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.signal !== undefined){
const _errs22 = errors;
if(typeof data.signal !== "string"){
validate_type_TerminalComplete.errors = [{instancePath:instancePath+"/signal",schemaPath:"#/properties/signal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_TerminalComplete.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_TerminalComplete.errors = vErrors;
return errors === 0;
}

function validate_type_TerminalStream(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.terminalId === undefined) && (missing0 = "terminalId"))) || ((data.stream === undefined) && (missing0 = "stream"))) || ((data.data === undefined) && (missing0 = "data"))){
validate_type_TerminalStream.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("terminal.stream" !== data0){
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "terminal.stream"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.terminalId !== undefined){
const _errs15 = errors;
if(typeof data.terminalId !== "string"){
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/terminalId",schemaPath:"#/properties/terminalId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.toolCallId !== undefined){
let data6 = data.toolCallId;
const _errs17 = errors;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data6 === "string"){
if(data6.length > 256 && func_0044e423799d(data6) > 256){
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.stream !== undefined){
let data7 = data.stream;
const _errs20 = errors;
if(typeof data7 !== "string"){
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/stream",schemaPath:"#/properties/stream/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data7 === "stdout") || (data7 === "stderr"))){
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/stream",schemaPath:"#/properties/stream/enum",keyword:"enum",params:{allowedValues: schema_f66e0278098d.properties.stream.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.data !== undefined){
const _errs22 = errors;
if(typeof data.data !== "string"){
validate_type_TerminalStream.errors = [{instancePath:instancePath+"/data",schemaPath:"#/properties/data/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_TerminalStream.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_TerminalStream.errors = vErrors;
return errors === 0;
}

function validate_type_TestPaths(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 50){
validate_type_TestPaths.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 500 && func_0044e423799d(data0) > 500){
validate_type_TestPaths.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/CopyFilePattern/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_type_TestPaths.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/CopyFilePattern/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_TestPaths.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/CopyFilePattern/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_TestPaths.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_TestPaths.errors = vErrors;
return errors === 0;
}

function validate_type_TextBlock(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.type === undefined) && (missing0 = "type")) || ((data.text === undefined) && (missing0 = "text"))){
validate_type_TextBlock.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_TextBlock.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("text" !== data0){
validate_type_TextBlock.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "text"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.text !== undefined){
const _errs3 = errors;
if(typeof data.text !== "string"){
validate_type_TextBlock.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.media !== undefined){
const _errs5 = errors;
if(!(validate_type_Media(data.media, {instancePath:instancePath+"/media",parentData:data,parentDataProperty:"media",rootData}))){
vErrors = vErrors === null ? validate_type_Media.errors : vErrors.concat(validate_type_Media.errors);
errors = vErrors.length;
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_TextBlock.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_TextBlock.errors = vErrors;
return errors === 0;
}

function validate_type_TextDelta(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.text === undefined) && (missing0 = "text"))){
validate_type_TextDelta.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_TextDelta.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("text_delta" !== data0){
validate_type_TextDelta.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "text_delta"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_TextDelta.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_TextDelta.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_TextDelta.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_TextDelta.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_TextDelta.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_TextDelta.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_TextDelta.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_TextDelta.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.text !== undefined){
const _errs15 = errors;
if(typeof data.text !== "string"){
validate_type_TextDelta.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.messageId !== undefined){
const _errs17 = errors;
if(typeof data.messageId !== "string"){
validate_type_TextDelta.errors = [{instancePath:instancePath+"/messageId",schemaPath:"#/properties/messageId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.media !== undefined){
const _errs19 = errors;
if(!(validate_type_Media(data.media, {instancePath:instancePath+"/media",parentData:data,parentDataProperty:"media",rootData}))){
vErrors = vErrors === null ? validate_type_Media.errors : vErrors.concat(validate_type_Media.errors);
errors = vErrors.length;
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
validate_type_TextDelta.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_TextDelta.errors = vErrors;
return errors === 0;
}

function validate_type_ThinkingComplete(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.text === undefined) && (missing0 = "text"))){
validate_type_ThinkingComplete.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ThinkingComplete.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("thinking.complete" !== data0){
validate_type_ThinkingComplete.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "thinking.complete"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ThinkingComplete.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ThinkingComplete.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ThinkingComplete.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ThinkingComplete.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ThinkingComplete.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ThinkingComplete.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ThinkingComplete.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ThinkingComplete.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.text !== undefined){
const _errs15 = errors;
if(typeof data.text !== "string"){
validate_type_ThinkingComplete.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_type_ThinkingComplete.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ThinkingComplete.errors = vErrors;
return errors === 0;
}

function validate_type_ThinkingProgress(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.text === undefined) && (missing0 = "text"))){
validate_type_ThinkingProgress.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ThinkingProgress.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("thinking.progress" !== data0){
validate_type_ThinkingProgress.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "thinking.progress"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ThinkingProgress.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ThinkingProgress.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ThinkingProgress.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ThinkingProgress.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ThinkingProgress.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ThinkingProgress.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ThinkingProgress.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ThinkingProgress.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.text !== undefined){
const _errs15 = errors;
if(typeof data.text !== "string"){
validate_type_ThinkingProgress.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_type_ThinkingProgress.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ThinkingProgress.errors = vErrors;
return errors === 0;
}

function validate_type_ThinkingStart(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))){
validate_type_ThinkingStart.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ThinkingStart.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("thinking.start" !== data0){
validate_type_ThinkingStart.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "thinking.start"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ThinkingStart.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ThinkingStart.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ThinkingStart.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ThinkingStart.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ThinkingStart.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ThinkingStart.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ThinkingStart.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ThinkingStart.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
validate_type_ThinkingStart.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ThinkingStart.errors = vErrors;
return errors === 0;
}

function validate_type_ToolCall(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))) || ((data.toolName === undefined) && (missing0 = "toolName"))) || ((data.input === undefined) && (missing0 = "input"))){
validate_type_ToolCall.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ToolCall.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_call" !== data0){
validate_type_ToolCall.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_call"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ToolCall.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ToolCall.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ToolCall.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ToolCall.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ToolCall.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ToolCall.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ToolCall.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ToolCall.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.toolCallId !== undefined){
let data5 = data.toolCallId;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 256 && func_0044e423799d(data5) > 256){
validate_type_ToolCall.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_ToolCall.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ToolCall.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.toolName !== undefined){
const _errs18 = errors;
if(typeof data.toolName !== "string"){
validate_type_ToolCall.errors = [{instancePath:instancePath+"/toolName",schemaPath:"#/properties/toolName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.locations !== undefined){
let data7 = data.locations;
const _errs20 = errors;
if(errors === _errs20){
if(Array.isArray(data7)){
var valid6 = true;
const len0 = data7.length;
for(let i0=0; i0<len0; i0++){
let data8 = data7[i0];
const _errs22 = errors;
const _errs23 = errors;
if(errors === _errs23){
if(data8 && typeof data8 == "object" && !Array.isArray(data8)){
let missing1;
if((data8.path === undefined) && (missing1 = "path")){
validate_type_ToolCall.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data8.path !== undefined){
const _errs25 = errors;
if(typeof data8.path !== "string"){
validate_type_ToolCall.errors = [{instancePath:instancePath+"/locations/" + i0+"/path",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid8 = _errs25 === errors;
}
else {
var valid8 = true;
}
if(valid8){
if(data8.line !== undefined){
let data10 = data8.line;
const _errs27 = errors;
if(!(((typeof data10 == "number") && (!(data10 % 1) && !isNaN(data10))) && (isFinite(data10)))){
validate_type_ToolCall.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs27){
if((typeof data10 == "number") && (isFinite(data10))){
if(data10 < 1 || isNaN(data10)){
validate_type_ToolCall.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid8 = _errs27 === errors;
}
else {
var valid8 = true;
}
}
}
}
else {
validate_type_ToolCall.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid6 = _errs22 === errors;
if(!valid6){
break;
}
}
}
else {
validate_type_ToolCall.errors = [{instancePath:instancePath+"/locations",schemaPath:"#/properties/locations/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
validate_type_ToolCall.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ToolCall.errors = vErrors;
return errors === 0;
}

function validate_type_ToolCallDelta(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))) || ((data.delta === undefined) && (missing0 = "delta"))){
validate_type_ToolCallDelta.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ToolCallDelta.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_call_delta" !== data0){
validate_type_ToolCallDelta.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_call_delta"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ToolCallDelta.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ToolCallDelta.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ToolCallDelta.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ToolCallDelta.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ToolCallDelta.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ToolCallDelta.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ToolCallDelta.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ToolCallDelta.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.toolCallId !== undefined){
let data5 = data.toolCallId;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 256 && func_0044e423799d(data5) > 256){
validate_type_ToolCallDelta.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_ToolCallDelta.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ToolCallDelta.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.delta !== undefined){
const _errs18 = errors;
if(typeof data.delta !== "string"){
validate_type_ToolCallDelta.errors = [{instancePath:instancePath+"/delta",schemaPath:"#/properties/delta/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
else {
validate_type_ToolCallDelta.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ToolCallDelta.errors = vErrors;
return errors === 0;
}

function validate_type_ToolCallStart(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))) || ((data.toolName === undefined) && (missing0 = "toolName"))){
validate_type_ToolCallStart.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_call_start" !== data0){
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_call_start"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.toolCallId !== undefined){
let data5 = data.toolCallId;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 256 && func_0044e423799d(data5) > 256){
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.toolName !== undefined){
const _errs18 = errors;
if(typeof data.toolName !== "string"){
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/toolName",schemaPath:"#/properties/toolName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.title !== undefined){
const _errs20 = errors;
if(typeof data.title !== "string"){
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.kind !== undefined){
let data8 = data.kind;
const _errs22 = errors;
if(typeof data8 !== "string"){
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((((((((data8 === "read") || (data8 === "edit")) || (data8 === "delete")) || (data8 === "move")) || (data8 === "search")) || (data8 === "execute")) || (data8 === "think")) || (data8 === "fetch")) || (data8 === "switch_mode")) || (data8 === "other"))){
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/enum",keyword:"enum",params:{allowedValues: schema_f6ee9c5be26c.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.parentToolCallId !== undefined){
let data9 = data.parentToolCallId;
const _errs25 = errors;
const _errs26 = errors;
if(errors === _errs26){
if(typeof data9 === "string"){
if(data9.length > 256 && func_0044e423799d(data9) > 256){
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/parentToolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data9.length < 1){
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/parentToolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ToolCallStart.errors = [{instancePath:instancePath+"/parentToolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs25 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_ToolCallStart.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ToolCallStart.errors = vErrors;
return errors === 0;
}

function validate_type_ToolCallUpdate(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))){
validate_type_ToolCallUpdate.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_call_update" !== data0){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_call_update"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.toolCallId !== undefined){
let data5 = data.toolCallId;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 256 && func_0044e423799d(data5) > 256){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.title !== undefined){
const _errs18 = errors;
if(typeof data.title !== "string"){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.kind !== undefined){
let data7 = data.kind;
const _errs20 = errors;
if(typeof data7 !== "string"){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((((((((data7 === "read") || (data7 === "edit")) || (data7 === "delete")) || (data7 === "move")) || (data7 === "search")) || (data7 === "execute")) || (data7 === "think")) || (data7 === "fetch")) || (data7 === "switch_mode")) || (data7 === "other"))){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/enum",keyword:"enum",params:{allowedValues: schema_f6ee9c5be26c.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.status !== undefined){
let data8 = data.status;
const _errs23 = errors;
if(typeof data8 !== "string"){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/status",schemaPath:"#/properties/status/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data8 === "pending") || (data8 === "in_progress"))){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/status",schemaPath:"#/properties/status/enum",keyword:"enum",params:{allowedValues: schema_521a6fccdb1d.properties.status.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.locations !== undefined){
let data9 = data.locations;
const _errs25 = errors;
if(errors === _errs25){
if(Array.isArray(data9)){
var valid7 = true;
const len0 = data9.length;
for(let i0=0; i0<len0; i0++){
let data10 = data9[i0];
const _errs27 = errors;
const _errs28 = errors;
if(errors === _errs28){
if(data10 && typeof data10 == "object" && !Array.isArray(data10)){
let missing1;
if((data10.path === undefined) && (missing1 = "path")){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data10.path !== undefined){
const _errs30 = errors;
if(typeof data10.path !== "string"){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/locations/" + i0+"/path",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid9 = _errs30 === errors;
}
else {
var valid9 = true;
}
if(valid9){
if(data10.line !== undefined){
let data12 = data10.line;
const _errs32 = errors;
if(!(((typeof data12 == "number") && (!(data12 % 1) && !isNaN(data12))) && (isFinite(data12)))){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs32){
if((typeof data12 == "number") && (isFinite(data12))){
if(data12 < 1 || isNaN(data12)){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid9 = _errs32 === errors;
}
else {
var valid9 = true;
}
}
}
}
else {
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid7 = _errs27 === errors;
if(!valid7){
break;
}
}
}
else {
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/locations",schemaPath:"#/properties/locations/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs25 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.content !== undefined){
let data13 = data.content;
const _errs34 = errors;
if(errors === _errs34){
if(Array.isArray(data13)){
var valid10 = true;
const len1 = data13.length;
for(let i1=0; i1<len1; i1++){
const _errs36 = errors;
if(!(validate_type_ToolContent(data13[i1], {instancePath:instancePath+"/content/" + i1,parentData:data13,parentDataProperty:i1,rootData}))){
vErrors = vErrors === null ? validate_type_ToolContent.errors : vErrors.concat(validate_type_ToolContent.errors);
errors = vErrors.length;
}
var valid10 = _errs36 === errors;
if(!valid10){
break;
}
}
}
else {
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/content",schemaPath:"#/properties/content/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs34 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.allowedByRule !== undefined){
const _errs37 = errors;
if(typeof data.allowedByRule !== "boolean"){
validate_type_ToolCallUpdate.errors = [{instancePath:instancePath+"/allowedByRule",schemaPath:"#/properties/allowedByRule/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs37 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_ToolCallUpdate.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ToolCallUpdate.errors = vErrors;
return errors === 0;
}

function validate_type_ToolContent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.type === undefined) && (missing0 = "type")){
validate_type_ToolContent.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs2 = errors;
if(!(((data0 === "text") || (data0 === "diff")) || (data0 === "terminal"))){
validate_type_ToolContent.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/enum",keyword:"enum",params:{allowedValues: schema_21b5d77dd9db.properties.type.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const tag0 = data.type;
if(typeof tag0 == "string"){
if(tag0 === "text"){
if(!(validate_type_TextBlock(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_TextBlock.errors : vErrors.concat(validate_type_TextBlock.errors);
errors = vErrors.length;
}
}
else if(tag0 === "diff"){
const _errs5 = errors;
if(errors === _errs5){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing1;
if(((((data.type === undefined) && (missing1 = "type")) || ((data.path === undefined) && (missing1 = "path"))) || ((data.oldText === undefined) && (missing1 = "oldText"))) || ((data.newText === undefined) && (missing1 = "newText"))){
validate_type_ToolContent.errors = [{instancePath,schemaPath:"spec://protocol/#/$defs/DiffBlock/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data1 = data.type;
const _errs7 = errors;
if(typeof data1 !== "string"){
validate_type_ToolContent.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/DiffBlock/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("diff" !== data1){
validate_type_ToolContent.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/DiffBlock/properties/type/const",keyword:"const",params:{allowedValue: "diff"},message:"must be equal to constant"}];
return false;
}
var valid5 = _errs7 === errors;
}
else {
var valid5 = true;
}
if(valid5){
if(data.path !== undefined){
const _errs9 = errors;
if(typeof data.path !== "string"){
validate_type_ToolContent.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/DiffBlock/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid5 = _errs9 === errors;
}
else {
var valid5 = true;
}
if(valid5){
if(data.oldText !== undefined){
let data3 = data.oldText;
const _errs11 = errors;
const _errs12 = errors;
let valid6 = false;
const _errs13 = errors;
if(typeof data3 !== "string"){
const err0 = {instancePath:instancePath+"/oldText",schemaPath:"spec://protocol/#/$defs/DiffBlock/properties/oldText/anyOf/0/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err0];
}
else {
vErrors.push(err0);
}
errors++;
}
var _valid0 = _errs13 === errors;
valid6 = valid6 || _valid0;
if(!valid6){
const _errs15 = errors;
if(data3 !== null){
const err1 = {instancePath:instancePath+"/oldText",schemaPath:"spec://protocol/#/$defs/DiffBlock/properties/oldText/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
var _valid0 = _errs15 === errors;
valid6 = valid6 || _valid0;
}
if(!valid6){
const err2 = {instancePath:instancePath+"/oldText",schemaPath:"spec://protocol/#/$defs/DiffBlock/properties/oldText/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
validate_type_ToolContent.errors = vErrors;
return false;
}
else {
errors = _errs12;
if(vErrors !== null){
if(_errs12){
vErrors.length = _errs12;
}
else {
vErrors = null;
}
}
}
var valid5 = _errs11 === errors;
}
else {
var valid5 = true;
}
if(valid5){
if(data.newText !== undefined){
const _errs17 = errors;
if(typeof data.newText !== "string"){
validate_type_ToolContent.errors = [{instancePath:instancePath+"/newText",schemaPath:"spec://protocol/#/$defs/DiffBlock/properties/newText/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid5 = _errs17 === errors;
}
else {
var valid5 = true;
}
}
}
}
}
}
else {
validate_type_ToolContent.errors = [{instancePath,schemaPath:"spec://protocol/#/$defs/DiffBlock/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
}
else if(tag0 === "terminal"){
const _errs20 = errors;
if(errors === _errs20){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing2;
if(((data.type === undefined) && (missing2 = "type")) || ((data.terminalId === undefined) && (missing2 = "terminalId"))){
validate_type_ToolContent.errors = [{instancePath,schemaPath:"spec://protocol/#/$defs/TerminalBlock/required",keyword:"required",params:{missingProperty: missing2},message:"must have required property '"+missing2+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data5 = data.type;
const _errs22 = errors;
if(typeof data5 !== "string"){
validate_type_ToolContent.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/TerminalBlock/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("terminal" !== data5){
validate_type_ToolContent.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/TerminalBlock/properties/type/const",keyword:"const",params:{allowedValue: "terminal"},message:"must be equal to constant"}];
return false;
}
var valid9 = _errs22 === errors;
}
else {
var valid9 = true;
}
if(valid9){
if(data.terminalId !== undefined){
const _errs24 = errors;
if(typeof data.terminalId !== "string"){
validate_type_ToolContent.errors = [{instancePath:instancePath+"/terminalId",schemaPath:"spec://protocol/#/$defs/TerminalBlock/properties/terminalId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid9 = _errs24 === errors;
}
else {
var valid9 = true;
}
}
}
}
else {
validate_type_ToolContent.errors = [{instancePath,schemaPath:"spec://protocol/#/$defs/TerminalBlock/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
}
else {
validate_type_ToolContent.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "type", tagValue: tag0},message:"value of tag \"type\" must be in oneOf"}];
return false;
}
}
else {
validate_type_ToolContent.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "type", tagValue: tag0},message:"tag \"type\" must be string"}];
return false;
}
}
}
}
else {
validate_type_ToolContent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ToolContent.errors = vErrors;
return errors === 0;
}

function validate_type_ToolError(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))) || ((data.message === undefined) && (missing0 = "message"))){
validate_type_ToolError.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ToolError.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_error" !== data0){
validate_type_ToolError.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_error"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ToolError.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ToolError.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ToolError.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ToolError.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ToolError.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ToolError.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ToolError.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ToolError.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.toolCallId !== undefined){
let data5 = data.toolCallId;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 256 && func_0044e423799d(data5) > 256){
validate_type_ToolError.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_ToolError.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ToolError.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.message !== undefined){
const _errs18 = errors;
if(typeof data.message !== "string"){
validate_type_ToolError.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.interrupted !== undefined){
const _errs20 = errors;
if(typeof data.interrupted !== "boolean"){
validate_type_ToolError.errors = [{instancePath:instancePath+"/interrupted",schemaPath:"#/properties/interrupted/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
validate_type_ToolError.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ToolError.errors = vErrors;
return errors === 0;
}

function validate_type_ToolResult(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))) || ((data.output === undefined) && (missing0 = "output"))){
validate_type_ToolResult.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ToolResult.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_result" !== data0){
validate_type_ToolResult.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_result"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_ToolResult.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ToolResult.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_ToolResult.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_ToolResult.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_ToolResult.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_ToolResult.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_ToolResult.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ToolResult.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.toolCallId !== undefined){
let data5 = data.toolCallId;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 256 && func_0044e423799d(data5) > 256){
validate_type_ToolResult.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_ToolResult.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_ToolResult.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.content !== undefined){
let data6 = data.content;
const _errs18 = errors;
if(errors === _errs18){
if(Array.isArray(data6)){
var valid6 = true;
const len0 = data6.length;
for(let i0=0; i0<len0; i0++){
const _errs20 = errors;
if(!(validate_type_ToolContent(data6[i0], {instancePath:instancePath+"/content/" + i0,parentData:data6,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_ToolContent.errors : vErrors.concat(validate_type_ToolContent.errors);
errors = vErrors.length;
}
var valid6 = _errs20 === errors;
if(!valid6){
break;
}
}
}
else {
validate_type_ToolResult.errors = [{instancePath:instancePath+"/content",schemaPath:"#/properties/content/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.durationMs !== undefined){
let data8 = data.durationMs;
const _errs21 = errors;
const _errs22 = errors;
if(!(((typeof data8 == "number") && (!(data8 % 1) && !isNaN(data8))) && (isFinite(data8)))){
validate_type_ToolResult.errors = [{instancePath:instancePath+"/durationMs",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs22){
if((typeof data8 == "number") && (isFinite(data8))){
if(data8 < 0 || isNaN(data8)){
validate_type_ToolResult.errors = [{instancePath:instancePath+"/durationMs",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.inBackground !== undefined){
const _errs24 = errors;
if(typeof data.inBackground !== "boolean"){
validate_type_ToolResult.errors = [{instancePath:instancePath+"/inBackground",schemaPath:"#/properties/inBackground/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_ToolResult.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ToolResult.errors = vErrors;
return errors === 0;
}

function validate_type_TrustRequest(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.repositoryId === undefined) && (missing0 = "repositoryId")) || ((data.files === undefined) && (missing0 = "files"))) || ((data.moreFiles === undefined) && (missing0 = "moreFiles"))) || ((data.commands === undefined) && (missing0 = "commands"))) || ((data.acceptance === undefined) && (missing0 = "acceptance"))){
validate_type_TrustRequest.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.repositoryId !== undefined){
let data0 = data.repositoryId;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "repositoryId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/repositoryId",schemaPath:"spec://protocol/#/$defs/RepositoryId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/repositoryId",schemaPath:"spec://protocol/#/$defs/RepositoryId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.files !== undefined){
let data1 = data.files;
const _errs4 = errors;
if(errors === _errs4){
if(Array.isArray(data1)){
if(data1.length > 50){
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/files",schemaPath:"#/properties/files/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(data2 && typeof data2 == "object" && !Array.isArray(data2)){
let missing1;
if(((data2.path === undefined) && (missing1 = "path")) || ((data2.lines === undefined) && (missing1 = "lines"))){
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/files/" + i0,schemaPath:"spec://protocol/#/$defs/ProgramFile/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data2.path !== undefined){
const _errs9 = errors;
if(typeof data2.path !== "string"){
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/files/" + i0+"/path",schemaPath:"spec://protocol/#/$defs/ProgramFile/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid4 = _errs9 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data2.lines !== undefined){
let data4 = data2.lines;
const _errs11 = errors;
if(errors === _errs11){
if(Array.isArray(data4)){
if(data4.length > 30){
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/files/" + i0+"/lines",schemaPath:"spec://protocol/#/$defs/ProgramFile/properties/lines/maxItems",keyword:"maxItems",params:{limit: 30},message:"must NOT have more than 30 items"}];
return false;
}
else {
var valid5 = true;
const len1 = data4.length;
for(let i1=0; i1<len1; i1++){
const _errs13 = errors;
if(typeof data4[i1] !== "string"){
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/files/" + i0+"/lines/" + i1,schemaPath:"spec://protocol/#/$defs/ProgramFile/properties/lines/items/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid5 = _errs13 === errors;
if(!valid5){
break;
}
}
}
}
else {
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/files/" + i0+"/lines",schemaPath:"spec://protocol/#/$defs/ProgramFile/properties/lines/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid4 = _errs11 === errors;
}
else {
var valid4 = true;
}
if(valid4){
if(data2.isShortened !== undefined){
const _errs15 = errors;
if(typeof data2.isShortened !== "boolean"){
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/files/" + i0+"/isShortened",schemaPath:"spec://protocol/#/$defs/ProgramFile/properties/isShortened/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid4 = _errs15 === errors;
}
else {
var valid4 = true;
}
}
}
}
}
else {
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/files/" + i0,schemaPath:"spec://protocol/#/$defs/ProgramFile/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid2 = _errs6 === errors;
if(!valid2){
break;
}
}
}
}
else {
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/files",schemaPath:"#/properties/files/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.moreFiles !== undefined){
let data7 = data.moreFiles;
const _errs17 = errors;
const _errs18 = errors;
if(!(((typeof data7 == "number") && (!(data7 % 1) && !isNaN(data7))) && (isFinite(data7)))){
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/moreFiles",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs18){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 < 0 || isNaN(data7)){
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/moreFiles",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.commands !== undefined){
let data8 = data.commands;
const _errs20 = errors;
if(errors === _errs20){
if(Array.isArray(data8)){
var valid7 = true;
const len2 = data8.length;
for(let i2=0; i2<len2; i2++){
const _errs22 = errors;
if(typeof data8[i2] !== "string"){
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/commands/" + i2,schemaPath:"#/properties/commands/items/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid7 = _errs22 === errors;
if(!valid7){
break;
}
}
}
else {
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/commands",schemaPath:"#/properties/commands/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.acceptance !== undefined){
let data10 = data.acceptance;
const _errs24 = errors;
if(errors === _errs24){
if(data10 && typeof data10 == "object" && !Array.isArray(data10)){
if(data10.isTrusted !== undefined){
const _errs26 = errors;
if(typeof data10.isTrusted !== "boolean"){
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/acceptance/isTrusted",schemaPath:"#/properties/acceptance/properties/isTrusted/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid8 = _errs26 === errors;
}
else {
var valid8 = true;
}
if(valid8){
if(data10.acceptedVersions !== undefined){
const _errs28 = errors;
if(!(validate_type_AcceptedVersions(data10.acceptedVersions, {instancePath:instancePath+"/acceptance/acceptedVersions",parentData:data10,parentDataProperty:"acceptedVersions",rootData}))){
vErrors = vErrors === null ? validate_type_AcceptedVersions.errors : vErrors.concat(validate_type_AcceptedVersions.errors);
errors = vErrors.length;
}
var valid8 = _errs28 === errors;
}
else {
var valid8 = true;
}
}
}
else {
validate_type_TrustRequest.errors = [{instancePath:instancePath+"/acceptance",schemaPath:"#/properties/acceptance/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
validate_type_TrustRequest.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_TrustRequest.errors = vErrors;
return errors === 0;
}

function validate_type_TurnComplete(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.finalText === undefined) && (missing0 = "finalText"))) || ((data.stopReason === undefined) && (missing0 = "stopReason"))) || ((data.usage === undefined) && (missing0 = "usage"))){
validate_type_TurnComplete.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_TurnComplete.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("turn_complete" !== data0){
validate_type_TurnComplete.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "turn_complete"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_TurnComplete.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_TurnComplete.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_TurnComplete.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_TurnComplete.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_TurnComplete.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_TurnComplete.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_TurnComplete.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_TurnComplete.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.finalText !== undefined){
const _errs15 = errors;
if(typeof data.finalText !== "string"){
validate_type_TurnComplete.errors = [{instancePath:instancePath+"/finalText",schemaPath:"#/properties/finalText/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.stopReason !== undefined){
let data6 = data.stopReason;
const _errs17 = errors;
if(typeof data6 !== "string"){
validate_type_TurnComplete.errors = [{instancePath:instancePath+"/stopReason",schemaPath:"#/properties/stopReason/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data6 === "end_turn") || (data6 === "max_tokens")) || (data6 === "max_turn_requests")) || (data6 === "refusal"))){
validate_type_TurnComplete.errors = [{instancePath:instancePath+"/stopReason",schemaPath:"#/properties/stopReason/enum",keyword:"enum",params:{allowedValues: schema_bbe3e955154e.properties.stopReason.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.usage !== undefined){
const _errs19 = errors;
if(!(validate_type_TurnUsage(data.usage, {instancePath:instancePath+"/usage",parentData:data,parentDataProperty:"usage",rootData}))){
vErrors = vErrors === null ? validate_type_TurnUsage.errors : vErrors.concat(validate_type_TurnUsage.errors);
errors = vErrors.length;
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.background !== undefined){
let data8 = data.background;
const _errs20 = errors;
if(errors === _errs20){
if(Array.isArray(data8)){
var valid5 = true;
const len0 = data8.length;
for(let i0=0; i0<len0; i0++){
const _errs22 = errors;
if(!(validate_type_BackgroundWork(data8[i0], {instancePath:instancePath+"/background/" + i0,parentData:data8,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_BackgroundWork.errors : vErrors.concat(validate_type_BackgroundWork.errors);
errors = vErrors.length;
}
var valid5 = _errs22 === errors;
if(!valid5){
break;
}
}
}
else {
validate_type_TurnComplete.errors = [{instancePath:instancePath+"/background",schemaPath:"#/properties/background/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_TurnComplete.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_TurnComplete.errors = vErrors;
return errors === 0;
}

function validate_type_TurnError(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.code === undefined) && (missing0 = "code"))) || ((data.message === undefined) && (missing0 = "message"))) || ((data.retryable === undefined) && (missing0 = "retryable"))){
validate_type_TurnError.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_TurnError.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("turn_error" !== data0){
validate_type_TurnError.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "turn_error"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_TurnError.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_TurnError.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_TurnError.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_TurnError.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_TurnError.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_TurnError.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_TurnError.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_TurnError.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.code !== undefined){
let data5 = data.code;
const _errs15 = errors;
if(typeof data5 !== "string"){
validate_type_TurnError.errors = [{instancePath:instancePath+"/code",schemaPath:"spec://protocol/#/$defs/ErrorCode/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((data5 === "INVALID_JSON") || (data5 === "INVALID_MESSAGE")) || (data5 === "INVALID_REQUEST")) || (data5 === "METHOD_NOT_FOUND")) || (data5 === "REQUEST_CANCELLED")) || (data5 === "MESSAGE_TOO_LARGE")) || (data5 === "UNAUTHENTICATED")) || (data5 === "AUTH_FAILED")) || (data5 === "AUTH_TIMEOUT")) || (data5 === "AUTH_RATE_LIMITED")) || (data5 === "FORBIDDEN")) || (data5 === "STEP_UP_REQUIRED")) || (data5 === "RATE_LIMITED")) || (data5 === "PROTOCOL_VERSION_MISMATCH")) || (data5 === "SESSION_NOT_FOUND")) || (data5 === "SESSION_ARCHIVED")) || (data5 === "INVALID_STATE")) || (data5 === "TURN_IN_PROGRESS")) || (data5 === "NO_ACTIVE_TURN")) || (data5 === "QUESTION_NOT_FOUND")) || (data5 === "FILE_NOT_FOUND")) || (data5 === "ITERATION_NOT_FOUND")) || (data5 === "PATH_OUTSIDE_WORKSPACE")) || (data5 === "FILE_TOO_LARGE")) || (data5 === "RANGE_NOT_SATISFIABLE")) || (data5 === "QUOTA_EXCEEDED")) || (data5 === "UNSUPPORTED_MEDIA_TYPE")) || (data5 === "OBJECTS_UNAVAILABLE")) || (data5 === "QUEUE_FULL")) || (data5 === "TURN_NOT_QUEUED")) || (data5 === "TURN_STOPPED")) || (data5 === "TURN_TIMED_OUT")) || (data5 === "OUTPUT_INVALID")) || (data5 === "AGENT_NOT_FOUND")) || (data5 === "AGENT_UNAVAILABLE")) || (data5 === "AGENT_FAILED")) || (data5 === "UPSTREAM_TIMEOUT")) || (data5 === "GATEWAY_RESTARTED")) || (data5 === "INSUFFICIENT_CREDITS")) || (data5 === "BUDGET_EXCEEDED")) || (data5 === "ROOM_NOT_FOUND")) || (data5 === "ROOM_EXISTS")) || (data5 === "ROOM_FULL")) || (data5 === "JOIN_DENIED")) || (data5 === "EVENT_NOT_ALLOWED")) || (data5 === "VALIDATION_FAILED")) || (data5 === "MEMBER_NOT_FOUND")) || (data5 === "LAST_OWNER")) || (data5 === "TENANT_SUSPENDED")) || (data5 === "TENANT_ARCHIVED")) || (data5 === "NOT_FOUND")) || (data5 === "CONFLICT")) || (data5 === "VERSION_CONFLICT")) || (data5 === "PRECONDITION_FAILED")) || (data5 === "INTEGRATION_NOT_CONNECTED")) || (data5 === "INTEGRATION_REFUSED")) || (data5 === "INTEGRATION_UNAVAILABLE")) || (data5 === "CONFIG_UNAVAILABLE")) || (data5 === "COMPACTED")) || (data5 === "SLOW_CONSUMER")) || (data5 === "SHUTTING_DOWN")) || (data5 === "OWNER_UNAVAILABLE")) || (data5 === "OUTCOME_UNKNOWN")) || (data5 === "INTERNAL"))){
validate_type_TurnError.errors = [{instancePath:instancePath+"/code",schemaPath:"spec://protocol/#/$defs/ErrorCode/enum",keyword:"enum",params:{allowedValues: schema_5696378187a1.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.message !== undefined){
let data6 = data.message;
const _errs18 = errors;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data6 === "string"){
if(data6.length > 500 && func_0044e423799d(data6) > 500){
validate_type_TurnError.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate_type_TurnError.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.retryable !== undefined){
const _errs21 = errors;
if(typeof data.retryable !== "boolean"){
validate_type_TurnError.errors = [{instancePath:instancePath+"/retryable",schemaPath:"#/properties/retryable/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.usage !== undefined){
const _errs23 = errors;
if(!(validate_type_TurnUsage(data.usage, {instancePath:instancePath+"/usage",parentData:data,parentDataProperty:"usage",rootData}))){
vErrors = vErrors === null ? validate_type_TurnUsage.errors : vErrors.concat(validate_type_TurnUsage.errors);
errors = vErrors.length;
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_TurnError.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_TurnError.errors = vErrors;
return errors === 0;
}

function validate_type_TurnStarted(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.text === undefined) && (missing0 = "text"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate_type_TurnStarted.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("turn_started" !== data0){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "turn_started"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.clientTurnId !== undefined){
let data5 = data.clientTurnId;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 64 && func_0044e423799d(data5) > 64){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.text !== undefined){
const _errs18 = errors;
if(typeof data.text !== "string"){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data7 = data.userId;
const _errs20 = errors;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data7 === "string"){
if(data7.length > 255 && func_0044e423799d(data7) > 255){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data7.length < 1){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.startedBy !== undefined){
let data8 = data.startedBy;
const _errs23 = errors;
if(typeof data8 !== "string"){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/startedBy",schemaPath:"#/properties/startedBy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("agent" !== data8){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/startedBy",schemaPath:"#/properties/startedBy/const",keyword:"const",params:{allowedValue: "agent"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.writtenBy !== undefined){
let data9 = data.writtenBy;
const _errs25 = errors;
if(typeof data9 !== "string"){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/writtenBy",schemaPath:"#/properties/writtenBy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("gateway" !== data9){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/writtenBy",schemaPath:"#/properties/writtenBy/const",keyword:"const",params:{allowedValue: "gateway"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs25 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.attachments !== undefined){
let data10 = data.attachments;
const _errs27 = errors;
if(errors === _errs27){
if(Array.isArray(data10)){
if(data10.length > 20){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/attachments",schemaPath:"#/properties/attachments/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
var valid7 = true;
const len0 = data10.length;
for(let i0=0; i0<len0; i0++){
const _errs29 = errors;
if(!(validate_type_Media(data10[i0], {instancePath:instancePath+"/attachments/" + i0,parentData:data10,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_Media.errors : vErrors.concat(validate_type_Media.errors);
errors = vErrors.length;
}
var valid7 = _errs29 === errors;
if(!valid7){
break;
}
}
}
}
else {
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/attachments",schemaPath:"#/properties/attachments/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs27 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.frontEnd !== undefined){
let data12 = data.frontEnd;
const _errs30 = errors;
const _errs31 = errors;
if(errors === _errs31){
if(data12 && typeof data12 == "object" && !Array.isArray(data12)){
let missing1;
if((data12.runId === undefined) && (missing1 = "runId")){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/frontEnd",schemaPath:"spec://protocol/#/$defs/FrontEndPrompt/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data12.messageId !== undefined){
const _errs33 = errors;
if(typeof data12.messageId !== "string"){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/frontEnd/messageId",schemaPath:"spec://protocol/#/$defs/FrontEndPrompt/properties/messageId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid9 = _errs33 === errors;
}
else {
var valid9 = true;
}
if(valid9){
if(data12.runId !== undefined){
const _errs35 = errors;
if(typeof data12.runId !== "string"){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/frontEnd/runId",schemaPath:"spec://protocol/#/$defs/FrontEndPrompt/properties/runId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid9 = _errs35 === errors;
}
else {
var valid9 = true;
}
if(valid9){
if(data12.context !== undefined){
const _errs37 = errors;
if(typeof data12.context !== "string"){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/frontEnd/context",schemaPath:"spec://protocol/#/$defs/FrontEndPrompt/properties/context/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid9 = _errs37 === errors;
}
else {
var valid9 = true;
}
}
}
}
}
else {
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/frontEnd",schemaPath:"spec://protocol/#/$defs/FrontEndPrompt/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs30 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.withdrawn !== undefined){
const _errs39 = errors;
if(typeof data.withdrawn !== "boolean"){
validate_type_TurnStarted.errors = [{instancePath:instancePath+"/withdrawn",schemaPath:"#/properties/withdrawn/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs39 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_TurnStarted.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_TurnStarted.errors = vErrors;
return errors === 0;
}

function validate_type_TurnStopped(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.partialText === undefined) && (missing0 = "partialText"))) || ((data.usage === undefined) && (missing0 = "usage"))){
validate_type_TurnStopped.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_TurnStopped.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("turn_stopped" !== data0){
validate_type_TurnStopped.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "turn_stopped"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_TurnStopped.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_TurnStopped.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_TurnStopped.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_TurnStopped.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_TurnStopped.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_TurnStopped.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_TurnStopped.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_TurnStopped.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.partialText !== undefined){
const _errs15 = errors;
if(typeof data.partialText !== "string"){
validate_type_TurnStopped.errors = [{instancePath:instancePath+"/partialText",schemaPath:"#/properties/partialText/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.usage !== undefined){
const _errs17 = errors;
if(!(validate_type_TurnUsage(data.usage, {instancePath:instancePath+"/usage",parentData:data,parentDataProperty:"usage",rootData}))){
vErrors = vErrors === null ? validate_type_TurnUsage.errors : vErrors.concat(validate_type_TurnUsage.errors);
errors = vErrors.length;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data7 = data.userId;
const _errs18 = errors;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data7 === "string"){
if(data7.length > 255 && func_0044e423799d(data7) > 255){
validate_type_TurnStopped.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data7.length < 1){
validate_type_TurnStopped.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_type_TurnStopped.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.withdrawn !== undefined){
const _errs21 = errors;
if(typeof data.withdrawn !== "boolean"){
validate_type_TurnStopped.errors = [{instancePath:instancePath+"/withdrawn",schemaPath:"#/properties/withdrawn/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_TurnStopped.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_TurnStopped.errors = vErrors;
return errors === 0;
}

function validate_type_TurnUsage(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.inputTokens === undefined) && (missing0 = "inputTokens")) || ((data.outputTokens === undefined) && (missing0 = "outputTokens"))){
validate_type_TurnUsage.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.inputTokens !== undefined){
let data0 = data.inputTokens;
const _errs1 = errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 < 0 || isNaN(data0)){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.outputTokens !== undefined){
let data1 = data.outputTokens;
const _errs4 = errors;
const _errs5 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs5){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 0 || isNaN(data1)){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cachedInputTokens !== undefined){
let data2 = data.cachedInputTokens;
const _errs7 = errors;
const _errs8 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs8){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 0 || isNaN(data2)){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cacheWriteTokens !== undefined){
let data3 = data.cacheWriteTokens;
const _errs10 = errors;
const _errs11 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs11){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.models !== undefined){
let data4 = data.models;
const _errs13 = errors;
if(errors === _errs13){
if(Array.isArray(data4)){
if(data4.length > 50){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid5 = true;
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
const _errs15 = errors;
if(!(validate_type_ModelUsage(data4[i0], {instancePath:instancePath+"/models/" + i0,parentData:data4,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_ModelUsage.errors : vErrors.concat(validate_type_ModelUsage.errors);
errors = vErrors.length;
}
var valid5 = _errs15 === errors;
if(!valid5){
break;
}
}
}
}
else {
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cost !== undefined){
const _errs16 = errors;
if(!(validate_type_Cost(data.cost, {instancePath:instancePath+"/cost",parentData:data,parentDataProperty:"cost",rootData}))){
vErrors = vErrors === null ? validate_type_Cost.errors : vErrors.concat(validate_type_Cost.errors);
errors = vErrors.length;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.meteredByProxy !== undefined){
const _errs17 = errors;
if(typeof data.meteredByProxy !== "boolean"){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/meteredByProxy",schemaPath:"#/properties/meteredByProxy/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credits !== undefined){
let data8 = data.credits;
const _errs19 = errors;
const _errs20 = errors;
if(errors === _errs20){
if(typeof data8 === "string"){
if(!pattern_be135fba95f1.test(data8)){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/credits",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/credits",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.unchargedCredits !== undefined){
let data9 = data.unchargedCredits;
const _errs22 = errors;
const _errs23 = errors;
if(errors === _errs23){
if(typeof data9 === "string"){
if(!pattern_be135fba95f1.test(data9)){
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_TurnUsage.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_TurnUsage.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_TurnUsage.errors = vErrors;
return errors === 0;
}

function validate_type_UsageUpdated(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.inputTokens === undefined) && (missing0 = "inputTokens"))) || ((data.outputTokens === undefined) && (missing0 = "outputTokens"))){
validate_type_UsageUpdated.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("usage.updated" !== data0){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "usage.updated"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data1 = data.sessionId;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.turnId !== undefined){
let data4 = data.turnId;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data4 === "string"){
func_223810ecdb56(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern_7048d6116204.test(data4)){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.inputTokens !== undefined){
let data5 = data.inputTokens;
const _errs15 = errors;
const _errs16 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs16){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 0 || isNaN(data5)){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.outputTokens !== undefined){
let data6 = data.outputTokens;
const _errs18 = errors;
const _errs19 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cachedInputTokens !== undefined){
let data7 = data.cachedInputTokens;
const _errs21 = errors;
const _errs22 = errors;
if(!(((typeof data7 == "number") && (!(data7 % 1) && !isNaN(data7))) && (isFinite(data7)))){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs22){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 < 0 || isNaN(data7)){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cacheWriteTokens !== undefined){
let data8 = data.cacheWriteTokens;
const _errs24 = errors;
const _errs25 = errors;
if(!(((typeof data8 == "number") && (!(data8 % 1) && !isNaN(data8))) && (isFinite(data8)))){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs25){
if((typeof data8 == "number") && (isFinite(data8))){
if(data8 < 0 || isNaN(data8)){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.models !== undefined){
let data9 = data.models;
const _errs27 = errors;
if(errors === _errs27){
if(Array.isArray(data9)){
if(data9.length > 50){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid9 = true;
const len0 = data9.length;
for(let i0=0; i0<len0; i0++){
const _errs29 = errors;
if(!(validate_type_ModelUsage(data9[i0], {instancePath:instancePath+"/models/" + i0,parentData:data9,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_ModelUsage.errors : vErrors.concat(validate_type_ModelUsage.errors);
errors = vErrors.length;
}
var valid9 = _errs29 === errors;
if(!valid9){
break;
}
}
}
}
else {
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs27 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cost !== undefined){
const _errs30 = errors;
if(!(validate_type_Cost(data.cost, {instancePath:instancePath+"/cost",parentData:data,parentDataProperty:"cost",rootData}))){
vErrors = vErrors === null ? validate_type_Cost.errors : vErrors.concat(validate_type_Cost.errors);
errors = vErrors.length;
}
var valid0 = _errs30 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.context !== undefined){
const _errs31 = errors;
if(!(validate_type_ContextSize(data.context, {instancePath:instancePath+"/context",parentData:data,parentDataProperty:"context",rootData}))){
vErrors = vErrors === null ? validate_type_ContextSize.errors : vErrors.concat(validate_type_ContextSize.errors);
errors = vErrors.length;
}
var valid0 = _errs31 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.meteredByProxy !== undefined){
const _errs32 = errors;
if(typeof data.meteredByProxy !== "boolean"){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/meteredByProxy",schemaPath:"#/properties/meteredByProxy/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs32 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.creditsReserved !== undefined){
let data14 = data.creditsReserved;
const _errs34 = errors;
const _errs35 = errors;
if(errors === _errs35){
if(typeof data14 === "string"){
if(!pattern_be135fba95f1.test(data14)){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/creditsReserved",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/creditsReserved",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs34 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.creditsSpent !== undefined){
let data15 = data.creditsSpent;
const _errs37 = errors;
const _errs38 = errors;
if(errors === _errs38){
if(typeof data15 === "string"){
if(!pattern_be135fba95f1.test(data15)){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/creditsSpent",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/creditsSpent",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs37 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.unchargedCredits !== undefined){
let data16 = data.unchargedCredits;
const _errs40 = errors;
const _errs41 = errors;
if(errors === _errs41){
if(typeof data16 === "string"){
if(!pattern_be135fba95f1.test(data16)){
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate_type_UsageUpdated.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs40 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_type_UsageUpdated.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_UsageUpdated.errors = vErrors;
return errors === 0;
}

function validate_type_VisitorBudget(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.maxTurnsPerDay === undefined) && (missing0 = "maxTurnsPerDay")){
validate_type_VisitorBudget.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.maxTurnsPerDay !== undefined){
let data0 = data.maxTurnsPerDay;
const _errs1 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate_type_VisitorBudget.errors = [{instancePath:instancePath+"/maxTurnsPerDay",schemaPath:"#/properties/maxTurnsPerDay/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs1){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 > 100000 || isNaN(data0)){
validate_type_VisitorBudget.errors = [{instancePath:instancePath+"/maxTurnsPerDay",schemaPath:"#/properties/maxTurnsPerDay/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100000},message:"must be <= 100000"}];
return false;
}
else {
if(data0 < 1 || isNaN(data0)){
validate_type_VisitorBudget.errors = [{instancePath:instancePath+"/maxTurnsPerDay",schemaPath:"#/properties/maxTurnsPerDay/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxCostPerDay !== undefined){
let data1 = data.maxCostPerDay;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_ff2eb8677a2e.test(data1)){
validate_type_VisitorBudget.errors = [{instancePath:instancePath+"/maxCostPerDay",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""}];
return false;
}
}
else {
validate_type_VisitorBudget.errors = [{instancePath:instancePath+"/maxCostPerDay",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_type_VisitorBudget.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_VisitorBudget.errors = vErrors;
return errors === 0;
}

function validate_type_WebhookCondition(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.field === undefined) && (missing0 = "field")) || ((data.values === undefined) && (missing0 = "values"))){
validate_type_WebhookCondition.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.field !== undefined){
let data0 = data.field;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 200 && func_0044e423799d(data0) > 200){
validate_type_WebhookCondition.errors = [{instancePath:instancePath+"/field",schemaPath:"#/properties/field/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(!pattern_c618be416424.test(data0)){
validate_type_WebhookCondition.errors = [{instancePath:instancePath+"/field",schemaPath:"#/properties/field/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(body|headers)([.][A-Za-z0-9_-]+)+$\""}];
return false;
}
}
}
else {
validate_type_WebhookCondition.errors = [{instancePath:instancePath+"/field",schemaPath:"#/properties/field/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.values !== undefined){
let data1 = data.values;
const _errs3 = errors;
if(errors === _errs3){
if(Array.isArray(data1)){
if(data1.length > 20){
validate_type_WebhookCondition.errors = [{instancePath:instancePath+"/values",schemaPath:"#/properties/values/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
if(data1.length < 1){
validate_type_WebhookCondition.errors = [{instancePath:instancePath+"/values",schemaPath:"#/properties/values/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs5 = errors;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 200 && func_0044e423799d(data2) > 200){
validate_type_WebhookCondition.errors = [{instancePath:instancePath+"/values/" + i0,schemaPath:"spec://protocol/#/$defs/ConditionValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
}
else {
validate_type_WebhookCondition.errors = [{instancePath:instancePath+"/values/" + i0,schemaPath:"spec://protocol/#/$defs/ConditionValue/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid1 = _errs5 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
validate_type_WebhookCondition.errors = [{instancePath:instancePath+"/values",schemaPath:"#/properties/values/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
}
}
}
else {
validate_type_WebhookCondition.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_WebhookCondition.errors = vErrors;
return errors === 0;
}

function validate_type_WebhookTrigger(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.type === undefined) && (missing0 = "type")) || ((data.scheme === undefined) && (missing0 = "scheme"))){
validate_type_WebhookTrigger.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_WebhookTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("webhook" !== data0){
validate_type_WebhookTrigger.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "webhook"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.scheme !== undefined){
let data1 = data.scheme;
const _errs3 = errors;
if(typeof data1 !== "string"){
validate_type_WebhookTrigger.errors = [{instancePath:instancePath+"/scheme",schemaPath:"spec://protocol/#/$defs/WebhookScheme/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((data1 === "none") || (data1 === "github")) || (data1 === "slack")) || (data1 === "stripe")) || (data1 === "standard"))){
validate_type_WebhookTrigger.errors = [{instancePath:instancePath+"/scheme",schemaPath:"spec://protocol/#/$defs/WebhookScheme/enum",keyword:"enum",params:{allowedValues: schema_8aa546904c18.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.conditions !== undefined){
let data2 = data.conditions;
const _errs6 = errors;
if(errors === _errs6){
if(Array.isArray(data2)){
if(data2.length > 10){
validate_type_WebhookTrigger.errors = [{instancePath:instancePath+"/conditions",schemaPath:"#/properties/conditions/maxItems",keyword:"maxItems",params:{limit: 10},message:"must NOT have more than 10 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
const _errs8 = errors;
if(!(validate_type_WebhookCondition(data2[i0], {instancePath:instancePath+"/conditions/" + i0,parentData:data2,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_WebhookCondition.errors : vErrors.concat(validate_type_WebhookCondition.errors);
errors = vErrors.length;
}
var valid2 = _errs8 === errors;
if(!valid2){
break;
}
}
}
}
else {
validate_type_WebhookTrigger.errors = [{instancePath:instancePath+"/conditions",schemaPath:"#/properties/conditions/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_type_WebhookTrigger.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_WebhookTrigger.errors = vErrors;
return errors === 0;
}

function validate_type_WorkerLabels(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 16){
validate_type_WorkerLabels.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 16},message:"must NOT have more than 16 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
let data0 = data[i0];
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 63 && func_0044e423799d(data0) > 63){
validate_type_WorkerLabels.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/WorkerLabel/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 63 characters"}];
return false;
}
else {
if(!pattern_8aad5ce69ab7.test(data0)){
validate_type_WorkerLabels.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/WorkerLabel/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._=-]*$\""}];
return false;
}
}
}
else {
validate_type_WorkerLabels.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/WorkerLabel/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
if(!valid0){
break;
}
}
}
}
else {
validate_type_WorkerLabels.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate_type_WorkerLabels.errors = vErrors;
return errors === 0;
}

function validate_whole_Archive(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.manifest === undefined) && (missing0 = "manifest")){
validate_whole_Archive.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.manifest !== undefined){
const _errs1 = errors;
if(!(validate_type_ArchiveManifest(data.manifest, {instancePath:instancePath+"/manifest",parentData:data,parentDataProperty:"manifest",rootData}))){
vErrors = vErrors === null ? validate_type_ArchiveManifest.errors : vErrors.concat(validate_type_ArchiveManifest.errors);
errors = vErrors.length;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessions !== undefined){
let data1 = data.sessions;
const _errs2 = errors;
if(errors === _errs2){
if(Array.isArray(data1)){
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
const _errs4 = errors;
if(!(validate_type_ArchivedSession(data1[i0], {instancePath:instancePath+"/sessions/" + i0,parentData:data1,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_ArchivedSession.errors : vErrors.concat(validate_type_ArchivedSession.errors);
errors = vErrors.length;
}
var valid1 = _errs4 === errors;
if(!valid1){
break;
}
}
}
else {
validate_whole_Archive.errors = [{instancePath:instancePath+"/sessions",schemaPath:"#/properties/sessions/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.events !== undefined){
let data3 = data.events;
const _errs5 = errors;
if(errors === _errs5){
if(Array.isArray(data3)){
var valid2 = true;
const len1 = data3.length;
for(let i1=0; i1<len1; i1++){
const _errs7 = errors;
if(!(validate_type_DurableEvent(data3[i1], {instancePath:instancePath+"/events/" + i1,parentData:data3,parentDataProperty:i1,rootData}))){
vErrors = vErrors === null ? validate_type_DurableEvent.errors : vErrors.concat(validate_type_DurableEvent.errors);
errors = vErrors.length;
}
var valid2 = _errs7 === errors;
if(!valid2){
break;
}
}
}
else {
validate_whole_Archive.errors = [{instancePath:instancePath+"/events",schemaPath:"#/properties/events/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.projects !== undefined){
let data5 = data.projects;
const _errs8 = errors;
if(errors === _errs8){
if(Array.isArray(data5)){
var valid3 = true;
const len2 = data5.length;
for(let i2=0; i2<len2; i2++){
const _errs10 = errors;
if(!(validate_type_Project(data5[i2], {instancePath:instancePath+"/projects/" + i2,parentData:data5,parentDataProperty:i2,rootData}))){
vErrors = vErrors === null ? validate_type_Project.errors : vErrors.concat(validate_type_Project.errors);
errors = vErrors.length;
}
var valid3 = _errs10 === errors;
if(!valid3){
break;
}
}
}
else {
validate_whole_Archive.errors = [{instancePath:instancePath+"/projects",schemaPath:"#/properties/projects/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.repositories !== undefined){
let data7 = data.repositories;
const _errs11 = errors;
if(errors === _errs11){
if(Array.isArray(data7)){
var valid4 = true;
const len3 = data7.length;
for(let i3=0; i3<len3; i3++){
const _errs13 = errors;
if(!(validate_type_ArchivedRepository(data7[i3], {instancePath:instancePath+"/repositories/" + i3,parentData:data7,parentDataProperty:i3,rootData}))){
vErrors = vErrors === null ? validate_type_ArchivedRepository.errors : vErrors.concat(validate_type_ArchivedRepository.errors);
errors = vErrors.length;
}
var valid4 = _errs13 === errors;
if(!valid4){
break;
}
}
}
else {
validate_whole_Archive.errors = [{instancePath:instancePath+"/repositories",schemaPath:"#/properties/repositories/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.files !== undefined){
let data9 = data.files;
const _errs14 = errors;
if(errors === _errs14){
if(Array.isArray(data9)){
var valid5 = true;
const len4 = data9.length;
for(let i4=0; i4<len4; i4++){
const _errs16 = errors;
if(!(validate_type_ArchivedFile(data9[i4], {instancePath:instancePath+"/files/" + i4,parentData:data9,parentDataProperty:i4,rootData}))){
vErrors = vErrors === null ? validate_type_ArchivedFile.errors : vErrors.concat(validate_type_ArchivedFile.errors);
errors = vErrors.length;
}
var valid5 = _errs16 === errors;
if(!valid5){
break;
}
}
}
else {
validate_whole_Archive.errors = [{instancePath:instancePath+"/files",schemaPath:"#/properties/files/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skills !== undefined){
let data11 = data.skills;
const _errs17 = errors;
if(errors === _errs17){
if(Array.isArray(data11)){
var valid6 = true;
const len5 = data11.length;
for(let i5=0; i5<len5; i5++){
const _errs19 = errors;
if(!(validate_type_ArchivedSkill(data11[i5], {instancePath:instancePath+"/skills/" + i5,parentData:data11,parentDataProperty:i5,rootData}))){
vErrors = vErrors === null ? validate_type_ArchivedSkill.errors : vErrors.concat(validate_type_ArchivedSkill.errors);
errors = vErrors.length;
}
var valid6 = _errs19 === errors;
if(!valid6){
break;
}
}
}
else {
validate_whole_Archive.errors = [{instancePath:instancePath+"/skills",schemaPath:"#/properties/skills/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.automations !== undefined){
let data13 = data.automations;
const _errs20 = errors;
if(errors === _errs20){
if(Array.isArray(data13)){
var valid7 = true;
const len6 = data13.length;
for(let i6=0; i6<len6; i6++){
const _errs22 = errors;
if(!(validate_type_ArchivedAutomation(data13[i6], {instancePath:instancePath+"/automations/" + i6,parentData:data13,parentDataProperty:i6,rootData}))){
vErrors = vErrors === null ? validate_type_ArchivedAutomation.errors : vErrors.concat(validate_type_ArchivedAutomation.errors);
errors = vErrors.length;
}
var valid7 = _errs22 === errors;
if(!valid7){
break;
}
}
}
else {
validate_whole_Archive.errors = [{instancePath:instancePath+"/automations",schemaPath:"#/properties/automations/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
let data15 = data.settings;
const _errs23 = errors;
if(errors === _errs23){
if(Array.isArray(data15)){
var valid8 = true;
const len7 = data15.length;
for(let i7=0; i7<len7; i7++){
const _errs25 = errors;
if(!(validate_type_ArchivedSetting(data15[i7], {instancePath:instancePath+"/settings/" + i7,parentData:data15,parentDataProperty:i7,rootData}))){
vErrors = vErrors === null ? validate_type_ArchivedSetting.errors : vErrors.concat(validate_type_ArchivedSetting.errors);
errors = vErrors.length;
}
var valid8 = _errs25 === errors;
if(!valid8){
break;
}
}
}
else {
validate_whole_Archive.errors = [{instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.roles !== undefined){
let data17 = data.roles;
const _errs26 = errors;
if(errors === _errs26){
if(Array.isArray(data17)){
var valid9 = true;
const len8 = data17.length;
for(let i8=0; i8<len8; i8++){
const _errs28 = errors;
if(!(validate_type_ArchivedRole(data17[i8], {instancePath:instancePath+"/roles/" + i8,parentData:data17,parentDataProperty:i8,rootData}))){
vErrors = vErrors === null ? validate_type_ArchivedRole.errors : vErrors.concat(validate_type_ArchivedRole.errors);
errors = vErrors.length;
}
var valid9 = _errs28 === errors;
if(!valid9){
break;
}
}
}
else {
validate_whole_Archive.errors = [{instancePath:instancePath+"/roles",schemaPath:"#/properties/roles/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.rooms !== undefined){
let data19 = data.rooms;
const _errs29 = errors;
if(errors === _errs29){
if(Array.isArray(data19)){
var valid10 = true;
const len9 = data19.length;
for(let i9=0; i9<len9; i9++){
const _errs31 = errors;
if(!(validate_type_ArchivedRoom(data19[i9], {instancePath:instancePath+"/rooms/" + i9,parentData:data19,parentDataProperty:i9,rootData}))){
vErrors = vErrors === null ? validate_type_ArchivedRoom.errors : vErrors.concat(validate_type_ArchivedRoom.errors);
errors = vErrors.length;
}
var valid10 = _errs31 === errors;
if(!valid10){
break;
}
}
}
else {
validate_whole_Archive.errors = [{instancePath:instancePath+"/rooms",schemaPath:"#/properties/rooms/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs29 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.roomEvents !== undefined){
let data21 = data.roomEvents;
const _errs32 = errors;
if(errors === _errs32){
if(Array.isArray(data21)){
var valid11 = true;
const len10 = data21.length;
for(let i10=0; i10<len10; i10++){
const _errs34 = errors;
if(!(validate_type_RoomEvent(data21[i10], {instancePath:instancePath+"/roomEvents/" + i10,parentData:data21,parentDataProperty:i10,rootData}))){
vErrors = vErrors === null ? validate_type_RoomEvent.errors : vErrors.concat(validate_type_RoomEvent.errors);
errors = vErrors.length;
}
var valid11 = _errs34 === errors;
if(!valid11){
break;
}
}
}
else {
validate_whole_Archive.errors = [{instancePath:instancePath+"/roomEvents",schemaPath:"#/properties/roomEvents/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs32 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.members !== undefined){
let data23 = data.members;
const _errs35 = errors;
if(errors === _errs35){
if(Array.isArray(data23)){
var valid12 = true;
const len11 = data23.length;
for(let i11=0; i11<len11; i11++){
const _errs37 = errors;
if(!(validate_type_ArchivedMember(data23[i11], {instancePath:instancePath+"/members/" + i11,parentData:data23,parentDataProperty:i11,rootData}))){
vErrors = vErrors === null ? validate_type_ArchivedMember.errors : vErrors.concat(validate_type_ArchivedMember.errors);
errors = vErrors.length;
}
var valid12 = _errs37 === errors;
if(!valid12){
break;
}
}
}
else {
validate_whole_Archive.errors = [{instancePath:instancePath+"/members",schemaPath:"#/properties/members/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs35 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credentials !== undefined){
let data25 = data.credentials;
const _errs38 = errors;
if(errors === _errs38){
if(Array.isArray(data25)){
var valid13 = true;
const len12 = data25.length;
for(let i12=0; i12<len12; i12++){
const _errs40 = errors;
if(!(validate_type_ArchivedCredential(data25[i12], {instancePath:instancePath+"/credentials/" + i12,parentData:data25,parentDataProperty:i12,rootData}))){
vErrors = vErrors === null ? validate_type_ArchivedCredential.errors : vErrors.concat(validate_type_ArchivedCredential.errors);
errors = vErrors.length;
}
var valid13 = _errs40 === errors;
if(!valid13){
break;
}
}
}
else {
validate_whole_Archive.errors = [{instancePath:instancePath+"/credentials",schemaPath:"#/properties/credentials/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs38 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_Archive.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_Archive.errors = vErrors;
return errors === 0;
}

function validate_whole_ArchiveManifest(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.format === undefined) && (missing0 = "format")) || ((data.version === undefined) && (missing0 = "version"))) || ((data.entries === undefined) && (missing0 = "entries"))){
validate_whole_ArchiveManifest.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.format !== undefined){
let data0 = data.format;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_ArchiveManifest.errors = [{instancePath:instancePath+"/format",schemaPath:"#/properties/format/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("diminuendo" !== data0){
validate_whole_ArchiveManifest.errors = [{instancePath:instancePath+"/format",schemaPath:"#/properties/format/const",keyword:"const",params:{allowedValue: "diminuendo"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.version !== undefined){
let data1 = data.version;
const _errs3 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_whole_ArchiveManifest.errors = [{instancePath:instancePath+"/version",schemaPath:"#/properties/version/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs3){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 2147483647 || isNaN(data1)){
validate_whole_ArchiveManifest.errors = [{instancePath:instancePath+"/version",schemaPath:"#/properties/version/maximum",keyword:"maximum",params:{comparison: "<=", limit: 2147483647},message:"must be <= 2147483647"}];
return false;
}
else {
if(data1 < 1 || isNaN(data1)){
validate_whole_ArchiveManifest.errors = [{instancePath:instancePath+"/version",schemaPath:"#/properties/version/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.entries !== undefined){
let data2 = data.entries;
const _errs5 = errors;
if(errors === _errs5){
if(Array.isArray(data2)){
var valid1 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
const _errs7 = errors;
if(!(validate_type_ArchiveEntry(data2[i0], {instancePath:instancePath+"/entries/" + i0,parentData:data2,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_ArchiveEntry.errors : vErrors.concat(validate_type_ArchiveEntry.errors);
errors = vErrors.length;
}
var valid1 = _errs7 === errors;
if(!valid1){
break;
}
}
}
else {
validate_whole_ArchiveManifest.errors = [{instancePath:instancePath+"/entries",schemaPath:"#/properties/entries/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_whole_ArchiveManifest.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ArchiveManifest.errors = vErrors;
return errors === 0;
}

function validate_whole_ArchivedAutomation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.id === undefined) && (missing0 = "id")) || ((data.definition === undefined) && (missing0 = "definition"))) || ((data.state === undefined) && (missing0 = "state"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))){
validate_whole_ArchivedAutomation.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_whole_ArchivedAutomation.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/AutomationId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ArchivedAutomation.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/AutomationId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.definition !== undefined){
const _errs4 = errors;
if(!(validate_type_NewAutomation(data.definition, {instancePath:instancePath+"/definition",parentData:data,parentDataProperty:"definition",rootData}))){
vErrors = vErrors === null ? validate_type_NewAutomation.errors : vErrors.concat(validate_type_NewAutomation.errors);
errors = vErrors.length;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.state !== undefined){
let data2 = data.state;
const _errs5 = errors;
if(typeof data2 !== "string"){
validate_whole_ArchivedAutomation.errors = [{instancePath:instancePath+"/state",schemaPath:"spec://protocol/#/$defs/AutomationState/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data2 === "active") || (data2 === "paused"))){
validate_whole_ArchivedAutomation.errors = [{instancePath:instancePath+"/state",schemaPath:"spec://protocol/#/$defs/AutomationState/enum",keyword:"enum",params:{allowedValues: schema_08f6aa4f1d9d.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data3 = data.sessionId;
const _errs8 = errors;
const _errs9 = errors;
if(typeof data3 === "string"){
func_223810ecdb56(data3, data, "sessionId");
}
if(errors === _errs9){
if(typeof data3 === "string"){
if(!pattern_7048d6116204.test(data3)){
validate_whole_ArchivedAutomation.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ArchivedAutomation.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data4 = data.createdBy;
const _errs11 = errors;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(data4.length > 255 && func_0044e423799d(data4) > 255){
validate_whole_ArchivedAutomation.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_whole_ArchivedAutomation.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedAutomation.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdAt !== undefined){
let data5 = data.createdAt;
const _errs14 = errors;
const _errs15 = errors;
if(errors === _errs15){
if(typeof data5 === "string"){
if(!pattern_f1b6aacfe57f.test(data5)){
validate_whole_ArchivedAutomation.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate_whole_ArchivedAutomation.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_whole_ArchivedAutomation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ArchivedAutomation.errors = vErrors;
return errors === 0;
}

function validate_whole_ArchivedCredential(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
validate_whole_ArchivedCredential.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100 && func_0044e423799d(data0) > 100){
validate_whole_ArchivedCredential.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_ArchivedCredential.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_f950d5ebe423.test(data0)){
validate_whole_ArchivedCredential.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate_whole_ArchivedCredential.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_ArchivedCredential.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ArchivedCredential.errors = vErrors;
return errors === 0;
}

function validate_whole_ArchivedFile(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.mimeType === undefined) && (missing0 = "mimeType"))) || ((data.hash === undefined) && (missing0 = "hash"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))){
validate_whole_ArchivedFile.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_whole_ArchivedFile.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/FileId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ArchivedFile.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/FileId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 255 && func_0044e423799d(data1) > 255){
validate_whole_ArchivedFile.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_ArchivedFile.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedFile.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.mimeType !== undefined){
let data2 = data.mimeType;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 127 && func_0044e423799d(data2) > 127){
validate_whole_ArchivedFile.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 127 characters"}];
return false;
}
}
else {
validate_whole_ArchivedFile.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.hash !== undefined){
let data3 = data.hash;
const _errs8 = errors;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(!pattern_c55edb89f249.test(data3)){
validate_whole_ArchivedFile.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate_whole_ArchivedFile.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data4 = data.createdBy;
const _errs11 = errors;
const _errs12 = errors;
if(errors === _errs12){
if(typeof data4 === "string"){
if(data4.length > 255 && func_0044e423799d(data4) > 255){
validate_whole_ArchivedFile.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_whole_ArchivedFile.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedFile.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdAt !== undefined){
let data5 = data.createdAt;
const _errs14 = errors;
const _errs15 = errors;
if(errors === _errs15){
if(typeof data5 === "string"){
if(!pattern_f1b6aacfe57f.test(data5)){
validate_whole_ArchivedFile.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate_whole_ArchivedFile.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
else {
validate_whole_ArchivedFile.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ArchivedFile.errors = vErrors;
return errors === 0;
}

function validate_whole_ArchivedMember(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.userId === undefined) && (missing0 = "userId")) || ((data.role === undefined) && (missing0 = "role"))){
validate_whole_ArchivedMember.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.userId !== undefined){
let data0 = data.userId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 255 && func_0044e423799d(data0) > 255){
validate_whole_ArchivedMember.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_ArchivedMember.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedMember.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.email !== undefined){
let data1 = data.email;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 320 && func_0044e423799d(data1) > 320){
validate_whole_ArchivedMember.errors = [{instancePath:instancePath+"/email",schemaPath:"#/properties/email/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 320 characters"}];
return false;
}
}
else {
validate_whole_ArchivedMember.errors = [{instancePath:instancePath+"/email",schemaPath:"#/properties/email/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.role !== undefined){
let data2 = data.role;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 64 && func_0044e423799d(data2) > 64){
validate_whole_ArchivedMember.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_ArchivedMember.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_c53adc2f12d8.test(data2)){
validate_whole_ArchivedMember.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_ArchivedMember.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_whole_ArchivedMember.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ArchivedMember.errors = vErrors;
return errors === 0;
}

function validate_whole_ArchivedRepository(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.id === undefined) && (missing0 = "id")) || ((data.kind === undefined) && (missing0 = "kind"))) || ((data.location === undefined) && (missing0 = "location"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))){
validate_whole_ArchivedRepository.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RepositoryId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RepositoryId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.kind !== undefined){
let data1 = data.kind;
const _errs4 = errors;
if(typeof data1 !== "string"){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((data1 === "folder") || (data1 === "git")) || (data1 === "github")) || (data1 === "gitlab")) || (data1 === "gitea"))){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/enum",keyword:"enum",params:{allowedValues: schema_3354b6ace124.properties.kind.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.location !== undefined){
let data2 = data.location;
const _errs6 = errors;
if(errors === _errs6){
if(typeof data2 === "string"){
if(data2.length > 4096 && func_0044e423799d(data2) > 4096){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/location",schemaPath:"#/properties/location/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/location",schemaPath:"#/properties/location/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/location",schemaPath:"#/properties/location/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data3 = data.name;
const _errs8 = errors;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(data3.length > 200 && func_0044e423799d(data3) > 200){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryTitle/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryTitle/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryTitle/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.isTrusted !== undefined){
const _errs11 = errors;
if(typeof data.isTrusted !== "boolean"){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/isTrusted",schemaPath:"#/properties/isTrusted/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.setupCommand !== undefined){
let data5 = data.setupCommand;
const _errs13 = errors;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data5 === "string"){
if(data5.length > 4000 && func_0044e423799d(data5) > 4000){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/setupCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/setupCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/setupCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.copyFiles !== undefined){
const _errs16 = errors;
if(!(validate_type_CopyFiles(data.copyFiles, {instancePath:instancePath+"/copyFiles",parentData:data,parentDataProperty:"copyFiles",rootData}))){
vErrors = vErrors === null ? validate_type_CopyFiles.errors : vErrors.concat(validate_type_CopyFiles.errors);
errors = vErrors.length;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.runCommand !== undefined){
let data7 = data.runCommand;
const _errs17 = errors;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data7 === "string"){
if(data7.length > 4000 && func_0044e423799d(data7) > 4000){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/runCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"}];
return false;
}
else {
if(data7.length < 1){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/runCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/runCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.branchPattern !== undefined){
let data8 = data.branchPattern;
const _errs20 = errors;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data8 === "string"){
if(data8.length > 100 && func_0044e423799d(data8) > 100){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/branchPattern",schemaPath:"spec://protocol/#/$defs/BranchPattern/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data8.length < 1){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/branchPattern",schemaPath:"spec://protocol/#/$defs/BranchPattern/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/branchPattern",schemaPath:"spec://protocol/#/$defs/BranchPattern/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.testCommand !== undefined){
let data9 = data.testCommand;
const _errs23 = errors;
const _errs24 = errors;
if(errors === _errs24){
if(typeof data9 === "string"){
if(data9.length > 4000 && func_0044e423799d(data9) > 4000){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/testCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4000 characters"}];
return false;
}
else {
if(data9.length < 1){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/testCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/testCommand",schemaPath:"spec://protocol/#/$defs/SetupCommand/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.testPaths !== undefined){
const _errs26 = errors;
if(!(validate_type_TestPaths(data.testPaths, {instancePath:instancePath+"/testPaths",parentData:data,parentDataProperty:"testPaths",rootData}))){
vErrors = vErrors === null ? validate_type_TestPaths.errors : vErrors.concat(validate_type_TestPaths.errors);
errors = vErrors.length;
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.testTimeLimitMs !== undefined){
let data11 = data.testTimeLimitMs;
const _errs27 = errors;
const _errs28 = errors;
if(!(((typeof data11 == "number") && (!(data11 % 1) && !isNaN(data11))) && (isFinite(data11)))){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/testTimeLimitMs",schemaPath:"spec://protocol/#/$defs/TestTimeLimit/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs28){
if((typeof data11 == "number") && (isFinite(data11))){
if(data11 > 3600000 || isNaN(data11)){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/testTimeLimitMs",schemaPath:"spec://protocol/#/$defs/TestTimeLimit/maximum",keyword:"maximum",params:{comparison: "<=", limit: 3600000},message:"must be <= 3600000"}];
return false;
}
else {
if(data11 < 1000 || isNaN(data11)){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/testTimeLimitMs",schemaPath:"spec://protocol/#/$defs/TestTimeLimit/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1000},message:"must be >= 1000"}];
return false;
}
}
}
}
var valid0 = _errs27 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.workerLabels !== undefined){
const _errs30 = errors;
if(!(validate_type_WorkerLabels(data.workerLabels, {instancePath:instancePath+"/workerLabels",parentData:data,parentDataProperty:"workerLabels",rootData}))){
vErrors = vErrors === null ? validate_type_WorkerLabels.errors : vErrors.concat(validate_type_WorkerLabels.errors);
errors = vErrors.length;
}
var valid0 = _errs30 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.autoReview !== undefined){
const _errs31 = errors;
if(!(validate_type_AutoReview(data.autoReview, {instancePath:instancePath+"/autoReview",parentData:data,parentDataProperty:"autoReview",rootData}))){
vErrors = vErrors === null ? validate_type_AutoReview.errors : vErrors.concat(validate_type_AutoReview.errors);
errors = vErrors.length;
}
var valid0 = _errs31 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data14 = data.createdBy;
const _errs32 = errors;
const _errs33 = errors;
if(errors === _errs33){
if(typeof data14 === "string"){
if(data14.length > 255 && func_0044e423799d(data14) > 255){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data14.length < 1){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs32 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdAt !== undefined){
let data15 = data.createdAt;
const _errs35 = errors;
const _errs36 = errors;
if(errors === _errs36){
if(typeof data15 === "string"){
if(!pattern_f1b6aacfe57f.test(data15)){
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate_whole_ArchivedRepository.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs35 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_ArchivedRepository.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ArchivedRepository.errors = vErrors;
return errors === 0;
}

function validate_whole_ArchivedRole(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.description === undefined){
data.description = "";
}
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.permissions === undefined) && (missing0 = "permissions"))){
validate_whole_ArchivedRole.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_whole_ArchivedRole.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoleName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_ArchivedRole.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoleName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_c53adc2f12d8.test(data0)){
validate_whole_ArchivedRole.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoleName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_ArchivedRole.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoleName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.description;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 2000 && func_0044e423799d(data1) > 2000){
validate_whole_ArchivedRole.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_whole_ArchivedRole.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.permissions !== undefined){
let data2 = data.permissions;
const _errs6 = errors;
if(errors === _errs6){
if(Array.isArray(data2)){
if(data2.length > 100){
validate_whole_ArchivedRole.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
const _errs8 = errors;
if(typeof data3 !== "string"){
validate_whole_ArchivedRole.errors = [{instancePath:instancePath+"/permissions/" + i0,schemaPath:"spec://protocol/#/$defs/Permission/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((((((((((((((((((((((((((((((((((data3 === "session:create") || (data3 === "session:read")) || (data3 === "session:write")) || (data3 === "session:delete")) || (data3 === "session:delete_own")) || (data3 === "session:archive")) || (data3 === "session:steer")) || (data3 === "session:manage")) || (data3 === "host:grant")) || (data3 === "member:read")) || (data3 === "member:write")) || (data3 === "member:delete")) || (data3 === "billing:read")) || (data3 === "billing:read_own")) || (data3 === "billing:write")) || (data3 === "tenant:admin")) || (data3 === "project:read")) || (data3 === "project:write")) || (data3 === "project:manage")) || (data3 === "automation:read")) || (data3 === "automation:write")) || (data3 === "automation:manage")) || (data3 === "skill:read")) || (data3 === "skill:write")) || (data3 === "skill:manage")) || (data3 === "file:read")) || (data3 === "file:write")) || (data3 === "file:manage")) || (data3 === "room:read")) || (data3 === "room:write")) || (data3 === "room:create")) || (data3 === "room:manage")) || (data3 === "credential:read")) || (data3 === "credential:manage")) || (data3 === "integration:manage")) || (data3 === "config:read")) || (data3 === "config:write")) || (data3 === "config:manage")) || (data3 === "audit:read"))){
validate_whole_ArchivedRole.errors = [{instancePath:instancePath+"/permissions/" + i0,schemaPath:"spec://protocol/#/$defs/Permission/enum",keyword:"enum",params:{allowedValues: schema_07c92cbaafdd.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid2 = _errs8 === errors;
if(!valid2){
break;
}
}
}
}
else {
validate_whole_ArchivedRole.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
else {
validate_whole_ArchivedRole.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ArchivedRole.errors = vErrors;
return errors === 0;
}

function validate_whole_ArchivedRoom(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))){
validate_whole_ArchivedRoom.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func_0044e423799d(data0) > 64){
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_d718591ce245.test(data0)){
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.description !== undefined){
let data2 = data.description;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 2000 && func_0044e423799d(data2) > 2000){
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.maxSize !== undefined){
let data3 = data.maxSize;
const _errs10 = errors;
const _errs11 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs11){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 1000000 || isNaN(data3)){
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000000},message:"must be <= 1000000"}];
return false;
}
else {
if(data3 < 1 || isNaN(data3)){
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.visibility !== undefined){
let data4 = data.visibility;
const _errs13 = errors;
if(typeof data4 !== "string"){
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/RoomVisibility/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data4 === "public") || (data4 === "private"))){
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/RoomVisibility/enum",keyword:"enum",params:{allowedValues: schema_336ec9814ac7.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.members !== undefined){
const _errs16 = errors;
if(!(validate_type_RoomMembers(data.members, {instancePath:instancePath+"/members",parentData:data,parentDataProperty:"members",rootData}))){
vErrors = vErrors === null ? validate_type_RoomMembers.errors : vErrors.concat(validate_type_RoomMembers.errors);
errors = vErrors.length;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.defaultSubscriptions !== undefined){
const _errs17 = errors;
if(!(validate_type_RoomSubscriptions(data.defaultSubscriptions, {instancePath:instancePath+"/defaultSubscriptions",parentData:data,parentDataProperty:"defaultSubscriptions",rootData}))){
vErrors = vErrors === null ? validate_type_RoomSubscriptions.errors : vErrors.concat(validate_type_RoomSubscriptions.errors);
errors = vErrors.length;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.syncHistoryOnJoin !== undefined){
let data7 = data.syncHistoryOnJoin;
const _errs18 = errors;
const _errs19 = errors;
if(!(((typeof data7 == "number") && (!(data7 % 1) && !isNaN(data7))) && (isFinite(data7)))){
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 > 1000 || isNaN(data7)){
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"}];
return false;
}
else {
if(data7 < 0 || isNaN(data7)){
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.events !== undefined){
const _errs21 = errors;
if(!(validate_type_RoomEventDefinitions(data.events, {instancePath:instancePath+"/events",parentData:data,parentDataProperty:"events",rootData}))){
vErrors = vErrors === null ? validate_type_RoomEventDefinitions.errors : vErrors.concat(validate_type_RoomEventDefinitions.errors);
errors = vErrors.length;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agents !== undefined){
const _errs22 = errors;
if(!(validate_type_RoomAgents(data.agents, {instancePath:instancePath+"/agents",parentData:data,parentDataProperty:"agents",rootData}))){
vErrors = vErrors === null ? validate_type_RoomAgents.errors : vErrors.concat(validate_type_RoomAgents.errors);
errors = vErrors.length;
}
var valid0 = _errs22 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data10 = data.createdBy;
const _errs23 = errors;
const _errs24 = errors;
if(errors === _errs24){
if(typeof data10 === "string"){
if(data10.length > 255 && func_0044e423799d(data10) > 255){
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data10.length < 1){
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedRoom.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_ArchivedRoom.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ArchivedRoom.errors = vErrors;
return errors === 0;
}

function validate_whole_ArchivedSession(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.agentType === undefined) && (missing0 = "agentType"))) || ((data.metadata === undefined) && (missing0 = "metadata"))) || ((data.archived === undefined) && (missing0 = "archived"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))) || ((data.updatedAt === undefined) && (missing0 = "updatedAt"))) || ((data.emptyFolders === undefined) && (missing0 = "emptyFolders"))) || ((data.baseline === undefined) && (missing0 = "baseline"))){
validate_whole_ArchivedSession.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agentType !== undefined){
let data2 = data.agentType;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 64 && func_0044e423799d(data2) > 64){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data2)){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.projectId !== undefined){
let data3 = data.projectId;
const _errs10 = errors;
const _errs11 = errors;
if(typeof data3 === "string"){
func_223810ecdb56(data3, data, "projectId");
}
if(errors === _errs11){
if(typeof data3 === "string"){
if(!pattern_7048d6116204.test(data3)){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.metadata !== undefined){
let data4 = data.metadata;
const _errs13 = errors;
if((typeof data4 !== "string" || data4.length > 2730) && func_d00d3541ce50(data4) > 16384){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 16384 bytes as JSON"}];
return false;
}
if(errors === _errs13){
if(data4 && typeof data4 == "object" && !Array.isArray(data4)){
}
else {
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.instructions !== undefined){
let data5 = data.instructions;
const _errs16 = errors;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data5 === "string"){
if(data5.length > 20000 && func_0044e423799d(data5) > 20000){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/instructions",schemaPath:"spec://protocol/#/$defs/SessionInstructions/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 20000 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/instructions",schemaPath:"spec://protocol/#/$defs/SessionInstructions/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/instructions",schemaPath:"spec://protocol/#/$defs/SessionInstructions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.restrictions !== undefined){
const _errs19 = errors;
if(!(validate_type_SessionRestrictions(data.restrictions, {instancePath:instancePath+"/restrictions",parentData:data,parentDataProperty:"restrictions",rootData}))){
vErrors = vErrors === null ? validate_type_SessionRestrictions.errors : vErrors.concat(validate_type_SessionRestrictions.errors);
errors = vErrors.length;
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.visibility !== undefined){
let data7 = data.visibility;
const _errs20 = errors;
if(typeof data7 !== "string"){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/SessionVisibility/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data7 === "tenant") || (data7 === "private"))){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/SessionVisibility/enum",keyword:"enum",params:{allowedValues: schema_fe340a616086.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.members !== undefined){
const _errs23 = errors;
if(!(validate_type_SessionMembers(data.members, {instancePath:instancePath+"/members",parentData:data,parentDataProperty:"members",rootData}))){
vErrors = vErrors === null ? validate_type_SessionMembers.errors : vErrors.concat(validate_type_SessionMembers.errors);
errors = vErrors.length;
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.excludesCreator !== undefined){
const _errs24 = errors;
if(typeof data.excludesCreator !== "boolean"){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/excludesCreator",schemaPath:"#/properties/excludesCreator/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.archived !== undefined){
const _errs26 = errors;
if(typeof data.archived !== "boolean"){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/archived",schemaPath:"#/properties/archived/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cwd !== undefined){
let data11 = data.cwd;
const _errs28 = errors;
if(errors === _errs28){
if(typeof data11 === "string"){
if(data11.length > 4096 && func_0044e423799d(data11) > 4096){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/cwd",schemaPath:"#/properties/cwd/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/cwd",schemaPath:"#/properties/cwd/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs28 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.repository !== undefined){
const _errs30 = errors;
if(!(validate_type_SessionRepository(data.repository, {instancePath:instancePath+"/repository",parentData:data,parentDataProperty:"repository",rootData}))){
vErrors = vErrors === null ? validate_type_SessionRepository.errors : vErrors.concat(validate_type_SessionRepository.errors);
errors = vErrors.length;
}
var valid0 = _errs30 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.source !== undefined){
const _errs31 = errors;
if(!(validate_type_SessionSource(data.source, {instancePath:instancePath+"/source",parentData:data,parentDataProperty:"source",rootData}))){
vErrors = vErrors === null ? validate_type_SessionSource.errors : vErrors.concat(validate_type_SessionSource.errors);
errors = vErrors.length;
}
var valid0 = _errs31 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.checkpoints !== undefined){
const _errs32 = errors;
if(!(validate_type_ArchivedCheckpoints(data.checkpoints, {instancePath:instancePath+"/checkpoints",parentData:data,parentDataProperty:"checkpoints",rootData}))){
vErrors = vErrors === null ? validate_type_ArchivedCheckpoints.errors : vErrors.concat(validate_type_ArchivedCheckpoints.errors);
errors = vErrors.length;
}
var valid0 = _errs32 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.links !== undefined){
let data15 = data.links;
const _errs33 = errors;
if(errors === _errs33){
if(Array.isArray(data15)){
var valid7 = true;
const len0 = data15.length;
for(let i0=0; i0<len0; i0++){
let data16 = data15[i0];
const _errs35 = errors;
const _errs36 = errors;
if(errors === _errs36){
if(data16 && typeof data16 == "object" && !Array.isArray(data16)){
let missing1;
if(((data16.path === undefined) && (missing1 = "path")) || ((data16.target === undefined) && (missing1 = "target"))){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/links/" + i0,schemaPath:"spec://protocol/#/$defs/ArchivedLink/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data16.path !== undefined){
const _errs38 = errors;
if(typeof data16.path !== "string"){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/links/" + i0+"/path",schemaPath:"spec://protocol/#/$defs/ArchivedLink/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid9 = _errs38 === errors;
}
else {
var valid9 = true;
}
if(valid9){
if(data16.target !== undefined){
let data18 = data16.target;
const _errs40 = errors;
if(errors === _errs40){
if(typeof data18 === "string"){
if(data18.length > 4095 && func_0044e423799d(data18) > 4095){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/links/" + i0+"/target",schemaPath:"spec://protocol/#/$defs/ArchivedLink/properties/target/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4095 characters"}];
return false;
}
else {
if(data18.length < 1){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/links/" + i0+"/target",schemaPath:"spec://protocol/#/$defs/ArchivedLink/properties/target/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/links/" + i0+"/target",schemaPath:"spec://protocol/#/$defs/ArchivedLink/properties/target/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid9 = _errs40 === errors;
}
else {
var valid9 = true;
}
}
}
}
else {
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/links/" + i0,schemaPath:"spec://protocol/#/$defs/ArchivedLink/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid7 = _errs35 === errors;
if(!valid7){
break;
}
}
}
else {
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/links",schemaPath:"#/properties/links/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs33 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data19 = data.createdBy;
const _errs42 = errors;
const _errs43 = errors;
if(errors === _errs43){
if(typeof data19 === "string"){
if(data19.length > 255 && func_0044e423799d(data19) > 255){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data19.length < 1){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs42 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdAt !== undefined){
let data20 = data.createdAt;
const _errs45 = errors;
const _errs46 = errors;
if(errors === _errs46){
if(typeof data20 === "string"){
if(!pattern_f1b6aacfe57f.test(data20)){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs45 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.updatedAt !== undefined){
let data21 = data.updatedAt;
const _errs48 = errors;
const _errs49 = errors;
if(errors === _errs49){
if(typeof data21 === "string"){
if(!pattern_f1b6aacfe57f.test(data21)){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/updatedAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/updatedAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs48 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.emptyFolders !== undefined){
let data22 = data.emptyFolders;
const _errs51 = errors;
if(errors === _errs51){
if(Array.isArray(data22)){
var valid13 = true;
const len1 = data22.length;
for(let i1=0; i1<len1; i1++){
const _errs53 = errors;
if(typeof data22[i1] !== "string"){
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/emptyFolders/" + i1,schemaPath:"#/properties/emptyFolders/items/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid13 = _errs53 === errors;
if(!valid13){
break;
}
}
}
else {
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/emptyFolders",schemaPath:"#/properties/emptyFolders/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs51 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.baseline !== undefined){
let data24 = data.baseline;
const _errs55 = errors;
if(errors === _errs55){
if(Array.isArray(data24)){
var valid14 = true;
const len2 = data24.length;
for(let i2=0; i2<len2; i2++){
const _errs57 = errors;
if(!(validate_type_ArchivedBaselineFile(data24[i2], {instancePath:instancePath+"/baseline/" + i2,parentData:data24,parentDataProperty:i2,rootData}))){
vErrors = vErrors === null ? validate_type_ArchivedBaselineFile.errors : vErrors.concat(validate_type_ArchivedBaselineFile.errors);
errors = vErrors.length;
}
var valid14 = _errs57 === errors;
if(!valid14){
break;
}
}
}
else {
validate_whole_ArchivedSession.errors = [{instancePath:instancePath+"/baseline",schemaPath:"#/properties/baseline/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs55 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_ArchivedSession.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ArchivedSession.errors = vErrors;
return errors === 0;
}

function validate_whole_ArchivedSetting(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.scope === undefined) && (missing0 = "scope")) || ((data.key === undefined) && (missing0 = "key"))) || ((data.value === undefined) && (missing0 = "value"))){
validate_whole_ArchivedSetting.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.scope !== undefined){
let data0 = data.scope;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_ArchivedSetting.errors = [{instancePath:instancePath+"/scope",schemaPath:"#/properties/scope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data0 === "tenant") || (data0 === "project")) || (data0 === "session"))){
validate_whole_ArchivedSetting.errors = [{instancePath:instancePath+"/scope",schemaPath:"#/properties/scope/enum",keyword:"enum",params:{allowedValues: schema_f02372c4e6f0.properties.scope.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.id !== undefined){
let data1 = data.id;
const _errs3 = errors;
const _errs4 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "id");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_whole_ArchivedSetting.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/Uuid/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ArchivedSetting.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/Uuid/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.key !== undefined){
let data2 = data.key;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 512 && func_0044e423799d(data2) > 512){
validate_whole_ArchivedSetting.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_ArchivedSetting.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data2.length > 170 && func_af38e15c7e24(data2) > 512){
validate_whole_ArchivedSetting.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_ed0a923071ed.test(data2)){
validate_whole_ArchivedSetting.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_whole_ArchivedSetting.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.expiresAt !== undefined){
let data3 = data.expiresAt;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_whole_ArchivedSetting.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_whole_ArchivedSetting.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
else {
validate_whole_ArchivedSetting.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ArchivedSetting.errors = vErrors;
return errors === 0;
}

function validate_whole_ArchivedSkill(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.enabled === undefined) && (missing0 = "enabled"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))){
validate_whole_ArchivedSkill.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_whole_ArchivedSkill.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/SkillId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ArchivedSkill.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/SkillId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
const _errs4 = errors;
if(typeof data.name !== "string"){
validate_whole_ArchivedSkill.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.enabled !== undefined){
const _errs6 = errors;
if(typeof data.enabled !== "boolean"){
validate_whole_ArchivedSkill.errors = [{instancePath:instancePath+"/enabled",schemaPath:"#/properties/enabled/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data3 = data.createdBy;
const _errs8 = errors;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(data3.length > 255 && func_0044e423799d(data3) > 255){
validate_whole_ArchivedSkill.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_ArchivedSkill.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedSkill.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.warnings !== undefined){
let data4 = data.warnings;
const _errs11 = errors;
if(errors === _errs11){
if(Array.isArray(data4)){
if(data4.length > 10){
validate_whole_ArchivedSkill.errors = [{instancePath:instancePath+"/warnings",schemaPath:"#/properties/warnings/maxItems",keyword:"maxItems",params:{limit: 10},message:"must NOT have more than 10 items"}];
return false;
}
else {
var valid3 = true;
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
let data5 = data4[i0];
const _errs13 = errors;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data5 === "string"){
if(data5.length > 500 && func_0044e423799d(data5) > 500){
validate_whole_ArchivedSkill.errors = [{instancePath:instancePath+"/warnings/" + i0,schemaPath:"spec://protocol/#/$defs/SkillWarning/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_whole_ArchivedSkill.errors = [{instancePath:instancePath+"/warnings/" + i0,schemaPath:"spec://protocol/#/$defs/SkillWarning/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ArchivedSkill.errors = [{instancePath:instancePath+"/warnings/" + i0,schemaPath:"spec://protocol/#/$defs/SkillWarning/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid3 = _errs13 === errors;
if(!valid3){
break;
}
}
}
}
else {
validate_whole_ArchivedSkill.errors = [{instancePath:instancePath+"/warnings",schemaPath:"#/properties/warnings/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
else {
validate_whole_ArchivedSkill.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ArchivedSkill.errors = vErrors;
return errors === 0;
}

function validate_whole_DurableEvent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.type === undefined) && (missing0 = "type")){
validate_whole_DurableEvent.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs2 = errors;
if(!(((((((((((((((((((((((((((((((((((((((((((((((((((((((((((data0 === "session_state") || (data0 === "turn_started")) || (data0 === "text_delta")) || (data0 === "turn_complete")) || (data0 === "turn_stopped")) || (data0 === "turn_error")) || (data0 === "steered")) || (data0 === "thinking.start")) || (data0 === "thinking.progress")) || (data0 === "thinking.complete")) || (data0 === "tool_call_start")) || (data0 === "tool_call_delta")) || (data0 === "tool_call")) || (data0 === "tool_call_update")) || (data0 === "tool_result")) || (data0 === "tool_error")) || (data0 === "question_requested")) || (data0 === "permission_requested")) || (data0 === "question_answered")) || (data0 === "approval_resolved")) || (data0 === "terminal.stream")) || (data0 === "terminal.complete")) || (data0 === "sandbox.provisioning")) || (data0 === "sandbox.init")) || (data0 === "sandbox.removed")) || (data0 === "sandbox.limit_exceeded")) || (data0 === "plan.updated")) || (data0 === "commands.updated")) || (data0 === "settings.updated")) || (data0 === "usage.updated")) || (data0 === "file_changed")) || (data0 === "agent.starting")) || (data0 === "agent.retrying")) || (data0 === "queue.updated")) || (data0 === "files_skipped")) || (data0 === "subagent.text")) || (data0 === "agent.notice")) || (data0 === "context.restored")) || (data0 === "mcp_server.failed")) || (data0 === "file_restored")) || (data0 === "file_saved")) || (data0 === "session_rewound")) || (data0 === "conversation.started")) || (data0 === "checkpoint.created")) || (data0 === "checkpoint.failed")) || (data0 === "files_lost")) || (data0 === "files_unstored")) || (data0 === "files_stored")) || (data0 === "changes.discarded")) || (data0 === "changes.restored")) || (data0 === "commit.created")) || (data0 === "commit.delivered")) || (data0 === "branch.updated")) || (data0 === "pull_request.updated")) || (data0 === "comparison.updated")) || (data0 === "review.updated")) || (data0 === "process.started")) || (data0 === "process.output")) || (data0 === "process.exited"))){
validate_whole_DurableEvent.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/enum",keyword:"enum",params:{allowedValues: schema_6ee8495ef5d4.properties.type.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const tag0 = data.type;
if(typeof tag0 == "string"){
if(tag0 === "session_state"){
if(!(validate_type_SessionState(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SessionState.errors : vErrors.concat(validate_type_SessionState.errors);
errors = vErrors.length;
}
}
else if(tag0 === "turn_started"){
if(!(validate_type_TurnStarted(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_TurnStarted.errors : vErrors.concat(validate_type_TurnStarted.errors);
errors = vErrors.length;
}
}
else if(tag0 === "text_delta"){
if(!(validate_type_TextDelta(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_TextDelta.errors : vErrors.concat(validate_type_TextDelta.errors);
errors = vErrors.length;
}
}
else if(tag0 === "turn_complete"){
if(!(validate_type_TurnComplete(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_TurnComplete.errors : vErrors.concat(validate_type_TurnComplete.errors);
errors = vErrors.length;
}
}
else if(tag0 === "turn_stopped"){
if(!(validate_type_TurnStopped(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_TurnStopped.errors : vErrors.concat(validate_type_TurnStopped.errors);
errors = vErrors.length;
}
}
else if(tag0 === "turn_error"){
if(!(validate_type_TurnError(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_TurnError.errors : vErrors.concat(validate_type_TurnError.errors);
errors = vErrors.length;
}
}
else if(tag0 === "steered"){
if(!(validate_type_Steered(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_Steered.errors : vErrors.concat(validate_type_Steered.errors);
errors = vErrors.length;
}
}
else if(tag0 === "thinking.start"){
if(!(validate_type_ThinkingStart(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ThinkingStart.errors : vErrors.concat(validate_type_ThinkingStart.errors);
errors = vErrors.length;
}
}
else if(tag0 === "thinking.progress"){
if(!(validate_type_ThinkingProgress(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ThinkingProgress.errors : vErrors.concat(validate_type_ThinkingProgress.errors);
errors = vErrors.length;
}
}
else if(tag0 === "thinking.complete"){
if(!(validate_type_ThinkingComplete(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ThinkingComplete.errors : vErrors.concat(validate_type_ThinkingComplete.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_call_start"){
if(!(validate_type_ToolCallStart(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ToolCallStart.errors : vErrors.concat(validate_type_ToolCallStart.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_call_delta"){
if(!(validate_type_ToolCallDelta(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ToolCallDelta.errors : vErrors.concat(validate_type_ToolCallDelta.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_call"){
if(!(validate_type_ToolCall(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ToolCall.errors : vErrors.concat(validate_type_ToolCall.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_call_update"){
if(!(validate_type_ToolCallUpdate(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ToolCallUpdate.errors : vErrors.concat(validate_type_ToolCallUpdate.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_result"){
if(!(validate_type_ToolResult(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ToolResult.errors : vErrors.concat(validate_type_ToolResult.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_error"){
if(!(validate_type_ToolError(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ToolError.errors : vErrors.concat(validate_type_ToolError.errors);
errors = vErrors.length;
}
}
else if(tag0 === "question_requested"){
if(!(validate_type_QuestionRequested(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_QuestionRequested.errors : vErrors.concat(validate_type_QuestionRequested.errors);
errors = vErrors.length;
}
}
else if(tag0 === "permission_requested"){
if(!(validate_type_PermissionRequested(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_PermissionRequested.errors : vErrors.concat(validate_type_PermissionRequested.errors);
errors = vErrors.length;
}
}
else if(tag0 === "question_answered"){
if(!(validate_type_QuestionAnswered(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_QuestionAnswered.errors : vErrors.concat(validate_type_QuestionAnswered.errors);
errors = vErrors.length;
}
}
else if(tag0 === "approval_resolved"){
if(!(validate_type_ApprovalResolved(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ApprovalResolved.errors : vErrors.concat(validate_type_ApprovalResolved.errors);
errors = vErrors.length;
}
}
else if(tag0 === "terminal.stream"){
if(!(validate_type_TerminalStream(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_TerminalStream.errors : vErrors.concat(validate_type_TerminalStream.errors);
errors = vErrors.length;
}
}
else if(tag0 === "terminal.complete"){
if(!(validate_type_TerminalComplete(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_TerminalComplete.errors : vErrors.concat(validate_type_TerminalComplete.errors);
errors = vErrors.length;
}
}
else if(tag0 === "sandbox.provisioning"){
if(!(validate_type_SandboxProvisioning(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SandboxProvisioning.errors : vErrors.concat(validate_type_SandboxProvisioning.errors);
errors = vErrors.length;
}
}
else if(tag0 === "sandbox.init"){
if(!(validate_type_SandboxInit(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SandboxInit.errors : vErrors.concat(validate_type_SandboxInit.errors);
errors = vErrors.length;
}
}
else if(tag0 === "sandbox.removed"){
if(!(validate_type_SandboxRemoved(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SandboxRemoved.errors : vErrors.concat(validate_type_SandboxRemoved.errors);
errors = vErrors.length;
}
}
else if(tag0 === "sandbox.limit_exceeded"){
if(!(validate_type_SandboxLimitExceeded(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SandboxLimitExceeded.errors : vErrors.concat(validate_type_SandboxLimitExceeded.errors);
errors = vErrors.length;
}
}
else if(tag0 === "plan.updated"){
if(!(validate_type_PlanUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_PlanUpdated.errors : vErrors.concat(validate_type_PlanUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "commands.updated"){
if(!(validate_type_CommandsUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_CommandsUpdated.errors : vErrors.concat(validate_type_CommandsUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "settings.updated"){
if(!(validate_type_SettingsUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SettingsUpdated.errors : vErrors.concat(validate_type_SettingsUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "usage.updated"){
if(!(validate_type_UsageUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_UsageUpdated.errors : vErrors.concat(validate_type_UsageUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "file_changed"){
if(!(validate_type_FileChanged(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_FileChanged.errors : vErrors.concat(validate_type_FileChanged.errors);
errors = vErrors.length;
}
}
else if(tag0 === "agent.starting"){
if(!(validate_type_AgentStarting(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_AgentStarting.errors : vErrors.concat(validate_type_AgentStarting.errors);
errors = vErrors.length;
}
}
else if(tag0 === "agent.retrying"){
if(!(validate_type_AgentRetrying(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_AgentRetrying.errors : vErrors.concat(validate_type_AgentRetrying.errors);
errors = vErrors.length;
}
}
else if(tag0 === "queue.updated"){
if(!(validate_type_QueueUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_QueueUpdated.errors : vErrors.concat(validate_type_QueueUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "files_skipped"){
if(!(validate_type_FilesSkipped(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_FilesSkipped.errors : vErrors.concat(validate_type_FilesSkipped.errors);
errors = vErrors.length;
}
}
else if(tag0 === "subagent.text"){
if(!(validate_type_SubagentText(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SubagentText.errors : vErrors.concat(validate_type_SubagentText.errors);
errors = vErrors.length;
}
}
else if(tag0 === "agent.notice"){
if(!(validate_type_AgentNotice(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_AgentNotice.errors : vErrors.concat(validate_type_AgentNotice.errors);
errors = vErrors.length;
}
}
else if(tag0 === "context.restored"){
if(!(validate_type_ContextRestored(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ContextRestored.errors : vErrors.concat(validate_type_ContextRestored.errors);
errors = vErrors.length;
}
}
else if(tag0 === "mcp_server.failed"){
if(!(validate_type_McpServerFailed(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_McpServerFailed.errors : vErrors.concat(validate_type_McpServerFailed.errors);
errors = vErrors.length;
}
}
else if(tag0 === "file_restored"){
if(!(validate_type_FileRestored(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_FileRestored.errors : vErrors.concat(validate_type_FileRestored.errors);
errors = vErrors.length;
}
}
else if(tag0 === "file_saved"){
if(!(validate_type_FileSaved(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_FileSaved.errors : vErrors.concat(validate_type_FileSaved.errors);
errors = vErrors.length;
}
}
else if(tag0 === "session_rewound"){
if(!(validate_type_SessionRewound(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SessionRewound.errors : vErrors.concat(validate_type_SessionRewound.errors);
errors = vErrors.length;
}
}
else if(tag0 === "conversation.started"){
if(!(validate_type_ConversationStarted(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ConversationStarted.errors : vErrors.concat(validate_type_ConversationStarted.errors);
errors = vErrors.length;
}
}
else if(tag0 === "checkpoint.created"){
if(!(validate_type_CheckpointCreated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_CheckpointCreated.errors : vErrors.concat(validate_type_CheckpointCreated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "checkpoint.failed"){
if(!(validate_type_CheckpointFailed(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_CheckpointFailed.errors : vErrors.concat(validate_type_CheckpointFailed.errors);
errors = vErrors.length;
}
}
else if(tag0 === "files_lost"){
if(!(validate_type_FilesLost(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_FilesLost.errors : vErrors.concat(validate_type_FilesLost.errors);
errors = vErrors.length;
}
}
else if(tag0 === "files_unstored"){
if(!(validate_type_FilesUnstored(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_FilesUnstored.errors : vErrors.concat(validate_type_FilesUnstored.errors);
errors = vErrors.length;
}
}
else if(tag0 === "files_stored"){
if(!(validate_type_FilesStored(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_FilesStored.errors : vErrors.concat(validate_type_FilesStored.errors);
errors = vErrors.length;
}
}
else if(tag0 === "changes.discarded"){
if(!(validate_type_ChangesDiscarded(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ChangesDiscarded.errors : vErrors.concat(validate_type_ChangesDiscarded.errors);
errors = vErrors.length;
}
}
else if(tag0 === "changes.restored"){
if(!(validate_type_ChangesRestored(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ChangesRestored.errors : vErrors.concat(validate_type_ChangesRestored.errors);
errors = vErrors.length;
}
}
else if(tag0 === "commit.created"){
if(!(validate_type_CommitCreated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_CommitCreated.errors : vErrors.concat(validate_type_CommitCreated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "commit.delivered"){
if(!(validate_type_CommitDelivered(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_CommitDelivered.errors : vErrors.concat(validate_type_CommitDelivered.errors);
errors = vErrors.length;
}
}
else if(tag0 === "branch.updated"){
if(!(validate_type_BranchUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_BranchUpdated.errors : vErrors.concat(validate_type_BranchUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "pull_request.updated"){
if(!(validate_type_PullRequestUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_PullRequestUpdated.errors : vErrors.concat(validate_type_PullRequestUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "comparison.updated"){
if(!(validate_type_ComparisonUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ComparisonUpdated.errors : vErrors.concat(validate_type_ComparisonUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "review.updated"){
if(!(validate_type_ReviewUpdated(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ReviewUpdated.errors : vErrors.concat(validate_type_ReviewUpdated.errors);
errors = vErrors.length;
}
}
else if(tag0 === "process.started"){
if(!(validate_type_ProcessStarted(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ProcessStarted.errors : vErrors.concat(validate_type_ProcessStarted.errors);
errors = vErrors.length;
}
}
else if(tag0 === "process.output"){
if(!(validate_type_ProcessOutput(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ProcessOutput.errors : vErrors.concat(validate_type_ProcessOutput.errors);
errors = vErrors.length;
}
}
else if(tag0 === "process.exited"){
if(!(validate_type_ProcessExited(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ProcessExited.errors : vErrors.concat(validate_type_ProcessExited.errors);
errors = vErrors.length;
}
}
else {
validate_whole_DurableEvent.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "type", tagValue: tag0},message:"value of tag \"type\" must be in oneOf"}];
return false;
}
}
else {
validate_whole_DurableEvent.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "type", tagValue: tag0},message:"tag \"type\" must be string"}];
return false;
}
}
}
}
else {
validate_whole_DurableEvent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_DurableEvent.errors = vErrors;
return errors === 0;
}

function validate_whole_Project(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.description === undefined) && (missing0 = "description"))) || ((data.metadata === undefined) && (missing0 = "metadata"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.updatedAt === undefined) && (missing0 = "updatedAt"))){
validate_whole_Project.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func_223810ecdb56(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_7048d6116204.test(data0)){
validate_whole_Project.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_Project.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.name !== undefined){
let data1 = data.name;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 200 && func_0044e423799d(data1) > 200){
validate_whole_Project.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_Project.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_Project.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.description !== undefined){
let data2 = data.description;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 2000 && func_0044e423799d(data2) > 2000){
validate_whole_Project.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate_whole_Project.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.metadata !== undefined){
let data3 = data.metadata;
const _errs9 = errors;
if(errors === _errs9){
if(data3 && typeof data3 == "object" && !Array.isArray(data3)){
}
else {
validate_whole_Project.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.agentType !== undefined){
let data4 = data.agentType;
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(data4.length > 64 && func_0044e423799d(data4) > 64){
validate_whole_Project.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_whole_Project.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_2cc762e757a6.test(data4)){
validate_whole_Project.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_Project.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.repository !== undefined){
const _errs15 = errors;
if(!(validate_type_RepositoryReference(data.repository, {instancePath:instancePath+"/repository",parentData:data,parentDataProperty:"repository",rootData}))){
vErrors = vErrors === null ? validate_type_RepositoryReference.errors : vErrors.concat(validate_type_RepositoryReference.errors);
errors = vErrors.length;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.source !== undefined){
const _errs16 = errors;
if(!(validate_type_SourceReference(data.source, {instancePath:instancePath+"/source",parentData:data,parentDataProperty:"source",rootData}))){
vErrors = vErrors === null ? validate_type_SourceReference.errors : vErrors.concat(validate_type_SourceReference.errors);
errors = vErrors.length;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
const _errs17 = errors;
if(!(validate_type_SettingValues(data.settings, {instancePath:instancePath+"/settings",parentData:data,parentDataProperty:"settings",rootData}))){
vErrors = vErrors === null ? validate_type_SettingValues.errors : vErrors.concat(validate_type_SettingValues.errors);
errors = vErrors.length;
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdAt !== undefined){
let data8 = data.createdAt;
const _errs18 = errors;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data8 === "string"){
if(!pattern_f1b6aacfe57f.test(data8)){
validate_whole_Project.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate_whole_Project.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data9 = data.createdBy;
const _errs21 = errors;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data9 === "string"){
if(data9.length > 255 && func_0044e423799d(data9) > 255){
validate_whole_Project.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data9.length < 1){
validate_whole_Project.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_Project.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.updatedAt !== undefined){
let data10 = data.updatedAt;
const _errs24 = errors;
const _errs25 = errors;
if(errors === _errs25){
if(typeof data10 === "string"){
if(!pattern_f1b6aacfe57f.test(data10)){
validate_whole_Project.errors = [{instancePath:instancePath+"/updatedAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate_whole_Project.errors = [{instancePath:instancePath+"/updatedAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_Project.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_Project.errors = vErrors;
return errors === 0;
}

function validate_whole_RoomEvent(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.roomId === undefined) && (missing0 = "roomId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.event === undefined) && (missing0 = "event"))) || ((data.from === undefined) && (missing0 = "from"))) || ((data.data === undefined) && (missing0 = "data"))){
validate_whole_RoomEvent.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("room_event" !== data0){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "room_event"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.roomId !== undefined){
let data1 = data.roomId;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 261 && func_0044e423799d(data1) > 261){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomAddress/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 261 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomAddress/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_69ff3d1d4d2e.test(data1)){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomAddress/pattern",keyword:"pattern",params:{},message:"must match pattern \"^([a-z0-9._-]*|inbox:.+)$\""}];
return false;
}
}
}
}
else {
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomAddress/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.seq !== undefined){
let data2 = data.seq;
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ts !== undefined){
let data3 = data.ts;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.event !== undefined){
let data4 = data.event;
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(data4.length > 64 && func_0044e423799d(data4) > 64){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_c722d28f5dfe.test(data4)){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9._:/-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.from !== undefined){
let data5 = data.from;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 255 && func_0044e423799d(data5) > 255){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.meta !== undefined){
let data6 = data.meta;
const _errs18 = errors;
if(errors === _errs18){
if(data6 && typeof data6 == "object" && !Array.isArray(data6)){
}
else {
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/meta",schemaPath:"#/properties/meta/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.clientEventId !== undefined){
let data7 = data.clientEventId;
const _errs21 = errors;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data7 === "string"){
if(data7.length > 64 && func_0044e423799d(data7) > 64){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data7.length < 1){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_0c384b868124.test(data7)){
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[ -~]*$\""}];
return false;
}
}
}
}
else {
validate_whole_RoomEvent.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
}
}
}
}
}
}
}
}
}
else {
validate_whole_RoomEvent.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_RoomEvent.errors = vErrors;
return errors === 0;
}
