// Generated from spec/main.tsp by `npm run generate`. Do not edit.
/* eslint-disable */
import { codePoints, isNumeral, jsonBytes, utf8Bytes, lowerUuid } from "../runtime/validation.ts";
export const Archive = validate10;
const schema11 = {"description":"The JSON in an exported ZIP archive. Each list is an entry with one item per line, such as `projects.jsonl`, unless its description\nnames other entries.","type":"object","properties":{"manifest":{"description":"The entry `manifest.json`.","$ref":"spec://protocol/#/$defs/ArchiveManifest"},"sessions":{"description":"The entries `sessions/{id}/session.json`. Beside each are `workspace/{path}`, `versions/{hash}` and `baseline`.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ArchivedSession"}},"events":{"description":"The lines of the entries `sessions/{id}/events.jsonl`.","type":"array","items":{"$ref":"spec://protocol/#/$defs/DurableEvent"}},"projects":{"description":"Projects.","type":"array","items":{"$ref":"spec://protocol/#/$defs/Project"}},"files":{"description":"Uploaded files. Their content is in the entries `files/{hash}`.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ArchivedFile"}},"skills":{"description":"Skills. Their files are in the entries `skills/{id}.zip`.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ArchivedSkill"}},"automations":{"description":"Automations.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ArchivedAutomation"}},"settings":{"description":"Configuration of the tenant, of projects and of sessions.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ArchivedSetting"}},"roles":{"description":"Custom roles.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ArchivedRole"}},"rooms":{"description":"Definitions of rooms.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ArchivedRoom"}},"roomEvents":{"description":"The lines of the entries `rooms/{id}.jsonl`: the stored events of a room, oldest first.","type":"array","items":{"$ref":"spec://protocol/#/$defs/RoomEvent"}},"members":{"description":"Members of the tenant.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ArchivedMember"}},"credentials":{"description":"Credentials, without their values.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ArchivedCredential"}}},"required":["manifest"],"$id":"spec://export/Archive"};
const schema13 = {"description":"List of all other entries of an archive.","type":"object","properties":{"format":{"description":"Identifies an archive of a gateway.","type":"string","const":"diminuendo"},"version":{"description":"Version of the format. A gateway rejects versions that it does not know.","type":"integer","minimum":1,"maximum":2147483647},"entries":{"description":"The entries, in the order of the archive.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ArchiveEntry"}}},"required":["format","version","entries"]};
const schema14 = {"description":"An entry of an archive.","type":"object","properties":{"name":{"description":"Path in the archive.","type":"string"},"size":{"description":"Size before compression, in bytes.","$ref":"spec://protocol/#/$defs/Count"},"hash":{"$ref":"spec://protocol/#/$defs/ContentHash"},"executable":{"description":"Present for a workspace file that can be executed.","type":"boolean","const":true}},"required":["name","size","hash"]};
const schema15 = {"description":"Non-negative integer.","type":"integer","minimum":0};
const schema16 = {"description":"SHA-256 hash of a file's bytes, as 64 lower-case hexadecimal digits.","type":"string","pattern":"^[0-9a-f]{64}$"};
const pattern0 = new RegExp("^[0-9a-f]{64}$");

