// Generated from spec/main.tsp by `npm run generate`. Do not edit.
/* eslint-disable */
import { codePoints, isNumeral, jsonBytes, utf8Bytes, lowerUuid } from "../runtime/validation.ts";
export const ConfigGetParams = validate_whole_ConfigGetParams;
export const ConfigSetParams = validate_whole_ConfigSetParams;
export const ConfigDeleteParams = validate_whole_ConfigDeleteParams;
export const ConfigListParams = validate_whole_ConfigListParams;
export const ConfigBatchParams = validate_whole_ConfigBatchParams;
export const ConfigSubscribeParams = validate_whole_ConfigSubscribeParams;
export const ConfigUnsubscribeParams = validate_whole_ConfigUnsubscribeParams;

const func_0044e423799d = codePoints;

const func_223810ecdb56 = lowerUuid;

const func_af38e15c7e24 = utf8Bytes;

const func_d00d3541ce50 = jsonBytes;

const pattern_1561f629bf15 = new RegExp("^[^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*(?:[\\ud800-\\udbff][\\udc00-\\udfff][^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*)*$");

const pattern_1ff943273ec5 = new RegExp("^[A-Za-z0-9][A-Za-z0-9:._@|-]*$");

const pattern_7048d6116204 = new RegExp("^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$");

const pattern_ed0a923071ed = new RegExp("^(?!\\.{1,2}$)[^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*(?:[\\ud800-\\udbff][\\udc00-\\udfff][^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*)*$");

const schema_937611016a33 = {"type":"string","enum":["user","tenant","session","project","device"]};

const schema_adeb45f4ed8c = {"type":"object","required":["op"],"properties":{"op":{"enum":["set","delete"]}},"discriminator":{"propertyName":"op"},"oneOf":[{"$ref":"spec://protocol/#/$defs/ConfigSetOperation"},{"$ref":"spec://protocol/#/$defs/ConfigDeleteOperation"}]};

function validate_type_ConfigDeleteOperation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.op === undefined) && (missing0 = "op")) || ((data.scope === undefined) && (missing0 = "scope"))) || ((data.key === undefined) && (missing0 = "key"))){
validate_type_ConfigDeleteOperation.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.op !== undefined){
let data0 = data.op;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/op",schemaPath:"#/properties/op/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("delete" !== data0){
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/op",schemaPath:"#/properties/op/const",keyword:"const",params:{allowedValue: "delete"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.scope !== undefined){
let data1 = data.scope;
const _errs3 = errors;
if(typeof data1 !== "string"){
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/ConfigScope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((data1 === "user") || (data1 === "tenant")) || (data1 === "session")) || (data1 === "project")) || (data1 === "device"))){
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/ConfigScope/enum",keyword:"enum",params:{allowedValues: schema_937611016a33.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data2 = data.sessionId;
const _errs6 = errors;
const _errs7 = errors;
if(typeof data2 === "string"){
func_223810ecdb56(data2, data, "sessionId");
}
if(errors === _errs7){
if(typeof data2 === "string"){
if(!pattern_7048d6116204.test(data2)){
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.projectId !== undefined){
let data3 = data.projectId;
const _errs9 = errors;
const _errs10 = errors;
if(typeof data3 === "string"){
func_223810ecdb56(data3, data, "projectId");
}
if(errors === _errs10){
if(typeof data3 === "string"){
if(!pattern_7048d6116204.test(data3)){
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.deviceId !== undefined){
let data4 = data.deviceId;
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(data4.length > 128 && func_0044e423799d(data4) > 128){
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_1ff943273ec5.test(data4)){
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9:._@|-]*$\""}];
return false;
}
}
}
}
else {
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.key !== undefined){
let data5 = data.key;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 512 && func_0044e423799d(data5) > 512){
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data5.length > 170 && func_af38e15c7e24(data5) > 512){
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_ed0a923071ed.test(data5)){
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cas !== undefined){
let data6 = data.cas;
const _errs18 = errors;
const _errs19 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/ConfigVersion/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs19){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 > 9007199254740991 || isNaN(data6)){
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/ConfigVersion/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data6 < 0 || isNaN(data6)){
validate_type_ConfigDeleteOperation.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/ConfigVersion/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
}
}
}
}
}
}
}
}
else {
validate_type_ConfigDeleteOperation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ConfigDeleteOperation.errors = vErrors;
return errors === 0;
}

function validate_type_ConfigOperation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.op === undefined) && (missing0 = "op")){
validate_type_ConfigOperation.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.op !== undefined){
let data0 = data.op;
const _errs2 = errors;
if(!((data0 === "set") || (data0 === "delete"))){
validate_type_ConfigOperation.errors = [{instancePath:instancePath+"/op",schemaPath:"#/properties/op/enum",keyword:"enum",params:{allowedValues: schema_adeb45f4ed8c.properties.op.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs2 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const tag0 = data.op;
if(typeof tag0 == "string"){
if(tag0 === "set"){
if(!(validate_type_ConfigSetOperation(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ConfigSetOperation.errors : vErrors.concat(validate_type_ConfigSetOperation.errors);
errors = vErrors.length;
}
}
else if(tag0 === "delete"){
if(!(validate_type_ConfigDeleteOperation(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_ConfigDeleteOperation.errors : vErrors.concat(validate_type_ConfigDeleteOperation.errors);
errors = vErrors.length;
}
}
else {
validate_type_ConfigOperation.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "op", tagValue: tag0},message:"value of tag \"op\" must be in oneOf"}];
return false;
}
}
else {
validate_type_ConfigOperation.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "op", tagValue: tag0},message:"tag \"op\" must be string"}];
return false;
}
}
}
}
else {
validate_type_ConfigOperation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ConfigOperation.errors = vErrors;
return errors === 0;
}