function validate13(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.name === undefined) && (missing0 = "name")) || ((data.size === undefined) && (missing0 = "size"))) || ((data.hash === undefined) && (missing0 = "hash"))){
validate13.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
const _errs1 = errors;
if(typeof data.name !== "string"){
validate13.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate13.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 0 || isNaN(data1)){
validate13.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(!pattern0.test(data2)){
validate13.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate13.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate13.errors = [{instancePath:instancePath+"/executable",schemaPath:"#/properties/executable/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
if(true !== data3){
validate13.errors = [{instancePath:instancePath+"/executable",schemaPath:"#/properties/executable/const",keyword:"const",params:{allowedValue: true},message:"must be equal to constant"}];
return false;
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
validate13.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate13.errors = vErrors;
return errors === 0;
}


function validate12(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.format === undefined) && (missing0 = "format")) || ((data.version === undefined) && (missing0 = "version"))) || ((data.entries === undefined) && (missing0 = "entries"))){
validate12.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.format !== undefined){
let data0 = data.format;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate12.errors = [{instancePath:instancePath+"/format",schemaPath:"#/properties/format/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("diminuendo" !== data0){
validate12.errors = [{instancePath:instancePath+"/format",schemaPath:"#/properties/format/const",keyword:"const",params:{allowedValue: "diminuendo"},message:"must be equal to constant"}];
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
validate12.errors = [{instancePath:instancePath+"/version",schemaPath:"#/properties/version/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs3){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 2147483647 || isNaN(data1)){
validate12.errors = [{instancePath:instancePath+"/version",schemaPath:"#/properties/version/maximum",keyword:"maximum",params:{comparison: "<=", limit: 2147483647},message:"must be <= 2147483647"}];
return false;
}
else {
if(data1 < 1 || isNaN(data1)){
validate12.errors = [{instancePath:instancePath+"/version",schemaPath:"#/properties/version/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
if(!(validate13(data2[i0], {instancePath:instancePath+"/entries/" + i0,parentData:data2,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate13.errors : vErrors.concat(validate13.errors);
errors = vErrors.length;
}
var valid1 = _errs7 === errors;
if(!valid1){
break;
}
}
}
else {
validate12.errors = [{instancePath:instancePath+"/entries",schemaPath:"#/properties/entries/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate12.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate12.errors = vErrors;
return errors === 0;
}

const schema17 = {"description":"A session in an archive. Its status and its usage follow from its events.","type":"object","properties":{"id":{"$ref":"spec://protocol/#/$defs/SessionId"},"name":{"$ref":"spec://protocol/#/$defs/SessionName"},"agentType":{"$ref":"spec://protocol/#/$defs/AgentType"},"projectId":{"description":"Project that the session belongs to.","$ref":"spec://protocol/#/$defs/ProjectId"},"metadata":{"description":"Custom data of the client.","type":"object","additionalProperties":true,"x-max-json-bytes":16384},"archived":{"description":"True if the session accepts no turns.","type":"boolean"},"cwd":{"description":"Folder on the client's machine for which the session was opened.","type":"string","maxLength":4096},"repository":{"description":"Repository in the workspace.","$ref":"spec://protocol/#/$defs/SessionRepository"},"createdBy":{"description":"User who created the session.","$ref":"spec://protocol/#/$defs/UserId"},"createdAt":{"description":"Creation time.","$ref":"spec://protocol/#/$defs/Instant"},"updatedAt":{"description":"Time of the last change.","$ref":"spec://protocol/#/$defs/Instant"},"emptyFolders":{"description":"Folders of the workspace that contain no entry.","type":"array","items":{"type":"string"}},"baseline":{"description":"Versions of workspace files that no event has reported.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ArchivedBaselineFile"}}},"required":["id","name","agentType","metadata","archived","createdBy","createdAt","updatedAt","emptyFolders","baseline"]};
const schema18 = {"description":"Session ID, assigned by the gateway. For a session of another tenant, requests fail as if it did not exist.","type":"string","pattern":"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$","format":"uuid"};
const schema19 = {"description":"Display name of a session.","type":"string","minLength":1,"maxLength":200};
const schema20 = {"description":"Agent type: the name of an entry in the agent catalogue.","type":"string","minLength":1,"maxLength":64,"pattern":"^[a-z0-9][a-z0-9._-]*$"};
const schema21 = {"description":"Project ID, assigned by the gateway.","type":"string","pattern":"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$","format":"uuid"};
const schema27 = {"description":"User ID: the claim `sub` of the access token.","type":"string","minLength":1,"maxLength":255};
const schema28 = {"description":"ISO 8601 timestamp in UTC with milliseconds, for example `2026-01-31T12:00:00.000Z`.","type":"string","pattern":"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$","format":"date-time"};
const func2 = lowerUuid;
const func3 = codePoints;
const func6 = jsonBytes;
const pattern1 = new RegExp("^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$");
const pattern2 = new RegExp("^[a-z0-9][a-z0-9._-]*$");
const pattern7 = new RegExp("^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$");
const schema22 = {"description":"The repository that a session began with.","type":"object","properties":{"owner":{"$ref":"spec://protocol/#/$defs/RepositoryOwner"},"name":{"$ref":"spec://protocol/#/$defs/RepositoryName"},"ref":{"description":"Branch or tag that was checked out.","$ref":"spec://protocol/#/$defs/GitReference"},"state":{"description":"`cloning` until the workspace contains the repository. Turns can be sent before; the agent starts afterwards. If cloning has `failed`, the\nnext turn tries again.","type":"string","enum":["cloning","ready","failed"]},"progress":{"description":"Progress of cloning in percent.","type":"integer","minimum":0,"maximum":100},"message":{"description":"Reason why cloning has failed.","$ref":"spec://protocol/#/$defs/ErrorMessage"}},"required":["owner","name","ref","state"]};
const schema23 = {"description":"Owner of a repository at GitHub: a user or an organization.","type":"string","minLength":1,"maxLength":100,"pattern":"^[A-Za-z0-9][A-Za-z0-9_-]*$"};
const schema24 = {"description":"Name of a repository at GitHub.","type":"string","minLength":1,"maxLength":100,"pattern":"^(?!\\.\\.?$)[A-Za-z0-9._-]+$"};
const schema25 = {"description":"Name of a branch or tag.","type":"string","minLength":1,"maxLength":250,"pattern":"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$"};
const schema26 = {"description":"Human-readable error message. Never contains a stack trace, a server path or a secret.","type":"string","maxLength":500};
const pattern4 = new RegExp("^[A-Za-z0-9][A-Za-z0-9_-]*$");
const pattern5 = new RegExp("^(?!\\.\\.?$)[A-Za-z0-9._-]+$");
const pattern6 = new RegExp("^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$");

function validate17(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.owner === undefined) && (missing0 = "owner")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.ref === undefined) && (missing0 = "ref"))) || ((data.state === undefined) && (missing0 = "state"))){
validate17.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.owner !== undefined){
let data0 = data.owner;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100 && func3(data0) > 100){
validate17.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data0.length < 1){
validate17.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern4.test(data0)){
validate17.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate17.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 100 && func3(data1) > 100){
validate17.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data1.length < 1){
validate17.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern5.test(data1)){
validate17.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!\\.\\.?$)[A-Za-z0-9._-]+$\""}];
return false;
}
}
}
}
else {
validate17.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 250 && func3(data2) > 250){
validate17.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data2.length < 1){
validate17.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern6.test(data2)){
validate17.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate17.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate17.errors = [{instancePath:instancePath+"/state",schemaPath:"#/properties/state/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data3 === "cloning") || (data3 === "ready")) || (data3 === "failed"))){
validate17.errors = [{instancePath:instancePath+"/state",schemaPath:"#/properties/state/enum",keyword:"enum",params:{allowedValues: schema22.properties.state.enum},message:"must be equal to one of the allowed values"}];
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
validate17.errors = [{instancePath:instancePath+"/progress",schemaPath:"#/properties/progress/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs12){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 100 || isNaN(data4)){
validate17.errors = [{instancePath:instancePath+"/progress",schemaPath:"#/properties/progress/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100},message:"must be <= 100"}];
return false;
}
else {
if(data4 < 0 || isNaN(data4)){
validate17.errors = [{instancePath:instancePath+"/progress",schemaPath:"#/properties/progress/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data5.length > 500 && func3(data5) > 500){
validate17.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate17.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate17.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate17.errors = vErrors;
return errors === 0;
}

const schema30 = {"description":"A version of a workspace file that no event has reported.","type":"object","properties":{"path":{"description":"Path in the workspace.","type":"string"},"iteration":{"$ref":"spec://protocol/#/$defs/Iteration"},"size":{"description":"Size in bytes.","$ref":"spec://protocol/#/$defs/Count"},"hash":{"$ref":"spec://protocol/#/$defs/ContentHash"},"deleted":{"description":"Whether the file was removed.","type":"boolean"},"offset":{"description":"Position of the content in the session's entry `baseline`; null if the content is not stored.","anyOf":[{"$ref":"spec://protocol/#/$defs/Count"},{"type":"null"}]}},"required":["path","iteration","size","hash","deleted","offset"]};
const schema31 = {"description":"Version number of a file. Starts at 1, and increases by 1 whenever a turn has changed the file.","type":"integer","minimum":1};

function validate19(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.path === undefined) && (missing0 = "path")) || ((data.iteration === undefined) && (missing0 = "iteration"))) || ((data.size === undefined) && (missing0 = "size"))) || ((data.hash === undefined) && (missing0 = "hash"))) || ((data.deleted === undefined) && (missing0 = "deleted"))) || ((data.offset === undefined) && (missing0 = "offset"))){
validate19.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.path !== undefined){
const _errs1 = errors;
if(typeof data.path !== "string"){
validate19.errors = [{instancePath:instancePath+"/path",schemaPath:"#/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate19.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 1 || isNaN(data1)){
validate19.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate19.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 0 || isNaN(data2)){
validate19.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(!pattern0.test(data3)){
validate19.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate19.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate19.errors = [{instancePath:instancePath+"/deleted",schemaPath:"#/properties/deleted/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.offset !== undefined){
let data5 = data.offset;
const _errs14 = errors;
const _errs15 = errors;
let valid4 = false;
const _errs16 = errors;
const _errs17 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
const err0 = {instancePath:instancePath+"/offset",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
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
if(data5 < 0 || isNaN(data5)){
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
var _valid0 = _errs16 === errors;
valid4 = valid4 || _valid0;
if(!valid4){
const _errs19 = errors;
if(data5 !== null){
const err2 = {instancePath:instancePath+"/offset",schemaPath:"#/properties/offset/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var _valid0 = _errs19 === errors;
valid4 = valid4 || _valid0;
}
if(!valid4){
const err3 = {instancePath:instancePath+"/offset",schemaPath:"#/properties/offset/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
validate19.errors = vErrors;
return false;
}
else {
errors = _errs15;
if(vErrors !== null){
if(_errs15){
vErrors.length = _errs15;
}
else {
vErrors = null;
}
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
validate19.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate19.errors = vErrors;
return errors === 0;
}


function validate16(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.agentType === undefined) && (missing0 = "agentType"))) || ((data.metadata === undefined) && (missing0 = "metadata"))) || ((data.archived === undefined) && (missing0 = "archived"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))) || ((data.updatedAt === undefined) && (missing0 = "updatedAt"))) || ((data.emptyFolders === undefined) && (missing0 = "emptyFolders"))) || ((data.baseline === undefined) && (missing0 = "baseline"))){
validate16.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func2(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern1.test(data0)){
validate16.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate16.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 200 && func3(data1) > 200){
validate16.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate16.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate16.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 64 && func3(data2) > 64){
validate16.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data2.length < 1){
validate16.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern2.test(data2)){
validate16.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate16.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
func2(data3, data, "projectId");
}
if(errors === _errs11){
if(typeof data3 === "string"){
if(!pattern1.test(data3)){
validate16.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate16.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if((typeof data4 !== "string" || data4.length > 2730) && func6(data4) > 16384){
validate16.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 16384 bytes as JSON"}];
return false;
}
if(errors === _errs13){
if(data4 && typeof data4 == "object" && !Array.isArray(data4)){
}
else {
validate16.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.archived !== undefined){
const _errs16 = errors;
if(typeof data.archived !== "boolean"){
validate16.errors = [{instancePath:instancePath+"/archived",schemaPath:"#/properties/archived/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cwd !== undefined){
let data6 = data.cwd;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data6 === "string"){
if(data6.length > 4096 && func3(data6) > 4096){
validate16.errors = [{instancePath:instancePath+"/cwd",schemaPath:"#/properties/cwd/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate16.errors = [{instancePath:instancePath+"/cwd",schemaPath:"#/properties/cwd/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.repository !== undefined){
const _errs20 = errors;
if(!(validate17(data.repository, {instancePath:instancePath+"/repository",parentData:data,parentDataProperty:"repository",rootData}))){
vErrors = vErrors === null ? validate17.errors : vErrors.concat(validate17.errors);
errors = vErrors.length;
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data8 = data.createdBy;
const _errs21 = errors;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data8 === "string"){
if(data8.length > 255 && func3(data8) > 255){
validate16.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data8.length < 1){
validate16.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate16.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdAt !== undefined){
let data9 = data.createdAt;
const _errs24 = errors;
const _errs25 = errors;
if(errors === _errs25){
if(typeof data9 === "string"){
if(!pattern7.test(data9)){
validate16.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate16.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.updatedAt !== undefined){
let data10 = data.updatedAt;
const _errs27 = errors;
const _errs28 = errors;
if(errors === _errs28){
if(typeof data10 === "string"){
if(!pattern7.test(data10)){
validate16.errors = [{instancePath:instancePath+"/updatedAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate16.errors = [{instancePath:instancePath+"/updatedAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs27 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.emptyFolders !== undefined){
let data11 = data.emptyFolders;
const _errs30 = errors;
if(errors === _errs30){
if(Array.isArray(data11)){
var valid8 = true;
const len0 = data11.length;
for(let i0=0; i0<len0; i0++){
const _errs32 = errors;
if(typeof data11[i0] !== "string"){
validate16.errors = [{instancePath:instancePath+"/emptyFolders/" + i0,schemaPath:"#/properties/emptyFolders/items/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid8 = _errs32 === errors;
if(!valid8){
break;
}
}
}
else {
validate16.errors = [{instancePath:instancePath+"/emptyFolders",schemaPath:"#/properties/emptyFolders/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs30 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.baseline !== undefined){
let data13 = data.baseline;
const _errs34 = errors;
if(errors === _errs34){
if(Array.isArray(data13)){
var valid9 = true;
const len1 = data13.length;
for(let i1=0; i1<len1; i1++){
const _errs36 = errors;
if(!(validate19(data13[i1], {instancePath:instancePath+"/baseline/" + i1,parentData:data13,parentDataProperty:i1,rootData}))){
vErrors = vErrors === null ? validate19.errors : vErrors.concat(validate19.errors);
errors = vErrors.length;
}
var valid9 = _errs36 === errors;
if(!valid9){
break;
}
}
}
else {
validate16.errors = [{instancePath:instancePath+"/baseline",schemaPath:"#/properties/baseline/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs34 === errors;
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
validate16.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate16.errors = vErrors;
return errors === 0;
}

const schema35 = {"description":"Any event of a session's log.","type":"object","required":["type"],"properties":{"type":{"enum":["session_state","turn_started","text_delta","turn_complete","turn_stopped","turn_error","steered","thinking.start","thinking.progress","thinking.complete","tool_call_start","tool_call_delta","tool_call","tool_call_update","tool_result","tool_error","question_requested","permission_requested","question_answered","approval_resolved","terminal.stream","terminal.complete","sandbox.provisioning","sandbox.init","sandbox.removed","plan.updated","commands.updated","settings.updated","usage.updated","file_changed","agent.starting","agent.retrying","queue.updated","files_skipped","context.restored","file_restored","session_rewound"]}},"discriminator":{"propertyName":"type"},"oneOf":[{"$ref":"spec://protocol/#/$defs/SessionState"},{"$ref":"spec://protocol/#/$defs/TurnStarted"},{"$ref":"spec://protocol/#/$defs/TextDelta"},{"$ref":"spec://protocol/#/$defs/TurnComplete"},{"$ref":"spec://protocol/#/$defs/TurnStopped"},{"$ref":"spec://protocol/#/$defs/TurnError"},{"$ref":"spec://protocol/#/$defs/Steered"},{"$ref":"spec://protocol/#/$defs/ThinkingStart"},{"$ref":"spec://protocol/#/$defs/ThinkingProgress"},{"$ref":"spec://protocol/#/$defs/ThinkingComplete"},{"$ref":"spec://protocol/#/$defs/ToolCallStart"},{"$ref":"spec://protocol/#/$defs/ToolCallDelta"},{"$ref":"spec://protocol/#/$defs/ToolCall"},{"$ref":"spec://protocol/#/$defs/ToolCallUpdate"},{"$ref":"spec://protocol/#/$defs/ToolResult"},{"$ref":"spec://protocol/#/$defs/ToolError"},{"$ref":"spec://protocol/#/$defs/QuestionRequested"},{"$ref":"spec://protocol/#/$defs/PermissionRequested"},{"$ref":"spec://protocol/#/$defs/QuestionAnswered"},{"$ref":"spec://protocol/#/$defs/ApprovalResolved"},{"$ref":"spec://protocol/#/$defs/TerminalStream"},{"$ref":"spec://protocol/#/$defs/TerminalComplete"},{"$ref":"spec://protocol/#/$defs/SandboxProvisioning"},{"$ref":"spec://protocol/#/$defs/SandboxInit"},{"$ref":"spec://protocol/#/$defs/SandboxRemoved"},{"$ref":"spec://protocol/#/$defs/PlanUpdated"},{"$ref":"spec://protocol/#/$defs/CommandsUpdated"},{"$ref":"spec://protocol/#/$defs/SettingsUpdated"},{"$ref":"spec://protocol/#/$defs/UsageUpdated"},{"$ref":"spec://protocol/#/$defs/FileChanged"},{"$ref":"spec://protocol/#/$defs/AgentStarting"},{"$ref":"spec://protocol/#/$defs/AgentRetrying"},{"$ref":"spec://protocol/#/$defs/QueueUpdated"},{"$ref":"spec://protocol/#/$defs/FilesSkipped"},{"$ref":"spec://protocol/#/$defs/ContextRestored"},{"$ref":"spec://protocol/#/$defs/FileRestored"},{"$ref":"spec://protocol/#/$defs/SessionRewound"}]};
const schema36 = {"description":"The status of a session changed.","type":"object","properties":{"type":{"type":"string","const":"session_state"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"status":{"description":"The new status.","$ref":"spec://protocol/#/$defs/SessionStatus"},"previous":{"description":"The status before the change.","$ref":"spec://protocol/#/$defs/SessionStatus"},"reason":{"description":"Reason for the change: `gateway_restarted`, an error code, or another short identifier such as `idle`.","type":"string"}},"required":["type","sessionId","seq","ts","status","previous"]};
const schema38 = {"description":"Sequence number of an event in its session's log. Starts at 1, increases by exactly 1 and is never reused.","type":"integer","minimum":1};
const schema39 = {"description":"Unix time in milliseconds.","type":"integer","minimum":0};
const schema40 = {"description":"Status of a session. Each change is reported by one `session_state` event.","type":"string","enum":["inactive","activating","ready","running","waiting","deactivating","error"]};

function validate23(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.status === undefined) && (missing0 = "status"))) || ((data.previous === undefined) && (missing0 = "previous"))){
validate23.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate23.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("session_state" !== data0){
validate23.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "session_state"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate23.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate23.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate23.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate23.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate23.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate23.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate23.errors = [{instancePath:instancePath+"/status",schemaPath:"spec://protocol/#/$defs/SessionStatus/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((data4 === "inactive") || (data4 === "activating")) || (data4 === "ready")) || (data4 === "running")) || (data4 === "waiting")) || (data4 === "deactivating")) || (data4 === "error"))){
validate23.errors = [{instancePath:instancePath+"/status",schemaPath:"spec://protocol/#/$defs/SessionStatus/enum",keyword:"enum",params:{allowedValues: schema40.enum},message:"must be equal to one of the allowed values"}];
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
validate23.errors = [{instancePath:instancePath+"/previous",schemaPath:"spec://protocol/#/$defs/SessionStatus/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((data5 === "inactive") || (data5 === "activating")) || (data5 === "ready")) || (data5 === "running")) || (data5 === "waiting")) || (data5 === "deactivating")) || (data5 === "error"))){
validate23.errors = [{instancePath:instancePath+"/previous",schemaPath:"spec://protocol/#/$defs/SessionStatus/enum",keyword:"enum",params:{allowedValues: schema40.enum},message:"must be equal to one of the allowed values"}];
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
validate23.errors = [{instancePath:instancePath+"/reason",schemaPath:"#/properties/reason/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate23.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate23.errors = vErrors;
return errors === 0;
}

const schema42 = {"description":"The first event of a turn.","type":"object","properties":{"type":{"type":"string","const":"turn_started"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"clientTurnId":{"description":"The `clientTurnId` of the `run_turn` message, if it had one.","$ref":"spec://protocol/#/$defs/ClientTurnId"},"text":{"description":"The prompt. Empty if the agent started the turn.","type":"string"},"userId":{"description":"User who started the turn; `system` if the agent started it.","$ref":"spec://protocol/#/$defs/UserId"},"startedBy":{"description":"`agent` if the agent became active without a prompt. Absent if a user started the turn.","type":"string","const":"agent"},"attachments":{"description":"Files that were sent with the prompt.","type":"array","items":{"$ref":"spec://protocol/#/$defs/Media"},"maxItems":20},"withdrawn":{"description":"True if the turn was withdrawn from the queue. `turn_stopped` follows at once, and clients SHOULD show neither.","type":"boolean"}},"required":["type","sessionId","seq","ts","turnId","text","userId"]};
const schema46 = {"description":"Turn ID, assigned by the gateway.","type":"string","pattern":"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$","format":"uuid"};
const schema47 = {"description":"Turn ID chosen by the client, to make a retry safe. A session runs at most one turn for each value.","type":"string","minLength":1,"maxLength":64};
const schema49 = {"description":"An image, a sound or another file that an agent shows or a user sends. The content is in `data` or, if it is too\nlarge for an event, can be downloaded from `url`. Without content it is a link to a file of the workspace (`path`) or\nto an external resource (`url`).","type":"object","properties":{"mimeType":{"description":"Media type, for example `image/png`.","type":"string","minLength":1,"maxLength":255},"data":{"description":"Content of the file, in base64.","$ref":"spec://protocol/#/$defs/Base64"},"url":{"description":"Address of the file. A value that begins with `/` is a path of the gateway's REST API: append it to the gateway's\naddress. If `data` is present, the address that the content comes from.","type":"string"},"path":{"description":"Path of the file, relative to the workspace.","type":"string"},"name":{"description":"Display name.","type":"string"},"size":{"description":"Size in bytes.","$ref":"spec://protocol/#/$defs/Count"},"fileId":{"description":"The uploaded file that a user sent. It may have been deleted since; the content above remains.","$ref":"spec://protocol/#/$defs/FileId"}},"required":["mimeType"]};
const schema50 = {"description":"Base64 (RFC 4648, section 4) with padding. Empty if there are no bytes.","type":"string","pattern":"^(?:[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/])*(?:[A-Za-z0-9+/][A-Za-z0-9+/]==|[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/]=)?$"};
const schema52 = {"description":"ID of an uploaded file, assigned by the gateway.","type":"string","pattern":"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$","format":"uuid"};
const pattern13 = new RegExp("^(?:[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/])*(?:[A-Za-z0-9+/][A-Za-z0-9+/]==|[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/]=)?$");

function validate25(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.mimeType === undefined) && (missing0 = "mimeType")){
validate25.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.mimeType !== undefined){
let data0 = data.mimeType;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 255 && func3(data0) > 255){
validate25.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data0.length < 1){
validate25.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate25.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!pattern13.test(data1)){
validate25.errors = [{instancePath:instancePath+"/data",schemaPath:"spec://protocol/#/$defs/Base64/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?:[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/])*(?:[A-Za-z0-9+/][A-Za-z0-9+/]==|[A-Za-z0-9+/][A-Za-z0-9+/][A-Za-z0-9+/]=)?$\""}];
return false;
}
}
else {
validate25.errors = [{instancePath:instancePath+"/data",schemaPath:"spec://protocol/#/$defs/Base64/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate25.errors = [{instancePath:instancePath+"/url",schemaPath:"#/properties/url/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate25.errors = [{instancePath:instancePath+"/path",schemaPath:"#/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate25.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate25.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs13){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 0 || isNaN(data5)){
validate25.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data6, data, "fileId");
}
if(errors === _errs16){
if(typeof data6 === "string"){
if(!pattern1.test(data6)){
validate25.errors = [{instancePath:instancePath+"/fileId",schemaPath:"spec://protocol/#/$defs/FileId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate25.errors = [{instancePath:instancePath+"/fileId",schemaPath:"spec://protocol/#/$defs/FileId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate25.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate25.errors = vErrors;
return errors === 0;
}


function validate24(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.text === undefined) && (missing0 = "text"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate24.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate24.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("turn_started" !== data0){
validate24.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "turn_started"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate24.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate24.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate24.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate24.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate24.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate24.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate24.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate24.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 64 && func3(data5) > 64){
validate24.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data5.length < 1){
validate24.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate24.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate24.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data7.length > 255 && func3(data7) > 255){
validate24.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data7.length < 1){
validate24.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate24.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate24.errors = [{instancePath:instancePath+"/startedBy",schemaPath:"#/properties/startedBy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("agent" !== data8){
validate24.errors = [{instancePath:instancePath+"/startedBy",schemaPath:"#/properties/startedBy/const",keyword:"const",params:{allowedValue: "agent"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.attachments !== undefined){
let data9 = data.attachments;
const _errs25 = errors;
if(errors === _errs25){
if(Array.isArray(data9)){
if(data9.length > 20){
validate24.errors = [{instancePath:instancePath+"/attachments",schemaPath:"#/properties/attachments/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
var valid7 = true;
const len0 = data9.length;
for(let i0=0; i0<len0; i0++){
const _errs27 = errors;
if(!(validate25(data9[i0], {instancePath:instancePath+"/attachments/" + i0,parentData:data9,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate25.errors : vErrors.concat(validate25.errors);
errors = vErrors.length;
}
var valid7 = _errs27 === errors;
if(!valid7){
break;
}
}
}
}
else {
validate24.errors = [{instancePath:instancePath+"/attachments",schemaPath:"#/properties/attachments/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs25 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.withdrawn !== undefined){
const _errs28 = errors;
if(typeof data.withdrawn !== "boolean"){
validate24.errors = [{instancePath:instancePath+"/withdrawn",schemaPath:"#/properties/withdrawn/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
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
validate24.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate24.errors = vErrors;
return errors === 0;
}

const schema53 = {"description":"A chunk of text written by the agent.","type":"object","properties":{"type":{"type":"string","const":"text_delta"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"text":{"description":"Text to append to the agent's answer.","type":"string"},"messageId":{"description":"Message that the text belongs to, if the agent identifies its messages. The text of each further message in a turn\nbegins with a blank line, so that messages stay apart when texts are joined.","type":"string"},"media":{"description":"Media that the agent shows at this point. `text` describes it for clients that cannot display it.","$ref":"spec://protocol/#/$defs/Media"}},"required":["type","sessionId","seq","ts","turnId","text"]};

function validate27(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.text === undefined) && (missing0 = "text"))){
validate27.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate27.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("text_delta" !== data0){
validate27.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "text_delta"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate27.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate27.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate27.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate27.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate27.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate27.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate27.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate27.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate27.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate27.errors = [{instancePath:instancePath+"/messageId",schemaPath:"#/properties/messageId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!(validate25(data.media, {instancePath:instancePath+"/media",parentData:data,parentDataProperty:"media",rootData}))){
vErrors = vErrors === null ? validate25.errors : vErrors.concat(validate25.errors);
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
validate27.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate27.errors = vErrors;
return errors === 0;
}

const schema58 = {"description":"The agent ended the turn.","type":"object","properties":{"type":{"type":"string","const":"turn_complete"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"finalText":{"description":"Everything that the agent wrote in the turn. Truncated with a note if it exceeds `eventBytes`; the `text_delta`\nevents contain the complete text.","type":"string"},"stopReason":{"description":"Reason why the agent ended the turn.\n- `end_turn`: the agent finished.\n- `max_tokens`: the token limit was reached.\n- `max_turn_requests`: the limit of model requests in one turn was reached.\n- `refusal`: the agent declined to continue.","type":"string","enum":["end_turn","max_tokens","max_turn_requests","refusal"]},"usage":{"$ref":"spec://protocol/#/$defs/TurnUsage"}},"required":["type","sessionId","seq","ts","turnId","finalText","stopReason","usage"]};
const schema63 = {"description":"Usage of a turn as reported by the agent.","type":"object","properties":{"inputTokens":{"description":"Input tokens, including cached ones; 0 if the agent reported none.","$ref":"spec://protocol/#/$defs/Count"},"outputTokens":{"description":"Output tokens, including those of the agent's reasoning; 0 if the agent reported none.","$ref":"spec://protocol/#/$defs/Count"},"cachedInputTokens":{"description":"Number of the input tokens that the model provider read from its cache. Absent if the agent does not report it.","$ref":"spec://protocol/#/$defs/Count"},"cacheWriteTokens":{"description":"Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none.","$ref":"spec://protocol/#/$defs/Count"},"models":{"description":"Usage by model. Absent if the agent does not report it. May add up to more than the totals: some agents report the\nrequests of their subagents only here.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ModelUsage"},"maxItems":50},"cost":{"description":"Cost of the turn. Absent if the agent reported none.","$ref":"spec://protocol/#/$defs/Cost"},"credits":{"description":"Credits that the turn was charged. Absent if it is not charged.","$ref":"spec://protocol/#/$defs/Decimal"},"unchargedCredits":{"description":"Price of a turn that is not charged because the tenant was never granted credits. It counts against budgets and `maxCost`.","$ref":"spec://protocol/#/$defs/Decimal"}},"required":["inputTokens","outputTokens"]};
const schema73 = {"description":"Amount of money or credits as a decimal number. Sent as a string to avoid rounding errors.","type":"string","pattern":"^-?\\d{1,18}(\\.\\d{1,18})?$"};
const schema68 = {"description":"Tokens that a turn has used with one model.","type":"object","properties":{"model":{"description":"Name of the model, as the agent reports it.","type":"string","minLength":1,"maxLength":200},"inputTokens":{"description":"Input tokens, including cached ones.","$ref":"spec://protocol/#/$defs/Count"},"outputTokens":{"description":"Output tokens, including those of reasoning.","$ref":"spec://protocol/#/$defs/Count"},"cachedInputTokens":{"description":"Number of the input tokens that were read from a cache. Absent if the agent does not report it.","$ref":"spec://protocol/#/$defs/Count"},"cacheWriteTokens":{"description":"Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none.","$ref":"spec://protocol/#/$defs/Count"},"credits":{"description":"Credits that these tokens were charged. Absent if they were not charged by themselves.","$ref":"spec://protocol/#/$defs/Decimal"},"unchargedCredits":{"description":"Price of these tokens in a turn that is not charged. Absent if they have no price by themselves.","$ref":"spec://protocol/#/$defs/Decimal"}},"required":["model","inputTokens","outputTokens"]};
const pattern19 = new RegExp("^-?\\d{1,18}(\\.\\d{1,18})?$");

function validate31(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.model === undefined) && (missing0 = "model")) || ((data.inputTokens === undefined) && (missing0 = "inputTokens"))) || ((data.outputTokens === undefined) && (missing0 = "outputTokens"))){
validate31.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.model !== undefined){
let data0 = data.model;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 200 && func3(data0) > 200){
validate31.errors = [{instancePath:instancePath+"/model",schemaPath:"#/properties/model/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate31.errors = [{instancePath:instancePath+"/model",schemaPath:"#/properties/model/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate31.errors = [{instancePath:instancePath+"/model",schemaPath:"#/properties/model/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate31.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 0 || isNaN(data1)){
validate31.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate31.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 0 || isNaN(data2)){
validate31.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate31.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate31.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate31.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs13){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 < 0 || isNaN(data4)){
validate31.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(!pattern19.test(data5)){
validate31.errors = [{instancePath:instancePath+"/credits",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate31.errors = [{instancePath:instancePath+"/credits",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!pattern19.test(data6)){
validate31.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate31.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate31.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate31.errors = vErrors;
return errors === 0;
}

const schema75 = {"description":"A cost in a currency.","type":"object","properties":{"amount":{"description":"Amount of money or credits.","$ref":"spec://protocol/#/$defs/Decimal"},"currency":{"description":"ISO 4217 currency code, or `credits`.","type":"string","minLength":1,"maxLength":16}},"required":["amount","currency"]};

function validate33(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.amount === undefined) && (missing0 = "amount")) || ((data.currency === undefined) && (missing0 = "currency"))){
validate33.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.amount !== undefined){
let data0 = data.amount;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern19.test(data0)){
validate33.errors = [{instancePath:instancePath+"/amount",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate33.errors = [{instancePath:instancePath+"/amount",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 16 && func3(data1) > 16){
validate33.errors = [{instancePath:instancePath+"/currency",schemaPath:"#/properties/currency/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 16 characters"}];
return false;
}
else {
if(data1.length < 1){
validate33.errors = [{instancePath:instancePath+"/currency",schemaPath:"#/properties/currency/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate33.errors = [{instancePath:instancePath+"/currency",schemaPath:"#/properties/currency/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate33.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate33.errors = vErrors;
return errors === 0;
}


function validate30(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.inputTokens === undefined) && (missing0 = "inputTokens")) || ((data.outputTokens === undefined) && (missing0 = "outputTokens"))){
validate30.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.inputTokens !== undefined){
let data0 = data.inputTokens;
const _errs1 = errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate30.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 < 0 || isNaN(data0)){
validate30.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate30.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs5){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 0 || isNaN(data1)){
validate30.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate30.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs8){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 0 || isNaN(data2)){
validate30.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate30.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs11){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate30.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate30.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid5 = true;
const len0 = data4.length;
for(let i0=0; i0<len0; i0++){
const _errs15 = errors;
if(!(validate31(data4[i0], {instancePath:instancePath+"/models/" + i0,parentData:data4,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate31.errors : vErrors.concat(validate31.errors);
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
validate30.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
if(!(validate33(data.cost, {instancePath:instancePath+"/cost",parentData:data,parentDataProperty:"cost",rootData}))){
vErrors = vErrors === null ? validate33.errors : vErrors.concat(validate33.errors);
errors = vErrors.length;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credits !== undefined){
let data7 = data.credits;
const _errs17 = errors;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data7 === "string"){
if(!pattern19.test(data7)){
validate30.errors = [{instancePath:instancePath+"/credits",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate30.errors = [{instancePath:instancePath+"/credits",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.unchargedCredits !== undefined){
let data8 = data.unchargedCredits;
const _errs20 = errors;
const _errs21 = errors;
if(errors === _errs21){
if(typeof data8 === "string"){
if(!pattern19.test(data8)){
validate30.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate30.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate30.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate30.errors = vErrors;
return errors === 0;
}


function validate29(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.finalText === undefined) && (missing0 = "finalText"))) || ((data.stopReason === undefined) && (missing0 = "stopReason"))) || ((data.usage === undefined) && (missing0 = "usage"))){
validate29.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate29.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("turn_complete" !== data0){
validate29.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "turn_complete"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate29.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate29.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate29.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate29.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate29.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate29.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate29.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate29.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate29.errors = [{instancePath:instancePath+"/finalText",schemaPath:"#/properties/finalText/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate29.errors = [{instancePath:instancePath+"/stopReason",schemaPath:"#/properties/stopReason/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data6 === "end_turn") || (data6 === "max_tokens")) || (data6 === "max_turn_requests")) || (data6 === "refusal"))){
validate29.errors = [{instancePath:instancePath+"/stopReason",schemaPath:"#/properties/stopReason/enum",keyword:"enum",params:{allowedValues: schema58.properties.stopReason.enum},message:"must be equal to one of the allowed values"}];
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
if(!(validate30(data.usage, {instancePath:instancePath+"/usage",parentData:data,parentDataProperty:"usage",rootData}))){
vErrors = vErrors === null ? validate30.errors : vErrors.concat(validate30.errors);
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
validate29.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate29.errors = vErrors;
return errors === 0;
}

const schema79 = {"description":"The turn was stopped by a user, or cut off by forking the session.","type":"object","properties":{"type":{"type":"string","const":"turn_stopped"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"partialText":{"description":"Everything that the agent wrote before the turn was stopped. Truncated like `finalText` of `turn_complete`.","type":"string"},"usage":{"$ref":"spec://protocol/#/$defs/TurnUsage"},"userId":{"description":"User who stopped or withdrew the turn. Absent if nobody did, or if that is not known.","$ref":"spec://protocol/#/$defs/UserId"},"withdrawn":{"description":"True if the turn was withdrawn from the queue before it could run.","type":"boolean"}},"required":["type","sessionId","seq","ts","turnId","partialText","usage"]};

function validate36(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.partialText === undefined) && (missing0 = "partialText"))) || ((data.usage === undefined) && (missing0 = "usage"))){
validate36.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate36.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("turn_stopped" !== data0){
validate36.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "turn_stopped"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate36.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate36.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate36.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate36.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate36.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate36.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate36.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate36.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate36.errors = [{instancePath:instancePath+"/partialText",schemaPath:"#/properties/partialText/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!(validate30(data.usage, {instancePath:instancePath+"/usage",parentData:data,parentDataProperty:"usage",rootData}))){
vErrors = vErrors === null ? validate30.errors : vErrors.concat(validate30.errors);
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
if(data7.length > 255 && func3(data7) > 255){
validate36.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data7.length < 1){
validate36.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate36.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate36.errors = [{instancePath:instancePath+"/withdrawn",schemaPath:"#/properties/withdrawn/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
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
validate36.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate36.errors = vErrors;
return errors === 0;
}

const schema85 = {"description":"The turn failed.","type":"object","properties":{"type":{"type":"string","const":"turn_error"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"code":{"description":"Machine-readable error code.","$ref":"spec://protocol/#/$defs/ErrorCode"},"message":{"$ref":"spec://protocol/#/$defs/ErrorMessage"},"retryable":{"description":"True if the same turn may succeed when it is run again.","type":"boolean"},"usage":{"description":"Usage until the failure. Absent if the agent reported none. It has `credits` or `unchargedCredits` only if the turn ended because the\ncredits or the budget ran out; all other failed turns are free.","$ref":"spec://protocol/#/$defs/TurnUsage"}},"required":["type","sessionId","seq","ts","turnId","code","message","retryable"]};
const schema90 = {"description":"Error codes of the gateway: on `/ws`, over REST, on `/acp`, and for turns that fail. On `/acp`, `error.code` is the number\nand `error.data.code` the name. Several names may share a number.","type":"string","enum":["INVALID_JSON","INVALID_MESSAGE","INVALID_REQUEST","METHOD_NOT_FOUND","REQUEST_CANCELLED","MESSAGE_TOO_LARGE","UNAUTHENTICATED","AUTH_FAILED","AUTH_TIMEOUT","AUTH_RATE_LIMITED","FORBIDDEN","STEP_UP_REQUIRED","RATE_LIMITED","PROTOCOL_VERSION_MISMATCH","SESSION_NOT_FOUND","SESSION_ARCHIVED","INVALID_STATE","TURN_IN_PROGRESS","NO_ACTIVE_TURN","QUESTION_NOT_FOUND","FILE_NOT_FOUND","ITERATION_NOT_FOUND","PATH_OUTSIDE_WORKSPACE","FILE_TOO_LARGE","RANGE_NOT_SATISFIABLE","QUOTA_EXCEEDED","UNSUPPORTED_MEDIA_TYPE","OBJECTS_UNAVAILABLE","QUEUE_FULL","TURN_NOT_QUEUED","AGENT_NOT_FOUND","AGENT_UNAVAILABLE","AGENT_FAILED","UPSTREAM_TIMEOUT","GATEWAY_RESTARTED","INSUFFICIENT_CREDITS","BUDGET_EXCEEDED","ROOM_NOT_FOUND","ROOM_EXISTS","ROOM_FULL","JOIN_DENIED","EVENT_NOT_ALLOWED","VALIDATION_FAILED","MEMBER_NOT_FOUND","LAST_OWNER","TENANT_SUSPENDED","TENANT_ARCHIVED","NOT_FOUND","CONFLICT","VERSION_CONFLICT","PRECONDITION_FAILED","INTEGRATION_NOT_CONNECTED","INTEGRATION_REFUSED","INTEGRATION_UNAVAILABLE","CONFIG_UNAVAILABLE","COMPACTED","SLOW_CONSUMER","SHUTTING_DOWN","OWNER_UNAVAILABLE","OUTCOME_UNKNOWN","INTERNAL"]};

function validate38(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.code === undefined) && (missing0 = "code"))) || ((data.message === undefined) && (missing0 = "message"))) || ((data.retryable === undefined) && (missing0 = "retryable"))){
validate38.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate38.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("turn_error" !== data0){
validate38.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "turn_error"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate38.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate38.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate38.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate38.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate38.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate38.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate38.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate38.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate38.errors = [{instancePath:instancePath+"/code",schemaPath:"spec://protocol/#/$defs/ErrorCode/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((data5 === "INVALID_JSON") || (data5 === "INVALID_MESSAGE")) || (data5 === "INVALID_REQUEST")) || (data5 === "METHOD_NOT_FOUND")) || (data5 === "REQUEST_CANCELLED")) || (data5 === "MESSAGE_TOO_LARGE")) || (data5 === "UNAUTHENTICATED")) || (data5 === "AUTH_FAILED")) || (data5 === "AUTH_TIMEOUT")) || (data5 === "AUTH_RATE_LIMITED")) || (data5 === "FORBIDDEN")) || (data5 === "STEP_UP_REQUIRED")) || (data5 === "RATE_LIMITED")) || (data5 === "PROTOCOL_VERSION_MISMATCH")) || (data5 === "SESSION_NOT_FOUND")) || (data5 === "SESSION_ARCHIVED")) || (data5 === "INVALID_STATE")) || (data5 === "TURN_IN_PROGRESS")) || (data5 === "NO_ACTIVE_TURN")) || (data5 === "QUESTION_NOT_FOUND")) || (data5 === "FILE_NOT_FOUND")) || (data5 === "ITERATION_NOT_FOUND")) || (data5 === "PATH_OUTSIDE_WORKSPACE")) || (data5 === "FILE_TOO_LARGE")) || (data5 === "RANGE_NOT_SATISFIABLE")) || (data5 === "QUOTA_EXCEEDED")) || (data5 === "UNSUPPORTED_MEDIA_TYPE")) || (data5 === "OBJECTS_UNAVAILABLE")) || (data5 === "QUEUE_FULL")) || (data5 === "TURN_NOT_QUEUED")) || (data5 === "AGENT_NOT_FOUND")) || (data5 === "AGENT_UNAVAILABLE")) || (data5 === "AGENT_FAILED")) || (data5 === "UPSTREAM_TIMEOUT")) || (data5 === "GATEWAY_RESTARTED")) || (data5 === "INSUFFICIENT_CREDITS")) || (data5 === "BUDGET_EXCEEDED")) || (data5 === "ROOM_NOT_FOUND")) || (data5 === "ROOM_EXISTS")) || (data5 === "ROOM_FULL")) || (data5 === "JOIN_DENIED")) || (data5 === "EVENT_NOT_ALLOWED")) || (data5 === "VALIDATION_FAILED")) || (data5 === "MEMBER_NOT_FOUND")) || (data5 === "LAST_OWNER")) || (data5 === "TENANT_SUSPENDED")) || (data5 === "TENANT_ARCHIVED")) || (data5 === "NOT_FOUND")) || (data5 === "CONFLICT")) || (data5 === "VERSION_CONFLICT")) || (data5 === "PRECONDITION_FAILED")) || (data5 === "INTEGRATION_NOT_CONNECTED")) || (data5 === "INTEGRATION_REFUSED")) || (data5 === "INTEGRATION_UNAVAILABLE")) || (data5 === "CONFIG_UNAVAILABLE")) || (data5 === "COMPACTED")) || (data5 === "SLOW_CONSUMER")) || (data5 === "SHUTTING_DOWN")) || (data5 === "OWNER_UNAVAILABLE")) || (data5 === "OUTCOME_UNKNOWN")) || (data5 === "INTERNAL"))){
validate38.errors = [{instancePath:instancePath+"/code",schemaPath:"spec://protocol/#/$defs/ErrorCode/enum",keyword:"enum",params:{allowedValues: schema90.enum},message:"must be equal to one of the allowed values"}];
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
if(data6.length > 500 && func3(data6) > 500){
validate38.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate38.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate38.errors = [{instancePath:instancePath+"/retryable",schemaPath:"#/properties/retryable/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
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
if(!(validate30(data.usage, {instancePath:instancePath+"/usage",parentData:data,parentDataProperty:"usage",rootData}))){
vErrors = vErrors === null ? validate30.errors : vErrors.concat(validate30.errors);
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
validate38.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate38.errors = vErrors;
return errors === 0;
}

const schema92 = {"description":"A user sent guidance to the agent during the turn.","type":"object","properties":{"type":{"type":"string","const":"steered"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"content":{"description":"The guidance.","type":"string"},"userId":{"description":"User who sent the guidance.","$ref":"spec://protocol/#/$defs/UserId"}},"required":["type","sessionId","seq","ts","turnId","content","userId"]};

function validate40(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.content === undefined) && (missing0 = "content"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate40.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate40.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("steered" !== data0){
validate40.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "steered"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate40.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate40.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate40.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate40.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate40.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate40.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate40.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate40.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate40.errors = [{instancePath:instancePath+"/content",schemaPath:"#/properties/content/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data6.length > 255 && func3(data6) > 255){
validate40.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data6.length < 1){
validate40.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate40.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate40.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate40.errors = vErrors;
return errors === 0;
}

const schema98 = {"description":"The agent started reasoning. Reasoning without any text produces no events.","type":"object","properties":{"type":{"type":"string","const":"thinking.start"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"}},"required":["type","sessionId","seq","ts","turnId"]};

function validate41(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))){
validate41.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate41.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("thinking.start" !== data0){
validate41.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "thinking.start"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate41.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate41.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate41.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate41.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate41.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate41.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate41.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate41.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate41.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate41.errors = vErrors;
return errors === 0;
}

const schema103 = {"description":"A chunk of the agent's reasoning text.","type":"object","properties":{"type":{"type":"string","const":"thinking.progress"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"text":{"description":"Text to append to the reasoning.","type":"string"}},"required":["type","sessionId","seq","ts","turnId","text"]};

function validate42(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.text === undefined) && (missing0 = "text"))){
validate42.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate42.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("thinking.progress" !== data0){
validate42.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "thinking.progress"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate42.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate42.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate42.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate42.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate42.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate42.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate42.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate42.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate42.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate42.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate42.errors = vErrors;
return errors === 0;
}

const schema108 = {"description":"The agent finished reasoning.","type":"object","properties":{"type":{"type":"string","const":"thinking.complete"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"text":{"description":"The complete reasoning text since `thinking.start`.","type":"string"}},"required":["type","sessionId","seq","ts","turnId","text"]};

function validate43(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.text === undefined) && (missing0 = "text"))){
validate43.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate43.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("thinking.complete" !== data0){
validate43.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "thinking.complete"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate43.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate43.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate43.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate43.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate43.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate43.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate43.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate43.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate43.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate43.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate43.errors = vErrors;
return errors === 0;
}

const schema113 = {"description":"The agent announced a tool call. `tool_call` follows when the input is complete.","type":"object","properties":{"type":{"type":"string","const":"tool_call_start"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"toolCallId":{"$ref":"spec://protocol/#/$defs/ToolCallId"},"toolName":{"description":"Name of the tool.","type":"string"},"title":{"description":"Human-readable title of the tool call.","type":"string"},"kind":{"$ref":"spec://protocol/#/$defs/ToolKind"}},"required":["type","sessionId","seq","ts","turnId","toolCallId","toolName"]};
const schema118 = {"description":"Tool call ID. Unique within the turn.","type":"string","minLength":1,"maxLength":256};
const schema119 = {"description":"Category of a tool, for choosing an icon or applying a policy.","type":"string","enum":["read","edit","delete","move","search","execute","think","fetch","switch_mode","other"]};

function validate44(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))) || ((data.toolName === undefined) && (missing0 = "toolName"))){
validate44.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate44.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_call_start" !== data0){
validate44.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_call_start"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate44.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate44.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate44.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate44.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate44.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate44.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate44.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate44.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 256 && func3(data5) > 256){
validate44.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate44.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate44.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate44.errors = [{instancePath:instancePath+"/toolName",schemaPath:"#/properties/toolName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate44.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate44.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((((((((data8 === "read") || (data8 === "edit")) || (data8 === "delete")) || (data8 === "move")) || (data8 === "search")) || (data8 === "execute")) || (data8 === "think")) || (data8 === "fetch")) || (data8 === "switch_mode")) || (data8 === "other"))){
validate44.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/enum",keyword:"enum",params:{allowedValues: schema119.enum},message:"must be equal to one of the allowed values"}];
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
validate44.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate44.errors = vErrors;
return errors === 0;
}

const schema120 = {"description":"A chunk of a tool call's input, sent while the agent writes it.","type":"object","properties":{"type":{"type":"string","const":"tool_call_delta"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"toolCallId":{"$ref":"spec://protocol/#/$defs/ToolCallId"},"delta":{"description":"Text to append to the input.","type":"string"}},"required":["type","sessionId","seq","ts","turnId","toolCallId","delta"]};

function validate45(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))) || ((data.delta === undefined) && (missing0 = "delta"))){
validate45.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate45.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_call_delta" !== data0){
validate45.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_call_delta"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate45.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate45.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate45.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate45.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate45.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate45.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate45.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate45.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 256 && func3(data5) > 256){
validate45.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate45.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate45.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate45.errors = [{instancePath:instancePath+"/delta",schemaPath:"#/properties/delta/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate45.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate45.errors = vErrors;
return errors === 0;
}

const schema126 = {"description":"The agent called a tool.","type":"object","properties":{"type":{"type":"string","const":"tool_call"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"toolCallId":{"$ref":"spec://protocol/#/$defs/ToolCallId"},"toolName":{"description":"Name of the tool.","type":"string"},"input":{"description":"Complete input of the tool."},"locations":{"description":"Files that the tool call works on.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ToolLocation"}}},"required":["type","sessionId","seq","ts","turnId","toolCallId","toolName","input"]};
const schema132 = {"description":"A file, or a line of it, that a tool call works on. Editors use it to follow the agent.","type":"object","properties":{"path":{"description":"Path relative to the workspace, or absolute if the file is outside it.","type":"string"},"line":{"description":"Line number, starting at 1.","type":"integer","minimum":1}},"required":["path"]};

function validate46(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))) || ((data.toolName === undefined) && (missing0 = "toolName"))) || ((data.input === undefined) && (missing0 = "input"))){
validate46.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate46.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_call" !== data0){
validate46.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_call"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate46.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate46.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate46.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate46.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate46.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate46.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate46.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate46.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 256 && func3(data5) > 256){
validate46.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate46.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate46.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate46.errors = [{instancePath:instancePath+"/toolName",schemaPath:"#/properties/toolName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate46.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data8.path !== undefined){
const _errs25 = errors;
if(typeof data8.path !== "string"){
validate46.errors = [{instancePath:instancePath+"/locations/" + i0+"/path",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate46.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs27){
if((typeof data10 == "number") && (isFinite(data10))){
if(data10 < 1 || isNaN(data10)){
validate46.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate46.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate46.errors = [{instancePath:instancePath+"/locations",schemaPath:"#/properties/locations/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate46.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate46.errors = vErrors;
return errors === 0;
}

const schema133 = {"description":"Properties of a tool call changed before it ended. Each field that is present replaces the earlier value. If a tool\ncall changes faster than clients can read, fewer updates are sent; the latest state always follows.","type":"object","properties":{"type":{"type":"string","const":"tool_call_update"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"toolCallId":{"$ref":"spec://protocol/#/$defs/ToolCallId"},"title":{"description":"Human-readable title of the tool call.","type":"string"},"kind":{"$ref":"spec://protocol/#/$defs/ToolKind"},"status":{"description":"`pending` until the tool runs, then `in_progress`.","type":"string","enum":["pending","in_progress"]},"input":{"description":"Input of the tool as known so far."},"locations":{"description":"Files that the tool call works on.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ToolLocation"}},"content":{"description":"Everything that the tool has produced for display so far.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ToolContent"}},"output":{"description":"Everything that the tool has returned so far."}},"required":["type","sessionId","seq","ts","turnId","toolCallId"]};
const schema141 = {"description":"Output of a tool for display.","type":"object","required":["type"],"properties":{"type":{"enum":["text","diff","terminal"]}},"discriminator":{"propertyName":"type"},"oneOf":[{"$ref":"spec://protocol/#/$defs/TextBlock"},{"$ref":"spec://protocol/#/$defs/DiffBlock"},{"$ref":"spec://protocol/#/$defs/TerminalBlock"}]};
const schema143 = {"description":"A change to a file.","type":"object","properties":{"type":{"type":"string","const":"diff"},"path":{"description":"Path of the file, relative to the workspace.","type":"string"},"oldText":{"description":"Text before the change; null if the file is new.","anyOf":[{"type":"string"},{"type":"null"}]},"newText":{"description":"Text after the change.","type":"string"}},"required":["type","path","oldText","newText"]};
const schema144 = {"description":"Reference to a terminal. `terminal.stream` events carry its output.","type":"object","properties":{"type":{"type":"string","const":"terminal"},"terminalId":{"description":"ID of the terminal, unique within the session.","type":"string"}},"required":["type","terminalId"]};
const schema142 = {"description":"Text returned by a tool.","type":"object","properties":{"type":{"type":"string","const":"text"},"text":{"description":"The text.","type":"string"},"media":{"description":"Media that the tool returned. `text` describes it for clients that cannot display it.","$ref":"spec://protocol/#/$defs/Media"}},"required":["type","text"]};

function validate49(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.type === undefined) && (missing0 = "type")) || ((data.text === undefined) && (missing0 = "text"))){
validate49.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate49.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("text" !== data0){
validate49.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "text"},message:"must be equal to constant"}];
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
validate49.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!(validate25(data.media, {instancePath:instancePath+"/media",parentData:data,parentDataProperty:"media",rootData}))){
vErrors = vErrors === null ? validate25.errors : vErrors.concat(validate25.errors);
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
validate49.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate49.errors = vErrors;
return errors === 0;
}


function validate48(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.type === undefined) && (missing0 = "type")){
validate48.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs2 = errors;
if(!(((data0 === "text") || (data0 === "diff")) || (data0 === "terminal"))){
validate48.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/enum",keyword:"enum",params:{allowedValues: schema141.properties.type.enum},message:"must be equal to one of the allowed values"}];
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
if(!(validate49(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate49.errors : vErrors.concat(validate49.errors);
errors = vErrors.length;
}
}
else if(tag0 === "diff"){
const _errs5 = errors;
if(errors === _errs5){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing1;
if(((((data.type === undefined) && (missing1 = "type")) || ((data.path === undefined) && (missing1 = "path"))) || ((data.oldText === undefined) && (missing1 = "oldText"))) || ((data.newText === undefined) && (missing1 = "newText"))){
validate48.errors = [{instancePath,schemaPath:"spec://protocol/#/$defs/DiffBlock/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data1 = data.type;
const _errs7 = errors;
if(typeof data1 !== "string"){
validate48.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/DiffBlock/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("diff" !== data1){
validate48.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/DiffBlock/properties/type/const",keyword:"const",params:{allowedValue: "diff"},message:"must be equal to constant"}];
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
validate48.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/DiffBlock/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate48.errors = vErrors;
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
validate48.errors = [{instancePath:instancePath+"/newText",schemaPath:"spec://protocol/#/$defs/DiffBlock/properties/newText/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate48.errors = [{instancePath,schemaPath:"spec://protocol/#/$defs/DiffBlock/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate48.errors = [{instancePath,schemaPath:"spec://protocol/#/$defs/TerminalBlock/required",keyword:"required",params:{missingProperty: missing2},message:"must have required property '"+missing2+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data5 = data.type;
const _errs22 = errors;
if(typeof data5 !== "string"){
validate48.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/TerminalBlock/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("terminal" !== data5){
validate48.errors = [{instancePath:instancePath+"/type",schemaPath:"spec://protocol/#/$defs/TerminalBlock/properties/type/const",keyword:"const",params:{allowedValue: "terminal"},message:"must be equal to constant"}];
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
validate48.errors = [{instancePath:instancePath+"/terminalId",schemaPath:"spec://protocol/#/$defs/TerminalBlock/properties/terminalId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate48.errors = [{instancePath,schemaPath:"spec://protocol/#/$defs/TerminalBlock/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
}
else {
validate48.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "type", tagValue: tag0},message:"value of tag \"type\" must be in oneOf"}];
return false;
}
}
else {
validate48.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "type", tagValue: tag0},message:"tag \"type\" must be string"}];
return false;
}
}
}
}
else {
validate48.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate48.errors = vErrors;
return errors === 0;
}


function validate47(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))){
validate47.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate47.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_call_update" !== data0){
validate47.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_call_update"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate47.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate47.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate47.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate47.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate47.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate47.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate47.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate47.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 256 && func3(data5) > 256){
validate47.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate47.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate47.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate47.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate47.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((((((((data7 === "read") || (data7 === "edit")) || (data7 === "delete")) || (data7 === "move")) || (data7 === "search")) || (data7 === "execute")) || (data7 === "think")) || (data7 === "fetch")) || (data7 === "switch_mode")) || (data7 === "other"))){
validate47.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/enum",keyword:"enum",params:{allowedValues: schema119.enum},message:"must be equal to one of the allowed values"}];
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
validate47.errors = [{instancePath:instancePath+"/status",schemaPath:"#/properties/status/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data8 === "pending") || (data8 === "in_progress"))){
validate47.errors = [{instancePath:instancePath+"/status",schemaPath:"#/properties/status/enum",keyword:"enum",params:{allowedValues: schema133.properties.status.enum},message:"must be equal to one of the allowed values"}];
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
validate47.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data10.path !== undefined){
const _errs30 = errors;
if(typeof data10.path !== "string"){
validate47.errors = [{instancePath:instancePath+"/locations/" + i0+"/path",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate47.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs32){
if((typeof data12 == "number") && (isFinite(data12))){
if(data12 < 1 || isNaN(data12)){
validate47.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate47.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate47.errors = [{instancePath:instancePath+"/locations",schemaPath:"#/properties/locations/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
if(!(validate48(data13[i1], {instancePath:instancePath+"/content/" + i1,parentData:data13,parentDataProperty:i1,rootData}))){
vErrors = vErrors === null ? validate48.errors : vErrors.concat(validate48.errors);
errors = vErrors.length;
}
var valid10 = _errs36 === errors;
if(!valid10){
break;
}
}
}
else {
validate47.errors = [{instancePath:instancePath+"/content",schemaPath:"#/properties/content/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs34 === errors;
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
validate47.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate47.errors = vErrors;
return errors === 0;
}

const schema145 = {"description":"A tool call succeeded.","type":"object","properties":{"type":{"type":"string","const":"tool_result"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"toolCallId":{"$ref":"spec://protocol/#/$defs/ToolCallId"},"output":{"description":"Value returned by the tool; null if it returned none."},"content":{"description":"Output of the tool for display.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ToolContent"}},"durationMs":{"description":"Duration of the tool call in milliseconds.","$ref":"spec://protocol/#/$defs/Count"}},"required":["type","sessionId","seq","ts","turnId","toolCallId","output"]};

function validate53(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))) || ((data.output === undefined) && (missing0 = "output"))){
validate53.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate53.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_result" !== data0){
validate53.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_result"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate53.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate53.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate53.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate53.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate53.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate53.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate53.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate53.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 256 && func3(data5) > 256){
validate53.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate53.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate53.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!(validate48(data6[i0], {instancePath:instancePath+"/content/" + i0,parentData:data6,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate48.errors : vErrors.concat(validate48.errors);
errors = vErrors.length;
}
var valid6 = _errs20 === errors;
if(!valid6){
break;
}
}
}
else {
validate53.errors = [{instancePath:instancePath+"/content",schemaPath:"#/properties/content/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate53.errors = [{instancePath:instancePath+"/durationMs",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs22){
if((typeof data8 == "number") && (isFinite(data8))){
if(data8 < 0 || isNaN(data8)){
validate53.errors = [{instancePath:instancePath+"/durationMs",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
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
validate53.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate53.errors = vErrors;
return errors === 0;
}

const schema152 = {"description":"A tool call failed, or the turn ended before it.","type":"object","properties":{"type":{"type":"string","const":"tool_error"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"toolCallId":{"$ref":"spec://protocol/#/$defs/ToolCallId"},"message":{"description":"Human-readable reason for the failure.","type":"string"},"interrupted":{"description":"True if the turn ended before the tool call. The outcome of the tool call is then unknown.","type":"boolean"}},"required":["type","sessionId","seq","ts","turnId","toolCallId","message"]};

function validate55(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))) || ((data.message === undefined) && (missing0 = "message"))){
validate55.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate55.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_error" !== data0){
validate55.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_error"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate55.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate55.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate55.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate55.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate55.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate55.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate55.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate55.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 256 && func3(data5) > 256){
validate55.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate55.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate55.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate55.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate55.errors = [{instancePath:instancePath+"/interrupted",schemaPath:"#/properties/interrupted/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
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
validate55.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate55.errors = vErrors;
return errors === 0;
}

const schema158 = {"description":"The agent asks a question. The session is `waiting` until it is answered with `answer_question`.","type":"object","properties":{"type":{"type":"string","const":"question_requested"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"requestId":{"$ref":"spec://protocol/#/$defs/RequestId"},"question":{"description":"Text of the question.","type":"string"},"fields":{"description":"JSON Schema of the answer: an object with one property for each field to fill in.","type":"object","additionalProperties":true},"options":{"description":"Answers to choose from.","type":"array","items":{"$ref":"spec://protocol/#/$defs/QuestionOption"}}},"required":["type","sessionId","seq","ts","turnId","requestId","question"]};
const schema163 = {"description":"ID of a question or permission request from an agent. Unique within the session.","type":"string","minLength":1,"maxLength":128};
const schema164 = {"description":"An answer that a user can choose for a question.","type":"object","properties":{"optionId":{"$ref":"spec://protocol/#/$defs/OptionId"},"name":{"description":"Label of the option.","type":"string"},"description":{"description":"Explanation of the option.","type":"string"}},"required":["optionId","name"]};
const schema165 = {"description":"ID of an answer that can be chosen. Unique within the question or permission request.","type":"string","minLength":1,"maxLength":128};

function validate57(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.optionId === undefined) && (missing0 = "optionId")) || ((data.name === undefined) && (missing0 = "name"))){
validate57.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.optionId !== undefined){
let data0 = data.optionId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 128 && func3(data0) > 128){
validate57.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data0.length < 1){
validate57.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate57.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate57.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate57.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate57.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate57.errors = vErrors;
return errors === 0;
}


function validate56(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.requestId === undefined) && (missing0 = "requestId"))) || ((data.question === undefined) && (missing0 = "question"))){
validate56.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate56.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("question_requested" !== data0){
validate56.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "question_requested"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate56.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate56.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate56.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate56.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate56.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate56.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate56.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate56.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 128 && func3(data5) > 128){
validate56.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data5.length < 1){
validate56.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate56.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate56.errors = [{instancePath:instancePath+"/question",schemaPath:"#/properties/question/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate56.errors = [{instancePath:instancePath+"/fields",schemaPath:"#/properties/fields/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
if(!(validate57(data8[i0], {instancePath:instancePath+"/options/" + i0,parentData:data8,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate57.errors : vErrors.concat(validate57.errors);
errors = vErrors.length;
}
var valid6 = _errs25 === errors;
if(!valid6){
break;
}
}
}
else {
validate56.errors = [{instancePath:instancePath+"/options",schemaPath:"#/properties/options/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate56.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate56.errors = vErrors;
return errors === 0;
}

const schema166 = {"description":"The agent asks for permission. The session is `waiting` until the request is answered with `answer_question`.","type":"object","properties":{"type":{"type":"string","const":"permission_requested"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"requestId":{"$ref":"spec://protocol/#/$defs/RequestId"},"toolCallId":{"description":"Tool call that needs the permission.","$ref":"spec://protocol/#/$defs/ToolCallId"},"title":{"description":"Human-readable title of the action that needs the permission.","type":"string"},"toolName":{"description":"Name of the tool that needs the permission.","type":"string"},"kind":{"description":"Kind of the tool that needs the permission.","$ref":"spec://protocol/#/$defs/ToolKind"},"input":{"description":"Input of the tool as known so far."},"locations":{"description":"Files that the tool call works on.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ToolLocation"}},"content":{"description":"Preview of the tool call, for example the change that it will make to a file.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ToolContent"}},"options":{"description":"Decisions to choose from.","type":"array","items":{"$ref":"spec://protocol/#/$defs/PermissionOption"}}},"required":["type","sessionId","seq","ts","turnId","requestId","title","options"]};
const schema175 = {"description":"A decision that a user can make about a permission request.","type":"object","properties":{"optionId":{"$ref":"spec://protocol/#/$defs/OptionId"},"name":{"description":"Label of the option.","type":"string"},"kind":{"description":"Effect of the option: allow or reject, this time or always.","type":"string","enum":["allow_once","allow_always","reject_once","reject_always"]}},"required":["optionId","name","kind"]};

function validate61(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.optionId === undefined) && (missing0 = "optionId")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.kind === undefined) && (missing0 = "kind"))){
validate61.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.optionId !== undefined){
let data0 = data.optionId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 128 && func3(data0) > 128){
validate61.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data0.length < 1){
validate61.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate61.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate61.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate61.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data2 === "allow_once") || (data2 === "allow_always")) || (data2 === "reject_once")) || (data2 === "reject_always"))){
validate61.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/enum",keyword:"enum",params:{allowedValues: schema175.properties.kind.enum},message:"must be equal to one of the allowed values"}];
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
validate61.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate61.errors = vErrors;
return errors === 0;
}


function validate59(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.requestId === undefined) && (missing0 = "requestId"))) || ((data.title === undefined) && (missing0 = "title"))) || ((data.options === undefined) && (missing0 = "options"))){
validate59.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate59.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("permission_requested" !== data0){
validate59.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "permission_requested"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate59.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate59.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate59.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate59.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate59.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate59.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate59.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate59.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 128 && func3(data5) > 128){
validate59.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data5.length < 1){
validate59.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate59.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data6.length > 256 && func3(data6) > 256){
validate59.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data6.length < 1){
validate59.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate59.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate59.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate59.errors = [{instancePath:instancePath+"/toolName",schemaPath:"#/properties/toolName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate59.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((((((((data9 === "read") || (data9 === "edit")) || (data9 === "delete")) || (data9 === "move")) || (data9 === "search")) || (data9 === "execute")) || (data9 === "think")) || (data9 === "fetch")) || (data9 === "switch_mode")) || (data9 === "other"))){
validate59.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/enum",keyword:"enum",params:{allowedValues: schema119.enum},message:"must be equal to one of the allowed values"}];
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
validate59.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data11.path !== undefined){
const _errs33 = errors;
if(typeof data11.path !== "string"){
validate59.errors = [{instancePath:instancePath+"/locations/" + i0+"/path",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate59.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs35){
if((typeof data13 == "number") && (isFinite(data13))){
if(data13 < 1 || isNaN(data13)){
validate59.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate59.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate59.errors = [{instancePath:instancePath+"/locations",schemaPath:"#/properties/locations/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
if(!(validate48(data14[i1], {instancePath:instancePath+"/content/" + i1,parentData:data14,parentDataProperty:i1,rootData}))){
vErrors = vErrors === null ? validate48.errors : vErrors.concat(validate48.errors);
errors = vErrors.length;
}
var valid11 = _errs39 === errors;
if(!valid11){
break;
}
}
}
else {
validate59.errors = [{instancePath:instancePath+"/content",schemaPath:"#/properties/content/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
if(!(validate61(data16[i2], {instancePath:instancePath+"/options/" + i2,parentData:data16,parentDataProperty:i2,rootData}))){
vErrors = vErrors === null ? validate61.errors : vErrors.concat(validate61.errors);
errors = vErrors.length;
}
var valid12 = _errs42 === errors;
if(!valid12){
break;
}
}
}
else {
validate59.errors = [{instancePath:instancePath+"/options",schemaPath:"#/properties/options/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate59.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate59.errors = vErrors;
return errors === 0;
}

const schema177 = {"description":"A question was answered or dismissed.","type":"object","properties":{"type":{"type":"string","const":"question_answered"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"requestId":{"description":"The question.","$ref":"spec://protocol/#/$defs/RequestId"},"answers":{"description":"Answers by the names of the question's `fields`, or `{\"optionId\": …}` if an option was chosen. Absent if dismissed.","type":"object","additionalProperties":true},"dismissed":{"description":"True if the question was declined, or ended without an answer.","type":"boolean"},"userId":{"description":"User who answered the question or stopped the turn; `system` if the question ended for another reason.","$ref":"spec://protocol/#/$defs/UserId"}},"required":["type","sessionId","seq","ts","turnId","requestId","dismissed","userId"]};

function validate63(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.requestId === undefined) && (missing0 = "requestId"))) || ((data.dismissed === undefined) && (missing0 = "dismissed"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate63.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate63.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("question_answered" !== data0){
validate63.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "question_answered"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate63.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate63.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate63.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate63.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate63.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate63.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate63.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate63.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 128 && func3(data5) > 128){
validate63.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data5.length < 1){
validate63.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate63.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate63.errors = [{instancePath:instancePath+"/answers",schemaPath:"#/properties/answers/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate63.errors = [{instancePath:instancePath+"/dismissed",schemaPath:"#/properties/dismissed/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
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
if(data8.length > 255 && func3(data8) > 255){
validate63.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data8.length < 1){
validate63.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate63.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate63.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate63.errors = vErrors;
return errors === 0;
}

const schema184 = {"description":"A permission request was granted or rejected.","type":"object","properties":{"type":{"type":"string","const":"approval_resolved"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"requestId":{"description":"The permission request.","$ref":"spec://protocol/#/$defs/RequestId"},"optionId":{"description":"The chosen option. Absent if the request was dismissed.","$ref":"spec://protocol/#/$defs/OptionId"},"approved":{"description":"True if the permission was granted.","type":"boolean"},"userId":{"description":"User who decided or stopped the turn; `system` if the request ended for another reason.","$ref":"spec://protocol/#/$defs/UserId"}},"required":["type","sessionId","seq","ts","turnId","requestId","approved","userId"]};

function validate64(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.requestId === undefined) && (missing0 = "requestId"))) || ((data.approved === undefined) && (missing0 = "approved"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate64.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate64.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("approval_resolved" !== data0){
validate64.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "approval_resolved"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate64.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate64.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate64.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate64.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate64.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate64.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate64.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate64.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 128 && func3(data5) > 128){
validate64.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data5.length < 1){
validate64.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate64.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data6.length > 128 && func3(data6) > 128){
validate64.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data6.length < 1){
validate64.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate64.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate64.errors = [{instancePath:instancePath+"/approved",schemaPath:"#/properties/approved/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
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
if(data8.length > 255 && func3(data8) > 255){
validate64.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data8.length < 1){
validate64.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate64.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate64.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate64.errors = vErrors;
return errors === 0;
}

const schema192 = {"description":"A chunk of terminal output.","type":"object","properties":{"type":{"type":"string","const":"terminal.stream"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"terminalId":{"description":"ID of the terminal, unique within the session.","type":"string"},"toolCallId":{"description":"Tool call of this turn that started the terminal. Absent if there is none, or if the agent does not report it.","$ref":"spec://protocol/#/$defs/ToolCallId"},"stream":{"description":"Output stream that the command wrote to.","type":"string","enum":["stdout","stderr"]},"data":{"description":"Text to append to the output.","type":"string"}},"required":["type","sessionId","seq","ts","turnId","terminalId","stream","data"]};

function validate65(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.terminalId === undefined) && (missing0 = "terminalId"))) || ((data.stream === undefined) && (missing0 = "stream"))) || ((data.data === undefined) && (missing0 = "data"))){
validate65.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate65.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("terminal.stream" !== data0){
validate65.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "terminal.stream"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate65.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate65.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate65.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate65.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate65.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate65.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate65.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate65.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate65.errors = [{instancePath:instancePath+"/terminalId",schemaPath:"#/properties/terminalId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data6.length > 256 && func3(data6) > 256){
validate65.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data6.length < 1){
validate65.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate65.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate65.errors = [{instancePath:instancePath+"/stream",schemaPath:"#/properties/stream/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data7 === "stdout") || (data7 === "stderr"))){
validate65.errors = [{instancePath:instancePath+"/stream",schemaPath:"#/properties/stream/enum",keyword:"enum",params:{allowedValues: schema192.properties.stream.enum},message:"must be equal to one of the allowed values"}];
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
validate65.errors = [{instancePath:instancePath+"/data",schemaPath:"#/properties/data/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate65.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate65.errors = vErrors;
return errors === 0;
}

const schema198 = {"description":"The command of a terminal ended.","type":"object","properties":{"type":{"type":"string","const":"terminal.complete"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"terminalId":{"description":"ID of the terminal, unique within the session.","type":"string"},"toolCallId":{"description":"Tool call of this turn that started the terminal, as in `terminal.stream`. Absent if the turn ended before the command.","$ref":"spec://protocol/#/$defs/ToolCallId"},"exitCode":{"description":"Exit code of the command. Absent if a signal ended it, or if the turn ended first.","type":"integer"},"signal":{"description":"Name of the signal that ended the command, for example `SIGKILL`.","type":"string"}},"required":["type","sessionId","seq","ts","turnId","terminalId"]};

function validate66(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.terminalId === undefined) && (missing0 = "terminalId"))){
validate66.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate66.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("terminal.complete" !== data0){
validate66.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "terminal.complete"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate66.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate66.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate66.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate66.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate66.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate66.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate66.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate66.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate66.errors = [{instancePath:instancePath+"/terminalId",schemaPath:"#/properties/terminalId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data6.length > 256 && func3(data6) > 256){
validate66.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data6.length < 1){
validate66.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate66.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate66.errors = [{instancePath:instancePath+"/exitCode",schemaPath:"#/properties/exitCode/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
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
validate66.errors = [{instancePath:instancePath+"/signal",schemaPath:"#/properties/signal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate66.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate66.errors = vErrors;
return errors === 0;
}

const schema204 = {"description":"A sandbox is being created for the agent.","type":"object","properties":{"type":{"type":"string","const":"sandbox.provisioning"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"description":"Turn that needs the sandbox.","$ref":"spec://protocol/#/$defs/TurnId"},"sandboxId":{"description":"ID of the sandbox.","type":"string"},"message":{"description":"Human-readable status message.","type":"string"}},"required":["type","sessionId","seq","ts","sandboxId"]};

function validate67(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.sandboxId === undefined) && (missing0 = "sandboxId"))){
validate67.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate67.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("sandbox.provisioning" !== data0){
validate67.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "sandbox.provisioning"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate67.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate67.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate67.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate67.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate67.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate67.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate67.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate67.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate67.errors = [{instancePath:instancePath+"/sandboxId",schemaPath:"#/properties/sandboxId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate67.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate67.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate67.errors = vErrors;
return errors === 0;
}

const schema209 = {"description":"The sandbox is ready.","type":"object","properties":{"type":{"type":"string","const":"sandbox.init"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"description":"Turn that needs the sandbox.","$ref":"spec://protocol/#/$defs/TurnId"},"sandboxId":{"description":"ID of the sandbox.","type":"string"},"message":{"description":"Human-readable status message.","type":"string"}},"required":["type","sessionId","seq","ts","sandboxId"]};

function validate68(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.sandboxId === undefined) && (missing0 = "sandboxId"))){
validate68.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate68.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("sandbox.init" !== data0){
validate68.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "sandbox.init"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate68.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate68.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate68.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate68.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate68.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate68.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate68.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate68.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate68.errors = [{instancePath:instancePath+"/sandboxId",schemaPath:"#/properties/sandboxId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate68.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate68.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate68.errors = vErrors;
return errors === 0;
}

const schema214 = {"description":"The sandbox was removed.","type":"object","properties":{"type":{"type":"string","const":"sandbox.removed"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"description":"Turn during which the sandbox was removed.","$ref":"spec://protocol/#/$defs/TurnId"},"sandboxId":{"description":"ID of the sandbox.","type":"string"},"message":{"description":"Human-readable status message.","type":"string"}},"required":["type","sessionId","seq","ts","sandboxId"]};

function validate69(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.sandboxId === undefined) && (missing0 = "sandboxId"))){
validate69.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate69.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("sandbox.removed" !== data0){
validate69.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "sandbox.removed"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate69.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate69.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate69.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate69.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate69.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate69.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate69.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate69.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate69.errors = [{instancePath:instancePath+"/sandboxId",schemaPath:"#/properties/sandboxId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate69.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate69.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate69.errors = vErrors;
return errors === 0;
}

const schema219 = {"description":"The agent's plan changed.","type":"object","properties":{"type":{"type":"string","const":"plan.updated"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"entries":{"description":"All steps of the plan. They replace the earlier plan.","type":"array","items":{"$ref":"spec://protocol/#/$defs/PlanEntry"}}},"required":["type","sessionId","seq","ts","turnId","entries"]};
const schema224 = {"description":"A step of the agent's plan.","type":"object","properties":{"content":{"description":"Description of the step.","type":"string"},"priority":{"description":"Importance of the step.","type":"string","enum":["high","medium","low"]},"status":{"description":"Progress of the step.","type":"string","enum":["pending","in_progress","completed"]}},"required":["content","priority","status"]};

function validate70(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.entries === undefined) && (missing0 = "entries"))){
validate70.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate70.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("plan.updated" !== data0){
validate70.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "plan.updated"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate70.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate70.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate70.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate70.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate70.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate70.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate70.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate70.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate70.errors = [{instancePath:instancePath+"/entries/" + i0,schemaPath:"spec://protocol/#/$defs/PlanEntry/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data6.content !== undefined){
const _errs20 = errors;
if(typeof data6.content !== "string"){
validate70.errors = [{instancePath:instancePath+"/entries/" + i0+"/content",schemaPath:"spec://protocol/#/$defs/PlanEntry/properties/content/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate70.errors = [{instancePath:instancePath+"/entries/" + i0+"/priority",schemaPath:"spec://protocol/#/$defs/PlanEntry/properties/priority/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data8 === "high") || (data8 === "medium")) || (data8 === "low"))){
validate70.errors = [{instancePath:instancePath+"/entries/" + i0+"/priority",schemaPath:"spec://protocol/#/$defs/PlanEntry/properties/priority/enum",keyword:"enum",params:{allowedValues: schema224.properties.priority.enum},message:"must be equal to one of the allowed values"}];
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
validate70.errors = [{instancePath:instancePath+"/entries/" + i0+"/status",schemaPath:"spec://protocol/#/$defs/PlanEntry/properties/status/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data9 === "pending") || (data9 === "in_progress")) || (data9 === "completed"))){
validate70.errors = [{instancePath:instancePath+"/entries/" + i0+"/status",schemaPath:"spec://protocol/#/$defs/PlanEntry/properties/status/enum",keyword:"enum",params:{allowedValues: schema224.properties.status.enum},message:"must be equal to one of the allowed values"}];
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
validate70.errors = [{instancePath:instancePath+"/entries/" + i0,schemaPath:"spec://protocol/#/$defs/PlanEntry/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate70.errors = [{instancePath:instancePath+"/entries",schemaPath:"#/properties/entries/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate70.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate70.errors = vErrors;
return errors === 0;
}

const schema225 = {"description":"The commands that the agent understands changed.","type":"object","properties":{"type":{"type":"string","const":"commands.updated"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"commands":{"description":"All commands that the agent understands. They replace the earlier ones.","type":"array","items":{"$ref":"spec://protocol/#/$defs/AgentCommand"}}},"required":["type","sessionId","seq","ts","commands"]};
const schema229 = {"description":"A command that an agent understands. Send it as a prompt of the form `/name …`.","type":"object","properties":{"name":{"description":"Name of the command, without the slash.","type":"string","minLength":1,"maxLength":200},"description":{"description":"Explanation of the command.","type":"string"},"hint":{"description":"Description of the text that the command expects after its name.","type":"string"}},"required":["name","description"]};

function validate71(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.commands === undefined) && (missing0 = "commands"))){
validate71.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate71.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("commands.updated" !== data0){
validate71.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "commands.updated"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate71.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate71.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate71.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate71.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate71.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate71.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate71.errors = [{instancePath:instancePath+"/commands/" + i0,schemaPath:"spec://protocol/#/$defs/AgentCommand/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data5.name !== undefined){
let data6 = data5.name;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data6 === "string"){
if(data6.length > 200 && func3(data6) > 200){
validate71.errors = [{instancePath:instancePath+"/commands/" + i0+"/name",schemaPath:"spec://protocol/#/$defs/AgentCommand/properties/name/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data6.length < 1){
validate71.errors = [{instancePath:instancePath+"/commands/" + i0+"/name",schemaPath:"spec://protocol/#/$defs/AgentCommand/properties/name/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate71.errors = [{instancePath:instancePath+"/commands/" + i0+"/name",schemaPath:"spec://protocol/#/$defs/AgentCommand/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate71.errors = [{instancePath:instancePath+"/commands/" + i0+"/description",schemaPath:"spec://protocol/#/$defs/AgentCommand/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate71.errors = [{instancePath:instancePath+"/commands/" + i0+"/hint",schemaPath:"spec://protocol/#/$defs/AgentCommand/properties/hint/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate71.errors = [{instancePath:instancePath+"/commands/" + i0,schemaPath:"spec://protocol/#/$defs/AgentCommand/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate71.errors = [{instancePath:instancePath+"/commands",schemaPath:"#/properties/commands/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate71.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate71.errors = vErrors;
return errors === 0;
}

const schema230 = {"description":"The agent's modes or options changed. Always carries all of them. `set_mode` and `set_option` change them.","type":"object","properties":{"type":{"type":"string","const":"settings.updated"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"modes":{"description":"Available modes and the current one; null if the agent has no modes.","anyOf":[{"$ref":"spec://protocol/#/$defs/SessionModes"},{"type":"null"}]},"options":{"description":"All options with their current values.","type":"array","items":{"$ref":"spec://protocol/#/$defs/SessionOption"}},"userId":{"description":"User who made the change. Absent if the agent made it.","$ref":"spec://protocol/#/$defs/UserId"}},"required":["type","sessionId","seq","ts","modes","options"]};
const schema234 = {"description":"The modes that an agent can work in, and the current one.","type":"object","properties":{"currentModeId":{"description":"The `modeId` of the current mode.","type":"string"},"available":{"description":"All modes of the agent.","type":"array","items":{"$ref":"spec://protocol/#/$defs/SessionMode"}}},"required":["currentModeId","available"]};
const schema235 = {"description":"A mode that an agent can work in.","type":"object","properties":{"modeId":{"description":"ID of the mode.","type":"string","minLength":1,"maxLength":256},"name":{"description":"Label of the mode.","type":"string"},"description":{"description":"Explanation of the mode.","type":"string"}},"required":["modeId","name"]};

function validate73(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.currentModeId === undefined) && (missing0 = "currentModeId")) || ((data.available === undefined) && (missing0 = "available"))){
validate73.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.currentModeId !== undefined){
const _errs1 = errors;
if(typeof data.currentModeId !== "string"){
validate73.errors = [{instancePath:instancePath+"/currentModeId",schemaPath:"#/properties/currentModeId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate73.errors = [{instancePath:instancePath+"/available/" + i0,schemaPath:"spec://protocol/#/$defs/SessionMode/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data2.modeId !== undefined){
let data3 = data2.modeId;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data3 === "string"){
if(data3.length > 256 && func3(data3) > 256){
validate73.errors = [{instancePath:instancePath+"/available/" + i0+"/modeId",schemaPath:"spec://protocol/#/$defs/SessionMode/properties/modeId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data3.length < 1){
validate73.errors = [{instancePath:instancePath+"/available/" + i0+"/modeId",schemaPath:"spec://protocol/#/$defs/SessionMode/properties/modeId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate73.errors = [{instancePath:instancePath+"/available/" + i0+"/modeId",schemaPath:"spec://protocol/#/$defs/SessionMode/properties/modeId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate73.errors = [{instancePath:instancePath+"/available/" + i0+"/name",schemaPath:"spec://protocol/#/$defs/SessionMode/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate73.errors = [{instancePath:instancePath+"/available/" + i0+"/description",schemaPath:"spec://protocol/#/$defs/SessionMode/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate73.errors = [{instancePath:instancePath+"/available/" + i0,schemaPath:"spec://protocol/#/$defs/SessionMode/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate73.errors = [{instancePath:instancePath+"/available",schemaPath:"#/properties/available/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate73.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate73.errors = vErrors;
return errors === 0;
}

const schema236 = {"description":"A configurable option of an agent, for example its model.","type":"object","properties":{"optionId":{"description":"ID of the option.","type":"string","minLength":1,"maxLength":256},"name":{"description":"Label of the option.","type":"string"},"description":{"description":"Explanation of the option.","type":"string"},"category":{"description":"Purpose of the option: `mode`, `model`, `model_config`, `thought_level`, or a custom name that begins with `_`.","type":"string"},"kind":{"description":"`select` for one of several `choices`, `boolean` for on or off.","type":"string","enum":["select","boolean"]},"value":{"description":"Current value: the `value` of a choice for a `select`, else a boolean.","anyOf":[{"type":"string"},{"type":"boolean"}]},"choices":{"description":"Possible values of a `select`.","type":"array","items":{"$ref":"spec://protocol/#/$defs/SessionOptionChoice"}}},"required":["optionId","name","kind","value"]};
const schema237 = {"description":"A value that an option can have.","type":"object","properties":{"value":{"description":"Value to set the option to.","type":"string"},"name":{"description":"Label of the choice.","type":"string"},"description":{"description":"Explanation of the choice.","type":"string"},"group":{"description":"Group heading for this choice.","type":"string"}},"required":["value","name"]};

function validate75(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.optionId === undefined) && (missing0 = "optionId")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.kind === undefined) && (missing0 = "kind"))) || ((data.value === undefined) && (missing0 = "value"))){
validate75.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.optionId !== undefined){
let data0 = data.optionId;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 256 && func3(data0) > 256){
validate75.errors = [{instancePath:instancePath+"/optionId",schemaPath:"#/properties/optionId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data0.length < 1){
validate75.errors = [{instancePath:instancePath+"/optionId",schemaPath:"#/properties/optionId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate75.errors = [{instancePath:instancePath+"/optionId",schemaPath:"#/properties/optionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate75.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate75.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate75.errors = [{instancePath:instancePath+"/category",schemaPath:"#/properties/category/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate75.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data4 === "select") || (data4 === "boolean"))){
validate75.errors = [{instancePath:instancePath+"/kind",schemaPath:"#/properties/kind/enum",keyword:"enum",params:{allowedValues: schema236.properties.kind.enum},message:"must be equal to one of the allowed values"}];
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
validate75.errors = vErrors;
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
validate75.errors = [{instancePath:instancePath+"/choices/" + i0,schemaPath:"spec://protocol/#/$defs/SessionOptionChoice/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data7.value !== undefined){
const _errs22 = errors;
if(typeof data7.value !== "string"){
validate75.errors = [{instancePath:instancePath+"/choices/" + i0+"/value",schemaPath:"spec://protocol/#/$defs/SessionOptionChoice/properties/value/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate75.errors = [{instancePath:instancePath+"/choices/" + i0+"/name",schemaPath:"spec://protocol/#/$defs/SessionOptionChoice/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate75.errors = [{instancePath:instancePath+"/choices/" + i0+"/description",schemaPath:"spec://protocol/#/$defs/SessionOptionChoice/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate75.errors = [{instancePath:instancePath+"/choices/" + i0+"/group",schemaPath:"spec://protocol/#/$defs/SessionOptionChoice/properties/group/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate75.errors = [{instancePath:instancePath+"/choices/" + i0,schemaPath:"spec://protocol/#/$defs/SessionOptionChoice/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate75.errors = [{instancePath:instancePath+"/choices",schemaPath:"#/properties/choices/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate75.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate75.errors = vErrors;
return errors === 0;
}


function validate72(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.modes === undefined) && (missing0 = "modes"))) || ((data.options === undefined) && (missing0 = "options"))){
validate72.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate72.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("settings.updated" !== data0){
validate72.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "settings.updated"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate72.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate72.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate72.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate72.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate72.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate72.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(!(validate73(data4, {instancePath:instancePath+"/modes",parentData:data,parentDataProperty:"modes",rootData}))){
vErrors = vErrors === null ? validate73.errors : vErrors.concat(validate73.errors);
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
validate72.errors = vErrors;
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
if(!(validate75(data5[i0], {instancePath:instancePath+"/options/" + i0,parentData:data5,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate75.errors : vErrors.concat(validate75.errors);
errors = vErrors.length;
}
var valid5 = _errs19 === errors;
if(!valid5){
break;
}
}
}
else {
validate72.errors = [{instancePath:instancePath+"/options",schemaPath:"#/properties/options/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs17 === errors;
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
if(data7.length > 255 && func3(data7) > 255){
validate72.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data7.length < 1){
validate72.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate72.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
else {
validate72.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate72.errors = vErrors;
return errors === 0;
}

const schema239 = {"description":"Usage of the turn so far.","type":"object","properties":{"type":{"type":"string","const":"usage.updated"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"inputTokens":{"description":"Input tokens used so far, including cached ones.","$ref":"spec://protocol/#/$defs/Count"},"outputTokens":{"description":"Output tokens used so far, including those of the agent's reasoning.","$ref":"spec://protocol/#/$defs/Count"},"cachedInputTokens":{"description":"Number of the input tokens that the model provider read from its cache. Absent if the agent does not report it.","$ref":"spec://protocol/#/$defs/Count"},"cacheWriteTokens":{"description":"Number of the input tokens that the model provider wrote to its cache. Absent if the agent reports none.","$ref":"spec://protocol/#/$defs/Count"},"models":{"description":"Usage so far by model, as in `TurnUsage`. Absent if the agent does not report it.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ModelUsage"},"maxItems":50},"cost":{"description":"Cost so far. Absent if the agent reports none.","$ref":"spec://protocol/#/$defs/Cost"},"creditsReserved":{"description":"Credits reserved for the turn. Absent if the turn is not charged.","$ref":"spec://protocol/#/$defs/Decimal"},"creditsSpent":{"description":"Credits spent so far. Absent if the turn is not charged.","$ref":"spec://protocol/#/$defs/Decimal"},"unchargedCredits":{"description":"Price so far of a turn that is not charged, as in `TurnUsage`.","$ref":"spec://protocol/#/$defs/Decimal"}},"required":["type","sessionId","seq","ts","turnId","inputTokens","outputTokens"]};

function validate77(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.inputTokens === undefined) && (missing0 = "inputTokens"))) || ((data.outputTokens === undefined) && (missing0 = "outputTokens"))){
validate77.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate77.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("usage.updated" !== data0){
validate77.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "usage.updated"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate77.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate77.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate77.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate77.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate77.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate77.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate77.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate77.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate77.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs16){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 0 || isNaN(data5)){
validate77.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate77.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
validate77.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate77.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs22){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 < 0 || isNaN(data7)){
validate77.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate77.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs25){
if((typeof data8 == "number") && (isFinite(data8))){
if(data8 < 0 || isNaN(data8)){
validate77.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate77.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid9 = true;
const len0 = data9.length;
for(let i0=0; i0<len0; i0++){
const _errs29 = errors;
if(!(validate31(data9[i0], {instancePath:instancePath+"/models/" + i0,parentData:data9,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate31.errors : vErrors.concat(validate31.errors);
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
validate77.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
if(!(validate33(data.cost, {instancePath:instancePath+"/cost",parentData:data,parentDataProperty:"cost",rootData}))){
vErrors = vErrors === null ? validate33.errors : vErrors.concat(validate33.errors);
errors = vErrors.length;
}
var valid0 = _errs30 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.creditsReserved !== undefined){
let data12 = data.creditsReserved;
const _errs31 = errors;
const _errs32 = errors;
if(errors === _errs32){
if(typeof data12 === "string"){
if(!pattern19.test(data12)){
validate77.errors = [{instancePath:instancePath+"/creditsReserved",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate77.errors = [{instancePath:instancePath+"/creditsReserved",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs31 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.creditsSpent !== undefined){
let data13 = data.creditsSpent;
const _errs34 = errors;
const _errs35 = errors;
if(errors === _errs35){
if(typeof data13 === "string"){
if(!pattern19.test(data13)){
validate77.errors = [{instancePath:instancePath+"/creditsSpent",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate77.errors = [{instancePath:instancePath+"/creditsSpent",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs34 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.unchargedCredits !== undefined){
let data14 = data.unchargedCredits;
const _errs37 = errors;
const _errs38 = errors;
if(errors === _errs38){
if(typeof data14 === "string"){
if(!pattern19.test(data14)){
validate77.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate77.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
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
}
}
else {
validate77.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate77.errors = vErrors;
return errors === 0;
}

const schema251 = {"description":"A file of the workspace was created, modified or deleted. Not reported are files in the tool folders `.git`,\n`node_modules`, `.venv`, `__pycache__` and `.cache`, and in folders that a `.gitignore` file excludes.\n`files_skipped` counts the files whose versions could not be stored. Files that were in the workspace before the first turn,\nfor example those of a cloned repository, and files in a folder that is no longer excluded, are reported when a turn changes them.","type":"object","properties":{"type":{"type":"string","const":"file_changed"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"path":{"$ref":"spec://protocol/#/$defs/WorkspacePath"},"iteration":{"description":"Version of the file. For a deleted file, its last version.","$ref":"spec://protocol/#/$defs/Iteration"},"size":{"description":"Size in bytes; 0 for a deleted file.","$ref":"spec://protocol/#/$defs/Count"},"hash":{"description":"SHA-256 hash of this version. For a deleted file, that of its last version.","$ref":"spec://protocol/#/$defs/ContentHash"},"change":{"description":"Kind of change.","type":"string","enum":["created","modified","deleted"]},"baseline":{"description":"Version before this change. Present if no event has reported it.","$ref":"spec://protocol/#/$defs/FileBaseline"},"earlier":{"description":"State of a created file before the turn. Absent if the gateway has not recorded it.\n- `absent`: the file did not exist. A rewind deletes it.\n- `unknown`: the file may have existed without a version, for example in an ignored folder. A rewind keeps it.","type":"string","enum":["absent","unknown"]}},"required":["type","sessionId","seq","ts","turnId","path","iteration","size","hash","change"]};
const schema256 = {"description":"Path relative to the session's workspace, with `/` as separator. Requests fail with `PATH_OUTSIDE_WORKSPACE` if the\npath is absolute, contains a `..` segment or NUL, or leads out of the workspace through a link.","type":"string","maxLength":4096};
const schema260 = {"description":"Version of a file that no event of its own has reported, because the file was placed in the workspace outside of a turn. Its number is\none less than `iteration`, or `iteration` if the file was deleted.","type":"object","properties":{"size":{"description":"Size in bytes.","$ref":"spec://protocol/#/$defs/Count"},"hash":{"description":"SHA-256 hash of the content.","$ref":"spec://protocol/#/$defs/ContentHash"}},"required":["size","hash"]};

function validate81(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.size === undefined) && (missing0 = "size")) || ((data.hash === undefined) && (missing0 = "hash"))){
validate81.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.size !== undefined){
let data0 = data.size;
const _errs1 = errors;
const _errs2 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
validate81.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs2){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 < 0 || isNaN(data0)){
validate81.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(!pattern0.test(data1)){
validate81.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate81.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate81.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate81.errors = vErrors;
return errors === 0;
}


function validate80(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.path === undefined) && (missing0 = "path"))) || ((data.iteration === undefined) && (missing0 = "iteration"))) || ((data.size === undefined) && (missing0 = "size"))) || ((data.hash === undefined) && (missing0 = "hash"))) || ((data.change === undefined) && (missing0 = "change"))){
validate80.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate80.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("file_changed" !== data0){
validate80.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "file_changed"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate80.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate80.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate80.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate80.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate80.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate80.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate80.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate80.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 4096 && func3(data5) > 4096){
validate80.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate80.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate80.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 1 || isNaN(data6)){
validate80.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate80.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs22){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 < 0 || isNaN(data7)){
validate80.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(!pattern0.test(data8)){
validate80.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate80.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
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
validate80.errors = [{instancePath:instancePath+"/change",schemaPath:"#/properties/change/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data9 === "created") || (data9 === "modified")) || (data9 === "deleted"))){
validate80.errors = [{instancePath:instancePath+"/change",schemaPath:"#/properties/change/enum",keyword:"enum",params:{allowedValues: schema251.properties.change.enum},message:"must be equal to one of the allowed values"}];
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
if(!(validate81(data.baseline, {instancePath:instancePath+"/baseline",parentData:data,parentDataProperty:"baseline",rootData}))){
vErrors = vErrors === null ? validate81.errors : vErrors.concat(validate81.errors);
errors = vErrors.length;
}
var valid0 = _errs29 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.earlier !== undefined){
let data11 = data.earlier;
const _errs30 = errors;
if(typeof data11 !== "string"){
validate80.errors = [{instancePath:instancePath+"/earlier",schemaPath:"#/properties/earlier/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data11 === "absent") || (data11 === "unknown"))){
validate80.errors = [{instancePath:instancePath+"/earlier",schemaPath:"#/properties/earlier/enum",keyword:"enum",params:{allowedValues: schema251.properties.earlier.enum},message:"must be equal to one of the allowed values"}];
return false;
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
validate80.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate80.errors = vErrors;
return errors === 0;
}

const schema263 = {"description":"The agent is still starting. Sent about once a second while the agent's program writes to its standard error, less\noften the longer the start takes, and occasionally while the program is silent.","type":"object","properties":{"type":{"type":"string","const":"agent.starting"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"description":"Turn that waits for the agent. Absent if none does.","$ref":"spec://protocol/#/$defs/TurnId"},"elapsedMs":{"description":"Time since the start began, in milliseconds.","$ref":"spec://protocol/#/$defs/Count"},"output":{"description":"Newest lines that the program has written to its standard error since the last event of this type, without secrets\nand paths. Absent if it has written none.","$ref":"spec://protocol/#/$defs/ErrorMessage"}},"required":["type","sessionId","seq","ts","elapsedMs"]};

function validate83(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.elapsedMs === undefined) && (missing0 = "elapsedMs"))){
validate83.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate83.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("agent.starting" !== data0){
validate83.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "agent.starting"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate83.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate83.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate83.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate83.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate83.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate83.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate83.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate83.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate83.errors = [{instancePath:instancePath+"/elapsedMs",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs16){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 0 || isNaN(data5)){
validate83.errors = [{instancePath:instancePath+"/elapsedMs",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data6.length > 500 && func3(data6) > 500){
validate83.errors = [{instancePath:instancePath+"/output",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate83.errors = [{instancePath:instancePath+"/output",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate83.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate83.errors = vErrors;
return errors === 0;
}

const schema270 = {"description":"The agent waits before it sends a request to its model again. The session stays `running`, and the turn can be steered and stopped.\nSent before each wait. The turn fails if the endpoint has not answered the request within `modelRetryTime`.","type":"object","properties":{"type":{"type":"string","const":"agent.retrying"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"reason":{"description":"Cause of the wait.\n- `overloaded`: the endpoint is overloaded or temporarily unavailable.\n- `rate_limited`: the agent's key has reached a rate limit.","type":"string","enum":["overloaded","rate_limited"]},"retryAt":{"description":"Time at which the agent sends its request again, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"message":{"description":"Explanation given by the endpoint. Absent if it gave none.","$ref":"spec://protocol/#/$defs/ErrorMessage"}},"required":["type","sessionId","seq","ts","turnId","reason","retryAt"]};

function validate84(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.reason === undefined) && (missing0 = "reason"))) || ((data.retryAt === undefined) && (missing0 = "retryAt"))){
validate84.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate84.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("agent.retrying" !== data0){
validate84.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "agent.retrying"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate84.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate84.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate84.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate84.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate84.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate84.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate84.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate84.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate84.errors = [{instancePath:instancePath+"/reason",schemaPath:"#/properties/reason/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data5 === "overloaded") || (data5 === "rate_limited"))){
validate84.errors = [{instancePath:instancePath+"/reason",schemaPath:"#/properties/reason/enum",keyword:"enum",params:{allowedValues: schema270.properties.reason.enum},message:"must be equal to one of the allowed values"}];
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
validate84.errors = [{instancePath:instancePath+"/retryAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs18){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
validate84.errors = [{instancePath:instancePath+"/retryAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data7.length > 500 && func3(data7) > 500){
validate84.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate84.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate84.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate84.errors = vErrors;
return errors === 0;
}

const schema277 = {"description":"A user changed the text of a queued turn, moved it, or withdrew it.","type":"object","properties":{"type":{"type":"string","const":"queue.updated"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"order":{"description":"IDs of the queued turns after the change, in the order in which they will run.","type":"array","items":{"$ref":"spec://protocol/#/$defs/TurnId"}},"changed":{"description":"The turn whose text was changed. Absent if no text was changed.","$ref":"spec://protocol/#/$defs/ChangedTurn"},"withdrawn":{"description":"The turn that was withdrawn. Absent if none was.","$ref":"spec://protocol/#/$defs/TurnId"},"userId":{"description":"User who made the change.","$ref":"spec://protocol/#/$defs/UserId"}},"required":["type","sessionId","seq","ts","order","userId"]};
const schema282 = {"description":"New text of a queued turn.","type":"object","properties":{"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"text":{"description":"The new prompt.","$ref":"spec://protocol/#/$defs/Prompt"}},"required":["turnId","text"]};
const schema284 = {"description":"Text that a user sends to an agent.","type":"string","minLength":1,"maxLength":100000};

function validate86(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.turnId === undefined) && (missing0 = "turnId")) || ((data.text === undefined) && (missing0 = "text"))){
validate86.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.turnId !== undefined){
let data0 = data.turnId;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func2(data0, data, "turnId");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern1.test(data0)){
validate86.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate86.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 100000 && func3(data1) > 100000){
validate86.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data1.length < 1){
validate86.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate86.errors = [{instancePath:instancePath+"/text",schemaPath:"spec://protocol/#/$defs/Prompt/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate86.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate86.errors = vErrors;
return errors === 0;
}


function validate85(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.order === undefined) && (missing0 = "order"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate85.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate85.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("queue.updated" !== data0){
validate85.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "queue.updated"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate85.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate85.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate85.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate85.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate85.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate85.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data5, data4, i0);
}
if(errors === _errs15){
if(typeof data5 === "string"){
if(!pattern1.test(data5)){
validate85.errors = [{instancePath:instancePath+"/order/" + i0,schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate85.errors = [{instancePath:instancePath+"/order/" + i0,schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate85.errors = [{instancePath:instancePath+"/order",schemaPath:"#/properties/order/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
if(!(validate86(data.changed, {instancePath:instancePath+"/changed",parentData:data,parentDataProperty:"changed",rootData}))){
vErrors = vErrors === null ? validate86.errors : vErrors.concat(validate86.errors);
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
func2(data7, data, "withdrawn");
}
if(errors === _errs19){
if(typeof data7 === "string"){
if(!pattern1.test(data7)){
validate85.errors = [{instancePath:instancePath+"/withdrawn",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate85.errors = [{instancePath:instancePath+"/withdrawn",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data8.length > 255 && func3(data8) > 255){
validate85.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data8.length < 1){
validate85.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate85.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate85.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate85.errors = vErrors;
return errors === 0;
}

const schema287 = {"description":"The turn changed files whose versions could not be stored. The next turn stores them if it can.","type":"object","properties":{"type":{"type":"string","const":"files_skipped"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"count":{"description":"Number of files, as far as they were counted.","type":"integer","minimum":1},"reason":{"$ref":"spec://protocol/#/$defs/SkippedReason"}},"required":["type","sessionId","seq","ts","turnId","count","reason"]};
const schema292 = {"description":"Reason why versions of files were not stored.\n- `files`: the workspace has more than `workspaceFiles` files.\n- `bytes`: the turn changed more than `turnVersionBytes`.\n- `unreadable`: the gateway has no permission to read the files.\n- `storage`: the versions could not be written, for example because the disk is full.\n- `stopped`: the turn was stopped or the gateway shut down before all files were checked.","anyOf":[{"type":"string"},{"type":"string","const":"files"},{"type":"string","const":"bytes"},{"type":"string","const":"unreadable"},{"type":"string","const":"storage"},{"type":"string","const":"stopped"}]};

function validate88(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.count === undefined) && (missing0 = "count"))) || ((data.reason === undefined) && (missing0 = "reason"))){
validate88.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate88.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("files_skipped" !== data0){
validate88.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "files_skipped"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate88.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate88.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate88.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate88.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate88.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate88.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate88.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate88.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate88.errors = [{instancePath:instancePath+"/count",schemaPath:"#/properties/count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs15){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 1 || isNaN(data5)){
validate88.errors = [{instancePath:instancePath+"/count",schemaPath:"#/properties/count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate88.errors = vErrors;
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
validate88.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate88.errors = vErrors;
return errors === 0;
}

const schema293 = {"description":"Reports whether a newly started agent knows the session's earlier conversation. Sent in the agent's first turn, before\nits output. Not sent if there is no earlier conversation.","type":"object","properties":{"type":{"type":"string","const":"context.restored"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"turnId":{"$ref":"spec://protocol/#/$defs/TurnId"},"how":{"description":"Source of the agent's knowledge about the conversation.\n- `loaded`: the agent has reopened its former session, including its own work there.\n- `retold`: the agent has a new session, and its prompt includes the newest messages of the conversation.\n- `lost`: the agent does not know the conversation.","type":"string","enum":["loaded","retold","lost"]},"messages":{"description":"Number of messages included in the prompt; 0 unless `how` is `retold`.","$ref":"spec://protocol/#/$defs/Count"},"leftOut":{"description":"Number of older messages that the agent did not receive because they exceed `retoldBytes`. Absent if `how` is\n`loaded`, or if the log could not be read.","$ref":"spec://protocol/#/$defs/Count"},"reason":{"description":"Reason why the agent did not reopen its former session, or why the conversation is lost.","$ref":"spec://protocol/#/$defs/ErrorMessage"}},"required":["type","sessionId","seq","ts","turnId","how","messages"]};

function validate89(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.how === undefined) && (missing0 = "how"))) || ((data.messages === undefined) && (missing0 = "messages"))){
validate89.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate89.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("context.restored" !== data0){
validate89.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "context.restored"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate89.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate89.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate89.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate89.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate89.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate89.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate89.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate89.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate89.errors = [{instancePath:instancePath+"/how",schemaPath:"#/properties/how/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data5 === "loaded") || (data5 === "retold")) || (data5 === "lost"))){
validate89.errors = [{instancePath:instancePath+"/how",schemaPath:"#/properties/how/enum",keyword:"enum",params:{allowedValues: schema293.properties.how.enum},message:"must be equal to one of the allowed values"}];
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
validate89.errors = [{instancePath:instancePath+"/messages",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs18){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
validate89.errors = [{instancePath:instancePath+"/messages",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate89.errors = [{instancePath:instancePath+"/leftOut",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs21){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 < 0 || isNaN(data7)){
validate89.errors = [{instancePath:instancePath+"/leftOut",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data8.length > 500 && func3(data8) > 500){
validate89.errors = [{instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate89.errors = [{instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate89.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate89.errors = vErrors;
return errors === 0;
}

const schema301 = {"description":"A user restored a file to an earlier version, by itself or with the whole session. See `session_rewound`.","type":"object","properties":{"type":{"type":"string","const":"file_restored"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"path":{"$ref":"spec://protocol/#/$defs/WorkspacePath"},"iteration":{"description":"Number of the new version, which has the content of the earlier one. For a deleted file, its last version.","$ref":"spec://protocol/#/$defs/Iteration"},"size":{"description":"Size in bytes; 0 for a deleted file.","$ref":"spec://protocol/#/$defs/Count"},"hash":{"description":"SHA-256 hash of this version. For a deleted file, that of its last version.","$ref":"spec://protocol/#/$defs/ContentHash"},"change":{"description":"Kind of change. A file is deleted if it did not exist at that time.","type":"string","enum":["created","modified","deleted"]},"baseline":{"description":"Version before this change. Present if no event has reported it.","$ref":"spec://protocol/#/$defs/FileBaseline"},"userId":{"description":"User who restored the file.","$ref":"spec://protocol/#/$defs/UserId"}},"required":["type","sessionId","seq","ts","path","iteration","size","hash","change","userId"]};

function validate90(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.path === undefined) && (missing0 = "path"))) || ((data.iteration === undefined) && (missing0 = "iteration"))) || ((data.size === undefined) && (missing0 = "size"))) || ((data.hash === undefined) && (missing0 = "hash"))) || ((data.change === undefined) && (missing0 = "change"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate90.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate90.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("file_restored" !== data0){
validate90.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "file_restored"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate90.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate90.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate90.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate90.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate90.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate90.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data4.length > 4096 && func3(data4) > 4096){
validate90.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate90.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate90.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs16){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 1 || isNaN(data5)){
validate90.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate90.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
validate90.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(!pattern0.test(data7)){
validate90.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate90.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.change !== undefined){
let data8 = data.change;
const _errs24 = errors;
if(typeof data8 !== "string"){
validate90.errors = [{instancePath:instancePath+"/change",schemaPath:"#/properties/change/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data8 === "created") || (data8 === "modified")) || (data8 === "deleted"))){
validate90.errors = [{instancePath:instancePath+"/change",schemaPath:"#/properties/change/enum",keyword:"enum",params:{allowedValues: schema301.properties.change.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.baseline !== undefined){
const _errs26 = errors;
if(!(validate81(data.baseline, {instancePath:instancePath+"/baseline",parentData:data,parentDataProperty:"baseline",rootData}))){
vErrors = vErrors === null ? validate81.errors : vErrors.concat(validate81.errors);
errors = vErrors.length;
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data10 = data.userId;
const _errs27 = errors;
const _errs28 = errors;
if(errors === _errs28){
if(typeof data10 === "string"){
if(data10.length > 255 && func3(data10) > 255){
validate90.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data10.length < 1){
validate90.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate90.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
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
else {
validate90.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate90.errors = vErrors;
return errors === 0;
}

const schema310 = {"description":"A user rewound turns. The events after `afterSeq` and before this one no longer belong to the conversation, and `get_history` omits\nthem. A `file_restored` follows for each file that has changed since.","type":"object","properties":{"type":{"type":"string","const":"session_rewound"},"sessionId":{"$ref":"spec://protocol/#/$defs/SessionId"},"seq":{"$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event, in Unix milliseconds.","$ref":"spec://protocol/#/$defs/UnixMillis"},"fromTurnId":{"description":"First turn that was rewound.","$ref":"spec://protocol/#/$defs/TurnId"},"afterSeq":{"description":"`seq` of the last event before that turn; 0 if there is none.","$ref":"spec://protocol/#/$defs/Count"},"filesLeft":{"description":"Number of files that keep their content, because the earlier one is unknown or not stored. Absent if there are none.","type":"integer","minimum":1},"pathsLeft":{"description":"Paths of these files in alphabetical order, as far as they are known, and at most `rewindPaths`.","type":"array","items":{"$ref":"spec://protocol/#/$defs/WorkspacePath"}},"userId":{"description":"User who rewound the turns.","$ref":"spec://protocol/#/$defs/UserId"}},"required":["type","sessionId","seq","ts","fromTurnId","afterSeq","userId"]};

function validate92(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.fromTurnId === undefined) && (missing0 = "fromTurnId"))) || ((data.afterSeq === undefined) && (missing0 = "afterSeq"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate92.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate92.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("session_rewound" !== data0){
validate92.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "session_rewound"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate92.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate92.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate92.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate92.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate92.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate92.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "fromTurnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate92.errors = [{instancePath:instancePath+"/fromTurnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate92.errors = [{instancePath:instancePath+"/fromTurnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate92.errors = [{instancePath:instancePath+"/afterSeq",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs16){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 0 || isNaN(data5)){
validate92.errors = [{instancePath:instancePath+"/afterSeq",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate92.errors = [{instancePath:instancePath+"/filesLeft",schemaPath:"#/properties/filesLeft/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs18){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 1 || isNaN(data6)){
validate92.errors = [{instancePath:instancePath+"/filesLeft",schemaPath:"#/properties/filesLeft/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
if(data8.length > 4096 && func3(data8) > 4096){
validate92.errors = [{instancePath:instancePath+"/pathsLeft/" + i0,schemaPath:"spec://protocol/#/$defs/WorkspacePath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate92.errors = [{instancePath:instancePath+"/pathsLeft/" + i0,schemaPath:"spec://protocol/#/$defs/WorkspacePath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate92.errors = [{instancePath:instancePath+"/pathsLeft",schemaPath:"#/properties/pathsLeft/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
let data9 = data.userId;
const _errs25 = errors;
const _errs26 = errors;
if(errors === _errs26){
if(typeof data9 === "string"){
if(data9.length > 255 && func3(data9) > 255){
validate92.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data9.length < 1){
validate92.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate92.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
else {
validate92.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate92.errors = vErrors;
return errors === 0;
}


function validate22(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.type === undefined) && (missing0 = "type")){
validate22.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs2 = errors;
if(!(((((((((((((((((((((((((((((((((((((data0 === "session_state") || (data0 === "turn_started")) || (data0 === "text_delta")) || (data0 === "turn_complete")) || (data0 === "turn_stopped")) || (data0 === "turn_error")) || (data0 === "steered")) || (data0 === "thinking.start")) || (data0 === "thinking.progress")) || (data0 === "thinking.complete")) || (data0 === "tool_call_start")) || (data0 === "tool_call_delta")) || (data0 === "tool_call")) || (data0 === "tool_call_update")) || (data0 === "tool_result")) || (data0 === "tool_error")) || (data0 === "question_requested")) || (data0 === "permission_requested")) || (data0 === "question_answered")) || (data0 === "approval_resolved")) || (data0 === "terminal.stream")) || (data0 === "terminal.complete")) || (data0 === "sandbox.provisioning")) || (data0 === "sandbox.init")) || (data0 === "sandbox.removed")) || (data0 === "plan.updated")) || (data0 === "commands.updated")) || (data0 === "settings.updated")) || (data0 === "usage.updated")) || (data0 === "file_changed")) || (data0 === "agent.starting")) || (data0 === "agent.retrying")) || (data0 === "queue.updated")) || (data0 === "files_skipped")) || (data0 === "context.restored")) || (data0 === "file_restored")) || (data0 === "session_rewound"))){
validate22.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/enum",keyword:"enum",params:{allowedValues: schema35.properties.type.enum},message:"must be equal to one of the allowed values"}];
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
if(!(validate23(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate23.errors : vErrors.concat(validate23.errors);
errors = vErrors.length;
}
}
else if(tag0 === "turn_started"){
if(!(validate24(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate24.errors : vErrors.concat(validate24.errors);
errors = vErrors.length;
}
}
else if(tag0 === "text_delta"){
if(!(validate27(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate27.errors : vErrors.concat(validate27.errors);
errors = vErrors.length;
}
}
else if(tag0 === "turn_complete"){
if(!(validate29(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate29.errors : vErrors.concat(validate29.errors);
errors = vErrors.length;
}
}
else if(tag0 === "turn_stopped"){
if(!(validate36(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate36.errors : vErrors.concat(validate36.errors);
errors = vErrors.length;
}
}
else if(tag0 === "turn_error"){
if(!(validate38(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate38.errors : vErrors.concat(validate38.errors);
errors = vErrors.length;
}
}
else if(tag0 === "steered"){
if(!(validate40(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate40.errors : vErrors.concat(validate40.errors);
errors = vErrors.length;
}
}
else if(tag0 === "thinking.start"){
if(!(validate41(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate41.errors : vErrors.concat(validate41.errors);
errors = vErrors.length;
}
}
else if(tag0 === "thinking.progress"){
if(!(validate42(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate42.errors : vErrors.concat(validate42.errors);
errors = vErrors.length;
}
}
else if(tag0 === "thinking.complete"){
if(!(validate43(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate43.errors : vErrors.concat(validate43.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_call_start"){
if(!(validate44(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate44.errors : vErrors.concat(validate44.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_call_delta"){
if(!(validate45(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate45.errors : vErrors.concat(validate45.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_call"){
if(!(validate46(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate46.errors : vErrors.concat(validate46.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_call_update"){
if(!(validate47(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate47.errors : vErrors.concat(validate47.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_result"){
if(!(validate53(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate53.errors : vErrors.concat(validate53.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_error"){
if(!(validate55(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate55.errors : vErrors.concat(validate55.errors);
errors = vErrors.length;
}
}
else if(tag0 === "question_requested"){
if(!(validate56(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate56.errors : vErrors.concat(validate56.errors);
errors = vErrors.length;
}
}
else if(tag0 === "permission_requested"){
if(!(validate59(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate59.errors : vErrors.concat(validate59.errors);
errors = vErrors.length;
}
}
else if(tag0 === "question_answered"){
if(!(validate63(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate63.errors : vErrors.concat(validate63.errors);
errors = vErrors.length;
}
}
else if(tag0 === "approval_resolved"){
if(!(validate64(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate64.errors : vErrors.concat(validate64.errors);
errors = vErrors.length;
}
}
else if(tag0 === "terminal.stream"){
if(!(validate65(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate65.errors : vErrors.concat(validate65.errors);
errors = vErrors.length;
}
}
else if(tag0 === "terminal.complete"){
if(!(validate66(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate66.errors : vErrors.concat(validate66.errors);
errors = vErrors.length;
}
}
else if(tag0 === "sandbox.provisioning"){
if(!(validate67(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate67.errors : vErrors.concat(validate67.errors);
errors = vErrors.length;
}
}
else if(tag0 === "sandbox.init"){
if(!(validate68(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate68.errors : vErrors.concat(validate68.errors);
errors = vErrors.length;
}
}
else if(tag0 === "sandbox.removed"){
if(!(validate69(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate69.errors : vErrors.concat(validate69.errors);
errors = vErrors.length;
}
}
else if(tag0 === "plan.updated"){
if(!(validate70(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate70.errors : vErrors.concat(validate70.errors);
errors = vErrors.length;
}
}
else if(tag0 === "commands.updated"){
if(!(validate71(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate71.errors : vErrors.concat(validate71.errors);
errors = vErrors.length;
}
}
else if(tag0 === "settings.updated"){
if(!(validate72(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate72.errors : vErrors.concat(validate72.errors);
errors = vErrors.length;
}
}
else if(tag0 === "usage.updated"){
if(!(validate77(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate77.errors : vErrors.concat(validate77.errors);
errors = vErrors.length;
}
}
else if(tag0 === "file_changed"){
if(!(validate80(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate80.errors : vErrors.concat(validate80.errors);
errors = vErrors.length;
}
}
else if(tag0 === "agent.starting"){
if(!(validate83(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate83.errors : vErrors.concat(validate83.errors);
errors = vErrors.length;
}
}
else if(tag0 === "agent.retrying"){
if(!(validate84(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate84.errors : vErrors.concat(validate84.errors);
errors = vErrors.length;
}
}
else if(tag0 === "queue.updated"){
if(!(validate85(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate85.errors : vErrors.concat(validate85.errors);
errors = vErrors.length;
}
}
else if(tag0 === "files_skipped"){
if(!(validate88(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate88.errors : vErrors.concat(validate88.errors);
errors = vErrors.length;
}
}
else if(tag0 === "context.restored"){
if(!(validate89(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate89.errors : vErrors.concat(validate89.errors);
errors = vErrors.length;
}
}
else if(tag0 === "file_restored"){
if(!(validate90(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate90.errors : vErrors.concat(validate90.errors);
errors = vErrors.length;
}
}
else if(tag0 === "session_rewound"){
if(!(validate92(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate92.errors : vErrors.concat(validate92.errors);
errors = vErrors.length;
}
}
else {
validate22.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "type", tagValue: tag0},message:"value of tag \"type\" must be in oneOf"}];
return false;
}
}
else {
validate22.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "type", tagValue: tag0},message:"tag \"type\" must be string"}];
return false;
}
}
}
}
else {
validate22.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate22.errors = vErrors;
return errors === 0;
}

const schema318 = {"description":"A project groups sessions. Stored as the entry `project` in the project's configuration scope.","type":"object","properties":{"id":{"$ref":"spec://protocol/#/$defs/ProjectId"},"name":{"$ref":"spec://protocol/#/$defs/ProjectName"},"description":{"description":"Description of the project. Empty if none was given.","type":"string","maxLength":2000},"metadata":{"description":"Custom data of the client. The gateway only stores it.","type":"object","additionalProperties":true},"agentType":{"description":"Agent type of new sessions, unless they name another one.","$ref":"spec://protocol/#/$defs/AgentType"},"repository":{"description":"Repository of new sessions, unless they name another one.","$ref":"spec://protocol/#/$defs/RepositoryReference"},"createdAt":{"description":"Creation time.","$ref":"spec://protocol/#/$defs/Instant"},"createdBy":{"description":"User who created the project.","$ref":"spec://protocol/#/$defs/UserId"},"updatedAt":{"description":"Time of the last change.","$ref":"spec://protocol/#/$defs/Instant"}},"required":["id","name","description","metadata","createdAt","createdBy","updatedAt"]};
const schema320 = {"description":"Display name of a project.","type":"string","minLength":1,"maxLength":200};
const schema322 = {"description":"A repository that a session begins with.","type":"object","properties":{"owner":{"$ref":"spec://protocol/#/$defs/RepositoryOwner"},"name":{"$ref":"spec://protocol/#/$defs/RepositoryName"},"ref":{"description":"Branch or tag to check out. By default the repository's default branch.","$ref":"spec://protocol/#/$defs/GitReference"}},"required":["owner","name"]};

function validate132(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.owner === undefined) && (missing0 = "owner")) || ((data.name === undefined) && (missing0 = "name"))){
validate132.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.owner !== undefined){
let data0 = data.owner;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100 && func3(data0) > 100){
validate132.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data0.length < 1){
validate132.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern4.test(data0)){
validate132.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate132.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 100 && func3(data1) > 100){
validate132.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data1.length < 1){
validate132.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern5.test(data1)){
validate132.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!\\.\\.?$)[A-Za-z0-9._-]+$\""}];
return false;
}
}
}
}
else {
validate132.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 250 && func3(data2) > 250){
validate132.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data2.length < 1){
validate132.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern6.test(data2)){
validate132.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate132.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate132.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate132.errors = vErrors;
return errors === 0;
}


function validate131(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.description === undefined) && (missing0 = "description"))) || ((data.metadata === undefined) && (missing0 = "metadata"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.updatedAt === undefined) && (missing0 = "updatedAt"))){
validate131.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func2(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern1.test(data0)){
validate131.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate131.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 200 && func3(data1) > 200){
validate131.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate131.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate131.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 2000 && func3(data2) > 2000){
validate131.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate131.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate131.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
if(data4.length > 64 && func3(data4) > 64){
validate131.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data4.length < 1){
validate131.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern2.test(data4)){
validate131.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate131.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!(validate132(data.repository, {instancePath:instancePath+"/repository",parentData:data,parentDataProperty:"repository",rootData}))){
vErrors = vErrors === null ? validate132.errors : vErrors.concat(validate132.errors);
errors = vErrors.length;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdAt !== undefined){
let data6 = data.createdAt;
const _errs16 = errors;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data6 === "string"){
if(!pattern7.test(data6)){
validate131.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate131.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data7 = data.createdBy;
const _errs19 = errors;
const _errs20 = errors;
if(errors === _errs20){
if(typeof data7 === "string"){
if(data7.length > 255 && func3(data7) > 255){
validate131.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data7.length < 1){
validate131.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate131.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.updatedAt !== undefined){
let data8 = data.updatedAt;
const _errs22 = errors;
const _errs23 = errors;
if(errors === _errs23){
if(typeof data8 === "string"){
if(!pattern7.test(data8)){
validate131.errors = [{instancePath:instancePath+"/updatedAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate131.errors = [{instancePath:instancePath+"/updatedAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate131.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate131.errors = vErrors;
return errors === 0;
}

const schema329 = {"description":"An uploaded file in an archive.","type":"object","properties":{"id":{"$ref":"spec://protocol/#/$defs/FileId"},"name":{"description":"File name.","type":"string","minLength":1,"maxLength":255},"mimeType":{"description":"Media type.","type":"string","maxLength":127},"hash":{"$ref":"spec://protocol/#/$defs/ContentHash"},"createdBy":{"description":"User who uploaded the file.","$ref":"spec://protocol/#/$defs/UserId"},"createdAt":{"description":"Time of the upload.","$ref":"spec://protocol/#/$defs/Instant"}},"required":["id","name","mimeType","hash","createdBy","createdAt"]};

function validate135(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.mimeType === undefined) && (missing0 = "mimeType"))) || ((data.hash === undefined) && (missing0 = "hash"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))){
validate135.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func2(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern1.test(data0)){
validate135.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/FileId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate135.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/FileId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 255 && func3(data1) > 255){
validate135.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data1.length < 1){
validate135.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate135.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 127 && func3(data2) > 127){
validate135.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 127 characters"}];
return false;
}
}
else {
validate135.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!pattern0.test(data3)){
validate135.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate135.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data4.length > 255 && func3(data4) > 255){
validate135.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data4.length < 1){
validate135.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate135.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!pattern7.test(data5)){
validate135.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate135.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate135.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate135.errors = vErrors;
return errors === 0;
}

const schema334 = {"description":"A skill in an archive.","type":"object","properties":{"id":{"$ref":"spec://protocol/#/$defs/SkillId"},"name":{"description":"Name of the skill, for people who read the archive. An import takes it from the files.","type":"string"},"enabled":{"description":"Whether the skill is enabled for the tenant.","type":"boolean"},"createdBy":{"description":"User who added the skill.","$ref":"spec://protocol/#/$defs/UserId"}},"required":["id","name","enabled","createdBy"]};
const schema335 = {"description":"ID of a skill, assigned by the gateway.","type":"string","pattern":"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$","format":"uuid"};

function validate137(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.enabled === undefined) && (missing0 = "enabled"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))){
validate137.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func2(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern1.test(data0)){
validate137.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/SkillId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate137.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/SkillId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate137.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate137.errors = [{instancePath:instancePath+"/enabled",schemaPath:"#/properties/enabled/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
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
if(data3.length > 255 && func3(data3) > 255){
validate137.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data3.length < 1){
validate137.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate137.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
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
validate137.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate137.errors = vErrors;
return errors === 0;
}

const schema337 = {"description":"An automation in an archive, without its runs and secrets.","type":"object","properties":{"id":{"$ref":"spec://protocol/#/$defs/AutomationId"},"definition":{"description":"Name, prompt, triggers and policies.","$ref":"spec://protocol/#/$defs/NewAutomation"},"state":{"$ref":"spec://protocol/#/$defs/AutomationState"},"sessionId":{"description":"Session in which all runs work.","$ref":"spec://protocol/#/$defs/SessionId"},"createdBy":{"description":"User for whom the automation acts.","$ref":"spec://protocol/#/$defs/UserId"},"createdAt":{"description":"Creation time.","$ref":"spec://protocol/#/$defs/Instant"}},"required":["id","definition","state","createdBy","createdAt"]};
const schema338 = {"description":"ID of an automation, assigned by the gateway.","type":"string","pattern":"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$","format":"uuid"};
const schema380 = {"description":"Whether an automation reacts to its triggers.","type":"string","enum":["active","paused"]};
const schema339 = {"description":"Request body for creating an automation.","type":"object","properties":{"name":{"$ref":"spec://protocol/#/$defs/AutomationName"},"agentType":{"description":"Agent that does the work. By default that of the project, or the default agent of the gateway.","$ref":"spec://protocol/#/$defs/AgentType"},"projectId":{"description":"Project of the sessions.","$ref":"spec://protocol/#/$defs/ProjectId"},"prompt":{"description":"Prompt of each run. Required unless there are `steps`.","$ref":"spec://protocol/#/$defs/PromptTemplate"},"steps":{"description":"Steps of a workflow, in place of `prompt`. They have their own sessions for each run, whatever `session` is.","$ref":"spec://protocol/#/$defs/AutomationSteps"},"session":{"$ref":"spec://protocol/#/$defs/AutomationSession","default":"new"},"triggers":{"$ref":"spec://protocol/#/$defs/AutomationTriggers","default":[]},"webhookSecret":{"description":"Secret of the webhook trigger. Required for every scheme except `none`.","$ref":"spec://protocol/#/$defs/WebhookSecret"},"overlap":{"description":"By default `queue` if a trigger is an event or a webhook, because each of these brings work of its own; otherwise `skip`.","$ref":"spec://protocol/#/$defs/OverlapPolicy"},"catchUp":{"$ref":"spec://protocol/#/$defs/CatchUpPolicy","default":"one"},"timeoutMinutes":{"$ref":"spec://protocol/#/$defs/TimeoutMinutes","default":60},"report":{"$ref":"spec://protocol/#/$defs/AutomationReport","default":"never"},"maxCost":{"description":"Maximum cost of a run in credits, whether or not they are charged. By default there is no limit. Fails with `INVALID_MESSAGE` if\nan agent of the automation has no price.","$ref":"spec://protocol/#/$defs/CreditAmount"}},"required":["name"]};
const schema340 = {"description":"Name of an automation.","type":"string","minLength":1,"maxLength":200};
const schema343 = {"description":"Prompt of each run. Placeholders are replaced with data of the trigger, always as plain text: `{{time}}` with the planned time,\n`{{event.subject}}` with a field of the journal's entry, `{{body.issue.title}}` with a field of a webhook's body.","type":"string","minLength":1,"maxLength":100000};
const schema356 = {"description":"Session in which runs work: one session of the automation's own, which continues the conversation, or a new one for each run.","type":"string","enum":["own","new"]};
const schema374 = {"description":"Secret with which a service signs its requests. It is stored encrypted and never returned.","type":"string","minLength":1,"maxLength":2000};
const schema375 = {"description":"Rule for a run that is due while an earlier one has not ended: skip it, start it afterwards, or start it at once. If 100 runs have not\nended, a webhook fails with `RATE_LIMITED`, so that its sender can repeat it, and any other run is skipped.","type":"string","enum":["skip","queue","allow"]};
const schema376 = {"description":"Rule for runs that were missed by more than a minute because the gateway was not running: start none, the newest one, or up to ten, the\noldest first.","type":"string","enum":["none","one","all"]};
const schema377 = {"description":"Maximum duration of a run in minutes. A run that exceeds it is stopped and fails. Time in which a workflow waits for the decision of a person\ndoes not count.","type":"integer","minimum":1,"maximum":1440};
const schema378 = {"description":"Rule for sending the answer of the agent to the creator of an automation, by the channels of their notification settings: never, always, or\nunless there is nothing to report. For the last one, the gateway asks the agent to answer `NOTHING_TO_REPORT` if there is nothing that\nsomebody has to know.","type":"string","enum":["never","always","findings"]};
const schema379 = {"description":"Positive amount of credits, exact to a millionth.","type":"string","pattern":"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$"};
const pattern120 = new RegExp("^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$");
const schema344 = {"description":"Steps of a workflow. Each follows all steps to which it refers.","type":"array","items":{"$ref":"spec://protocol/#/$defs/AutomationStep"},"minItems":1,"maxItems":20};
const schema345 = {"description":"Step of a workflow.","type":"object","required":["type"],"properties":{"type":{"enum":["agent","approval"]}},"discriminator":{"propertyName":"type"},"oneOf":[{"$ref":"spec://protocol/#/$defs/AgentStep"},{"$ref":"spec://protocol/#/$defs/ApprovalStep"}]};
const schema346 = {"description":"Work of an agent. The step succeeds when the agent has ended its turn.","type":"object","properties":{"type":{"type":"string","const":"agent"},"name":{"$ref":"spec://protocol/#/$defs/StepName"},"after":{"$ref":"spec://protocol/#/$defs/EarlierSteps"},"agentType":{"description":"Agent that does the work. By default that of the automation.","$ref":"spec://protocol/#/$defs/AgentType"},"prompt":{"description":"Prompt of the step. In addition to the placeholders of automations, `{{steps.NAME.result}}` is replaced with the answer of an earlier\nagent, or with the comment of a person who has approved something.","$ref":"spec://protocol/#/$defs/PromptTemplate"},"continues":{"description":"Earlier step whose session continues, with its agent and files. By default, the step has its own session.","$ref":"spec://protocol/#/$defs/StepName"}},"required":["type","name","prompt"]};
const schema347 = {"description":"Name of a step, by which other steps refer to it.","type":"string","pattern":"^[a-z][a-z0-9_]{0,39}$"};
const pattern109 = new RegExp("^[a-z][a-z0-9_]{0,39}$");
const schema348 = {"description":"Earlier steps that have to succeed before a step starts. By default, this is the step before it. Steps that wait for the same ones work in\nparallel; with an empty list, a step starts at once.","type":"array","items":{"$ref":"spec://protocol/#/$defs/StepName"},"maxItems":20};

function validate144(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 20){
validate144.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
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
if(!pattern109.test(data0)){
validate144.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/StepName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_]{0,39}$\""}];
return false;
}
}
else {
validate144.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/StepName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate144.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate144.errors = vErrors;
return errors === 0;
}


function validate143(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.type === undefined) && (missing0 = "type")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.prompt === undefined) && (missing0 = "prompt"))){
validate143.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate143.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("agent" !== data0){
validate143.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "agent"},message:"must be equal to constant"}];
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
if(!pattern109.test(data1)){
validate143.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/StepName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_]{0,39}$\""}];
return false;
}
}
else {
validate143.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/StepName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!(validate144(data.after, {instancePath:instancePath+"/after",parentData:data,parentDataProperty:"after",rootData}))){
vErrors = vErrors === null ? validate144.errors : vErrors.concat(validate144.errors);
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
if(data3.length > 64 && func3(data3) > 64){
validate143.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data3.length < 1){
validate143.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern2.test(data3)){
validate143.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate143.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data4.length > 100000 && func3(data4) > 100000){
validate143.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data4.length < 1){
validate143.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate143.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!pattern109.test(data5)){
validate143.errors = [{instancePath:instancePath+"/continues",schemaPath:"spec://protocol/#/$defs/StepName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_]{0,39}$\""}];
return false;
}
}
else {
validate143.errors = [{instancePath:instancePath+"/continues",schemaPath:"spec://protocol/#/$defs/StepName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs13 === errors;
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
validate143.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate143.errors = vErrors;
return errors === 0;
}

const schema353 = {"description":"Decision of a person. The step succeeds when somebody approves it.","type":"object","properties":{"type":{"type":"string","const":"approval"},"name":{"$ref":"spec://protocol/#/$defs/StepName"},"after":{"$ref":"spec://protocol/#/$defs/EarlierSteps"},"question":{"description":"Question to the person, with the placeholders of a prompt.","$ref":"spec://protocol/#/$defs/PromptTemplate"},"withinHours":{"description":"Time for the decision in hours. After it, the step counts as rejected.","type":"integer","minimum":1,"maximum":720,"default":168}},"required":["type","name","question"]};

function validate146(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.withinHours === undefined){
data.withinHours = 168;
}
let missing0;
if((((data.type === undefined) && (missing0 = "type")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.question === undefined) && (missing0 = "question"))){
validate146.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate146.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("approval" !== data0){
validate146.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "approval"},message:"must be equal to constant"}];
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
if(!pattern109.test(data1)){
validate146.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/StepName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_]{0,39}$\""}];
return false;
}
}
else {
validate146.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/StepName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!(validate144(data.after, {instancePath:instancePath+"/after",parentData:data,parentDataProperty:"after",rootData}))){
vErrors = vErrors === null ? validate144.errors : vErrors.concat(validate144.errors);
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
if(data3.length > 100000 && func3(data3) > 100000){
validate146.errors = [{instancePath:instancePath+"/question",schemaPath:"spec://protocol/#/$defs/PromptTemplate/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data3.length < 1){
validate146.errors = [{instancePath:instancePath+"/question",schemaPath:"spec://protocol/#/$defs/PromptTemplate/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate146.errors = [{instancePath:instancePath+"/question",schemaPath:"spec://protocol/#/$defs/PromptTemplate/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate146.errors = [{instancePath:instancePath+"/withinHours",schemaPath:"#/properties/withinHours/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 720 || isNaN(data4)){
validate146.errors = [{instancePath:instancePath+"/withinHours",schemaPath:"#/properties/withinHours/maximum",keyword:"maximum",params:{comparison: "<=", limit: 720},message:"must be <= 720"}];
return false;
}
else {
if(data4 < 1 || isNaN(data4)){
validate146.errors = [{instancePath:instancePath+"/withinHours",schemaPath:"#/properties/withinHours/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate146.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate146.errors = vErrors;
return errors === 0;
}


function validate142(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.type === undefined) && (missing0 = "type")){
validate142.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs2 = errors;
if(!((data0 === "agent") || (data0 === "approval"))){
validate142.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/enum",keyword:"enum",params:{allowedValues: schema345.properties.type.enum},message:"must be equal to one of the allowed values"}];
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
if(!(validate143(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate143.errors : vErrors.concat(validate143.errors);
errors = vErrors.length;
}
}
else if(tag0 === "approval"){
if(!(validate146(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate146.errors : vErrors.concat(validate146.errors);
errors = vErrors.length;
}
}
else {
validate142.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "type", tagValue: tag0},message:"value of tag \"type\" must be in oneOf"}];
return false;
}
}
else {
validate142.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "type", tagValue: tag0},message:"tag \"type\" must be string"}];
return false;
}
}
}
}
else {
validate142.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate142.errors = vErrors;
return errors === 0;
}


function validate141(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 20){
validate141.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
if(data.length < 1){
validate141.errors = [{instancePath,schemaPath:"#/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
const _errs1 = errors;
if(!(validate142(data[i0], {instancePath:instancePath+"/" + i0,parentData:data,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate142.errors : vErrors.concat(validate142.errors);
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
validate141.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate141.errors = vErrors;
return errors === 0;
}

const schema357 = {"description":"Triggers of an automation. Without any, it runs only on request.","type":"array","items":{"$ref":"spec://protocol/#/$defs/AutomationTrigger"},"maxItems":10};
const schema358 = {"description":"Condition for starting runs.","type":"object","required":["type"],"properties":{"type":{"enum":["schedule","interval","event","webhook"]}},"discriminator":{"propertyName":"type"},"oneOf":[{"$ref":"spec://protocol/#/$defs/ScheduleTrigger"},{"$ref":"spec://protocol/#/$defs/IntervalTrigger"},{"$ref":"spec://protocol/#/$defs/EventTrigger"},{"$ref":"spec://protocol/#/$defs/WebhookTrigger"}]};
const schema359 = {"description":"Starts runs by the clock of a time zone. When the clock goes forward, times that do not exist run when the gap ends. When it goes back, times\nthat occur twice run once. Patterns for every hour, or every second hour and so on, follow real time instead.","type":"object","properties":{"type":{"type":"string","const":"schedule"},"cron":{"$ref":"spec://protocol/#/$defs/CronPattern"},"timeZone":{"description":"Time zone of the pattern.","$ref":"spec://protocol/#/$defs/TimeZone"}},"required":["type","cron","timeZone"]};
const schema360 = {"description":"Cron pattern with five fields: minute, hour, day of the month, month, day of the week. For example, `0 9 * * MON-FRI` is 9:00 on\nweekdays.","type":"string","minLength":1,"maxLength":200};
const schema361 = {"description":"Name of a time zone in the IANA database, for example `Europe/Vienna`.","type":"string","maxLength":64,"pattern":"^[A-Z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$"};
const pattern114 = new RegExp("^[A-Z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$");

function validate154(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.type === undefined) && (missing0 = "type")) || ((data.cron === undefined) && (missing0 = "cron"))) || ((data.timeZone === undefined) && (missing0 = "timeZone"))){
validate154.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate154.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("schedule" !== data0){
validate154.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "schedule"},message:"must be equal to constant"}];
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
if(data1.length > 200 && func3(data1) > 200){
validate154.errors = [{instancePath:instancePath+"/cron",schemaPath:"spec://protocol/#/$defs/CronPattern/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate154.errors = [{instancePath:instancePath+"/cron",schemaPath:"spec://protocol/#/$defs/CronPattern/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate154.errors = [{instancePath:instancePath+"/cron",schemaPath:"spec://protocol/#/$defs/CronPattern/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 64 && func3(data2) > 64){
validate154.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(!pattern114.test(data2)){
validate154.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$\""}];
return false;
}
}
}
else {
validate154.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate154.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate154.errors = vErrors;
return errors === 0;
}

const schema362 = {"description":"Starts a run at regular intervals, first one interval after the triggers were set. With `activeHours`, the first run is at their start\ninstead, on each day.","type":"object","properties":{"type":{"type":"string","const":"interval"},"seconds":{"description":"Time from one run to the next, in seconds.","type":"integer","minimum":1,"maximum":31536000},"activeHours":{"description":"Hours of the day in which runs may start. By default always.","$ref":"spec://protocol/#/$defs/ActiveHours"}},"required":["type","seconds"]};
const schema363 = {"description":"Hours of the day in which runs may start.","type":"object","properties":{"from":{"description":"Start time.","$ref":"spec://protocol/#/$defs/TimeOfDay"},"to":{"description":"End. If it is not after `from`, it is on the next day.","$ref":"spec://protocol/#/$defs/TimeOfDay"},"days":{"description":"Days on which the hours begin. By default all.","type":"array","items":{"$ref":"spec://protocol/#/$defs/Weekday"},"minItems":1,"maxItems":7},"timeZone":{"description":"Time zone of the hours.","$ref":"spec://protocol/#/$defs/TimeZone"}},"required":["from","to","timeZone"]};
const schema364 = {"description":"Time of a day, for example `22:00`.","type":"string","pattern":"^([01]\\d|2[0-3]):[0-5]\\d$"};
const schema366 = {"description":"Day of the week.","type":"string","enum":["MON","TUE","WED","THU","FRI","SAT","SUN"]};
const pattern115 = new RegExp("^([01]\\d|2[0-3]):[0-5]\\d$");

function validate156(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.from === undefined) && (missing0 = "from")) || ((data.to === undefined) && (missing0 = "to"))) || ((data.timeZone === undefined) && (missing0 = "timeZone"))){
validate156.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.from !== undefined){
let data0 = data.from;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern115.test(data0)){
validate156.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/TimeOfDay/pattern",keyword:"pattern",params:{},message:"must match pattern \"^([01]\\d|2[0-3]):[0-5]\\d$\""}];
return false;
}
}
else {
validate156.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/TimeOfDay/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!pattern115.test(data1)){
validate156.errors = [{instancePath:instancePath+"/to",schemaPath:"spec://protocol/#/$defs/TimeOfDay/pattern",keyword:"pattern",params:{},message:"must match pattern \"^([01]\\d|2[0-3]):[0-5]\\d$\""}];
return false;
}
}
else {
validate156.errors = [{instancePath:instancePath+"/to",schemaPath:"spec://protocol/#/$defs/TimeOfDay/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate156.errors = [{instancePath:instancePath+"/days",schemaPath:"#/properties/days/maxItems",keyword:"maxItems",params:{limit: 7},message:"must NOT have more than 7 items"}];
return false;
}
else {
if(data2.length < 1){
validate156.errors = [{instancePath:instancePath+"/days",schemaPath:"#/properties/days/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid3 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
const _errs9 = errors;
if(typeof data3 !== "string"){
validate156.errors = [{instancePath:instancePath+"/days/" + i0,schemaPath:"spec://protocol/#/$defs/Weekday/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((data3 === "MON") || (data3 === "TUE")) || (data3 === "WED")) || (data3 === "THU")) || (data3 === "FRI")) || (data3 === "SAT")) || (data3 === "SUN"))){
validate156.errors = [{instancePath:instancePath+"/days/" + i0,schemaPath:"spec://protocol/#/$defs/Weekday/enum",keyword:"enum",params:{allowedValues: schema366.enum},message:"must be equal to one of the allowed values"}];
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
validate156.errors = [{instancePath:instancePath+"/days",schemaPath:"#/properties/days/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
if(data4.length > 64 && func3(data4) > 64){
validate156.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(!pattern114.test(data4)){
validate156.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Z][A-Za-z0-9_+-]*(/[A-Za-z0-9_+-]+)*$\""}];
return false;
}
}
}
else {
validate156.errors = [{instancePath:instancePath+"/timeZone",schemaPath:"spec://protocol/#/$defs/TimeZone/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate156.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate156.errors = vErrors;
return errors === 0;
}


function validate155(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.type === undefined) && (missing0 = "type")) || ((data.seconds === undefined) && (missing0 = "seconds"))){
validate155.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate155.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("interval" !== data0){
validate155.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "interval"},message:"must be equal to constant"}];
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
validate155.errors = [{instancePath:instancePath+"/seconds",schemaPath:"#/properties/seconds/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs3){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 31536000 || isNaN(data1)){
validate155.errors = [{instancePath:instancePath+"/seconds",schemaPath:"#/properties/seconds/maximum",keyword:"maximum",params:{comparison: "<=", limit: 31536000},message:"must be <= 31536000"}];
return false;
}
else {
if(data1 < 1 || isNaN(data1)){
validate155.errors = [{instancePath:instancePath+"/seconds",schemaPath:"#/properties/seconds/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
if(!(validate156(data.activeHours, {instancePath:instancePath+"/activeHours",parentData:data,parentDataProperty:"activeHours",rootData}))){
vErrors = vErrors === null ? validate156.errors : vErrors.concat(validate156.errors);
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
validate155.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate155.errors = vErrors;
return errors === 0;
}

const schema368 = {"description":"Starts a run for each new entry of the tenant's journal that the creator of the automation may read. Automations can trigger each other, or\nthemselves: such a chain ends after three runs.","type":"object","properties":{"type":{"type":"string","const":"event"},"types":{"description":"Prefixes of the types of entries.","type":"array","items":{"$ref":"spec://protocol/#/$defs/EntryTypePrefix"},"minItems":1,"maxItems":20}},"required":["type","types"]};
const schema369 = {"description":"Prefix of entry types, for example `turn.failed`, or `session.` for everything that happens to sessions.","type":"string","pattern":"^[a-z][a-z0-9_.]{0,99}$"};
const pattern118 = new RegExp("^[a-z][a-z0-9_.]{0,99}$");

function validate158(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.type === undefined) && (missing0 = "type")) || ((data.types === undefined) && (missing0 = "types"))){
validate158.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate158.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("event" !== data0){
validate158.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "event"},message:"must be equal to constant"}];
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
validate158.errors = [{instancePath:instancePath+"/types",schemaPath:"#/properties/types/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
if(data1.length < 1){
validate158.errors = [{instancePath:instancePath+"/types",schemaPath:"#/properties/types/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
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
if(!pattern118.test(data2)){
validate158.errors = [{instancePath:instancePath+"/types/" + i0,schemaPath:"spec://protocol/#/$defs/EntryTypePrefix/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_.]{0,99}$\""}];
return false;
}
}
else {
validate158.errors = [{instancePath:instancePath+"/types/" + i0,schemaPath:"spec://protocol/#/$defs/EntryTypePrefix/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate158.errors = [{instancePath:instancePath+"/types",schemaPath:"#/properties/types/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate158.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate158.errors = vErrors;
return errors === 0;
}

const schema370 = {"description":"Starts a run for each request that another service sends to `webhookUrl`. An automation has at most one such trigger.","type":"object","properties":{"type":{"type":"string","const":"webhook"},"scheme":{"$ref":"spec://protocol/#/$defs/WebhookScheme"},"conditions":{"description":"Conditions that a request has to meet. Others start no run.","type":"array","items":{"$ref":"spec://protocol/#/$defs/WebhookCondition"},"maxItems":10}},"required":["type","scheme"]};
const schema371 = {"description":"Rules by which a service signs its requests. With `none`, only the secret in the URL protects the automation.","type":"string","enum":["none","github","slack","stripe","standard"]};
const schema372 = {"description":"Condition for a request of another service: one of its fields has one of several values.","type":"object","properties":{"field":{"description":"Name of the field as in a placeholder, for example `body.action` or `headers.x-github-event`.","type":"string","maxLength":200,"pattern":"^(body|headers)([.][A-Za-z0-9_-]+)+$"},"values":{"description":"Values, of which the field must have one. Compared as text, so `7` and `true` also match a number and a boolean.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ConditionValue"},"minItems":1,"maxItems":20}},"required":["field","values"]};
const schema373 = {"description":"Text that a field of a request may have.","type":"string","maxLength":200};
const pattern119 = new RegExp("^(body|headers)([.][A-Za-z0-9_-]+)+$");

function validate160(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.field === undefined) && (missing0 = "field")) || ((data.values === undefined) && (missing0 = "values"))){
validate160.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.field !== undefined){
let data0 = data.field;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(data0.length > 200 && func3(data0) > 200){
validate160.errors = [{instancePath:instancePath+"/field",schemaPath:"#/properties/field/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(!pattern119.test(data0)){
validate160.errors = [{instancePath:instancePath+"/field",schemaPath:"#/properties/field/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(body|headers)([.][A-Za-z0-9_-]+)+$\""}];
return false;
}
}
}
else {
validate160.errors = [{instancePath:instancePath+"/field",schemaPath:"#/properties/field/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate160.errors = [{instancePath:instancePath+"/values",schemaPath:"#/properties/values/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
if(data1.length < 1){
validate160.errors = [{instancePath:instancePath+"/values",schemaPath:"#/properties/values/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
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
if(data2.length > 200 && func3(data2) > 200){
validate160.errors = [{instancePath:instancePath+"/values/" + i0,schemaPath:"spec://protocol/#/$defs/ConditionValue/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
}
else {
validate160.errors = [{instancePath:instancePath+"/values/" + i0,schemaPath:"spec://protocol/#/$defs/ConditionValue/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate160.errors = [{instancePath:instancePath+"/values",schemaPath:"#/properties/values/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate160.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate160.errors = vErrors;
return errors === 0;
}


function validate159(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.type === undefined) && (missing0 = "type")) || ((data.scheme === undefined) && (missing0 = "scheme"))){
validate159.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate159.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("webhook" !== data0){
validate159.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "webhook"},message:"must be equal to constant"}];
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
validate159.errors = [{instancePath:instancePath+"/scheme",schemaPath:"spec://protocol/#/$defs/WebhookScheme/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((data1 === "none") || (data1 === "github")) || (data1 === "slack")) || (data1 === "stripe")) || (data1 === "standard"))){
validate159.errors = [{instancePath:instancePath+"/scheme",schemaPath:"spec://protocol/#/$defs/WebhookScheme/enum",keyword:"enum",params:{allowedValues: schema371.enum},message:"must be equal to one of the allowed values"}];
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
validate159.errors = [{instancePath:instancePath+"/conditions",schemaPath:"#/properties/conditions/maxItems",keyword:"maxItems",params:{limit: 10},message:"must NOT have more than 10 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
const _errs8 = errors;
if(!(validate160(data2[i0], {instancePath:instancePath+"/conditions/" + i0,parentData:data2,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate160.errors : vErrors.concat(validate160.errors);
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
validate159.errors = [{instancePath:instancePath+"/conditions",schemaPath:"#/properties/conditions/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate159.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate159.errors = vErrors;
return errors === 0;
}


function validate153(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.type === undefined) && (missing0 = "type")){
validate153.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs2 = errors;
if(!((((data0 === "schedule") || (data0 === "interval")) || (data0 === "event")) || (data0 === "webhook"))){
validate153.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/enum",keyword:"enum",params:{allowedValues: schema358.properties.type.enum},message:"must be equal to one of the allowed values"}];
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
if(!(validate154(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate154.errors : vErrors.concat(validate154.errors);
errors = vErrors.length;
}
}
else if(tag0 === "interval"){
if(!(validate155(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate155.errors : vErrors.concat(validate155.errors);
errors = vErrors.length;
}
}
else if(tag0 === "event"){
if(!(validate158(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate158.errors : vErrors.concat(validate158.errors);
errors = vErrors.length;
}
}
else if(tag0 === "webhook"){
if(!(validate159(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate159.errors : vErrors.concat(validate159.errors);
errors = vErrors.length;
}
}
else {
validate153.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "type", tagValue: tag0},message:"value of tag \"type\" must be in oneOf"}];
return false;
}
}
else {
validate153.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "type", tagValue: tag0},message:"tag \"type\" must be string"}];
return false;
}
}
}
}
else {
validate153.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate153.errors = vErrors;
return errors === 0;
}


function validate152(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 10){
validate152.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 10},message:"must NOT have more than 10 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
const _errs1 = errors;
if(!(validate153(data[i0], {instancePath:instancePath+"/" + i0,parentData:data,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate153.errors : vErrors.concat(validate153.errors);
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
validate152.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate152.errors = vErrors;
return errors === 0;
}


function validate140(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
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
validate140.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 200 && func3(data0) > 200){
validate140.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/AutomationName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate140.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/AutomationName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate140.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/AutomationName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 64 && func3(data1) > 64){
validate140.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data1.length < 1){
validate140.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern2.test(data1)){
validate140.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate140.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
func2(data2, data, "projectId");
}
if(errors === _errs8){
if(typeof data2 === "string"){
if(!pattern1.test(data2)){
validate140.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate140.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data3.length > 100000 && func3(data3) > 100000){
validate140.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data3.length < 1){
validate140.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate140.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!(validate141(data.steps, {instancePath:instancePath+"/steps",parentData:data,parentDataProperty:"steps",rootData}))){
vErrors = vErrors === null ? validate141.errors : vErrors.concat(validate141.errors);
errors = vErrors.length;
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data5 = data.session;
const _errs14 = errors;
if(typeof data5 !== "string"){
validate140.errors = [{instancePath:instancePath+"/session",schemaPath:"spec://protocol/#/$defs/AutomationSession/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data5 === "own") || (data5 === "new"))){
validate140.errors = [{instancePath:instancePath+"/session",schemaPath:"spec://protocol/#/$defs/AutomationSession/enum",keyword:"enum",params:{allowedValues: schema356.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs14 === errors;
if(valid0){
const _errs17 = errors;
if(!(validate152(data.triggers, {instancePath:instancePath+"/triggers",parentData:data,parentDataProperty:"triggers",rootData}))){
vErrors = vErrors === null ? validate152.errors : vErrors.concat(validate152.errors);
errors = vErrors.length;
}
var valid0 = _errs17 === errors;
if(valid0){
if(data.webhookSecret !== undefined){
let data7 = data.webhookSecret;
const _errs18 = errors;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data7 === "string"){
if(data7.length > 2000 && func3(data7) > 2000){
validate140.errors = [{instancePath:instancePath+"/webhookSecret",schemaPath:"spec://protocol/#/$defs/WebhookSecret/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
else {
if(data7.length < 1){
validate140.errors = [{instancePath:instancePath+"/webhookSecret",schemaPath:"spec://protocol/#/$defs/WebhookSecret/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate140.errors = [{instancePath:instancePath+"/webhookSecret",schemaPath:"spec://protocol/#/$defs/WebhookSecret/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.overlap !== undefined){
let data8 = data.overlap;
const _errs21 = errors;
if(typeof data8 !== "string"){
validate140.errors = [{instancePath:instancePath+"/overlap",schemaPath:"spec://protocol/#/$defs/OverlapPolicy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data8 === "skip") || (data8 === "queue")) || (data8 === "allow"))){
validate140.errors = [{instancePath:instancePath+"/overlap",schemaPath:"spec://protocol/#/$defs/OverlapPolicy/enum",keyword:"enum",params:{allowedValues: schema375.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data9 = data.catchUp;
const _errs24 = errors;
if(typeof data9 !== "string"){
validate140.errors = [{instancePath:instancePath+"/catchUp",schemaPath:"spec://protocol/#/$defs/CatchUpPolicy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data9 === "none") || (data9 === "one")) || (data9 === "all"))){
validate140.errors = [{instancePath:instancePath+"/catchUp",schemaPath:"spec://protocol/#/$defs/CatchUpPolicy/enum",keyword:"enum",params:{allowedValues: schema376.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs24 === errors;
if(valid0){
let data10 = data.timeoutMinutes;
const _errs27 = errors;
const _errs28 = errors;
if(!(((typeof data10 == "number") && (!(data10 % 1) && !isNaN(data10))) && (isFinite(data10)))){
validate140.errors = [{instancePath:instancePath+"/timeoutMinutes",schemaPath:"spec://protocol/#/$defs/TimeoutMinutes/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs28){
if((typeof data10 == "number") && (isFinite(data10))){
if(data10 > 1440 || isNaN(data10)){
validate140.errors = [{instancePath:instancePath+"/timeoutMinutes",schemaPath:"spec://protocol/#/$defs/TimeoutMinutes/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1440},message:"must be <= 1440"}];
return false;
}
else {
if(data10 < 1 || isNaN(data10)){
validate140.errors = [{instancePath:instancePath+"/timeoutMinutes",schemaPath:"spec://protocol/#/$defs/TimeoutMinutes/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs27 === errors;
if(valid0){
let data11 = data.report;
const _errs30 = errors;
if(typeof data11 !== "string"){
validate140.errors = [{instancePath:instancePath+"/report",schemaPath:"spec://protocol/#/$defs/AutomationReport/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data11 === "never") || (data11 === "always")) || (data11 === "findings"))){
validate140.errors = [{instancePath:instancePath+"/report",schemaPath:"spec://protocol/#/$defs/AutomationReport/enum",keyword:"enum",params:{allowedValues: schema378.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs30 === errors;
if(valid0){
if(data.maxCost !== undefined){
let data12 = data.maxCost;
const _errs33 = errors;
const _errs34 = errors;
if(errors === _errs34){
if(typeof data12 === "string"){
if(!pattern120.test(data12)){
validate140.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""}];
return false;
}
}
else {
validate140.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs33 === errors;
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
validate140.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate140.errors = vErrors;
return errors === 0;
}


function validate139(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.id === undefined) && (missing0 = "id")) || ((data.definition === undefined) && (missing0 = "definition"))) || ((data.state === undefined) && (missing0 = "state"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))){
validate139.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func2(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern1.test(data0)){
validate139.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/AutomationId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate139.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/AutomationId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!(validate140(data.definition, {instancePath:instancePath+"/definition",parentData:data,parentDataProperty:"definition",rootData}))){
vErrors = vErrors === null ? validate140.errors : vErrors.concat(validate140.errors);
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
validate139.errors = [{instancePath:instancePath+"/state",schemaPath:"spec://protocol/#/$defs/AutomationState/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data2 === "active") || (data2 === "paused"))){
validate139.errors = [{instancePath:instancePath+"/state",schemaPath:"spec://protocol/#/$defs/AutomationState/enum",keyword:"enum",params:{allowedValues: schema380.enum},message:"must be equal to one of the allowed values"}];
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
func2(data3, data, "sessionId");
}
if(errors === _errs9){
if(typeof data3 === "string"){
if(!pattern1.test(data3)){
validate139.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate139.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data4.length > 255 && func3(data4) > 255){
validate139.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data4.length < 1){
validate139.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate139.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!pattern7.test(data5)){
validate139.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate139.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate139.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate139.errors = vErrors;
return errors === 0;
}

const schema384 = {"description":"An entry of the configuration in an archive.","type":"object","properties":{"scope":{"description":"Owner of the entry.","type":"string","enum":["tenant","project","session"]},"id":{"description":"ID of the project or session.","$ref":"spec://protocol/#/$defs/Uuid"},"key":{"$ref":"spec://protocol/#/$defs/ConfigKey"},"value":{"description":"Value of the entry."},"expiresAt":{"description":"Time at which the entry is removed.","$ref":"spec://protocol/#/$defs/UnixMillis"}},"required":["scope","key","value"]};
const schema385 = {"description":"UUID in its text form with hyphens.","type":"string","pattern":"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$","format":"uuid"};
const schema386 = {"description":"Key of an entry within its scope: 1 to 512 bytes of UTF-8 without control characters or unpaired surrogates, but not `.` or\n`..`. The keys `project` in the scope `project` and `device` in the scope `device` can be written only over REST.","type":"string","minLength":1,"maxLength":512,"pattern":"^(?!\\.{1,2}$)[^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*(?:[\\ud800-\\udbff][\\udc00-\\udfff][^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*)*$","x-pattern-message":"must not be '.' or '..', or contain control characters or unpaired surrogates","x-max-bytes":512};
const func158 = utf8Bytes;
const pattern124 = new RegExp("^(?!\\.{1,2}$)[^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*(?:[\\ud800-\\udbff][\\udc00-\\udfff][^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*)*$");

function validate170(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.scope === undefined) && (missing0 = "scope")) || ((data.key === undefined) && (missing0 = "key"))) || ((data.value === undefined) && (missing0 = "value"))){
validate170.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.scope !== undefined){
let data0 = data.scope;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate170.errors = [{instancePath:instancePath+"/scope",schemaPath:"#/properties/scope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data0 === "tenant") || (data0 === "project")) || (data0 === "session"))){
validate170.errors = [{instancePath:instancePath+"/scope",schemaPath:"#/properties/scope/enum",keyword:"enum",params:{allowedValues: schema384.properties.scope.enum},message:"must be equal to one of the allowed values"}];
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
func2(data1, data, "id");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate170.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/Uuid/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate170.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/Uuid/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 512 && func3(data2) > 512){
validate170.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data2.length < 1){
validate170.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data2.length > 170 && func158(data2) > 512){
validate170.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern124.test(data2)){
validate170.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate170.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate170.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate170.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate170.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate170.errors = vErrors;
return errors === 0;
}

const schema388 = {"description":"A custom role in an archive.","type":"object","properties":{"name":{"$ref":"spec://protocol/#/$defs/RoleName"},"description":{"description":"Purpose of the role.","type":"string","maxLength":2000,"default":""},"permissions":{"description":"Permissions that the role grants. The caller must have all of them.","type":"array","items":{"$ref":"spec://protocol/#/$defs/Permission"},"maxItems":100}},"required":["name","permissions"]};
const schema389 = {"description":"Name of a role: a predefined one, such as `member`, or a custom one.","type":"string","minLength":1,"maxLength":64,"pattern":"^[a-z][a-z0-9_-]*$"};
const schema390 = {"description":"Permissions that roles grant to the members of a tenant.","type":"string","enum":["session:create","session:read","session:write","session:delete","session:archive","session:steer","member:read","member:write","member:delete","billing:read","billing:write","tenant:admin","project:read","project:write","project:manage","automation:read","automation:write","automation:manage","skill:read","skill:write","skill:manage","file:read","file:write","file:manage","room:read","room:write","room:create","room:manage","credential:read","credential:manage","integration:manage","config:read","config:write","config:manage","audit:read"]};
const pattern125 = new RegExp("^[a-z][a-z0-9_-]*$");

function validate172(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.description === undefined){
data.description = "";
}
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.permissions === undefined) && (missing0 = "permissions"))){
validate172.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func3(data0) > 64){
validate172.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoleName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate172.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoleName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern125.test(data0)){
validate172.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoleName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate172.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoleName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 2000 && func3(data1) > 2000){
validate172.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate172.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate172.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
const _errs8 = errors;
if(typeof data3 !== "string"){
validate172.errors = [{instancePath:instancePath+"/permissions/" + i0,schemaPath:"spec://protocol/#/$defs/Permission/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((((((((((((((((((((((((((((((data3 === "session:create") || (data3 === "session:read")) || (data3 === "session:write")) || (data3 === "session:delete")) || (data3 === "session:archive")) || (data3 === "session:steer")) || (data3 === "member:read")) || (data3 === "member:write")) || (data3 === "member:delete")) || (data3 === "billing:read")) || (data3 === "billing:write")) || (data3 === "tenant:admin")) || (data3 === "project:read")) || (data3 === "project:write")) || (data3 === "project:manage")) || (data3 === "automation:read")) || (data3 === "automation:write")) || (data3 === "automation:manage")) || (data3 === "skill:read")) || (data3 === "skill:write")) || (data3 === "skill:manage")) || (data3 === "file:read")) || (data3 === "file:write")) || (data3 === "file:manage")) || (data3 === "room:read")) || (data3 === "room:write")) || (data3 === "room:create")) || (data3 === "room:manage")) || (data3 === "credential:read")) || (data3 === "credential:manage")) || (data3 === "integration:manage")) || (data3 === "config:read")) || (data3 === "config:write")) || (data3 === "config:manage")) || (data3 === "audit:read"))){
validate172.errors = [{instancePath:instancePath+"/permissions/" + i0,schemaPath:"spec://protocol/#/$defs/Permission/enum",keyword:"enum",params:{allowedValues: schema390.enum},message:"must be equal to one of the allowed values"}];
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
validate172.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate172.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate172.errors = vErrors;
return errors === 0;
}

const schema391 = {"description":"The definition of a room in an archive.","type":"object","properties":{"id":{"$ref":"spec://protocol/#/$defs/RoomId"},"name":{"$ref":"spec://protocol/#/$defs/RoomName"},"description":{"$ref":"spec://protocol/#/$defs/RoomDescription"},"maxSize":{"description":"Maximum number of people; unlimited by default.","$ref":"spec://protocol/#/$defs/RoomCapacity"},"visibility":{"description":"Audience of the room; `public` by default.","$ref":"spec://protocol/#/$defs/RoomVisibility"},"members":{"description":"Users who are invited, if the room is private.","$ref":"spec://protocol/#/$defs/RoomMembers"},"defaultSubscriptions":{"description":"Events that clients receive unless they choose others; all by default.","$ref":"spec://protocol/#/$defs/RoomSubscriptions"},"syncHistoryOnJoin":{"description":"Number of stored events that clients receive when they join; none by default.","$ref":"spec://protocol/#/$defs/RoomJoinHistory"},"events":{"description":"Events that the room accepts; any by default, without storing them.","$ref":"spec://protocol/#/$defs/RoomEventDefinitions"},"agents":{"description":"Agents that take part; none by default.","$ref":"spec://protocol/#/$defs/RoomAgents"},"createdBy":{"description":"User who created the room.","$ref":"spec://protocol/#/$defs/UserId"}},"required":["id","name","createdBy"]};
const schema392 = {"description":"ID of a room, chosen by its creator and unique within the tenant. `.` and `..` are not allowed.","type":"string","minLength":1,"maxLength":64,"pattern":"^[a-z0-9._-]*$"};
const schema393 = {"description":"Display name of a room.","type":"string","minLength":1,"maxLength":200};
const schema394 = {"description":"Description of the purpose of a room or an event.","type":"string","maxLength":2000};
const schema395 = {"description":"Maximum number of people in a room at the same time. Each counts once, whatever the number of connections.","type":"integer","minimum":1,"maximum":1000000};
const schema396 = {"description":"Audience of a room.","type":"string","enum":["public","private"]};
const schema401 = {"description":"Number of stored events that clients receive when they join, of all names together; 0 for none.","type":"integer","minimum":0,"maximum":1000};
const pattern126 = new RegExp("^[a-z0-9._-]*$");
const schema397 = {"description":"Users who are invited to a private room.","type":"array","items":{"$ref":"spec://protocol/#/$defs/UserId"},"maxItems":1000};

function validate175(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 1000){
validate175.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 1000},message:"must NOT have more than 1000 items"}];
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
if(data0.length > 255 && func3(data0) > 255){
validate175.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data0.length < 1){
validate175.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate175.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate175.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate175.errors = vErrors;
return errors === 0;
}

const schema399 = {"description":"Names of the events that a client receives; `*` for all.","type":"array","items":{"$ref":"spec://protocol/#/$defs/RoomEventFilter"},"maxItems":100};
const schema400 = {"description":"Name of an event in a room, or `*` for any.","type":"string","minLength":1,"maxLength":64,"pattern":"^(\\*|[A-Za-z0-9._:/-]*)$"};
const pattern127 = new RegExp("^(\\*|[A-Za-z0-9._:/-]*)$");

function validate177(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 100){
validate177.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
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
if(data0.length > 64 && func3(data0) > 64){
validate177.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate177.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern127.test(data0)){
validate177.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(\\*|[A-Za-z0-9._:/-]*)$\""}];
return false;
}
}
}
}
else {
validate177.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate177.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate177.errors = vErrors;
return errors === 0;
}

const schema402 = {"description":"Events that a room accepts. An empty list rejects all.","type":"array","items":{"$ref":"spec://protocol/#/$defs/RoomEventDefinition"},"maxItems":50};
const schema403 = {"description":"An event that a room accepts.","type":"object","properties":{"name":{"description":"Name of the event, unique in the room; `*` for all names without their own definition.","$ref":"spec://protocol/#/$defs/RoomEventFilter"},"description":{"$ref":"spec://protocol/#/$defs/RoomDescription"},"schema":{"description":"JSON Schema (draft 2020-12) that `data` has to match. `format` is not checked. References and the keywords `pattern`,\n`patternProperties` and `uniqueItems` fail with `INVALID_MESSAGE`, because checking them can take very long.","type":"object","additionalProperties":true,"x-max-json-bytes":16384},"history":{"description":"Storage of these events.","$ref":"spec://protocol/#/$defs/RoomHistory"}},"required":["name"]};
const schema406 = {"description":"Storage of the events of a name. Without it, events are kept for `roomRetention`, so that clients can resume.","type":"object","properties":{"enabled":{"description":"Whether the room stores these events.","type":"boolean"},"limit":{"description":"Number of newest events that the room stores.","type":"integer","minimum":1,"maximum":100000}},"required":["enabled","limit"]};

function validate180(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
validate180.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func3(data0) > 64){
validate180.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomEventFilter/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate180.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomEventFilter/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern127.test(data0)){
validate180.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomEventFilter/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(\\*|[A-Za-z0-9._:/-]*)$\""}];
return false;
}
}
}
}
else {
validate180.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomEventFilter/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 2000 && func3(data1) > 2000){
validate180.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate180.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if((typeof data2 !== "string" || data2.length > 2730) && func6(data2) > 16384){
validate180.errors = [{instancePath:instancePath+"/schema",schemaPath:"#/properties/schema/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 16384 bytes as JSON"}];
return false;
}
if(errors === _errs7){
if(data2 && typeof data2 == "object" && !Array.isArray(data2)){
}
else {
validate180.errors = [{instancePath:instancePath+"/schema",schemaPath:"#/properties/schema/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate180.errors = [{instancePath:instancePath+"/history",schemaPath:"spec://protocol/#/$defs/RoomHistory/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data3.enabled !== undefined){
const _errs13 = errors;
if(typeof data3.enabled !== "boolean"){
validate180.errors = [{instancePath:instancePath+"/history/enabled",schemaPath:"spec://protocol/#/$defs/RoomHistory/properties/enabled/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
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
validate180.errors = [{instancePath:instancePath+"/history/limit",schemaPath:"spec://protocol/#/$defs/RoomHistory/properties/limit/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs15){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 100000 || isNaN(data5)){
validate180.errors = [{instancePath:instancePath+"/history/limit",schemaPath:"spec://protocol/#/$defs/RoomHistory/properties/limit/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100000},message:"must be <= 100000"}];
return false;
}
else {
if(data5 < 1 || isNaN(data5)){
validate180.errors = [{instancePath:instancePath+"/history/limit",schemaPath:"spec://protocol/#/$defs/RoomHistory/properties/limit/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate180.errors = [{instancePath:instancePath+"/history",schemaPath:"spec://protocol/#/$defs/RoomHistory/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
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
validate180.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate180.errors = vErrors;
return errors === 0;
}


function validate179(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 50){
validate179.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
const _errs1 = errors;
if(!(validate180(data[i0], {instancePath:instancePath+"/" + i0,parentData:data,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate180.errors : vErrors.concat(validate180.errors);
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
validate179.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate179.errors = vErrors;
return errors === 0;
}

const schema407 = {"description":"Agents that take part in a room. Changing them requires `session:create` and `session:write`. A private room with agents fails with\n`INVALID_MESSAGE`, because all members of the tenant can read their sessions.","type":"array","items":{"$ref":"spec://protocol/#/$defs/RoomAgent"},"maxItems":5};
const schema408 = {"description":"An agent that takes part in a room. Events become turns of its session, and its answers events from `agent:` and its type.","type":"object","properties":{"agentType":{"description":"Agent type, unique in the room. Fails with `AGENT_NOT_FOUND` if the catalogue does not contain it.","$ref":"spec://protocol/#/$defs/AgentType"},"events":{"description":"Names of the events that start a turn; `*` for all. Events of agents start none.","type":"array","items":{"$ref":"spec://protocol/#/$defs/RoomEventFilter"},"minItems":1,"maxItems":20},"answerEvent":{"description":"Name of the event that contains an answer. The room has to accept it, with data that has only a `text`.","$ref":"spec://protocol/#/$defs/RoomEventName"},"instructions":{"description":"Text that the agent receives in each turn, before the events.","type":"string","maxLength":10000}},"required":["agentType","events","answerEvent"]};
const schema411 = {"description":"Name of an event in a room.","type":"string","minLength":1,"maxLength":64,"pattern":"^[A-Za-z0-9._:/-]*$"};
const pattern131 = new RegExp("^[A-Za-z0-9._:/-]*$");

function validate184(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.agentType === undefined) && (missing0 = "agentType")) || ((data.events === undefined) && (missing0 = "events"))) || ((data.answerEvent === undefined) && (missing0 = "answerEvent"))){
validate184.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.agentType !== undefined){
let data0 = data.agentType;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func3(data0) > 64){
validate184.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate184.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern2.test(data0)){
validate184.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate184.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate184.errors = [{instancePath:instancePath+"/events",schemaPath:"#/properties/events/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
if(data1.length < 1){
validate184.errors = [{instancePath:instancePath+"/events",schemaPath:"#/properties/events/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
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
if(data2.length > 64 && func3(data2) > 64){
validate184.errors = [{instancePath:instancePath+"/events/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data2.length < 1){
validate184.errors = [{instancePath:instancePath+"/events/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern127.test(data2)){
validate184.errors = [{instancePath:instancePath+"/events/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(\\*|[A-Za-z0-9._:/-]*)$\""}];
return false;
}
}
}
}
else {
validate184.errors = [{instancePath:instancePath+"/events/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate184.errors = [{instancePath:instancePath+"/events",schemaPath:"#/properties/events/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
if(data3.length > 64 && func3(data3) > 64){
validate184.errors = [{instancePath:instancePath+"/answerEvent",schemaPath:"spec://protocol/#/$defs/RoomEventName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data3.length < 1){
validate184.errors = [{instancePath:instancePath+"/answerEvent",schemaPath:"spec://protocol/#/$defs/RoomEventName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern131.test(data3)){
validate184.errors = [{instancePath:instancePath+"/answerEvent",schemaPath:"spec://protocol/#/$defs/RoomEventName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9._:/-]*$\""}];
return false;
}
}
}
}
else {
validate184.errors = [{instancePath:instancePath+"/answerEvent",schemaPath:"spec://protocol/#/$defs/RoomEventName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data4.length > 10000 && func3(data4) > 10000){
validate184.errors = [{instancePath:instancePath+"/instructions",schemaPath:"#/properties/instructions/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 10000 characters"}];
return false;
}
}
else {
validate184.errors = [{instancePath:instancePath+"/instructions",schemaPath:"#/properties/instructions/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate184.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate184.errors = vErrors;
return errors === 0;
}


function validate183(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 5){
validate183.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 5},message:"must NOT have more than 5 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
const _errs1 = errors;
if(!(validate184(data[i0], {instancePath:instancePath+"/" + i0,parentData:data,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate184.errors : vErrors.concat(validate184.errors);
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
validate183.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate183.errors = vErrors;
return errors === 0;
}


function validate174(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))){
validate174.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func3(data0) > 64){
validate174.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate174.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern126.test(data0)){
validate174.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate174.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 200 && func3(data1) > 200){
validate174.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate174.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate174.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 2000 && func3(data2) > 2000){
validate174.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate174.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate174.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs11){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 1000000 || isNaN(data3)){
validate174.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000000},message:"must be <= 1000000"}];
return false;
}
else {
if(data3 < 1 || isNaN(data3)){
validate174.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate174.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/RoomVisibility/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data4 === "public") || (data4 === "private"))){
validate174.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/RoomVisibility/enum",keyword:"enum",params:{allowedValues: schema396.enum},message:"must be equal to one of the allowed values"}];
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
if(!(validate175(data.members, {instancePath:instancePath+"/members",parentData:data,parentDataProperty:"members",rootData}))){
vErrors = vErrors === null ? validate175.errors : vErrors.concat(validate175.errors);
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
if(!(validate177(data.defaultSubscriptions, {instancePath:instancePath+"/defaultSubscriptions",parentData:data,parentDataProperty:"defaultSubscriptions",rootData}))){
vErrors = vErrors === null ? validate177.errors : vErrors.concat(validate177.errors);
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
validate174.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 > 1000 || isNaN(data7)){
validate174.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"}];
return false;
}
else {
if(data7 < 0 || isNaN(data7)){
validate174.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(!(validate179(data.events, {instancePath:instancePath+"/events",parentData:data,parentDataProperty:"events",rootData}))){
vErrors = vErrors === null ? validate179.errors : vErrors.concat(validate179.errors);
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
if(!(validate183(data.agents, {instancePath:instancePath+"/agents",parentData:data,parentDataProperty:"agents",rootData}))){
vErrors = vErrors === null ? validate183.errors : vErrors.concat(validate183.errors);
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
if(data10.length > 255 && func3(data10) > 255){
validate174.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data10.length < 1){
validate174.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate174.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate174.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate174.errors = vErrors;
return errors === 0;
}

const schema413 = {"description":"An event of a room. It is committed before it is sent, and all clients receive the events of a room in the same order.","type":"object","properties":{"type":{"type":"string","const":"room_event"},"roomId":{"$ref":"spec://protocol/#/$defs/RoomAddress"},"seq":{"description":"Sequence number in the log of the room. Numbers are missing where the client does not subscribe to an event, or it was removed.","$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event.","$ref":"spec://protocol/#/$defs/UnixMillis"},"event":{"description":"Name of the event.","$ref":"spec://protocol/#/$defs/RoomEventName"},"from":{"description":"Sender, set by the gateway: the ID of a user, or `agent:` and an agent type.","$ref":"spec://protocol/#/$defs/UserId"},"data":{"description":"Content of the event."},"meta":{"description":"Additional data of the sender, which no schema has checked.","type":"object","additionalProperties":true},"clientEventId":{"$ref":"spec://protocol/#/$defs/ClientEventId"}},"required":["type","roomId","seq","ts","event","from","data"]};
const schema414 = {"description":"ID of a room, or `inbox:` and the ID of a member. An inbox holds the direct messages of a member: only its owner reads it, and all\nmembers send events of any name to it without joining. It stores the last 100.","type":"string","minLength":1,"maxLength":261,"pattern":"^([a-z0-9._-]*|inbox:.+)$"};
const schema419 = {"description":"Event ID chosen by the sender, to make a retry safe. Within `roomRetention`, a room takes one event of a sender for each value.","type":"string","minLength":1,"maxLength":64,"pattern":"^[ -~]*$"};
const pattern132 = new RegExp("^([a-z0-9._-]*|inbox:.+)$");
const pattern134 = new RegExp("^[ -~]*$");

function validate188(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.roomId === undefined) && (missing0 = "roomId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.event === undefined) && (missing0 = "event"))) || ((data.from === undefined) && (missing0 = "from"))) || ((data.data === undefined) && (missing0 = "data"))){
validate188.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate188.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("room_event" !== data0){
validate188.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "room_event"},message:"must be equal to constant"}];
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
if(data1.length > 261 && func3(data1) > 261){
validate188.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomAddress/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 261 characters"}];
return false;
}
else {
if(data1.length < 1){
validate188.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomAddress/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern132.test(data1)){
validate188.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomAddress/pattern",keyword:"pattern",params:{},message:"must match pattern \"^([a-z0-9._-]*|inbox:.+)$\""}];
return false;
}
}
}
}
else {
validate188.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomAddress/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate188.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate188.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate188.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate188.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data4.length > 64 && func3(data4) > 64){
validate188.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data4.length < 1){
validate188.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern131.test(data4)){
validate188.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9._:/-]*$\""}];
return false;
}
}
}
}
else {
validate188.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 255 && func3(data5) > 255){
validate188.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data5.length < 1){
validate188.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate188.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate188.errors = [{instancePath:instancePath+"/meta",schemaPath:"#/properties/meta/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
if(data7.length > 64 && func3(data7) > 64){
validate188.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data7.length < 1){
validate188.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern134.test(data7)){
validate188.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[ -~]*$\""}];
return false;
}
}
}
}
else {
validate188.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate188.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate188.errors = vErrors;
return errors === 0;
}

const schema420 = {"description":"A member of an exported tenant.","type":"object","properties":{"userId":{"$ref":"spec://protocol/#/$defs/UserId"},"email":{"description":"Email address. Absent if the gateway does not know it.","type":"string","maxLength":320},"role":{"$ref":"spec://protocol/#/$defs/RoleName"}},"required":["userId","role"]};

function validate190(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.userId === undefined) && (missing0 = "userId")) || ((data.role === undefined) && (missing0 = "role"))){
validate190.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.userId !== undefined){
let data0 = data.userId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 255 && func3(data0) > 255){
validate190.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data0.length < 1){
validate190.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate190.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 320 && func3(data1) > 320){
validate190.errors = [{instancePath:instancePath+"/email",schemaPath:"#/properties/email/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 320 characters"}];
return false;
}
}
else {
validate190.errors = [{instancePath:instancePath+"/email",schemaPath:"#/properties/email/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 64 && func3(data2) > 64){
validate190.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data2.length < 1){
validate190.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern125.test(data2)){
validate190.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate190.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate190.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate190.errors = vErrors;
return errors === 0;
}

const schema423 = {"description":"A credential of an exported tenant.","type":"object","properties":{"name":{"$ref":"spec://protocol/#/$defs/CredentialName"}},"required":["name"]};
const schema424 = {"description":"Name of a credential, and of the environment variable by which agents receive it.","type":"string","minLength":1,"maxLength":100,"pattern":"^[A-Za-z_][A-Za-z0-9_]*$"};
const pattern136 = new RegExp("^[A-Za-z_][A-Za-z0-9_]*$");

function validate192(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
validate192.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100 && func3(data0) > 100){
validate192.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data0.length < 1){
validate192.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern136.test(data0)){
validate192.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate192.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate192.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate192.errors = vErrors;
return errors === 0;
}


function validate10(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
/*# sourceURL="spec://export/Archive" */;
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.manifest === undefined) && (missing0 = "manifest")){
validate10.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.manifest !== undefined){
const _errs1 = errors;
if(!(validate12(data.manifest, {instancePath:instancePath+"/manifest",parentData:data,parentDataProperty:"manifest",rootData}))){
vErrors = vErrors === null ? validate12.errors : vErrors.concat(validate12.errors);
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
if(!(validate16(data1[i0], {instancePath:instancePath+"/sessions/" + i0,parentData:data1,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate16.errors : vErrors.concat(validate16.errors);
errors = vErrors.length;
}
var valid1 = _errs4 === errors;
if(!valid1){
break;
}
}
}
else {
validate10.errors = [{instancePath:instancePath+"/sessions",schemaPath:"#/properties/sessions/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
if(!(validate22(data3[i1], {instancePath:instancePath+"/events/" + i1,parentData:data3,parentDataProperty:i1,rootData}))){
vErrors = vErrors === null ? validate22.errors : vErrors.concat(validate22.errors);
errors = vErrors.length;
}
var valid2 = _errs7 === errors;
if(!valid2){
break;
}
}
}
else {
validate10.errors = [{instancePath:instancePath+"/events",schemaPath:"#/properties/events/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
if(!(validate131(data5[i2], {instancePath:instancePath+"/projects/" + i2,parentData:data5,parentDataProperty:i2,rootData}))){
vErrors = vErrors === null ? validate131.errors : vErrors.concat(validate131.errors);
errors = vErrors.length;
}
var valid3 = _errs10 === errors;
if(!valid3){
break;
}
}
}
else {
validate10.errors = [{instancePath:instancePath+"/projects",schemaPath:"#/properties/projects/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.files !== undefined){
let data7 = data.files;
const _errs11 = errors;
if(errors === _errs11){
if(Array.isArray(data7)){
var valid4 = true;
const len3 = data7.length;
for(let i3=0; i3<len3; i3++){
const _errs13 = errors;
if(!(validate135(data7[i3], {instancePath:instancePath+"/files/" + i3,parentData:data7,parentDataProperty:i3,rootData}))){
vErrors = vErrors === null ? validate135.errors : vErrors.concat(validate135.errors);
errors = vErrors.length;
}
var valid4 = _errs13 === errors;
if(!valid4){
break;
}
}
}
else {
validate10.errors = [{instancePath:instancePath+"/files",schemaPath:"#/properties/files/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.skills !== undefined){
let data9 = data.skills;
const _errs14 = errors;
if(errors === _errs14){
if(Array.isArray(data9)){
var valid5 = true;
const len4 = data9.length;
for(let i4=0; i4<len4; i4++){
const _errs16 = errors;
if(!(validate137(data9[i4], {instancePath:instancePath+"/skills/" + i4,parentData:data9,parentDataProperty:i4,rootData}))){
vErrors = vErrors === null ? validate137.errors : vErrors.concat(validate137.errors);
errors = vErrors.length;
}
var valid5 = _errs16 === errors;
if(!valid5){
break;
}
}
}
else {
validate10.errors = [{instancePath:instancePath+"/skills",schemaPath:"#/properties/skills/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.automations !== undefined){
let data11 = data.automations;
const _errs17 = errors;
if(errors === _errs17){
if(Array.isArray(data11)){
var valid6 = true;
const len5 = data11.length;
for(let i5=0; i5<len5; i5++){
const _errs19 = errors;
if(!(validate139(data11[i5], {instancePath:instancePath+"/automations/" + i5,parentData:data11,parentDataProperty:i5,rootData}))){
vErrors = vErrors === null ? validate139.errors : vErrors.concat(validate139.errors);
errors = vErrors.length;
}
var valid6 = _errs19 === errors;
if(!valid6){
break;
}
}
}
else {
validate10.errors = [{instancePath:instancePath+"/automations",schemaPath:"#/properties/automations/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.settings !== undefined){
let data13 = data.settings;
const _errs20 = errors;
if(errors === _errs20){
if(Array.isArray(data13)){
var valid7 = true;
const len6 = data13.length;
for(let i6=0; i6<len6; i6++){
const _errs22 = errors;
if(!(validate170(data13[i6], {instancePath:instancePath+"/settings/" + i6,parentData:data13,parentDataProperty:i6,rootData}))){
vErrors = vErrors === null ? validate170.errors : vErrors.concat(validate170.errors);
errors = vErrors.length;
}
var valid7 = _errs22 === errors;
if(!valid7){
break;
}
}
}
else {
validate10.errors = [{instancePath:instancePath+"/settings",schemaPath:"#/properties/settings/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.roles !== undefined){
let data15 = data.roles;
const _errs23 = errors;
if(errors === _errs23){
if(Array.isArray(data15)){
var valid8 = true;
const len7 = data15.length;
for(let i7=0; i7<len7; i7++){
const _errs25 = errors;
if(!(validate172(data15[i7], {instancePath:instancePath+"/roles/" + i7,parentData:data15,parentDataProperty:i7,rootData}))){
vErrors = vErrors === null ? validate172.errors : vErrors.concat(validate172.errors);
errors = vErrors.length;
}
var valid8 = _errs25 === errors;
if(!valid8){
break;
}
}
}
else {
validate10.errors = [{instancePath:instancePath+"/roles",schemaPath:"#/properties/roles/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.rooms !== undefined){
let data17 = data.rooms;
const _errs26 = errors;
if(errors === _errs26){
if(Array.isArray(data17)){
var valid9 = true;
const len8 = data17.length;
for(let i8=0; i8<len8; i8++){
const _errs28 = errors;
if(!(validate174(data17[i8], {instancePath:instancePath+"/rooms/" + i8,parentData:data17,parentDataProperty:i8,rootData}))){
vErrors = vErrors === null ? validate174.errors : vErrors.concat(validate174.errors);
errors = vErrors.length;
}
var valid9 = _errs28 === errors;
if(!valid9){
break;
}
}
}
else {
validate10.errors = [{instancePath:instancePath+"/rooms",schemaPath:"#/properties/rooms/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.roomEvents !== undefined){
let data19 = data.roomEvents;
const _errs29 = errors;
if(errors === _errs29){
if(Array.isArray(data19)){
var valid10 = true;
const len9 = data19.length;
for(let i9=0; i9<len9; i9++){
const _errs31 = errors;
if(!(validate188(data19[i9], {instancePath:instancePath+"/roomEvents/" + i9,parentData:data19,parentDataProperty:i9,rootData}))){
vErrors = vErrors === null ? validate188.errors : vErrors.concat(validate188.errors);
errors = vErrors.length;
}
var valid10 = _errs31 === errors;
if(!valid10){
break;
}
}
}
else {
validate10.errors = [{instancePath:instancePath+"/roomEvents",schemaPath:"#/properties/roomEvents/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs29 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.members !== undefined){
let data21 = data.members;
const _errs32 = errors;
if(errors === _errs32){
if(Array.isArray(data21)){
var valid11 = true;
const len10 = data21.length;
for(let i10=0; i10<len10; i10++){
const _errs34 = errors;
if(!(validate190(data21[i10], {instancePath:instancePath+"/members/" + i10,parentData:data21,parentDataProperty:i10,rootData}))){
vErrors = vErrors === null ? validate190.errors : vErrors.concat(validate190.errors);
errors = vErrors.length;
}
var valid11 = _errs34 === errors;
if(!valid11){
break;
}
}
}
else {
validate10.errors = [{instancePath:instancePath+"/members",schemaPath:"#/properties/members/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs32 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.credentials !== undefined){
let data23 = data.credentials;
const _errs35 = errors;
if(errors === _errs35){
if(Array.isArray(data23)){
var valid12 = true;
const len11 = data23.length;
for(let i11=0; i11<len11; i11++){
const _errs37 = errors;
if(!(validate192(data23[i11], {instancePath:instancePath+"/credentials/" + i11,parentData:data23,parentDataProperty:i11,rootData}))){
vErrors = vErrors === null ? validate192.errors : vErrors.concat(validate192.errors);
errors = vErrors.length;
}
var valid12 = _errs37 === errors;
if(!valid12){
break;
}
}
}
else {
validate10.errors = [{instancePath:instancePath+"/credentials",schemaPath:"#/properties/credentials/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
else {
validate10.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate10.errors = vErrors;
return errors === 0;
}

export const ArchiveManifest = validate194;
const schema425 = {"description":"List of all other entries of an archive.","type":"object","properties":{"format":{"description":"Identifies an archive of a gateway.","type":"string","const":"diminuendo"},"version":{"description":"Version of the format. A gateway rejects versions that it does not know.","type":"integer","minimum":1,"maximum":2147483647},"entries":{"description":"The entries, in the order of the archive.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ArchiveEntry"}}},"required":["format","version","entries"],"$id":"spec://export/ArchiveManifest"};

function validate195(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.name === undefined) && (missing0 = "name")) || ((data.size === undefined) && (missing0 = "size"))) || ((data.hash === undefined) && (missing0 = "hash"))){
validate195.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
const _errs1 = errors;
if(typeof data.name !== "string"){
validate195.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate195.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 0 || isNaN(data1)){
validate195.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(!pattern0.test(data2)){
validate195.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate195.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate195.errors = [{instancePath:instancePath+"/executable",schemaPath:"#/properties/executable/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
if(true !== data3){
validate195.errors = [{instancePath:instancePath+"/executable",schemaPath:"#/properties/executable/const",keyword:"const",params:{allowedValue: true},message:"must be equal to constant"}];
return false;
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
validate195.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate195.errors = vErrors;
return errors === 0;
}


function validate194(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
/*# sourceURL="spec://export/ArchiveManifest" */;
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.format === undefined) && (missing0 = "format")) || ((data.version === undefined) && (missing0 = "version"))) || ((data.entries === undefined) && (missing0 = "entries"))){
validate194.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.format !== undefined){
let data0 = data.format;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate194.errors = [{instancePath:instancePath+"/format",schemaPath:"#/properties/format/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("diminuendo" !== data0){
validate194.errors = [{instancePath:instancePath+"/format",schemaPath:"#/properties/format/const",keyword:"const",params:{allowedValue: "diminuendo"},message:"must be equal to constant"}];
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
validate194.errors = [{instancePath:instancePath+"/version",schemaPath:"#/properties/version/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs3){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 2147483647 || isNaN(data1)){
validate194.errors = [{instancePath:instancePath+"/version",schemaPath:"#/properties/version/maximum",keyword:"maximum",params:{comparison: "<=", limit: 2147483647},message:"must be <= 2147483647"}];
return false;
}
else {
if(data1 < 1 || isNaN(data1)){
validate194.errors = [{instancePath:instancePath+"/version",schemaPath:"#/properties/version/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
if(!(validate195(data2[i0], {instancePath:instancePath+"/entries/" + i0,parentData:data2,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate195.errors : vErrors.concat(validate195.errors);
errors = vErrors.length;
}
var valid1 = _errs7 === errors;
if(!valid1){
break;
}
}
}
else {
validate194.errors = [{instancePath:instancePath+"/entries",schemaPath:"#/properties/entries/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate194.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate194.errors = vErrors;
return errors === 0;
}

export const ArchivedSession = validate197;
const schema429 = {"description":"A session in an archive. Its status and its usage follow from its events.","type":"object","properties":{"id":{"$ref":"spec://protocol/#/$defs/SessionId"},"name":{"$ref":"spec://protocol/#/$defs/SessionName"},"agentType":{"$ref":"spec://protocol/#/$defs/AgentType"},"projectId":{"description":"Project that the session belongs to.","$ref":"spec://protocol/#/$defs/ProjectId"},"metadata":{"description":"Custom data of the client.","type":"object","additionalProperties":true,"x-max-json-bytes":16384},"archived":{"description":"True if the session accepts no turns.","type":"boolean"},"cwd":{"description":"Folder on the client's machine for which the session was opened.","type":"string","maxLength":4096},"repository":{"description":"Repository in the workspace.","$ref":"spec://protocol/#/$defs/SessionRepository"},"createdBy":{"description":"User who created the session.","$ref":"spec://protocol/#/$defs/UserId"},"createdAt":{"description":"Creation time.","$ref":"spec://protocol/#/$defs/Instant"},"updatedAt":{"description":"Time of the last change.","$ref":"spec://protocol/#/$defs/Instant"},"emptyFolders":{"description":"Folders of the workspace that contain no entry.","type":"array","items":{"type":"string"}},"baseline":{"description":"Versions of workspace files that no event has reported.","type":"array","items":{"$ref":"spec://protocol/#/$defs/ArchivedBaselineFile"}}},"required":["id","name","agentType","metadata","archived","createdBy","createdAt","updatedAt","emptyFolders","baseline"],"$id":"spec://export/ArchivedSession"};

function validate198(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.owner === undefined) && (missing0 = "owner")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.ref === undefined) && (missing0 = "ref"))) || ((data.state === undefined) && (missing0 = "state"))){
validate198.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.owner !== undefined){
let data0 = data.owner;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100 && func3(data0) > 100){
validate198.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data0.length < 1){
validate198.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern4.test(data0)){
validate198.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate198.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 100 && func3(data1) > 100){
validate198.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data1.length < 1){
validate198.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern5.test(data1)){
validate198.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!\\.\\.?$)[A-Za-z0-9._-]+$\""}];
return false;
}
}
}
}
else {
validate198.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 250 && func3(data2) > 250){
validate198.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data2.length < 1){
validate198.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern6.test(data2)){
validate198.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate198.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate198.errors = [{instancePath:instancePath+"/state",schemaPath:"#/properties/state/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data3 === "cloning") || (data3 === "ready")) || (data3 === "failed"))){
validate198.errors = [{instancePath:instancePath+"/state",schemaPath:"#/properties/state/enum",keyword:"enum",params:{allowedValues: schema22.properties.state.enum},message:"must be equal to one of the allowed values"}];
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
validate198.errors = [{instancePath:instancePath+"/progress",schemaPath:"#/properties/progress/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs12){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 100 || isNaN(data4)){
validate198.errors = [{instancePath:instancePath+"/progress",schemaPath:"#/properties/progress/maximum",keyword:"maximum",params:{comparison: "<=", limit: 100},message:"must be <= 100"}];
return false;
}
else {
if(data4 < 0 || isNaN(data4)){
validate198.errors = [{instancePath:instancePath+"/progress",schemaPath:"#/properties/progress/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data5.length > 500 && func3(data5) > 500){
validate198.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate198.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate198.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate198.errors = vErrors;
return errors === 0;
}


function validate200(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.path === undefined) && (missing0 = "path")) || ((data.iteration === undefined) && (missing0 = "iteration"))) || ((data.size === undefined) && (missing0 = "size"))) || ((data.hash === undefined) && (missing0 = "hash"))) || ((data.deleted === undefined) && (missing0 = "deleted"))) || ((data.offset === undefined) && (missing0 = "offset"))){
validate200.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.path !== undefined){
const _errs1 = errors;
if(typeof data.path !== "string"){
validate200.errors = [{instancePath:instancePath+"/path",schemaPath:"#/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate200.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 < 1 || isNaN(data1)){
validate200.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate200.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 0 || isNaN(data2)){
validate200.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(!pattern0.test(data3)){
validate200.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate200.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate200.errors = [{instancePath:instancePath+"/deleted",schemaPath:"#/properties/deleted/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.offset !== undefined){
let data5 = data.offset;
const _errs14 = errors;
const _errs15 = errors;
let valid4 = false;
const _errs16 = errors;
const _errs17 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
const err0 = {instancePath:instancePath+"/offset",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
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
if(data5 < 0 || isNaN(data5)){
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
var _valid0 = _errs16 === errors;
valid4 = valid4 || _valid0;
if(!valid4){
const _errs19 = errors;
if(data5 !== null){
const err2 = {instancePath:instancePath+"/offset",schemaPath:"#/properties/offset/anyOf/1/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var _valid0 = _errs19 === errors;
valid4 = valid4 || _valid0;
}
if(!valid4){
const err3 = {instancePath:instancePath+"/offset",schemaPath:"#/properties/offset/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
validate200.errors = vErrors;
return false;
}
else {
errors = _errs15;
if(vErrors !== null){
if(_errs15){
vErrors.length = _errs15;
}
else {
vErrors = null;
}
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
validate200.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate200.errors = vErrors;
return errors === 0;
}


function validate197(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
/*# sourceURL="spec://export/ArchivedSession" */;
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.agentType === undefined) && (missing0 = "agentType"))) || ((data.metadata === undefined) && (missing0 = "metadata"))) || ((data.archived === undefined) && (missing0 = "archived"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))) || ((data.updatedAt === undefined) && (missing0 = "updatedAt"))) || ((data.emptyFolders === undefined) && (missing0 = "emptyFolders"))) || ((data.baseline === undefined) && (missing0 = "baseline"))){
validate197.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func2(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern1.test(data0)){
validate197.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate197.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 200 && func3(data1) > 200){
validate197.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate197.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate197.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/SessionName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 64 && func3(data2) > 64){
validate197.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data2.length < 1){
validate197.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern2.test(data2)){
validate197.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate197.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
func2(data3, data, "projectId");
}
if(errors === _errs11){
if(typeof data3 === "string"){
if(!pattern1.test(data3)){
validate197.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate197.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if((typeof data4 !== "string" || data4.length > 2730) && func6(data4) > 16384){
validate197.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 16384 bytes as JSON"}];
return false;
}
if(errors === _errs13){
if(data4 && typeof data4 == "object" && !Array.isArray(data4)){
}
else {
validate197.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.archived !== undefined){
const _errs16 = errors;
if(typeof data.archived !== "boolean"){
validate197.errors = [{instancePath:instancePath+"/archived",schemaPath:"#/properties/archived/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cwd !== undefined){
let data6 = data.cwd;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data6 === "string"){
if(data6.length > 4096 && func3(data6) > 4096){
validate197.errors = [{instancePath:instancePath+"/cwd",schemaPath:"#/properties/cwd/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate197.errors = [{instancePath:instancePath+"/cwd",schemaPath:"#/properties/cwd/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.repository !== undefined){
const _errs20 = errors;
if(!(validate198(data.repository, {instancePath:instancePath+"/repository",parentData:data,parentDataProperty:"repository",rootData}))){
vErrors = vErrors === null ? validate198.errors : vErrors.concat(validate198.errors);
errors = vErrors.length;
}
var valid0 = _errs20 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data8 = data.createdBy;
const _errs21 = errors;
const _errs22 = errors;
if(errors === _errs22){
if(typeof data8 === "string"){
if(data8.length > 255 && func3(data8) > 255){
validate197.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data8.length < 1){
validate197.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate197.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdAt !== undefined){
let data9 = data.createdAt;
const _errs24 = errors;
const _errs25 = errors;
if(errors === _errs25){
if(typeof data9 === "string"){
if(!pattern7.test(data9)){
validate197.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate197.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.updatedAt !== undefined){
let data10 = data.updatedAt;
const _errs27 = errors;
const _errs28 = errors;
if(errors === _errs28){
if(typeof data10 === "string"){
if(!pattern7.test(data10)){
validate197.errors = [{instancePath:instancePath+"/updatedAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate197.errors = [{instancePath:instancePath+"/updatedAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs27 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.emptyFolders !== undefined){
let data11 = data.emptyFolders;
const _errs30 = errors;
if(errors === _errs30){
if(Array.isArray(data11)){
var valid8 = true;
const len0 = data11.length;
for(let i0=0; i0<len0; i0++){
const _errs32 = errors;
if(typeof data11[i0] !== "string"){
validate197.errors = [{instancePath:instancePath+"/emptyFolders/" + i0,schemaPath:"#/properties/emptyFolders/items/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid8 = _errs32 === errors;
if(!valid8){
break;
}
}
}
else {
validate197.errors = [{instancePath:instancePath+"/emptyFolders",schemaPath:"#/properties/emptyFolders/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs30 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.baseline !== undefined){
let data13 = data.baseline;
const _errs34 = errors;
if(errors === _errs34){
if(Array.isArray(data13)){
var valid9 = true;
const len1 = data13.length;
for(let i1=0; i1<len1; i1++){
const _errs36 = errors;
if(!(validate200(data13[i1], {instancePath:instancePath+"/baseline/" + i1,parentData:data13,parentDataProperty:i1,rootData}))){
vErrors = vErrors === null ? validate200.errors : vErrors.concat(validate200.errors);
errors = vErrors.length;
}
var valid9 = _errs36 === errors;
if(!valid9){
break;
}
}
}
else {
validate197.errors = [{instancePath:instancePath+"/baseline",schemaPath:"#/properties/baseline/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs34 === errors;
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
validate197.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate197.errors = vErrors;
return errors === 0;
}

export const DurableEvent = validate202;
const schema447 = {"description":"Any event of a session's log.","type":"object","required":["type"],"properties":{"type":{"enum":["session_state","turn_started","text_delta","turn_complete","turn_stopped","turn_error","steered","thinking.start","thinking.progress","thinking.complete","tool_call_start","tool_call_delta","tool_call","tool_call_update","tool_result","tool_error","question_requested","permission_requested","question_answered","approval_resolved","terminal.stream","terminal.complete","sandbox.provisioning","sandbox.init","sandbox.removed","plan.updated","commands.updated","settings.updated","usage.updated","file_changed","agent.starting","agent.retrying","queue.updated","files_skipped","context.restored","file_restored","session_rewound"]}},"discriminator":{"propertyName":"type"},"oneOf":[{"$ref":"spec://protocol/#/$defs/SessionState"},{"$ref":"spec://protocol/#/$defs/TurnStarted"},{"$ref":"spec://protocol/#/$defs/TextDelta"},{"$ref":"spec://protocol/#/$defs/TurnComplete"},{"$ref":"spec://protocol/#/$defs/TurnStopped"},{"$ref":"spec://protocol/#/$defs/TurnError"},{"$ref":"spec://protocol/#/$defs/Steered"},{"$ref":"spec://protocol/#/$defs/ThinkingStart"},{"$ref":"spec://protocol/#/$defs/ThinkingProgress"},{"$ref":"spec://protocol/#/$defs/ThinkingComplete"},{"$ref":"spec://protocol/#/$defs/ToolCallStart"},{"$ref":"spec://protocol/#/$defs/ToolCallDelta"},{"$ref":"spec://protocol/#/$defs/ToolCall"},{"$ref":"spec://protocol/#/$defs/ToolCallUpdate"},{"$ref":"spec://protocol/#/$defs/ToolResult"},{"$ref":"spec://protocol/#/$defs/ToolError"},{"$ref":"spec://protocol/#/$defs/QuestionRequested"},{"$ref":"spec://protocol/#/$defs/PermissionRequested"},{"$ref":"spec://protocol/#/$defs/QuestionAnswered"},{"$ref":"spec://protocol/#/$defs/ApprovalResolved"},{"$ref":"spec://protocol/#/$defs/TerminalStream"},{"$ref":"spec://protocol/#/$defs/TerminalComplete"},{"$ref":"spec://protocol/#/$defs/SandboxProvisioning"},{"$ref":"spec://protocol/#/$defs/SandboxInit"},{"$ref":"spec://protocol/#/$defs/SandboxRemoved"},{"$ref":"spec://protocol/#/$defs/PlanUpdated"},{"$ref":"spec://protocol/#/$defs/CommandsUpdated"},{"$ref":"spec://protocol/#/$defs/SettingsUpdated"},{"$ref":"spec://protocol/#/$defs/UsageUpdated"},{"$ref":"spec://protocol/#/$defs/FileChanged"},{"$ref":"spec://protocol/#/$defs/AgentStarting"},{"$ref":"spec://protocol/#/$defs/AgentRetrying"},{"$ref":"spec://protocol/#/$defs/QueueUpdated"},{"$ref":"spec://protocol/#/$defs/FilesSkipped"},{"$ref":"spec://protocol/#/$defs/ContextRestored"},{"$ref":"spec://protocol/#/$defs/FileRestored"},{"$ref":"spec://protocol/#/$defs/SessionRewound"}],"$id":"spec://export/DurableEvent"};

function validate203(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.status === undefined) && (missing0 = "status"))) || ((data.previous === undefined) && (missing0 = "previous"))){
validate203.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate203.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("session_state" !== data0){
validate203.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "session_state"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate203.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate203.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate203.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate203.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate203.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate203.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate203.errors = [{instancePath:instancePath+"/status",schemaPath:"spec://protocol/#/$defs/SessionStatus/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((data4 === "inactive") || (data4 === "activating")) || (data4 === "ready")) || (data4 === "running")) || (data4 === "waiting")) || (data4 === "deactivating")) || (data4 === "error"))){
validate203.errors = [{instancePath:instancePath+"/status",schemaPath:"spec://protocol/#/$defs/SessionStatus/enum",keyword:"enum",params:{allowedValues: schema40.enum},message:"must be equal to one of the allowed values"}];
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
validate203.errors = [{instancePath:instancePath+"/previous",schemaPath:"spec://protocol/#/$defs/SessionStatus/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((data5 === "inactive") || (data5 === "activating")) || (data5 === "ready")) || (data5 === "running")) || (data5 === "waiting")) || (data5 === "deactivating")) || (data5 === "error"))){
validate203.errors = [{instancePath:instancePath+"/previous",schemaPath:"spec://protocol/#/$defs/SessionStatus/enum",keyword:"enum",params:{allowedValues: schema40.enum},message:"must be equal to one of the allowed values"}];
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
validate203.errors = [{instancePath:instancePath+"/reason",schemaPath:"#/properties/reason/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate203.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate203.errors = vErrors;
return errors === 0;
}


function validate204(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.text === undefined) && (missing0 = "text"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate204.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate204.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("turn_started" !== data0){
validate204.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "turn_started"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate204.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate204.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate204.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate204.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate204.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate204.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate204.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate204.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 64 && func3(data5) > 64){
validate204.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data5.length < 1){
validate204.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate204.errors = [{instancePath:instancePath+"/clientTurnId",schemaPath:"spec://protocol/#/$defs/ClientTurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate204.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data7.length > 255 && func3(data7) > 255){
validate204.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data7.length < 1){
validate204.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate204.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate204.errors = [{instancePath:instancePath+"/startedBy",schemaPath:"#/properties/startedBy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("agent" !== data8){
validate204.errors = [{instancePath:instancePath+"/startedBy",schemaPath:"#/properties/startedBy/const",keyword:"const",params:{allowedValue: "agent"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs23 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.attachments !== undefined){
let data9 = data.attachments;
const _errs25 = errors;
if(errors === _errs25){
if(Array.isArray(data9)){
if(data9.length > 20){
validate204.errors = [{instancePath:instancePath+"/attachments",schemaPath:"#/properties/attachments/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
var valid7 = true;
const len0 = data9.length;
for(let i0=0; i0<len0; i0++){
const _errs27 = errors;
if(!(validate25(data9[i0], {instancePath:instancePath+"/attachments/" + i0,parentData:data9,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate25.errors : vErrors.concat(validate25.errors);
errors = vErrors.length;
}
var valid7 = _errs27 === errors;
if(!valid7){
break;
}
}
}
}
else {
validate204.errors = [{instancePath:instancePath+"/attachments",schemaPath:"#/properties/attachments/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs25 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.withdrawn !== undefined){
const _errs28 = errors;
if(typeof data.withdrawn !== "boolean"){
validate204.errors = [{instancePath:instancePath+"/withdrawn",schemaPath:"#/properties/withdrawn/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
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
validate204.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate204.errors = vErrors;
return errors === 0;
}


function validate206(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.text === undefined) && (missing0 = "text"))){
validate206.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate206.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("text_delta" !== data0){
validate206.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "text_delta"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate206.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate206.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate206.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate206.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate206.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate206.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate206.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate206.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate206.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate206.errors = [{instancePath:instancePath+"/messageId",schemaPath:"#/properties/messageId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!(validate25(data.media, {instancePath:instancePath+"/media",parentData:data,parentDataProperty:"media",rootData}))){
vErrors = vErrors === null ? validate25.errors : vErrors.concat(validate25.errors);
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
validate206.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate206.errors = vErrors;
return errors === 0;
}


function validate208(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.finalText === undefined) && (missing0 = "finalText"))) || ((data.stopReason === undefined) && (missing0 = "stopReason"))) || ((data.usage === undefined) && (missing0 = "usage"))){
validate208.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate208.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("turn_complete" !== data0){
validate208.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "turn_complete"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate208.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate208.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate208.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate208.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate208.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate208.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate208.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate208.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate208.errors = [{instancePath:instancePath+"/finalText",schemaPath:"#/properties/finalText/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate208.errors = [{instancePath:instancePath+"/stopReason",schemaPath:"#/properties/stopReason/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((data6 === "end_turn") || (data6 === "max_tokens")) || (data6 === "max_turn_requests")) || (data6 === "refusal"))){
validate208.errors = [{instancePath:instancePath+"/stopReason",schemaPath:"#/properties/stopReason/enum",keyword:"enum",params:{allowedValues: schema58.properties.stopReason.enum},message:"must be equal to one of the allowed values"}];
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
if(!(validate30(data.usage, {instancePath:instancePath+"/usage",parentData:data,parentDataProperty:"usage",rootData}))){
vErrors = vErrors === null ? validate30.errors : vErrors.concat(validate30.errors);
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
validate208.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate208.errors = vErrors;
return errors === 0;
}


function validate210(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.partialText === undefined) && (missing0 = "partialText"))) || ((data.usage === undefined) && (missing0 = "usage"))){
validate210.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate210.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("turn_stopped" !== data0){
validate210.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "turn_stopped"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate210.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate210.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate210.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate210.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate210.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate210.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate210.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate210.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate210.errors = [{instancePath:instancePath+"/partialText",schemaPath:"#/properties/partialText/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!(validate30(data.usage, {instancePath:instancePath+"/usage",parentData:data,parentDataProperty:"usage",rootData}))){
vErrors = vErrors === null ? validate30.errors : vErrors.concat(validate30.errors);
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
if(data7.length > 255 && func3(data7) > 255){
validate210.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data7.length < 1){
validate210.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate210.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate210.errors = [{instancePath:instancePath+"/withdrawn",schemaPath:"#/properties/withdrawn/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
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
validate210.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate210.errors = vErrors;
return errors === 0;
}


function validate212(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.code === undefined) && (missing0 = "code"))) || ((data.message === undefined) && (missing0 = "message"))) || ((data.retryable === undefined) && (missing0 = "retryable"))){
validate212.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate212.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("turn_error" !== data0){
validate212.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "turn_error"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate212.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate212.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate212.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate212.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate212.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate212.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate212.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate212.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate212.errors = [{instancePath:instancePath+"/code",schemaPath:"spec://protocol/#/$defs/ErrorCode/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((((((((((((((((((((((((((((((((((((((((((((((((((((((((data5 === "INVALID_JSON") || (data5 === "INVALID_MESSAGE")) || (data5 === "INVALID_REQUEST")) || (data5 === "METHOD_NOT_FOUND")) || (data5 === "REQUEST_CANCELLED")) || (data5 === "MESSAGE_TOO_LARGE")) || (data5 === "UNAUTHENTICATED")) || (data5 === "AUTH_FAILED")) || (data5 === "AUTH_TIMEOUT")) || (data5 === "AUTH_RATE_LIMITED")) || (data5 === "FORBIDDEN")) || (data5 === "STEP_UP_REQUIRED")) || (data5 === "RATE_LIMITED")) || (data5 === "PROTOCOL_VERSION_MISMATCH")) || (data5 === "SESSION_NOT_FOUND")) || (data5 === "SESSION_ARCHIVED")) || (data5 === "INVALID_STATE")) || (data5 === "TURN_IN_PROGRESS")) || (data5 === "NO_ACTIVE_TURN")) || (data5 === "QUESTION_NOT_FOUND")) || (data5 === "FILE_NOT_FOUND")) || (data5 === "ITERATION_NOT_FOUND")) || (data5 === "PATH_OUTSIDE_WORKSPACE")) || (data5 === "FILE_TOO_LARGE")) || (data5 === "RANGE_NOT_SATISFIABLE")) || (data5 === "QUOTA_EXCEEDED")) || (data5 === "UNSUPPORTED_MEDIA_TYPE")) || (data5 === "OBJECTS_UNAVAILABLE")) || (data5 === "QUEUE_FULL")) || (data5 === "TURN_NOT_QUEUED")) || (data5 === "AGENT_NOT_FOUND")) || (data5 === "AGENT_UNAVAILABLE")) || (data5 === "AGENT_FAILED")) || (data5 === "UPSTREAM_TIMEOUT")) || (data5 === "GATEWAY_RESTARTED")) || (data5 === "INSUFFICIENT_CREDITS")) || (data5 === "BUDGET_EXCEEDED")) || (data5 === "ROOM_NOT_FOUND")) || (data5 === "ROOM_EXISTS")) || (data5 === "ROOM_FULL")) || (data5 === "JOIN_DENIED")) || (data5 === "EVENT_NOT_ALLOWED")) || (data5 === "VALIDATION_FAILED")) || (data5 === "MEMBER_NOT_FOUND")) || (data5 === "LAST_OWNER")) || (data5 === "TENANT_SUSPENDED")) || (data5 === "TENANT_ARCHIVED")) || (data5 === "NOT_FOUND")) || (data5 === "CONFLICT")) || (data5 === "VERSION_CONFLICT")) || (data5 === "PRECONDITION_FAILED")) || (data5 === "INTEGRATION_NOT_CONNECTED")) || (data5 === "INTEGRATION_REFUSED")) || (data5 === "INTEGRATION_UNAVAILABLE")) || (data5 === "CONFIG_UNAVAILABLE")) || (data5 === "COMPACTED")) || (data5 === "SLOW_CONSUMER")) || (data5 === "SHUTTING_DOWN")) || (data5 === "OWNER_UNAVAILABLE")) || (data5 === "OUTCOME_UNKNOWN")) || (data5 === "INTERNAL"))){
validate212.errors = [{instancePath:instancePath+"/code",schemaPath:"spec://protocol/#/$defs/ErrorCode/enum",keyword:"enum",params:{allowedValues: schema90.enum},message:"must be equal to one of the allowed values"}];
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
if(data6.length > 500 && func3(data6) > 500){
validate212.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate212.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate212.errors = [{instancePath:instancePath+"/retryable",schemaPath:"#/properties/retryable/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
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
if(!(validate30(data.usage, {instancePath:instancePath+"/usage",parentData:data,parentDataProperty:"usage",rootData}))){
vErrors = vErrors === null ? validate30.errors : vErrors.concat(validate30.errors);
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
validate212.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate212.errors = vErrors;
return errors === 0;
}


function validate214(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.content === undefined) && (missing0 = "content"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate214.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate214.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("steered" !== data0){
validate214.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "steered"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate214.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate214.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate214.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate214.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate214.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate214.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate214.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate214.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate214.errors = [{instancePath:instancePath+"/content",schemaPath:"#/properties/content/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data6.length > 255 && func3(data6) > 255){
validate214.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data6.length < 1){
validate214.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate214.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate214.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate214.errors = vErrors;
return errors === 0;
}


function validate215(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))){
validate215.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate215.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("thinking.start" !== data0){
validate215.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "thinking.start"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate215.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate215.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate215.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate215.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate215.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate215.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate215.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate215.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate215.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate215.errors = vErrors;
return errors === 0;
}


function validate216(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.text === undefined) && (missing0 = "text"))){
validate216.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate216.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("thinking.progress" !== data0){
validate216.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "thinking.progress"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate216.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate216.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate216.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate216.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate216.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate216.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate216.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate216.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate216.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate216.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate216.errors = vErrors;
return errors === 0;
}


function validate217(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.text === undefined) && (missing0 = "text"))){
validate217.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate217.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("thinking.complete" !== data0){
validate217.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "thinking.complete"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate217.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate217.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate217.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate217.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate217.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate217.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate217.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate217.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate217.errors = [{instancePath:instancePath+"/text",schemaPath:"#/properties/text/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate217.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate217.errors = vErrors;
return errors === 0;
}


function validate218(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))) || ((data.toolName === undefined) && (missing0 = "toolName"))){
validate218.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate218.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_call_start" !== data0){
validate218.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_call_start"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate218.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate218.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate218.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate218.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate218.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate218.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate218.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate218.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 256 && func3(data5) > 256){
validate218.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate218.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate218.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate218.errors = [{instancePath:instancePath+"/toolName",schemaPath:"#/properties/toolName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate218.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate218.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((((((((data8 === "read") || (data8 === "edit")) || (data8 === "delete")) || (data8 === "move")) || (data8 === "search")) || (data8 === "execute")) || (data8 === "think")) || (data8 === "fetch")) || (data8 === "switch_mode")) || (data8 === "other"))){
validate218.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/enum",keyword:"enum",params:{allowedValues: schema119.enum},message:"must be equal to one of the allowed values"}];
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
validate218.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate218.errors = vErrors;
return errors === 0;
}


function validate219(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))) || ((data.delta === undefined) && (missing0 = "delta"))){
validate219.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate219.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_call_delta" !== data0){
validate219.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_call_delta"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate219.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate219.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate219.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate219.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate219.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate219.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate219.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate219.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 256 && func3(data5) > 256){
validate219.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate219.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate219.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate219.errors = [{instancePath:instancePath+"/delta",schemaPath:"#/properties/delta/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate219.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate219.errors = vErrors;
return errors === 0;
}


function validate220(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))) || ((data.toolName === undefined) && (missing0 = "toolName"))) || ((data.input === undefined) && (missing0 = "input"))){
validate220.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate220.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_call" !== data0){
validate220.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_call"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate220.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate220.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate220.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate220.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate220.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate220.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate220.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate220.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 256 && func3(data5) > 256){
validate220.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate220.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate220.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate220.errors = [{instancePath:instancePath+"/toolName",schemaPath:"#/properties/toolName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate220.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data8.path !== undefined){
const _errs25 = errors;
if(typeof data8.path !== "string"){
validate220.errors = [{instancePath:instancePath+"/locations/" + i0+"/path",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate220.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs27){
if((typeof data10 == "number") && (isFinite(data10))){
if(data10 < 1 || isNaN(data10)){
validate220.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate220.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate220.errors = [{instancePath:instancePath+"/locations",schemaPath:"#/properties/locations/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate220.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate220.errors = vErrors;
return errors === 0;
}


function validate221(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))){
validate221.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate221.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_call_update" !== data0){
validate221.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_call_update"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate221.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate221.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate221.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate221.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate221.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate221.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate221.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate221.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 256 && func3(data5) > 256){
validate221.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate221.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate221.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate221.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate221.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((((((((data7 === "read") || (data7 === "edit")) || (data7 === "delete")) || (data7 === "move")) || (data7 === "search")) || (data7 === "execute")) || (data7 === "think")) || (data7 === "fetch")) || (data7 === "switch_mode")) || (data7 === "other"))){
validate221.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/enum",keyword:"enum",params:{allowedValues: schema119.enum},message:"must be equal to one of the allowed values"}];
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
validate221.errors = [{instancePath:instancePath+"/status",schemaPath:"#/properties/status/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data8 === "pending") || (data8 === "in_progress"))){
validate221.errors = [{instancePath:instancePath+"/status",schemaPath:"#/properties/status/enum",keyword:"enum",params:{allowedValues: schema133.properties.status.enum},message:"must be equal to one of the allowed values"}];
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
validate221.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data10.path !== undefined){
const _errs30 = errors;
if(typeof data10.path !== "string"){
validate221.errors = [{instancePath:instancePath+"/locations/" + i0+"/path",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate221.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs32){
if((typeof data12 == "number") && (isFinite(data12))){
if(data12 < 1 || isNaN(data12)){
validate221.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate221.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate221.errors = [{instancePath:instancePath+"/locations",schemaPath:"#/properties/locations/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
if(!(validate48(data13[i1], {instancePath:instancePath+"/content/" + i1,parentData:data13,parentDataProperty:i1,rootData}))){
vErrors = vErrors === null ? validate48.errors : vErrors.concat(validate48.errors);
errors = vErrors.length;
}
var valid10 = _errs36 === errors;
if(!valid10){
break;
}
}
}
else {
validate221.errors = [{instancePath:instancePath+"/content",schemaPath:"#/properties/content/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs34 === errors;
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
validate221.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate221.errors = vErrors;
return errors === 0;
}


function validate223(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))) || ((data.output === undefined) && (missing0 = "output"))){
validate223.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate223.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_result" !== data0){
validate223.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_result"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate223.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate223.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate223.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate223.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate223.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate223.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate223.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate223.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 256 && func3(data5) > 256){
validate223.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate223.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate223.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!(validate48(data6[i0], {instancePath:instancePath+"/content/" + i0,parentData:data6,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate48.errors : vErrors.concat(validate48.errors);
errors = vErrors.length;
}
var valid6 = _errs20 === errors;
if(!valid6){
break;
}
}
}
else {
validate223.errors = [{instancePath:instancePath+"/content",schemaPath:"#/properties/content/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate223.errors = [{instancePath:instancePath+"/durationMs",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs22){
if((typeof data8 == "number") && (isFinite(data8))){
if(data8 < 0 || isNaN(data8)){
validate223.errors = [{instancePath:instancePath+"/durationMs",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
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
validate223.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate223.errors = vErrors;
return errors === 0;
}


function validate225(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.toolCallId === undefined) && (missing0 = "toolCallId"))) || ((data.message === undefined) && (missing0 = "message"))){
validate225.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate225.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("tool_error" !== data0){
validate225.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "tool_error"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate225.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate225.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate225.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate225.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate225.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate225.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate225.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate225.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 256 && func3(data5) > 256){
validate225.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data5.length < 1){
validate225.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate225.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate225.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate225.errors = [{instancePath:instancePath+"/interrupted",schemaPath:"#/properties/interrupted/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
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
validate225.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate225.errors = vErrors;
return errors === 0;
}


function validate226(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.requestId === undefined) && (missing0 = "requestId"))) || ((data.question === undefined) && (missing0 = "question"))){
validate226.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate226.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("question_requested" !== data0){
validate226.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "question_requested"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate226.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate226.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate226.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate226.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate226.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate226.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate226.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate226.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 128 && func3(data5) > 128){
validate226.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data5.length < 1){
validate226.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate226.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate226.errors = [{instancePath:instancePath+"/question",schemaPath:"#/properties/question/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate226.errors = [{instancePath:instancePath+"/fields",schemaPath:"#/properties/fields/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
if(!(validate57(data8[i0], {instancePath:instancePath+"/options/" + i0,parentData:data8,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate57.errors : vErrors.concat(validate57.errors);
errors = vErrors.length;
}
var valid6 = _errs25 === errors;
if(!valid6){
break;
}
}
}
else {
validate226.errors = [{instancePath:instancePath+"/options",schemaPath:"#/properties/options/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate226.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate226.errors = vErrors;
return errors === 0;
}


function validate228(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.requestId === undefined) && (missing0 = "requestId"))) || ((data.title === undefined) && (missing0 = "title"))) || ((data.options === undefined) && (missing0 = "options"))){
validate228.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate228.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("permission_requested" !== data0){
validate228.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "permission_requested"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate228.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate228.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate228.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate228.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate228.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate228.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate228.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate228.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 128 && func3(data5) > 128){
validate228.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data5.length < 1){
validate228.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate228.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data6.length > 256 && func3(data6) > 256){
validate228.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data6.length < 1){
validate228.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate228.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate228.errors = [{instancePath:instancePath+"/title",schemaPath:"#/properties/title/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate228.errors = [{instancePath:instancePath+"/toolName",schemaPath:"#/properties/toolName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate228.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((((((((((data9 === "read") || (data9 === "edit")) || (data9 === "delete")) || (data9 === "move")) || (data9 === "search")) || (data9 === "execute")) || (data9 === "think")) || (data9 === "fetch")) || (data9 === "switch_mode")) || (data9 === "other"))){
validate228.errors = [{instancePath:instancePath+"/kind",schemaPath:"spec://protocol/#/$defs/ToolKind/enum",keyword:"enum",params:{allowedValues: schema119.enum},message:"must be equal to one of the allowed values"}];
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
validate228.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data11.path !== undefined){
const _errs33 = errors;
if(typeof data11.path !== "string"){
validate228.errors = [{instancePath:instancePath+"/locations/" + i0+"/path",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/path/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate228.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs35){
if((typeof data13 == "number") && (isFinite(data13))){
if(data13 < 1 || isNaN(data13)){
validate228.errors = [{instancePath:instancePath+"/locations/" + i0+"/line",schemaPath:"spec://protocol/#/$defs/ToolLocation/properties/line/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate228.errors = [{instancePath:instancePath+"/locations/" + i0,schemaPath:"spec://protocol/#/$defs/ToolLocation/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate228.errors = [{instancePath:instancePath+"/locations",schemaPath:"#/properties/locations/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
if(!(validate48(data14[i1], {instancePath:instancePath+"/content/" + i1,parentData:data14,parentDataProperty:i1,rootData}))){
vErrors = vErrors === null ? validate48.errors : vErrors.concat(validate48.errors);
errors = vErrors.length;
}
var valid11 = _errs39 === errors;
if(!valid11){
break;
}
}
}
else {
validate228.errors = [{instancePath:instancePath+"/content",schemaPath:"#/properties/content/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
if(!(validate61(data16[i2], {instancePath:instancePath+"/options/" + i2,parentData:data16,parentDataProperty:i2,rootData}))){
vErrors = vErrors === null ? validate61.errors : vErrors.concat(validate61.errors);
errors = vErrors.length;
}
var valid12 = _errs42 === errors;
if(!valid12){
break;
}
}
}
else {
validate228.errors = [{instancePath:instancePath+"/options",schemaPath:"#/properties/options/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate228.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate228.errors = vErrors;
return errors === 0;
}


function validate231(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.requestId === undefined) && (missing0 = "requestId"))) || ((data.dismissed === undefined) && (missing0 = "dismissed"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate231.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate231.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("question_answered" !== data0){
validate231.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "question_answered"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate231.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate231.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate231.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate231.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate231.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate231.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate231.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate231.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 128 && func3(data5) > 128){
validate231.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data5.length < 1){
validate231.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate231.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate231.errors = [{instancePath:instancePath+"/answers",schemaPath:"#/properties/answers/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate231.errors = [{instancePath:instancePath+"/dismissed",schemaPath:"#/properties/dismissed/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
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
if(data8.length > 255 && func3(data8) > 255){
validate231.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data8.length < 1){
validate231.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate231.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate231.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate231.errors = vErrors;
return errors === 0;
}


function validate232(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.requestId === undefined) && (missing0 = "requestId"))) || ((data.approved === undefined) && (missing0 = "approved"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate232.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate232.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("approval_resolved" !== data0){
validate232.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "approval_resolved"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate232.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate232.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate232.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate232.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate232.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate232.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate232.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate232.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 128 && func3(data5) > 128){
validate232.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data5.length < 1){
validate232.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate232.errors = [{instancePath:instancePath+"/requestId",schemaPath:"spec://protocol/#/$defs/RequestId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data6.length > 128 && func3(data6) > 128){
validate232.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data6.length < 1){
validate232.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate232.errors = [{instancePath:instancePath+"/optionId",schemaPath:"spec://protocol/#/$defs/OptionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate232.errors = [{instancePath:instancePath+"/approved",schemaPath:"#/properties/approved/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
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
if(data8.length > 255 && func3(data8) > 255){
validate232.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data8.length < 1){
validate232.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate232.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate232.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate232.errors = vErrors;
return errors === 0;
}


function validate233(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.terminalId === undefined) && (missing0 = "terminalId"))) || ((data.stream === undefined) && (missing0 = "stream"))) || ((data.data === undefined) && (missing0 = "data"))){
validate233.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate233.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("terminal.stream" !== data0){
validate233.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "terminal.stream"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate233.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate233.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate233.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate233.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate233.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate233.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate233.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate233.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate233.errors = [{instancePath:instancePath+"/terminalId",schemaPath:"#/properties/terminalId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data6.length > 256 && func3(data6) > 256){
validate233.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data6.length < 1){
validate233.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate233.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate233.errors = [{instancePath:instancePath+"/stream",schemaPath:"#/properties/stream/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data7 === "stdout") || (data7 === "stderr"))){
validate233.errors = [{instancePath:instancePath+"/stream",schemaPath:"#/properties/stream/enum",keyword:"enum",params:{allowedValues: schema192.properties.stream.enum},message:"must be equal to one of the allowed values"}];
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
validate233.errors = [{instancePath:instancePath+"/data",schemaPath:"#/properties/data/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate233.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate233.errors = vErrors;
return errors === 0;
}


function validate234(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.terminalId === undefined) && (missing0 = "terminalId"))){
validate234.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate234.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("terminal.complete" !== data0){
validate234.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "terminal.complete"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate234.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate234.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate234.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate234.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate234.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate234.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate234.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate234.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate234.errors = [{instancePath:instancePath+"/terminalId",schemaPath:"#/properties/terminalId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data6.length > 256 && func3(data6) > 256){
validate234.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data6.length < 1){
validate234.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate234.errors = [{instancePath:instancePath+"/toolCallId",schemaPath:"spec://protocol/#/$defs/ToolCallId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate234.errors = [{instancePath:instancePath+"/exitCode",schemaPath:"#/properties/exitCode/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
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
validate234.errors = [{instancePath:instancePath+"/signal",schemaPath:"#/properties/signal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate234.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate234.errors = vErrors;
return errors === 0;
}


function validate235(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.sandboxId === undefined) && (missing0 = "sandboxId"))){
validate235.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate235.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("sandbox.provisioning" !== data0){
validate235.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "sandbox.provisioning"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate235.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate235.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate235.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate235.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate235.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate235.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate235.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate235.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate235.errors = [{instancePath:instancePath+"/sandboxId",schemaPath:"#/properties/sandboxId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate235.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate235.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate235.errors = vErrors;
return errors === 0;
}


function validate236(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.sandboxId === undefined) && (missing0 = "sandboxId"))){
validate236.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate236.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("sandbox.init" !== data0){
validate236.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "sandbox.init"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate236.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate236.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate236.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate236.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate236.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate236.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate236.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate236.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate236.errors = [{instancePath:instancePath+"/sandboxId",schemaPath:"#/properties/sandboxId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate236.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate236.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate236.errors = vErrors;
return errors === 0;
}


function validate237(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.sandboxId === undefined) && (missing0 = "sandboxId"))){
validate237.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate237.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("sandbox.removed" !== data0){
validate237.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "sandbox.removed"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate237.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate237.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate237.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate237.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate237.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate237.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate237.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate237.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate237.errors = [{instancePath:instancePath+"/sandboxId",schemaPath:"#/properties/sandboxId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate237.errors = [{instancePath:instancePath+"/message",schemaPath:"#/properties/message/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate237.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate237.errors = vErrors;
return errors === 0;
}


function validate238(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.entries === undefined) && (missing0 = "entries"))){
validate238.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate238.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("plan.updated" !== data0){
validate238.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "plan.updated"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate238.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate238.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate238.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate238.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate238.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate238.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate238.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate238.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate238.errors = [{instancePath:instancePath+"/entries/" + i0,schemaPath:"spec://protocol/#/$defs/PlanEntry/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data6.content !== undefined){
const _errs20 = errors;
if(typeof data6.content !== "string"){
validate238.errors = [{instancePath:instancePath+"/entries/" + i0+"/content",schemaPath:"spec://protocol/#/$defs/PlanEntry/properties/content/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate238.errors = [{instancePath:instancePath+"/entries/" + i0+"/priority",schemaPath:"spec://protocol/#/$defs/PlanEntry/properties/priority/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data8 === "high") || (data8 === "medium")) || (data8 === "low"))){
validate238.errors = [{instancePath:instancePath+"/entries/" + i0+"/priority",schemaPath:"spec://protocol/#/$defs/PlanEntry/properties/priority/enum",keyword:"enum",params:{allowedValues: schema224.properties.priority.enum},message:"must be equal to one of the allowed values"}];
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
validate238.errors = [{instancePath:instancePath+"/entries/" + i0+"/status",schemaPath:"spec://protocol/#/$defs/PlanEntry/properties/status/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data9 === "pending") || (data9 === "in_progress")) || (data9 === "completed"))){
validate238.errors = [{instancePath:instancePath+"/entries/" + i0+"/status",schemaPath:"spec://protocol/#/$defs/PlanEntry/properties/status/enum",keyword:"enum",params:{allowedValues: schema224.properties.status.enum},message:"must be equal to one of the allowed values"}];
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
validate238.errors = [{instancePath:instancePath+"/entries/" + i0,schemaPath:"spec://protocol/#/$defs/PlanEntry/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate238.errors = [{instancePath:instancePath+"/entries",schemaPath:"#/properties/entries/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate238.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate238.errors = vErrors;
return errors === 0;
}


function validate239(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.commands === undefined) && (missing0 = "commands"))){
validate239.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate239.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("commands.updated" !== data0){
validate239.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "commands.updated"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate239.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate239.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate239.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate239.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate239.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate239.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate239.errors = [{instancePath:instancePath+"/commands/" + i0,schemaPath:"spec://protocol/#/$defs/AgentCommand/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data5.name !== undefined){
let data6 = data5.name;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data6 === "string"){
if(data6.length > 200 && func3(data6) > 200){
validate239.errors = [{instancePath:instancePath+"/commands/" + i0+"/name",schemaPath:"spec://protocol/#/$defs/AgentCommand/properties/name/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data6.length < 1){
validate239.errors = [{instancePath:instancePath+"/commands/" + i0+"/name",schemaPath:"spec://protocol/#/$defs/AgentCommand/properties/name/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate239.errors = [{instancePath:instancePath+"/commands/" + i0+"/name",schemaPath:"spec://protocol/#/$defs/AgentCommand/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate239.errors = [{instancePath:instancePath+"/commands/" + i0+"/description",schemaPath:"spec://protocol/#/$defs/AgentCommand/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate239.errors = [{instancePath:instancePath+"/commands/" + i0+"/hint",schemaPath:"spec://protocol/#/$defs/AgentCommand/properties/hint/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate239.errors = [{instancePath:instancePath+"/commands/" + i0,schemaPath:"spec://protocol/#/$defs/AgentCommand/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate239.errors = [{instancePath:instancePath+"/commands",schemaPath:"#/properties/commands/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate239.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate239.errors = vErrors;
return errors === 0;
}


function validate240(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.modes === undefined) && (missing0 = "modes"))) || ((data.options === undefined) && (missing0 = "options"))){
validate240.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate240.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("settings.updated" !== data0){
validate240.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "settings.updated"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate240.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate240.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate240.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate240.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate240.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate240.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(!(validate73(data4, {instancePath:instancePath+"/modes",parentData:data,parentDataProperty:"modes",rootData}))){
vErrors = vErrors === null ? validate73.errors : vErrors.concat(validate73.errors);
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
validate240.errors = vErrors;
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
if(!(validate75(data5[i0], {instancePath:instancePath+"/options/" + i0,parentData:data5,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate75.errors : vErrors.concat(validate75.errors);
errors = vErrors.length;
}
var valid5 = _errs19 === errors;
if(!valid5){
break;
}
}
}
else {
validate240.errors = [{instancePath:instancePath+"/options",schemaPath:"#/properties/options/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs17 === errors;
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
if(data7.length > 255 && func3(data7) > 255){
validate240.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data7.length < 1){
validate240.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate240.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
else {
validate240.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate240.errors = vErrors;
return errors === 0;
}


function validate243(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.inputTokens === undefined) && (missing0 = "inputTokens"))) || ((data.outputTokens === undefined) && (missing0 = "outputTokens"))){
validate243.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate243.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("usage.updated" !== data0){
validate243.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "usage.updated"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate243.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate243.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate243.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate243.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate243.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate243.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate243.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate243.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate243.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs16){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 0 || isNaN(data5)){
validate243.errors = [{instancePath:instancePath+"/inputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate243.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
validate243.errors = [{instancePath:instancePath+"/outputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate243.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs22){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 < 0 || isNaN(data7)){
validate243.errors = [{instancePath:instancePath+"/cachedInputTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate243.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs25){
if((typeof data8 == "number") && (isFinite(data8))){
if(data8 < 0 || isNaN(data8)){
validate243.errors = [{instancePath:instancePath+"/cacheWriteTokens",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate243.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid9 = true;
const len0 = data9.length;
for(let i0=0; i0<len0; i0++){
const _errs29 = errors;
if(!(validate31(data9[i0], {instancePath:instancePath+"/models/" + i0,parentData:data9,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate31.errors : vErrors.concat(validate31.errors);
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
validate243.errors = [{instancePath:instancePath+"/models",schemaPath:"#/properties/models/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
if(!(validate33(data.cost, {instancePath:instancePath+"/cost",parentData:data,parentDataProperty:"cost",rootData}))){
vErrors = vErrors === null ? validate33.errors : vErrors.concat(validate33.errors);
errors = vErrors.length;
}
var valid0 = _errs30 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.creditsReserved !== undefined){
let data12 = data.creditsReserved;
const _errs31 = errors;
const _errs32 = errors;
if(errors === _errs32){
if(typeof data12 === "string"){
if(!pattern19.test(data12)){
validate243.errors = [{instancePath:instancePath+"/creditsReserved",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate243.errors = [{instancePath:instancePath+"/creditsReserved",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs31 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.creditsSpent !== undefined){
let data13 = data.creditsSpent;
const _errs34 = errors;
const _errs35 = errors;
if(errors === _errs35){
if(typeof data13 === "string"){
if(!pattern19.test(data13)){
validate243.errors = [{instancePath:instancePath+"/creditsSpent",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate243.errors = [{instancePath:instancePath+"/creditsSpent",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs34 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.unchargedCredits !== undefined){
let data14 = data.unchargedCredits;
const _errs37 = errors;
const _errs38 = errors;
if(errors === _errs38){
if(typeof data14 === "string"){
if(!pattern19.test(data14)){
validate243.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/pattern",keyword:"pattern",params:{},message:"must match pattern \"^-?\\d{1,18}(\\.\\d{1,18})?$\""}];
return false;
}
}
else {
validate243.errors = [{instancePath:instancePath+"/unchargedCredits",schemaPath:"spec://protocol/#/$defs/Decimal/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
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
}
}
else {
validate243.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate243.errors = vErrors;
return errors === 0;
}


function validate246(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.path === undefined) && (missing0 = "path"))) || ((data.iteration === undefined) && (missing0 = "iteration"))) || ((data.size === undefined) && (missing0 = "size"))) || ((data.hash === undefined) && (missing0 = "hash"))) || ((data.change === undefined) && (missing0 = "change"))){
validate246.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate246.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("file_changed" !== data0){
validate246.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "file_changed"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate246.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate246.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate246.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate246.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate246.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate246.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate246.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate246.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 4096 && func3(data5) > 4096){
validate246.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate246.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate246.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 1 || isNaN(data6)){
validate246.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate246.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs22){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 < 0 || isNaN(data7)){
validate246.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(!pattern0.test(data8)){
validate246.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate246.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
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
validate246.errors = [{instancePath:instancePath+"/change",schemaPath:"#/properties/change/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data9 === "created") || (data9 === "modified")) || (data9 === "deleted"))){
validate246.errors = [{instancePath:instancePath+"/change",schemaPath:"#/properties/change/enum",keyword:"enum",params:{allowedValues: schema251.properties.change.enum},message:"must be equal to one of the allowed values"}];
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
if(!(validate81(data.baseline, {instancePath:instancePath+"/baseline",parentData:data,parentDataProperty:"baseline",rootData}))){
vErrors = vErrors === null ? validate81.errors : vErrors.concat(validate81.errors);
errors = vErrors.length;
}
var valid0 = _errs29 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.earlier !== undefined){
let data11 = data.earlier;
const _errs30 = errors;
if(typeof data11 !== "string"){
validate246.errors = [{instancePath:instancePath+"/earlier",schemaPath:"#/properties/earlier/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data11 === "absent") || (data11 === "unknown"))){
validate246.errors = [{instancePath:instancePath+"/earlier",schemaPath:"#/properties/earlier/enum",keyword:"enum",params:{allowedValues: schema251.properties.earlier.enum},message:"must be equal to one of the allowed values"}];
return false;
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
validate246.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate246.errors = vErrors;
return errors === 0;
}


function validate248(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.elapsedMs === undefined) && (missing0 = "elapsedMs"))){
validate248.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate248.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("agent.starting" !== data0){
validate248.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "agent.starting"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate248.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate248.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate248.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate248.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate248.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate248.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate248.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate248.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate248.errors = [{instancePath:instancePath+"/elapsedMs",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs16){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 0 || isNaN(data5)){
validate248.errors = [{instancePath:instancePath+"/elapsedMs",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data6.length > 500 && func3(data6) > 500){
validate248.errors = [{instancePath:instancePath+"/output",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate248.errors = [{instancePath:instancePath+"/output",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate248.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate248.errors = vErrors;
return errors === 0;
}


function validate249(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.reason === undefined) && (missing0 = "reason"))) || ((data.retryAt === undefined) && (missing0 = "retryAt"))){
validate249.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate249.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("agent.retrying" !== data0){
validate249.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "agent.retrying"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate249.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate249.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate249.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate249.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate249.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate249.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate249.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate249.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate249.errors = [{instancePath:instancePath+"/reason",schemaPath:"#/properties/reason/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data5 === "overloaded") || (data5 === "rate_limited"))){
validate249.errors = [{instancePath:instancePath+"/reason",schemaPath:"#/properties/reason/enum",keyword:"enum",params:{allowedValues: schema270.properties.reason.enum},message:"must be equal to one of the allowed values"}];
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
validate249.errors = [{instancePath:instancePath+"/retryAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs18){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
validate249.errors = [{instancePath:instancePath+"/retryAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data7.length > 500 && func3(data7) > 500){
validate249.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate249.errors = [{instancePath:instancePath+"/message",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate249.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate249.errors = vErrors;
return errors === 0;
}


function validate250(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.order === undefined) && (missing0 = "order"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate250.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate250.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("queue.updated" !== data0){
validate250.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "queue.updated"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate250.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate250.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate250.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate250.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate250.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate250.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data5, data4, i0);
}
if(errors === _errs15){
if(typeof data5 === "string"){
if(!pattern1.test(data5)){
validate250.errors = [{instancePath:instancePath+"/order/" + i0,schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate250.errors = [{instancePath:instancePath+"/order/" + i0,schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate250.errors = [{instancePath:instancePath+"/order",schemaPath:"#/properties/order/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
if(!(validate86(data.changed, {instancePath:instancePath+"/changed",parentData:data,parentDataProperty:"changed",rootData}))){
vErrors = vErrors === null ? validate86.errors : vErrors.concat(validate86.errors);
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
func2(data7, data, "withdrawn");
}
if(errors === _errs19){
if(typeof data7 === "string"){
if(!pattern1.test(data7)){
validate250.errors = [{instancePath:instancePath+"/withdrawn",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate250.errors = [{instancePath:instancePath+"/withdrawn",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data8.length > 255 && func3(data8) > 255){
validate250.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data8.length < 1){
validate250.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate250.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate250.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate250.errors = vErrors;
return errors === 0;
}


function validate252(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.count === undefined) && (missing0 = "count"))) || ((data.reason === undefined) && (missing0 = "reason"))){
validate252.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate252.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("files_skipped" !== data0){
validate252.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "files_skipped"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate252.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate252.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate252.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate252.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate252.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate252.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate252.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate252.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate252.errors = [{instancePath:instancePath+"/count",schemaPath:"#/properties/count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs15){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 1 || isNaN(data5)){
validate252.errors = [{instancePath:instancePath+"/count",schemaPath:"#/properties/count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate252.errors = vErrors;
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
validate252.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate252.errors = vErrors;
return errors === 0;
}


function validate253(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.turnId === undefined) && (missing0 = "turnId"))) || ((data.how === undefined) && (missing0 = "how"))) || ((data.messages === undefined) && (missing0 = "messages"))){
validate253.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate253.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("context.restored" !== data0){
validate253.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "context.restored"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate253.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate253.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate253.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate253.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate253.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate253.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "turnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate253.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate253.errors = [{instancePath:instancePath+"/turnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate253.errors = [{instancePath:instancePath+"/how",schemaPath:"#/properties/how/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data5 === "loaded") || (data5 === "retold")) || (data5 === "lost"))){
validate253.errors = [{instancePath:instancePath+"/how",schemaPath:"#/properties/how/enum",keyword:"enum",params:{allowedValues: schema293.properties.how.enum},message:"must be equal to one of the allowed values"}];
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
validate253.errors = [{instancePath:instancePath+"/messages",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs18){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
validate253.errors = [{instancePath:instancePath+"/messages",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate253.errors = [{instancePath:instancePath+"/leftOut",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs21){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 < 0 || isNaN(data7)){
validate253.errors = [{instancePath:instancePath+"/leftOut",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data8.length > 500 && func3(data8) > 500){
validate253.errors = [{instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/ErrorMessage/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 500 characters"}];
return false;
}
}
else {
validate253.errors = [{instancePath:instancePath+"/reason",schemaPath:"spec://protocol/#/$defs/ErrorMessage/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate253.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate253.errors = vErrors;
return errors === 0;
}


function validate254(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.path === undefined) && (missing0 = "path"))) || ((data.iteration === undefined) && (missing0 = "iteration"))) || ((data.size === undefined) && (missing0 = "size"))) || ((data.hash === undefined) && (missing0 = "hash"))) || ((data.change === undefined) && (missing0 = "change"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate254.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate254.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("file_restored" !== data0){
validate254.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "file_restored"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate254.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate254.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate254.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate254.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate254.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate254.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data4.length > 4096 && func3(data4) > 4096){
validate254.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate254.errors = [{instancePath:instancePath+"/path",schemaPath:"spec://protocol/#/$defs/WorkspacePath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate254.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs16){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 1 || isNaN(data5)){
validate254.errors = [{instancePath:instancePath+"/iteration",schemaPath:"spec://protocol/#/$defs/Iteration/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate254.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 0 || isNaN(data6)){
validate254.errors = [{instancePath:instancePath+"/size",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(!pattern0.test(data7)){
validate254.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate254.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.change !== undefined){
let data8 = data.change;
const _errs24 = errors;
if(typeof data8 !== "string"){
validate254.errors = [{instancePath:instancePath+"/change",schemaPath:"#/properties/change/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data8 === "created") || (data8 === "modified")) || (data8 === "deleted"))){
validate254.errors = [{instancePath:instancePath+"/change",schemaPath:"#/properties/change/enum",keyword:"enum",params:{allowedValues: schema301.properties.change.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs24 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.baseline !== undefined){
const _errs26 = errors;
if(!(validate81(data.baseline, {instancePath:instancePath+"/baseline",parentData:data,parentDataProperty:"baseline",rootData}))){
vErrors = vErrors === null ? validate81.errors : vErrors.concat(validate81.errors);
errors = vErrors.length;
}
var valid0 = _errs26 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.userId !== undefined){
let data10 = data.userId;
const _errs27 = errors;
const _errs28 = errors;
if(errors === _errs28){
if(typeof data10 === "string"){
if(data10.length > 255 && func3(data10) > 255){
validate254.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data10.length < 1){
validate254.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate254.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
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
else {
validate254.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate254.errors = vErrors;
return errors === 0;
}


function validate256(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.sessionId === undefined) && (missing0 = "sessionId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.fromTurnId === undefined) && (missing0 = "fromTurnId"))) || ((data.afterSeq === undefined) && (missing0 = "afterSeq"))) || ((data.userId === undefined) && (missing0 = "userId"))){
validate256.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate256.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("session_rewound" !== data0){
validate256.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "session_rewound"},message:"must be equal to constant"}];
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
func2(data1, data, "sessionId");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate256.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate256.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate256.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate256.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate256.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate256.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
func2(data4, data, "fromTurnId");
}
if(errors === _errs13){
if(typeof data4 === "string"){
if(!pattern1.test(data4)){
validate256.errors = [{instancePath:instancePath+"/fromTurnId",schemaPath:"spec://protocol/#/$defs/TurnId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate256.errors = [{instancePath:instancePath+"/fromTurnId",schemaPath:"spec://protocol/#/$defs/TurnId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate256.errors = [{instancePath:instancePath+"/afterSeq",schemaPath:"spec://protocol/#/$defs/Count/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs16){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 < 0 || isNaN(data5)){
validate256.errors = [{instancePath:instancePath+"/afterSeq",schemaPath:"spec://protocol/#/$defs/Count/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate256.errors = [{instancePath:instancePath+"/filesLeft",schemaPath:"#/properties/filesLeft/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs18){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 < 1 || isNaN(data6)){
validate256.errors = [{instancePath:instancePath+"/filesLeft",schemaPath:"#/properties/filesLeft/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
if(data8.length > 4096 && func3(data8) > 4096){
validate256.errors = [{instancePath:instancePath+"/pathsLeft/" + i0,schemaPath:"spec://protocol/#/$defs/WorkspacePath/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 4096 characters"}];
return false;
}
}
else {
validate256.errors = [{instancePath:instancePath+"/pathsLeft/" + i0,schemaPath:"spec://protocol/#/$defs/WorkspacePath/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate256.errors = [{instancePath:instancePath+"/pathsLeft",schemaPath:"#/properties/pathsLeft/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
let data9 = data.userId;
const _errs25 = errors;
const _errs26 = errors;
if(errors === _errs26){
if(typeof data9 === "string"){
if(data9.length > 255 && func3(data9) > 255){
validate256.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data9.length < 1){
validate256.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate256.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
else {
validate256.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate256.errors = vErrors;
return errors === 0;
}


function validate202(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
/*# sourceURL="spec://export/DurableEvent" */;
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.type === undefined) && (missing0 = "type")){
validate202.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs2 = errors;
if(!(((((((((((((((((((((((((((((((((((((data0 === "session_state") || (data0 === "turn_started")) || (data0 === "text_delta")) || (data0 === "turn_complete")) || (data0 === "turn_stopped")) || (data0 === "turn_error")) || (data0 === "steered")) || (data0 === "thinking.start")) || (data0 === "thinking.progress")) || (data0 === "thinking.complete")) || (data0 === "tool_call_start")) || (data0 === "tool_call_delta")) || (data0 === "tool_call")) || (data0 === "tool_call_update")) || (data0 === "tool_result")) || (data0 === "tool_error")) || (data0 === "question_requested")) || (data0 === "permission_requested")) || (data0 === "question_answered")) || (data0 === "approval_resolved")) || (data0 === "terminal.stream")) || (data0 === "terminal.complete")) || (data0 === "sandbox.provisioning")) || (data0 === "sandbox.init")) || (data0 === "sandbox.removed")) || (data0 === "plan.updated")) || (data0 === "commands.updated")) || (data0 === "settings.updated")) || (data0 === "usage.updated")) || (data0 === "file_changed")) || (data0 === "agent.starting")) || (data0 === "agent.retrying")) || (data0 === "queue.updated")) || (data0 === "files_skipped")) || (data0 === "context.restored")) || (data0 === "file_restored")) || (data0 === "session_rewound"))){
validate202.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/enum",keyword:"enum",params:{allowedValues: schema447.properties.type.enum},message:"must be equal to one of the allowed values"}];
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
if(!(validate203(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate203.errors : vErrors.concat(validate203.errors);
errors = vErrors.length;
}
}
else if(tag0 === "turn_started"){
if(!(validate204(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate204.errors : vErrors.concat(validate204.errors);
errors = vErrors.length;
}
}
else if(tag0 === "text_delta"){
if(!(validate206(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate206.errors : vErrors.concat(validate206.errors);
errors = vErrors.length;
}
}
else if(tag0 === "turn_complete"){
if(!(validate208(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate208.errors : vErrors.concat(validate208.errors);
errors = vErrors.length;
}
}
else if(tag0 === "turn_stopped"){
if(!(validate210(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate210.errors : vErrors.concat(validate210.errors);
errors = vErrors.length;
}
}
else if(tag0 === "turn_error"){
if(!(validate212(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate212.errors : vErrors.concat(validate212.errors);
errors = vErrors.length;
}
}
else if(tag0 === "steered"){
if(!(validate214(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate214.errors : vErrors.concat(validate214.errors);
errors = vErrors.length;
}
}
else if(tag0 === "thinking.start"){
if(!(validate215(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate215.errors : vErrors.concat(validate215.errors);
errors = vErrors.length;
}
}
else if(tag0 === "thinking.progress"){
if(!(validate216(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate216.errors : vErrors.concat(validate216.errors);
errors = vErrors.length;
}
}
else if(tag0 === "thinking.complete"){
if(!(validate217(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate217.errors : vErrors.concat(validate217.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_call_start"){
if(!(validate218(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate218.errors : vErrors.concat(validate218.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_call_delta"){
if(!(validate219(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate219.errors : vErrors.concat(validate219.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_call"){
if(!(validate220(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate220.errors : vErrors.concat(validate220.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_call_update"){
if(!(validate221(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate221.errors : vErrors.concat(validate221.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_result"){
if(!(validate223(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate223.errors : vErrors.concat(validate223.errors);
errors = vErrors.length;
}
}
else if(tag0 === "tool_error"){
if(!(validate225(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate225.errors : vErrors.concat(validate225.errors);
errors = vErrors.length;
}
}
else if(tag0 === "question_requested"){
if(!(validate226(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate226.errors : vErrors.concat(validate226.errors);
errors = vErrors.length;
}
}
else if(tag0 === "permission_requested"){
if(!(validate228(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate228.errors : vErrors.concat(validate228.errors);
errors = vErrors.length;
}
}
else if(tag0 === "question_answered"){
if(!(validate231(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate231.errors : vErrors.concat(validate231.errors);
errors = vErrors.length;
}
}
else if(tag0 === "approval_resolved"){
if(!(validate232(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate232.errors : vErrors.concat(validate232.errors);
errors = vErrors.length;
}
}
else if(tag0 === "terminal.stream"){
if(!(validate233(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate233.errors : vErrors.concat(validate233.errors);
errors = vErrors.length;
}
}
else if(tag0 === "terminal.complete"){
if(!(validate234(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate234.errors : vErrors.concat(validate234.errors);
errors = vErrors.length;
}
}
else if(tag0 === "sandbox.provisioning"){
if(!(validate235(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate235.errors : vErrors.concat(validate235.errors);
errors = vErrors.length;
}
}
else if(tag0 === "sandbox.init"){
if(!(validate236(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate236.errors : vErrors.concat(validate236.errors);
errors = vErrors.length;
}
}
else if(tag0 === "sandbox.removed"){
if(!(validate237(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate237.errors : vErrors.concat(validate237.errors);
errors = vErrors.length;
}
}
else if(tag0 === "plan.updated"){
if(!(validate238(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate238.errors : vErrors.concat(validate238.errors);
errors = vErrors.length;
}
}
else if(tag0 === "commands.updated"){
if(!(validate239(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate239.errors : vErrors.concat(validate239.errors);
errors = vErrors.length;
}
}
else if(tag0 === "settings.updated"){
if(!(validate240(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate240.errors : vErrors.concat(validate240.errors);
errors = vErrors.length;
}
}
else if(tag0 === "usage.updated"){
if(!(validate243(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate243.errors : vErrors.concat(validate243.errors);
errors = vErrors.length;
}
}
else if(tag0 === "file_changed"){
if(!(validate246(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate246.errors : vErrors.concat(validate246.errors);
errors = vErrors.length;
}
}
else if(tag0 === "agent.starting"){
if(!(validate248(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate248.errors : vErrors.concat(validate248.errors);
errors = vErrors.length;
}
}
else if(tag0 === "agent.retrying"){
if(!(validate249(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate249.errors : vErrors.concat(validate249.errors);
errors = vErrors.length;
}
}
else if(tag0 === "queue.updated"){
if(!(validate250(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate250.errors : vErrors.concat(validate250.errors);
errors = vErrors.length;
}
}
else if(tag0 === "files_skipped"){
if(!(validate252(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate252.errors : vErrors.concat(validate252.errors);
errors = vErrors.length;
}
}
else if(tag0 === "context.restored"){
if(!(validate253(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate253.errors : vErrors.concat(validate253.errors);
errors = vErrors.length;
}
}
else if(tag0 === "file_restored"){
if(!(validate254(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate254.errors : vErrors.concat(validate254.errors);
errors = vErrors.length;
}
}
else if(tag0 === "session_rewound"){
if(!(validate256(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate256.errors : vErrors.concat(validate256.errors);
errors = vErrors.length;
}
}
else {
validate202.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "type", tagValue: tag0},message:"value of tag \"type\" must be in oneOf"}];
return false;
}
}
else {
validate202.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "type", tagValue: tag0},message:"tag \"type\" must be string"}];
return false;
}
}
}
}
else {
validate202.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate202.errors = vErrors;
return errors === 0;
}

export const Project = validate294;
const schema692 = {"description":"A project groups sessions. Stored as the entry `project` in the project's configuration scope.","type":"object","properties":{"id":{"$ref":"spec://protocol/#/$defs/ProjectId"},"name":{"$ref":"spec://protocol/#/$defs/ProjectName"},"description":{"description":"Description of the project. Empty if none was given.","type":"string","maxLength":2000},"metadata":{"description":"Custom data of the client. The gateway only stores it.","type":"object","additionalProperties":true},"agentType":{"description":"Agent type of new sessions, unless they name another one.","$ref":"spec://protocol/#/$defs/AgentType"},"repository":{"description":"Repository of new sessions, unless they name another one.","$ref":"spec://protocol/#/$defs/RepositoryReference"},"createdAt":{"description":"Creation time.","$ref":"spec://protocol/#/$defs/Instant"},"createdBy":{"description":"User who created the project.","$ref":"spec://protocol/#/$defs/UserId"},"updatedAt":{"description":"Time of the last change.","$ref":"spec://protocol/#/$defs/Instant"}},"required":["id","name","description","metadata","createdAt","createdBy","updatedAt"],"$id":"spec://export/Project"};

function validate295(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.owner === undefined) && (missing0 = "owner")) || ((data.name === undefined) && (missing0 = "name"))){
validate295.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.owner !== undefined){
let data0 = data.owner;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100 && func3(data0) > 100){
validate295.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data0.length < 1){
validate295.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern4.test(data0)){
validate295.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate295.errors = [{instancePath:instancePath+"/owner",schemaPath:"spec://protocol/#/$defs/RepositoryOwner/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 100 && func3(data1) > 100){
validate295.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data1.length < 1){
validate295.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern5.test(data1)){
validate295.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!\\.\\.?$)[A-Za-z0-9._-]+$\""}];
return false;
}
}
}
}
else {
validate295.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RepositoryName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 250 && func3(data2) > 250){
validate295.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 250 characters"}];
return false;
}
else {
if(data2.length < 1){
validate295.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern6.test(data2)){
validate295.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(?!.*\\.\\.)[^-\\s~^:?*\\[\\\\][^\\s~^:?*\\[\\\\]*$\""}];
return false;
}
}
}
}
else {
validate295.errors = [{instancePath:instancePath+"/ref",schemaPath:"spec://protocol/#/$defs/GitReference/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate295.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate295.errors = vErrors;
return errors === 0;
}


function validate294(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
/*# sourceURL="spec://export/Project" */;
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.description === undefined) && (missing0 = "description"))) || ((data.metadata === undefined) && (missing0 = "metadata"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.updatedAt === undefined) && (missing0 = "updatedAt"))){
validate294.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func2(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern1.test(data0)){
validate294.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate294.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 200 && func3(data1) > 200){
validate294.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate294.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate294.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/ProjectName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 2000 && func3(data2) > 2000){
validate294.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate294.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate294.errors = [{instancePath:instancePath+"/metadata",schemaPath:"#/properties/metadata/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
if(data4.length > 64 && func3(data4) > 64){
validate294.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data4.length < 1){
validate294.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern2.test(data4)){
validate294.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate294.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!(validate295(data.repository, {instancePath:instancePath+"/repository",parentData:data,parentDataProperty:"repository",rootData}))){
vErrors = vErrors === null ? validate295.errors : vErrors.concat(validate295.errors);
errors = vErrors.length;
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdAt !== undefined){
let data6 = data.createdAt;
const _errs16 = errors;
const _errs17 = errors;
if(errors === _errs17){
if(typeof data6 === "string"){
if(!pattern7.test(data6)){
validate294.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate294.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.createdBy !== undefined){
let data7 = data.createdBy;
const _errs19 = errors;
const _errs20 = errors;
if(errors === _errs20){
if(typeof data7 === "string"){
if(data7.length > 255 && func3(data7) > 255){
validate294.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data7.length < 1){
validate294.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate294.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.updatedAt !== undefined){
let data8 = data.updatedAt;
const _errs22 = errors;
const _errs23 = errors;
if(errors === _errs23){
if(typeof data8 === "string"){
if(!pattern7.test(data8)){
validate294.errors = [{instancePath:instancePath+"/updatedAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate294.errors = [{instancePath:instancePath+"/updatedAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate294.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate294.errors = vErrors;
return errors === 0;
}

export const ArchivedFile = validate297;
const schema703 = {"description":"An uploaded file in an archive.","type":"object","properties":{"id":{"$ref":"spec://protocol/#/$defs/FileId"},"name":{"description":"File name.","type":"string","minLength":1,"maxLength":255},"mimeType":{"description":"Media type.","type":"string","maxLength":127},"hash":{"$ref":"spec://protocol/#/$defs/ContentHash"},"createdBy":{"description":"User who uploaded the file.","$ref":"spec://protocol/#/$defs/UserId"},"createdAt":{"description":"Time of the upload.","$ref":"spec://protocol/#/$defs/Instant"}},"required":["id","name","mimeType","hash","createdBy","createdAt"],"$id":"spec://export/ArchivedFile"};

function validate297(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
/*# sourceURL="spec://export/ArchivedFile" */;
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.mimeType === undefined) && (missing0 = "mimeType"))) || ((data.hash === undefined) && (missing0 = "hash"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))){
validate297.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func2(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern1.test(data0)){
validate297.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/FileId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate297.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/FileId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 255 && func3(data1) > 255){
validate297.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data1.length < 1){
validate297.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate297.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 127 && func3(data2) > 127){
validate297.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 127 characters"}];
return false;
}
}
else {
validate297.errors = [{instancePath:instancePath+"/mimeType",schemaPath:"#/properties/mimeType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!pattern0.test(data3)){
validate297.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-f]{64}$\""}];
return false;
}
}
else {
validate297.errors = [{instancePath:instancePath+"/hash",schemaPath:"spec://protocol/#/$defs/ContentHash/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data4.length > 255 && func3(data4) > 255){
validate297.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data4.length < 1){
validate297.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate297.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!pattern7.test(data5)){
validate297.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate297.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate297.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate297.errors = vErrors;
return errors === 0;
}

export const ArchivedSkill = validate298;
const schema708 = {"description":"A skill in an archive.","type":"object","properties":{"id":{"$ref":"spec://protocol/#/$defs/SkillId"},"name":{"description":"Name of the skill, for people who read the archive. An import takes it from the files.","type":"string"},"enabled":{"description":"Whether the skill is enabled for the tenant.","type":"boolean"},"createdBy":{"description":"User who added the skill.","$ref":"spec://protocol/#/$defs/UserId"}},"required":["id","name","enabled","createdBy"],"$id":"spec://export/ArchivedSkill"};

function validate298(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
/*# sourceURL="spec://export/ArchivedSkill" */;
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.enabled === undefined) && (missing0 = "enabled"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))){
validate298.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func2(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern1.test(data0)){
validate298.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/SkillId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate298.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/SkillId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate298.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate298.errors = [{instancePath:instancePath+"/enabled",schemaPath:"#/properties/enabled/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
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
if(data3.length > 255 && func3(data3) > 255){
validate298.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data3.length < 1){
validate298.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate298.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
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
validate298.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate298.errors = vErrors;
return errors === 0;
}

export const ArchivedAutomation = validate299;
const schema711 = {"description":"An automation in an archive, without its runs and secrets.","type":"object","properties":{"id":{"$ref":"spec://protocol/#/$defs/AutomationId"},"definition":{"description":"Name, prompt, triggers and policies.","$ref":"spec://protocol/#/$defs/NewAutomation"},"state":{"$ref":"spec://protocol/#/$defs/AutomationState"},"sessionId":{"description":"Session in which all runs work.","$ref":"spec://protocol/#/$defs/SessionId"},"createdBy":{"description":"User for whom the automation acts.","$ref":"spec://protocol/#/$defs/UserId"},"createdAt":{"description":"Creation time.","$ref":"spec://protocol/#/$defs/Instant"}},"required":["id","definition","state","createdBy","createdAt"],"$id":"spec://export/ArchivedAutomation"};

function validate300(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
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
validate300.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 200 && func3(data0) > 200){
validate300.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/AutomationName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data0.length < 1){
validate300.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/AutomationName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate300.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/AutomationName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 64 && func3(data1) > 64){
validate300.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data1.length < 1){
validate300.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern2.test(data1)){
validate300.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9][a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate300.errors = [{instancePath:instancePath+"/agentType",schemaPath:"spec://protocol/#/$defs/AgentType/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
func2(data2, data, "projectId");
}
if(errors === _errs8){
if(typeof data2 === "string"){
if(!pattern1.test(data2)){
validate300.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate300.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data3.length > 100000 && func3(data3) > 100000){
validate300.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100000 characters"}];
return false;
}
else {
if(data3.length < 1){
validate300.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate300.errors = [{instancePath:instancePath+"/prompt",schemaPath:"spec://protocol/#/$defs/PromptTemplate/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!(validate141(data.steps, {instancePath:instancePath+"/steps",parentData:data,parentDataProperty:"steps",rootData}))){
vErrors = vErrors === null ? validate141.errors : vErrors.concat(validate141.errors);
errors = vErrors.length;
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data5 = data.session;
const _errs14 = errors;
if(typeof data5 !== "string"){
validate300.errors = [{instancePath:instancePath+"/session",schemaPath:"spec://protocol/#/$defs/AutomationSession/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data5 === "own") || (data5 === "new"))){
validate300.errors = [{instancePath:instancePath+"/session",schemaPath:"spec://protocol/#/$defs/AutomationSession/enum",keyword:"enum",params:{allowedValues: schema356.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs14 === errors;
if(valid0){
const _errs17 = errors;
if(!(validate152(data.triggers, {instancePath:instancePath+"/triggers",parentData:data,parentDataProperty:"triggers",rootData}))){
vErrors = vErrors === null ? validate152.errors : vErrors.concat(validate152.errors);
errors = vErrors.length;
}
var valid0 = _errs17 === errors;
if(valid0){
if(data.webhookSecret !== undefined){
let data7 = data.webhookSecret;
const _errs18 = errors;
const _errs19 = errors;
if(errors === _errs19){
if(typeof data7 === "string"){
if(data7.length > 2000 && func3(data7) > 2000){
validate300.errors = [{instancePath:instancePath+"/webhookSecret",schemaPath:"spec://protocol/#/$defs/WebhookSecret/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
else {
if(data7.length < 1){
validate300.errors = [{instancePath:instancePath+"/webhookSecret",schemaPath:"spec://protocol/#/$defs/WebhookSecret/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate300.errors = [{instancePath:instancePath+"/webhookSecret",schemaPath:"spec://protocol/#/$defs/WebhookSecret/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.overlap !== undefined){
let data8 = data.overlap;
const _errs21 = errors;
if(typeof data8 !== "string"){
validate300.errors = [{instancePath:instancePath+"/overlap",schemaPath:"spec://protocol/#/$defs/OverlapPolicy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data8 === "skip") || (data8 === "queue")) || (data8 === "allow"))){
validate300.errors = [{instancePath:instancePath+"/overlap",schemaPath:"spec://protocol/#/$defs/OverlapPolicy/enum",keyword:"enum",params:{allowedValues: schema375.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs21 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data9 = data.catchUp;
const _errs24 = errors;
if(typeof data9 !== "string"){
validate300.errors = [{instancePath:instancePath+"/catchUp",schemaPath:"spec://protocol/#/$defs/CatchUpPolicy/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data9 === "none") || (data9 === "one")) || (data9 === "all"))){
validate300.errors = [{instancePath:instancePath+"/catchUp",schemaPath:"spec://protocol/#/$defs/CatchUpPolicy/enum",keyword:"enum",params:{allowedValues: schema376.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs24 === errors;
if(valid0){
let data10 = data.timeoutMinutes;
const _errs27 = errors;
const _errs28 = errors;
if(!(((typeof data10 == "number") && (!(data10 % 1) && !isNaN(data10))) && (isFinite(data10)))){
validate300.errors = [{instancePath:instancePath+"/timeoutMinutes",schemaPath:"spec://protocol/#/$defs/TimeoutMinutes/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs28){
if((typeof data10 == "number") && (isFinite(data10))){
if(data10 > 1440 || isNaN(data10)){
validate300.errors = [{instancePath:instancePath+"/timeoutMinutes",schemaPath:"spec://protocol/#/$defs/TimeoutMinutes/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1440},message:"must be <= 1440"}];
return false;
}
else {
if(data10 < 1 || isNaN(data10)){
validate300.errors = [{instancePath:instancePath+"/timeoutMinutes",schemaPath:"spec://protocol/#/$defs/TimeoutMinutes/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs27 === errors;
if(valid0){
let data11 = data.report;
const _errs30 = errors;
if(typeof data11 !== "string"){
validate300.errors = [{instancePath:instancePath+"/report",schemaPath:"spec://protocol/#/$defs/AutomationReport/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data11 === "never") || (data11 === "always")) || (data11 === "findings"))){
validate300.errors = [{instancePath:instancePath+"/report",schemaPath:"spec://protocol/#/$defs/AutomationReport/enum",keyword:"enum",params:{allowedValues: schema378.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs30 === errors;
if(valid0){
if(data.maxCost !== undefined){
let data12 = data.maxCost;
const _errs33 = errors;
const _errs34 = errors;
if(errors === _errs34){
if(typeof data12 === "string"){
if(!pattern120.test(data12)){
validate300.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(0\\.(?!0+$)\\d{1,6}|[1-9]\\d{0,8}(\\.\\d{1,6})?)$\""}];
return false;
}
}
else {
validate300.errors = [{instancePath:instancePath+"/maxCost",schemaPath:"spec://protocol/#/$defs/CreditAmount/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs33 === errors;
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
validate300.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate300.errors = vErrors;
return errors === 0;
}


function validate299(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
/*# sourceURL="spec://export/ArchivedAutomation" */;
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((data.id === undefined) && (missing0 = "id")) || ((data.definition === undefined) && (missing0 = "definition"))) || ((data.state === undefined) && (missing0 = "state"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))) || ((data.createdAt === undefined) && (missing0 = "createdAt"))){
validate299.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string"){
func2(data0, data, "id");
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern1.test(data0)){
validate299.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/AutomationId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate299.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/AutomationId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!(validate300(data.definition, {instancePath:instancePath+"/definition",parentData:data,parentDataProperty:"definition",rootData}))){
vErrors = vErrors === null ? validate300.errors : vErrors.concat(validate300.errors);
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
validate299.errors = [{instancePath:instancePath+"/state",schemaPath:"spec://protocol/#/$defs/AutomationState/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data2 === "active") || (data2 === "paused"))){
validate299.errors = [{instancePath:instancePath+"/state",schemaPath:"spec://protocol/#/$defs/AutomationState/enum",keyword:"enum",params:{allowedValues: schema380.enum},message:"must be equal to one of the allowed values"}];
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
func2(data3, data, "sessionId");
}
if(errors === _errs9){
if(typeof data3 === "string"){
if(!pattern1.test(data3)){
validate299.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate299.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data4.length > 255 && func3(data4) > 255){
validate299.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data4.length < 1){
validate299.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate299.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(!pattern7.test(data5)){
validate299.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/pattern",keyword:"pattern",params:{},message:"must match pattern \"^\\d{4}-\\d{2}-\\d{2}T\\d{2}:\\d{2}:\\d{2}\\.\\d{3}Z$\""}];
return false;
}
}
else {
validate299.errors = [{instancePath:instancePath+"/createdAt",schemaPath:"spec://protocol/#/$defs/Instant/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate299.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate299.errors = vErrors;
return errors === 0;
}

export const ArchivedSetting = validate304;
const schema729 = {"description":"An entry of the configuration in an archive.","type":"object","properties":{"scope":{"description":"Owner of the entry.","type":"string","enum":["tenant","project","session"]},"id":{"description":"ID of the project or session.","$ref":"spec://protocol/#/$defs/Uuid"},"key":{"$ref":"spec://protocol/#/$defs/ConfigKey"},"value":{"description":"Value of the entry."},"expiresAt":{"description":"Time at which the entry is removed.","$ref":"spec://protocol/#/$defs/UnixMillis"}},"required":["scope","key","value"],"$id":"spec://export/ArchivedSetting"};

function validate304(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
/*# sourceURL="spec://export/ArchivedSetting" */;
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.scope === undefined) && (missing0 = "scope")) || ((data.key === undefined) && (missing0 = "key"))) || ((data.value === undefined) && (missing0 = "value"))){
validate304.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.scope !== undefined){
let data0 = data.scope;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate304.errors = [{instancePath:instancePath+"/scope",schemaPath:"#/properties/scope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((data0 === "tenant") || (data0 === "project")) || (data0 === "session"))){
validate304.errors = [{instancePath:instancePath+"/scope",schemaPath:"#/properties/scope/enum",keyword:"enum",params:{allowedValues: schema729.properties.scope.enum},message:"must be equal to one of the allowed values"}];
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
func2(data1, data, "id");
}
if(errors === _errs4){
if(typeof data1 === "string"){
if(!pattern1.test(data1)){
validate304.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/Uuid/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate304.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/Uuid/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 512 && func3(data2) > 512){
validate304.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data2.length < 1){
validate304.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data2.length > 170 && func158(data2) > 512){
validate304.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern124.test(data2)){
validate304.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate304.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate304.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate304.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
validate304.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate304.errors = vErrors;
return errors === 0;
}

export const ArchivedRole = validate305;
const schema733 = {"description":"A custom role in an archive.","type":"object","properties":{"name":{"$ref":"spec://protocol/#/$defs/RoleName"},"description":{"description":"Purpose of the role.","type":"string","maxLength":2000,"default":""},"permissions":{"description":"Permissions that the role grants. The caller must have all of them.","type":"array","items":{"$ref":"spec://protocol/#/$defs/Permission"},"maxItems":100}},"required":["name","permissions"],"$id":"spec://export/ArchivedRole"};

function validate305(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
/*# sourceURL="spec://export/ArchivedRole" */;
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.description === undefined){
data.description = "";
}
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.permissions === undefined) && (missing0 = "permissions"))){
validate305.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func3(data0) > 64){
validate305.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoleName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate305.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoleName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern125.test(data0)){
validate305.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoleName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate305.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoleName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 2000 && func3(data1) > 2000){
validate305.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate305.errors = [{instancePath:instancePath+"/description",schemaPath:"#/properties/description/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate305.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
var valid2 = true;
const len0 = data2.length;
for(let i0=0; i0<len0; i0++){
let data3 = data2[i0];
const _errs8 = errors;
if(typeof data3 !== "string"){
validate305.errors = [{instancePath:instancePath+"/permissions/" + i0,schemaPath:"spec://protocol/#/$defs/Permission/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((((((((((((((((((((((((((((((((data3 === "session:create") || (data3 === "session:read")) || (data3 === "session:write")) || (data3 === "session:delete")) || (data3 === "session:archive")) || (data3 === "session:steer")) || (data3 === "member:read")) || (data3 === "member:write")) || (data3 === "member:delete")) || (data3 === "billing:read")) || (data3 === "billing:write")) || (data3 === "tenant:admin")) || (data3 === "project:read")) || (data3 === "project:write")) || (data3 === "project:manage")) || (data3 === "automation:read")) || (data3 === "automation:write")) || (data3 === "automation:manage")) || (data3 === "skill:read")) || (data3 === "skill:write")) || (data3 === "skill:manage")) || (data3 === "file:read")) || (data3 === "file:write")) || (data3 === "file:manage")) || (data3 === "room:read")) || (data3 === "room:write")) || (data3 === "room:create")) || (data3 === "room:manage")) || (data3 === "credential:read")) || (data3 === "credential:manage")) || (data3 === "integration:manage")) || (data3 === "config:read")) || (data3 === "config:write")) || (data3 === "config:manage")) || (data3 === "audit:read"))){
validate305.errors = [{instancePath:instancePath+"/permissions/" + i0,schemaPath:"spec://protocol/#/$defs/Permission/enum",keyword:"enum",params:{allowedValues: schema390.enum},message:"must be equal to one of the allowed values"}];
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
validate305.errors = [{instancePath:instancePath+"/permissions",schemaPath:"#/properties/permissions/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate305.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate305.errors = vErrors;
return errors === 0;
}

export const ArchivedRoom = validate306;
const schema736 = {"description":"The definition of a room in an archive.","type":"object","properties":{"id":{"$ref":"spec://protocol/#/$defs/RoomId"},"name":{"$ref":"spec://protocol/#/$defs/RoomName"},"description":{"$ref":"spec://protocol/#/$defs/RoomDescription"},"maxSize":{"description":"Maximum number of people; unlimited by default.","$ref":"spec://protocol/#/$defs/RoomCapacity"},"visibility":{"description":"Audience of the room; `public` by default.","$ref":"spec://protocol/#/$defs/RoomVisibility"},"members":{"description":"Users who are invited, if the room is private.","$ref":"spec://protocol/#/$defs/RoomMembers"},"defaultSubscriptions":{"description":"Events that clients receive unless they choose others; all by default.","$ref":"spec://protocol/#/$defs/RoomSubscriptions"},"syncHistoryOnJoin":{"description":"Number of stored events that clients receive when they join; none by default.","$ref":"spec://protocol/#/$defs/RoomJoinHistory"},"events":{"description":"Events that the room accepts; any by default, without storing them.","$ref":"spec://protocol/#/$defs/RoomEventDefinitions"},"agents":{"description":"Agents that take part; none by default.","$ref":"spec://protocol/#/$defs/RoomAgents"},"createdBy":{"description":"User who created the room.","$ref":"spec://protocol/#/$defs/UserId"}},"required":["id","name","createdBy"],"$id":"spec://export/ArchivedRoom"};

function validate307(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 1000){
validate307.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 1000},message:"must NOT have more than 1000 items"}];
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
if(data0.length > 255 && func3(data0) > 255){
validate307.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data0.length < 1){
validate307.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate307.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate307.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate307.errors = vErrors;
return errors === 0;
}


function validate309(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 100){
validate309.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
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
if(data0.length > 64 && func3(data0) > 64){
validate309.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate309.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern127.test(data0)){
validate309.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/pattern",keyword:"pattern",params:{},message:"must match pattern \"^(\\*|[A-Za-z0-9._:/-]*)$\""}];
return false;
}
}
}
}
else {
validate309.errors = [{instancePath:instancePath+"/" + i0,schemaPath:"spec://protocol/#/$defs/RoomEventFilter/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate309.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate309.errors = vErrors;
return errors === 0;
}


function validate311(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 50){
validate311.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 50},message:"must NOT have more than 50 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
const _errs1 = errors;
if(!(validate180(data[i0], {instancePath:instancePath+"/" + i0,parentData:data,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate180.errors : vErrors.concat(validate180.errors);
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
validate311.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate311.errors = vErrors;
return errors === 0;
}


function validate314(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(Array.isArray(data)){
if(data.length > 5){
validate314.errors = [{instancePath,schemaPath:"#/maxItems",keyword:"maxItems",params:{limit: 5},message:"must NOT have more than 5 items"}];
return false;
}
else {
var valid0 = true;
const len0 = data.length;
for(let i0=0; i0<len0; i0++){
const _errs1 = errors;
if(!(validate184(data[i0], {instancePath:instancePath+"/" + i0,parentData:data,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate184.errors : vErrors.concat(validate184.errors);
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
validate314.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
validate314.errors = vErrors;
return errors === 0;
}


function validate306(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
/*# sourceURL="spec://export/ArchivedRoom" */;
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.id === undefined) && (missing0 = "id")) || ((data.name === undefined) && (missing0 = "name"))) || ((data.createdBy === undefined) && (missing0 = "createdBy"))){
validate306.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.id !== undefined){
let data0 = data.id;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 64 && func3(data0) > 64){
validate306.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data0.length < 1){
validate306.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern126.test(data0)){
validate306.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z0-9._-]*$\""}];
return false;
}
}
}
}
else {
validate306.errors = [{instancePath:instancePath+"/id",schemaPath:"spec://protocol/#/$defs/RoomId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 200 && func3(data1) > 200){
validate306.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 200 characters"}];
return false;
}
else {
if(data1.length < 1){
validate306.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate306.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/RoomName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 2000 && func3(data2) > 2000){
validate306.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2000 characters"}];
return false;
}
}
else {
validate306.errors = [{instancePath:instancePath+"/description",schemaPath:"spec://protocol/#/$defs/RoomDescription/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate306.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs11){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 1000000 || isNaN(data3)){
validate306.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000000},message:"must be <= 1000000"}];
return false;
}
else {
if(data3 < 1 || isNaN(data3)){
validate306.errors = [{instancePath:instancePath+"/maxSize",schemaPath:"spec://protocol/#/$defs/RoomCapacity/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate306.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/RoomVisibility/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data4 === "public") || (data4 === "private"))){
validate306.errors = [{instancePath:instancePath+"/visibility",schemaPath:"spec://protocol/#/$defs/RoomVisibility/enum",keyword:"enum",params:{allowedValues: schema396.enum},message:"must be equal to one of the allowed values"}];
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
if(!(validate307(data.members, {instancePath:instancePath+"/members",parentData:data,parentDataProperty:"members",rootData}))){
vErrors = vErrors === null ? validate307.errors : vErrors.concat(validate307.errors);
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
if(!(validate309(data.defaultSubscriptions, {instancePath:instancePath+"/defaultSubscriptions",parentData:data,parentDataProperty:"defaultSubscriptions",rootData}))){
vErrors = vErrors === null ? validate309.errors : vErrors.concat(validate309.errors);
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
validate306.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 > 1000 || isNaN(data7)){
validate306.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"}];
return false;
}
else {
if(data7 < 0 || isNaN(data7)){
validate306.errors = [{instancePath:instancePath+"/syncHistoryOnJoin",schemaPath:"spec://protocol/#/$defs/RoomJoinHistory/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(!(validate311(data.events, {instancePath:instancePath+"/events",parentData:data,parentDataProperty:"events",rootData}))){
vErrors = vErrors === null ? validate311.errors : vErrors.concat(validate311.errors);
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
if(!(validate314(data.agents, {instancePath:instancePath+"/agents",parentData:data,parentDataProperty:"agents",rootData}))){
vErrors = vErrors === null ? validate314.errors : vErrors.concat(validate314.errors);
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
if(data10.length > 255 && func3(data10) > 255){
validate306.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data10.length < 1){
validate306.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate306.errors = [{instancePath:instancePath+"/createdBy",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate306.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate306.errors = vErrors;
return errors === 0;
}

export const RoomEvent = validate317;
const schema750 = {"description":"An event of a room. It is committed before it is sent, and all clients receive the events of a room in the same order.","type":"object","properties":{"type":{"type":"string","const":"room_event"},"roomId":{"$ref":"spec://protocol/#/$defs/RoomAddress"},"seq":{"description":"Sequence number in the log of the room. Numbers are missing where the client does not subscribe to an event, or it was removed.","$ref":"spec://protocol/#/$defs/Seq"},"ts":{"description":"Time of the event.","$ref":"spec://protocol/#/$defs/UnixMillis"},"event":{"description":"Name of the event.","$ref":"spec://protocol/#/$defs/RoomEventName"},"from":{"description":"Sender, set by the gateway: the ID of a user, or `agent:` and an agent type.","$ref":"spec://protocol/#/$defs/UserId"},"data":{"description":"Content of the event."},"meta":{"description":"Additional data of the sender, which no schema has checked.","type":"object","additionalProperties":true},"clientEventId":{"$ref":"spec://protocol/#/$defs/ClientEventId"}},"required":["type","roomId","seq","ts","event","from","data"],"$id":"spec://export/RoomEvent"};

function validate317(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
/*# sourceURL="spec://export/RoomEvent" */;
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((((((data.type === undefined) && (missing0 = "type")) || ((data.roomId === undefined) && (missing0 = "roomId"))) || ((data.seq === undefined) && (missing0 = "seq"))) || ((data.ts === undefined) && (missing0 = "ts"))) || ((data.event === undefined) && (missing0 = "event"))) || ((data.from === undefined) && (missing0 = "from"))) || ((data.data === undefined) && (missing0 = "data"))){
validate317.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.type !== undefined){
let data0 = data.type;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate317.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("room_event" !== data0){
validate317.errors = [{instancePath:instancePath+"/type",schemaPath:"#/properties/type/const",keyword:"const",params:{allowedValue: "room_event"},message:"must be equal to constant"}];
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
if(data1.length > 261 && func3(data1) > 261){
validate317.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomAddress/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 261 characters"}];
return false;
}
else {
if(data1.length < 1){
validate317.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomAddress/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern132.test(data1)){
validate317.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomAddress/pattern",keyword:"pattern",params:{},message:"must match pattern \"^([a-z0-9._-]*|inbox:.+)$\""}];
return false;
}
}
}
}
else {
validate317.errors = [{instancePath:instancePath+"/roomId",schemaPath:"spec://protocol/#/$defs/RoomAddress/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate317.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 < 1 || isNaN(data2)){
validate317.errors = [{instancePath:instancePath+"/seq",schemaPath:"spec://protocol/#/$defs/Seq/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
validate317.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 < 0 || isNaN(data3)){
validate317.errors = [{instancePath:instancePath+"/ts",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data4.length > 64 && func3(data4) > 64){
validate317.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data4.length < 1){
validate317.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern131.test(data4)){
validate317.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9._:/-]*$\""}];
return false;
}
}
}
}
else {
validate317.errors = [{instancePath:instancePath+"/event",schemaPath:"spec://protocol/#/$defs/RoomEventName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data5.length > 255 && func3(data5) > 255){
validate317.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data5.length < 1){
validate317.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate317.errors = [{instancePath:instancePath+"/from",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate317.errors = [{instancePath:instancePath+"/meta",schemaPath:"#/properties/meta/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
if(data7.length > 64 && func3(data7) > 64){
validate317.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data7.length < 1){
validate317.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern134.test(data7)){
validate317.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[ -~]*$\""}];
return false;
}
}
}
}
else {
validate317.errors = [{instancePath:instancePath+"/clientEventId",schemaPath:"spec://protocol/#/$defs/ClientEventId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate317.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate317.errors = vErrors;
return errors === 0;
}

export const ArchivedMember = validate318;
const schema757 = {"description":"A member of an exported tenant.","type":"object","properties":{"userId":{"$ref":"spec://protocol/#/$defs/UserId"},"email":{"description":"Email address. Absent if the gateway does not know it.","type":"string","maxLength":320},"role":{"$ref":"spec://protocol/#/$defs/RoleName"}},"required":["userId","role"],"$id":"spec://export/ArchivedMember"};

function validate318(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
/*# sourceURL="spec://export/ArchivedMember" */;
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.userId === undefined) && (missing0 = "userId")) || ((data.role === undefined) && (missing0 = "role"))){
validate318.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.userId !== undefined){
let data0 = data.userId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 255 && func3(data0) > 255){
validate318.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 255 characters"}];
return false;
}
else {
if(data0.length < 1){
validate318.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate318.errors = [{instancePath:instancePath+"/userId",schemaPath:"spec://protocol/#/$defs/UserId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data1.length > 320 && func3(data1) > 320){
validate318.errors = [{instancePath:instancePath+"/email",schemaPath:"#/properties/email/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 320 characters"}];
return false;
}
}
else {
validate318.errors = [{instancePath:instancePath+"/email",schemaPath:"#/properties/email/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
if(data2.length > 64 && func3(data2) > 64){
validate318.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
else {
if(data2.length < 1){
validate318.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern125.test(data2)){
validate318.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[a-z][a-z0-9_-]*$\""}];
return false;
}
}
}
}
else {
validate318.errors = [{instancePath:instancePath+"/role",schemaPath:"spec://protocol/#/$defs/RoleName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate318.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate318.errors = vErrors;
return errors === 0;
}

export const ArchivedCredential = validate319;
const schema760 = {"description":"A credential of an exported tenant.","type":"object","properties":{"name":{"$ref":"spec://protocol/#/$defs/CredentialName"}},"required":["name"],"$id":"spec://export/ArchivedCredential"};

function validate319(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
/*# sourceURL="spec://export/ArchivedCredential" */;
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.name === undefined) && (missing0 = "name")){
validate319.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 100 && func3(data0) > 100){
validate319.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/CredentialName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data0.length < 1){
validate319.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/CredentialName/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern136.test(data0)){
validate319.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/CredentialName/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z_][A-Za-z0-9_]*$\""}];
return false;
}
}
}
}
else {
validate319.errors = [{instancePath:instancePath+"/name",schemaPath:"spec://protocol/#/$defs/CredentialName/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate319.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate319.errors = vErrors;
return errors === 0;
}