function validate_type_ConfigSetOperation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.op === undefined) && (missing0 = "op")) || ((data.scope === undefined) && (missing0 = "scope"))) || ((data.key === undefined) && (missing0 = "key"))) || ((data.value === undefined) && (missing0 = "value"))){
validate_type_ConfigSetOperation.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.op !== undefined){
let data0 = data.op;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/op",schemaPath:"#/properties/op/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("set" !== data0){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/op",schemaPath:"#/properties/op/const",keyword:"const",params:{allowedValue: "set"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.scope !== undefined){
let data1 = data.scope;
const _errs3 = errors;
if(typeof data1 !== "string"){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/ConfigScope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((data1 === "user") || (data1 === "tenant")) || (data1 === "session")) || (data1 === "project")) || (data1 === "device"))){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/ConfigScope/enum",keyword:"enum",params:{allowedValues: schema_937611016a33.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sessionId !== undefined){
let data2 = data.sessionId;
const _errs6 = errors;
const _errs7 = errors;
if(typeof data2 === "string"){
func_223810ecdb56(data2, data, "sessionId");
}
if(errors === _errs7){
if(typeof data2 === "string"){
if(!pattern_7048d6116204.test(data2)){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.projectId !== undefined){
let data3 = data.projectId;
const _errs9 = errors;
const _errs10 = errors;
if(typeof data3 === "string"){
func_223810ecdb56(data3, data, "projectId");
}
if(errors === _errs10){
if(typeof data3 === "string"){
if(!pattern_7048d6116204.test(data3)){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.deviceId !== undefined){
let data4 = data.deviceId;
const _errs12 = errors;
const _errs13 = errors;
if(errors === _errs13){
if(typeof data4 === "string"){
if(data4.length > 128 && func_0044e423799d(data4) > 128){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_1ff943273ec5.test(data4)){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9:._@|-]*$\""}];
return false;
}
}
}
}
else {
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs12 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.key !== undefined){
let data5 = data.key;
const _errs15 = errors;
const _errs16 = errors;
if(errors === _errs16){
if(typeof data5 === "string"){
if(data5.length > 512 && func_0044e423799d(data5) > 512){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data5.length < 1){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data5.length > 170 && func_af38e15c7e24(data5) > 512){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_ed0a923071ed.test(data5)){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs15 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.value !== undefined){
let data6 = data.value;
const _errs18 = errors;
if((typeof data6 !== "string" || data6.length > 174762) && func_d00d3541ce50(data6) > 1048576){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/value",schemaPath:"#/properties/value/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 1048576 bytes as JSON"}];
return false;
}
var valid0 = _errs18 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cas !== undefined){
let data7 = data.cas;
const _errs19 = errors;
const _errs20 = errors;
if(!(((typeof data7 == "number") && (!(data7 % 1) && !isNaN(data7))) && (isFinite(data7)))){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/ConfigVersion/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs20){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 > 9007199254740991 || isNaN(data7)){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/ConfigVersion/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data7 < 0 || isNaN(data7)){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/ConfigVersion/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs19 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.expiresAt !== undefined){
let data8 = data.expiresAt;
const _errs22 = errors;
if(!(((typeof data8 == "number") && (!(data8 % 1) && !isNaN(data8))) && (isFinite(data8)))){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"#/properties/expiresAt/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs22){
if((typeof data8 == "number") && (isFinite(data8))){
if(data8 > 9007199254740991 || isNaN(data8)){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"#/properties/expiresAt/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data8 < 1 || isNaN(data8)){
validate_type_ConfigSetOperation.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"#/properties/expiresAt/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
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
validate_type_ConfigSetOperation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_ConfigSetOperation.errors = vErrors;
return errors === 0;
}

function validate_whole_ConfigBatchParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.operations === undefined) && (missing0 = "operations")){
validate_whole_ConfigBatchParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.operations !== undefined){
let data0 = data.operations;
const _errs1 = errors;
if((typeof data0 !== "string" || data0.length > 655359) && func_d00d3541ce50(data0) > 3932160){
validate_whole_ConfigBatchParams.errors = [{instancePath:instancePath+"/operations",schemaPath:"#/properties/operations/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 3932160 bytes as JSON"}];
return false;
}
if(errors === _errs1){
if(Array.isArray(data0)){
if(data0.length > 256){
validate_whole_ConfigBatchParams.errors = [{instancePath:instancePath+"/operations",schemaPath:"#/properties/operations/maxItems",keyword:"maxItems",params:{limit: 256},message:"must NOT have more than 256 items"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_ConfigBatchParams.errors = [{instancePath:instancePath+"/operations",schemaPath:"#/properties/operations/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data0.length;
for(let i0=0; i0<len0; i0++){
const _errs3 = errors;
if(!(validate_type_ConfigOperation(data0[i0], {instancePath:instancePath+"/operations/" + i0,parentData:data0,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_ConfigOperation.errors : vErrors.concat(validate_type_ConfigOperation.errors);
errors = vErrors.length;
}
var valid1 = _errs3 === errors;
if(!valid1){
break;
}
}
}
}
}
else {
validate_whole_ConfigBatchParams.errors = [{instancePath:instancePath+"/operations",schemaPath:"#/properties/operations/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
}
}
}
else {
validate_whole_ConfigBatchParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ConfigBatchParams.errors = vErrors;
return errors === 0;
}

function validate_whole_ConfigDeleteParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.scope === undefined) && (missing0 = "scope")) || ((data.key === undefined) && (missing0 = "key"))){
validate_whole_ConfigDeleteParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.scope !== undefined){
let data0 = data.scope;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/ConfigScope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((data0 === "user") || (data0 === "tenant")) || (data0 === "session")) || (data0 === "project")) || (data0 === "device"))){
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/ConfigScope/enum",keyword:"enum",params:{allowedValues: schema_937611016a33.enum},message:"must be equal to one of the allowed values"}];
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
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.deviceId !== undefined){
let data3 = data.deviceId;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data3 === "string"){
if(data3.length > 128 && func_0044e423799d(data3) > 128){
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_1ff943273ec5.test(data3)){
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9:._@|-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.key !== undefined){
let data4 = data.key;
const _errs13 = errors;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data4 === "string"){
if(data4.length > 512 && func_0044e423799d(data4) > 512){
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data4.length > 170 && func_af38e15c7e24(data4) > 512){
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_ed0a923071ed.test(data4)){
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cas !== undefined){
let data5 = data.cas;
const _errs16 = errors;
const _errs17 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/ConfigVersion/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs17){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 9007199254740991 || isNaN(data5)){
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/ConfigVersion/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data5 < 0 || isNaN(data5)){
validate_whole_ConfigDeleteParams.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/ConfigVersion/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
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
else {
validate_whole_ConfigDeleteParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ConfigDeleteParams.errors = vErrors;
return errors === 0;
}

function validate_whole_ConfigGetParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.scope === undefined) && (missing0 = "scope")) || ((data.key === undefined) && (missing0 = "key"))){
validate_whole_ConfigGetParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.scope !== undefined){
let data0 = data.scope;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_ConfigGetParams.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/ConfigScope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((data0 === "user") || (data0 === "tenant")) || (data0 === "session")) || (data0 === "project")) || (data0 === "device"))){
validate_whole_ConfigGetParams.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/ConfigScope/enum",keyword:"enum",params:{allowedValues: schema_937611016a33.enum},message:"must be equal to one of the allowed values"}];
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
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_whole_ConfigGetParams.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ConfigGetParams.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_whole_ConfigGetParams.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ConfigGetParams.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.deviceId !== undefined){
let data3 = data.deviceId;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data3 === "string"){
if(data3.length > 128 && func_0044e423799d(data3) > 128){
validate_whole_ConfigGetParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_ConfigGetParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_1ff943273ec5.test(data3)){
validate_whole_ConfigGetParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9:._@|-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_ConfigGetParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.key !== undefined){
let data4 = data.key;
const _errs13 = errors;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data4 === "string"){
if(data4.length > 512 && func_0044e423799d(data4) > 512){
validate_whole_ConfigGetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_whole_ConfigGetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data4.length > 170 && func_af38e15c7e24(data4) > 512){
validate_whole_ConfigGetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_ed0a923071ed.test(data4)){
validate_whole_ConfigGetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_whole_ConfigGetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
else {
validate_whole_ConfigGetParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ConfigGetParams.errors = vErrors;
return errors === 0;
}

function validate_whole_ConfigListParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.prefix === undefined){
data.prefix = "";
}
if(data.limit === undefined){
data.limit = 1000;
}
let missing0;
if((data.scope === undefined) && (missing0 = "scope")){
validate_whole_ConfigListParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.scope !== undefined){
let data0 = data.scope;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/ConfigScope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((data0 === "user") || (data0 === "tenant")) || (data0 === "session")) || (data0 === "project")) || (data0 === "device"))){
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/ConfigScope/enum",keyword:"enum",params:{allowedValues: schema_937611016a33.enum},message:"must be equal to one of the allowed values"}];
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
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.deviceId !== undefined){
let data3 = data.deviceId;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data3 === "string"){
if(data3.length > 128 && func_0044e423799d(data3) > 128){
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_1ff943273ec5.test(data3)){
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9:._@|-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data4 = data.prefix;
const _errs13 = errors;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data4 === "string"){
if(data4.length > 512 && func_0044e423799d(data4) > 512){
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/prefix",schemaPath:"spec://protocol/#/$defs/ConfigKeyPrefix/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data4.length > 170 && func_af38e15c7e24(data4) > 512){
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/prefix",schemaPath:"spec://protocol/#/$defs/ConfigKeyPrefix/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_1561f629bf15.test(data4)){
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/prefix",schemaPath:"spec://protocol/#/$defs/ConfigKeyPrefix/pattern",keyword:"pattern",params:{},message:"must not contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
else {
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/prefix",schemaPath:"spec://protocol/#/$defs/ConfigKeyPrefix/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs13 === errors;
if(valid0){
let data5 = data.limit;
const _errs16 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs16){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 1000 || isNaN(data5)){
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"}];
return false;
}
else {
if(data5 < 1 || isNaN(data5)){
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs16 === errors;
if(valid0){
if(data.cursor !== undefined){
let data6 = data.cursor;
const _errs18 = errors;
if(errors === _errs18){
if(typeof data6 === "string"){
if(data6.length > 2048 && func_0044e423799d(data6) > 2048){
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/cursor",schemaPath:"#/properties/cursor/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2048 characters"}];
return false;
}
else {
if(data6.length < 1){
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/cursor",schemaPath:"#/properties/cursor/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
else {
validate_whole_ConfigListParams.errors = [{instancePath:instancePath+"/cursor",schemaPath:"#/properties/cursor/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_whole_ConfigListParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ConfigListParams.errors = vErrors;
return errors === 0;
}

function validate_whole_ConfigSetParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.scope === undefined) && (missing0 = "scope")) || ((data.key === undefined) && (missing0 = "key"))) || ((data.value === undefined) && (missing0 = "value"))){
validate_whole_ConfigSetParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.scope !== undefined){
let data0 = data.scope;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/ConfigScope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((data0 === "user") || (data0 === "tenant")) || (data0 === "session")) || (data0 === "project")) || (data0 === "device"))){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/ConfigScope/enum",keyword:"enum",params:{allowedValues: schema_937611016a33.enum},message:"must be equal to one of the allowed values"}];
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
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.deviceId !== undefined){
let data3 = data.deviceId;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data3 === "string"){
if(data3.length > 128 && func_0044e423799d(data3) > 128){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_1ff943273ec5.test(data3)){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9:._@|-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.key !== undefined){
let data4 = data.key;
const _errs13 = errors;
const _errs14 = errors;
if(errors === _errs14){
if(typeof data4 === "string"){
if(data4.length > 512 && func_0044e423799d(data4) > 512){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data4.length > 170 && func_af38e15c7e24(data4) > 512){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_ed0a923071ed.test(data4)){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/ConfigKey/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs13 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.value !== undefined){
let data5 = data.value;
const _errs16 = errors;
if((typeof data5 !== "string" || data5.length > 174762) && func_d00d3541ce50(data5) > 1048576){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/value",schemaPath:"#/properties/value/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 1048576 bytes as JSON"}];
return false;
}
var valid0 = _errs16 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cas !== undefined){
let data6 = data.cas;
const _errs17 = errors;
const _errs18 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/ConfigVersion/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs18){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 > 9007199254740991 || isNaN(data6)){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/ConfigVersion/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data6 < 0 || isNaN(data6)){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/ConfigVersion/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs17 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.expiresAt !== undefined){
let data7 = data.expiresAt;
const _errs20 = errors;
if(!(((typeof data7 == "number") && (!(data7 % 1) && !isNaN(data7))) && (isFinite(data7)))){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"#/properties/expiresAt/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs20){
if((typeof data7 == "number") && (isFinite(data7))){
if(data7 > 9007199254740991 || isNaN(data7)){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"#/properties/expiresAt/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data7 < 1 || isNaN(data7)){
validate_whole_ConfigSetParams.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"#/properties/expiresAt/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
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
validate_whole_ConfigSetParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ConfigSetParams.errors = vErrors;
return errors === 0;
}

function validate_whole_ConfigSubscribeParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.scope === undefined) && (missing0 = "scope")){
validate_whole_ConfigSubscribeParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.scope !== undefined){
let data0 = data.scope;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_ConfigSubscribeParams.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/ConfigScope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((data0 === "user") || (data0 === "tenant")) || (data0 === "session")) || (data0 === "project")) || (data0 === "device"))){
validate_whole_ConfigSubscribeParams.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/ConfigScope/enum",keyword:"enum",params:{allowedValues: schema_937611016a33.enum},message:"must be equal to one of the allowed values"}];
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
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_whole_ConfigSubscribeParams.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ConfigSubscribeParams.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_whole_ConfigSubscribeParams.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ConfigSubscribeParams.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.deviceId !== undefined){
let data3 = data.deviceId;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data3 === "string"){
if(data3.length > 128 && func_0044e423799d(data3) > 128){
validate_whole_ConfigSubscribeParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_ConfigSubscribeParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_1ff943273ec5.test(data3)){
validate_whole_ConfigSubscribeParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9:._@|-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_ConfigSubscribeParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs10 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.since !== undefined){
let data4 = data.since;
const _errs13 = errors;
const _errs14 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_whole_ConfigSubscribeParams.errors = [{instancePath:instancePath+"/since",schemaPath:"spec://protocol/#/$defs/ConfigRevision/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs14){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 9007199254740991 || isNaN(data4)){
validate_whole_ConfigSubscribeParams.errors = [{instancePath:instancePath+"/since",schemaPath:"spec://protocol/#/$defs/ConfigRevision/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data4 < 0 || isNaN(data4)){
validate_whole_ConfigSubscribeParams.errors = [{instancePath:instancePath+"/since",schemaPath:"spec://protocol/#/$defs/ConfigRevision/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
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
else {
validate_whole_ConfigSubscribeParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ConfigSubscribeParams.errors = vErrors;
return errors === 0;
}

function validate_whole_ConfigUnsubscribeParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.scope === undefined) && (missing0 = "scope")){
validate_whole_ConfigUnsubscribeParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.scope !== undefined){
let data0 = data.scope;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_ConfigUnsubscribeParams.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/ConfigScope/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!(((((data0 === "user") || (data0 === "tenant")) || (data0 === "session")) || (data0 === "project")) || (data0 === "device"))){
validate_whole_ConfigUnsubscribeParams.errors = [{instancePath:instancePath+"/scope",schemaPath:"spec://protocol/#/$defs/ConfigScope/enum",keyword:"enum",params:{allowedValues: schema_937611016a33.enum},message:"must be equal to one of the allowed values"}];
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
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string"){
func_223810ecdb56(data1, data, "sessionId");
}
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_7048d6116204.test(data1)){
validate_whole_ConfigUnsubscribeParams.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ConfigUnsubscribeParams.errors = [{instancePath:instancePath+"/sessionId",schemaPath:"spec://protocol/#/$defs/SessionId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_whole_ConfigUnsubscribeParams.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[0-9a-fA-F]{8}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{4}-[0-9a-fA-F]{12}$\""}];
return false;
}
}
else {
validate_whole_ConfigUnsubscribeParams.errors = [{instancePath:instancePath+"/projectId",schemaPath:"spec://protocol/#/$defs/ProjectId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.deviceId !== undefined){
let data3 = data.deviceId;
const _errs10 = errors;
const _errs11 = errors;
if(errors === _errs11){
if(typeof data3 === "string"){
if(data3.length > 128 && func_0044e423799d(data3) > 128){
validate_whole_ConfigUnsubscribeParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 128 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_ConfigUnsubscribeParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(!pattern_1ff943273ec5.test(data3)){
validate_whole_ConfigUnsubscribeParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/pattern",keyword:"pattern",params:{},message:"must match pattern \"^[A-Za-z0-9][A-Za-z0-9:._@|-]*$\""}];
return false;
}
}
}
}
else {
validate_whole_ConfigUnsubscribeParams.errors = [{instancePath:instancePath+"/deviceId",schemaPath:"spec://protocol/#/$defs/DeviceId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_whole_ConfigUnsubscribeParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ConfigUnsubscribeParams.errors = vErrors;
return errors === 0;
}
