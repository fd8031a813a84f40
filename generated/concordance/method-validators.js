// Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.
/* eslint-disable */
import { codePoints, isNumeral, jsonBytes, utf8Bytes } from "../runtime/validation.ts";
export const StreamCall = validate_whole_StreamCall;
export const KvGetParams = validate_whole_KvGetParams;
export const KvListParams = validate_whole_KvListParams;
export const KvNamespacesParams = validate_whole_KvNamespacesParams;
export const KvMgetParams = validate_whole_KvMgetParams;
export const KvSetParams = validate_whole_KvSetParams;
export const KvDeleteParams = validate_whole_KvDeleteParams;
export const KvBatchParams = validate_whole_KvBatchParams;
export const WatchSubscribeParams = validate_whole_WatchSubscribeParams;
export const WatchUnsubscribeParams = validate_whole_WatchUnsubscribeParams;
export const ClusterStatusParams = validate_whole_ClusterStatusParams;
export const ClusterJoinParams = validate_whole_ClusterJoinParams;
export const ClusterRemoveParams = validate_whole_ClusterRemoveParams;
export const ClusterTransferParams = validate_whole_ClusterTransferParams;

const func_0044e423799d = codePoints;

const func_af38e15c7e24 = utf8Bytes;

const func_d00d3541ce50 = jsonBytes;

const pattern_1561f629bf15 = new RegExp("^[^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*(?:[\\ud800-\\udbff][\\udc00-\\udfff][^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*)*$");

const pattern_7a98caa3c0a9 = new RegExp("^(?!\\.{0,2}(?:/|$))[A-Za-z0-9:._@|-]*(?:%[0-9A-Fa-f]{2}[A-Za-z0-9:._@|-]*)*(?:/(?!\\.{0,2}(?:/|$))[A-Za-z0-9:._@|-]*(?:%[0-9A-Fa-f]{2}[A-Za-z0-9:._@|-]*)*)*$");

const pattern_90ce94a1bb50 = new RegExp("^(?:[A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+\\]):[0-9]{1,5}$");

const pattern_9d939bc43b6a = new RegExp("^[A-Za-z0-9_-]+$");

const pattern_d19ac9e43a5d = new RegExp("^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$");

const pattern_ed0a923071ed = new RegExp("^(?!\\.{1,2}$)[^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*(?:[\\ud800-\\udbff][\\udc00-\\udfff][^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*)*$");

const schema_3c84a8f9aefb = {"type":"object","required":["op"],"properties":{"op":{"enum":["set","delete","check"]}},"discriminator":{"propertyName":"op"},"oneOf":[{"$ref":"spec://protocol/#/$defs/SetOperation"},{"$ref":"spec://protocol/#/$defs/DeleteOperation"},{"$ref":"spec://protocol/#/$defs/CheckOperation"}]};

const schema_e32146093e34 = {"type":"string","enum":["local","linearizable"]};

function validate_type_CheckOperation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.op === undefined) && (missing0 = "op")) || ((data.namespace === undefined) && (missing0 = "namespace"))) || ((data.key === undefined) && (missing0 = "key"))) || ((data.cas === undefined) && (missing0 = "cas"))){
validate_type_CheckOperation.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.op !== undefined){
let data0 = data.op;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_CheckOperation.errors = [{instancePath:instancePath+"/op",schemaPath:"#/properties/op/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("check" !== data0){
validate_type_CheckOperation.errors = [{instancePath:instancePath+"/op",schemaPath:"#/properties/op/const",keyword:"const",params:{allowedValue: "check"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.namespace !== undefined){
let data1 = data.namespace;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 512 && func_0044e423799d(data1) > 512){
validate_type_CheckOperation.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data1.length > 170 && func_af38e15c7e24(data1) > 512){
validate_type_CheckOperation.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_7a98caa3c0a9.test(data1)){
validate_type_CheckOperation.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/pattern",keyword:"pattern",params:{},message:"must be segments joined by '/', each of letters, digits, ':._@|-' and '%' with two hexadecimal digits, and none empty, '.' or '..'"}];
return false;
}
}
}
}
else {
validate_type_CheckOperation.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_type_CheckOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_type_CheckOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data2.length > 170 && func_af38e15c7e24(data2) > 512){
validate_type_CheckOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_ed0a923071ed.test(data2)){
validate_type_CheckOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_type_CheckOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cas !== undefined){
let data3 = data.cas;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_CheckOperation.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 9007199254740991 || isNaN(data3)){
validate_type_CheckOperation.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data3 < 0 || isNaN(data3)){
validate_type_CheckOperation.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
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
validate_type_CheckOperation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_CheckOperation.errors = vErrors;
return errors === 0;
}

function validate_type_DeleteOperation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((((data.op === undefined) && (missing0 = "op")) || ((data.namespace === undefined) && (missing0 = "namespace"))) || ((data.key === undefined) && (missing0 = "key"))){
validate_type_DeleteOperation.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.op !== undefined){
let data0 = data.op;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_DeleteOperation.errors = [{instancePath:instancePath+"/op",schemaPath:"#/properties/op/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("delete" !== data0){
validate_type_DeleteOperation.errors = [{instancePath:instancePath+"/op",schemaPath:"#/properties/op/const",keyword:"const",params:{allowedValue: "delete"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.namespace !== undefined){
let data1 = data.namespace;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 512 && func_0044e423799d(data1) > 512){
validate_type_DeleteOperation.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data1.length > 170 && func_af38e15c7e24(data1) > 512){
validate_type_DeleteOperation.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_7a98caa3c0a9.test(data1)){
validate_type_DeleteOperation.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/pattern",keyword:"pattern",params:{},message:"must be segments joined by '/', each of letters, digits, ':._@|-' and '%' with two hexadecimal digits, and none empty, '.' or '..'"}];
return false;
}
}
}
}
else {
validate_type_DeleteOperation.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_type_DeleteOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_type_DeleteOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data2.length > 170 && func_af38e15c7e24(data2) > 512){
validate_type_DeleteOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_ed0a923071ed.test(data2)){
validate_type_DeleteOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_type_DeleteOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cas !== undefined){
let data3 = data.cas;
const _errs9 = errors;
const _errs10 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_type_DeleteOperation.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs10){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 9007199254740991 || isNaN(data3)){
validate_type_DeleteOperation.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data3 < 0 || isNaN(data3)){
validate_type_DeleteOperation.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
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
validate_type_DeleteOperation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_DeleteOperation.errors = vErrors;
return errors === 0;
}

function validate_type_EntryAddress(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.namespace === undefined) && (missing0 = "namespace")) || ((data.key === undefined) && (missing0 = "key"))){
validate_type_EntryAddress.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.namespace !== undefined){
let data0 = data.namespace;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 512 && func_0044e423799d(data0) > 512){
validate_type_EntryAddress.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data0.length > 170 && func_af38e15c7e24(data0) > 512){
validate_type_EntryAddress.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_7a98caa3c0a9.test(data0)){
validate_type_EntryAddress.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/pattern",keyword:"pattern",params:{},message:"must be segments joined by '/', each of letters, digits, ':._@|-' and '%' with two hexadecimal digits, and none empty, '.' or '..'"}];
return false;
}
}
}
}
else {
validate_type_EntryAddress.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.key !== undefined){
let data1 = data.key;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 512 && func_0044e423799d(data1) > 512){
validate_type_EntryAddress.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_type_EntryAddress.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data1.length > 170 && func_af38e15c7e24(data1) > 512){
validate_type_EntryAddress.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_ed0a923071ed.test(data1)){
validate_type_EntryAddress.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_type_EntryAddress.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_type_EntryAddress.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_EntryAddress.errors = vErrors;
return errors === 0;
}

function validate_type_Operation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.op === undefined) && (missing0 = "op")){
validate_type_Operation.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.op !== undefined){
let data0 = data.op;
const _errs2 = errors;
if(!(((data0 === "set") || (data0 === "delete")) || (data0 === "check"))){
validate_type_Operation.errors = [{instancePath:instancePath+"/op",schemaPath:"#/properties/op/enum",keyword:"enum",params:{allowedValues: schema_3c84a8f9aefb.properties.op.enum},message:"must be equal to one of the allowed values"}];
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
if(!(validate_type_SetOperation(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_SetOperation.errors : vErrors.concat(validate_type_SetOperation.errors);
errors = vErrors.length;
}
}
else if(tag0 === "delete"){
if(!(validate_type_DeleteOperation(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_DeleteOperation.errors : vErrors.concat(validate_type_DeleteOperation.errors);
errors = vErrors.length;
}
}
else if(tag0 === "check"){
if(!(validate_type_CheckOperation(data, {instancePath,parentData,parentDataProperty,rootData}))){
vErrors = vErrors === null ? validate_type_CheckOperation.errors : vErrors.concat(validate_type_CheckOperation.errors);
errors = vErrors.length;
}
}
else {
validate_type_Operation.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "mapping", tag: "op", tagValue: tag0},message:"value of tag \"op\" must be in oneOf"}];
return false;
}
}
else {
validate_type_Operation.errors = [{instancePath,schemaPath:"#/discriminator",keyword:"discriminator",params:{error: "tag", tag: "op", tagValue: tag0},message:"tag \"op\" must be string"}];
return false;
}
}
}
}
else {
validate_type_Operation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_Operation.errors = vErrors;
return errors === 0;
}

function validate_type_SetOperation(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((((data.op === undefined) && (missing0 = "op")) || ((data.namespace === undefined) && (missing0 = "namespace"))) || ((data.key === undefined) && (missing0 = "key"))) || ((data.value === undefined) && (missing0 = "value"))){
validate_type_SetOperation.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.op !== undefined){
let data0 = data.op;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/op",schemaPath:"#/properties/op/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("set" !== data0){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/op",schemaPath:"#/properties/op/const",keyword:"const",params:{allowedValue: "set"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.namespace !== undefined){
let data1 = data.namespace;
const _errs3 = errors;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data1 === "string"){
if(data1.length > 512 && func_0044e423799d(data1) > 512){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data1.length > 170 && func_af38e15c7e24(data1) > 512){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_7a98caa3c0a9.test(data1)){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/pattern",keyword:"pattern",params:{},message:"must be segments joined by '/', each of letters, digits, ':._@|-' and '%' with two hexadecimal digits, and none empty, '.' or '..'"}];
return false;
}
}
}
}
else {
validate_type_SetOperation.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_type_SetOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data2.length > 170 && func_af38e15c7e24(data2) > 512){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_ed0a923071ed.test(data2)){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_type_SetOperation.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.value !== undefined){
let data3 = data.value;
const _errs9 = errors;
if((typeof data3 !== "string" || data3.length > 174762) && func_d00d3541ce50(data3) > 1048576){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/value",schemaPath:"#/properties/value/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 1048576 bytes as JSON"}];
return false;
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.cas !== undefined){
let data4 = data.cas;
const _errs10 = errors;
const _errs11 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs11){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 9007199254740991 || isNaN(data4)){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data4 < 0 || isNaN(data4)){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data.expiresAt !== undefined){
let data5 = data.expiresAt;
const _errs13 = errors;
const _errs14 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs14){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 9007199254740991 || isNaN(data5)){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data5 < 1 || isNaN(data5)){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
if(valid0){
if(data.ttlMs !== undefined){
let data6 = data.ttlMs;
const _errs16 = errors;
const _errs17 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/ttlMs",schemaPath:"spec://protocol/#/$defs/Duration/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs17){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 > 9007199254740991 || isNaN(data6)){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/ttlMs",schemaPath:"spec://protocol/#/$defs/Duration/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data6 < 1 || isNaN(data6)){
validate_type_SetOperation.errors = [{instancePath:instancePath+"/ttlMs",schemaPath:"spec://protocol/#/$defs/Duration/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
if(valid0){
if((data.expiresAt !== undefined) && (data.ttlMs !== undefined)){
validate_type_SetOperation.errors = [{instancePath,schemaPath:"#/not",keyword:"not",params:{},message:"must not have both expiresAt and ttlMs"}];
return false;
}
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
validate_type_SetOperation.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_type_SetOperation.errors = vErrors;
return errors === 0;
}

function validate_type_StreamCallId(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
const _errs0 = errors;
let valid0 = false;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data === "string"){
if(data.length > 256 && func_0044e423799d(data) > 256){
const err0 = {instancePath,schemaPath:"spec://protocol/#/$defs/StreamCallName/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"};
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
const err1 = {instancePath,schemaPath:"spec://protocol/#/$defs/StreamCallName/type",keyword:"type",params:{type: "string"},message:"must be string"};
if(vErrors === null){
vErrors = [err1];
}
else {
vErrors.push(err1);
}
errors++;
}
}
var _valid0 = _errs1 === errors;
valid0 = valid0 || _valid0;
if(!valid0){
const _errs4 = errors;
if(!(((typeof data == "number") && (!(data % 1) && !isNaN(data))) && (isFinite(data)))){
const err2 = {instancePath,schemaPath:"#/anyOf/1/type",keyword:"type",params:{type: "integer"},message:"must be integer"};
if(vErrors === null){
vErrors = [err2];
}
else {
vErrors.push(err2);
}
errors++;
}
var _valid0 = _errs4 === errors;
valid0 = valid0 || _valid0;
if(!valid0){
const _errs6 = errors;
if(data !== null){
const err3 = {instancePath,schemaPath:"#/anyOf/2/type",keyword:"type",params:{type: "null"},message:"must be null"};
if(vErrors === null){
vErrors = [err3];
}
else {
vErrors.push(err3);
}
errors++;
}
var _valid0 = _errs6 === errors;
valid0 = valid0 || _valid0;
}
}
if(!valid0){
const err4 = {instancePath,schemaPath:"#/anyOf",keyword:"anyOf",params:{},message:"must match a schema in anyOf"};
if(vErrors === null){
vErrors = [err4];
}
else {
vErrors.push(err4);
}
errors++;
validate_type_StreamCallId.errors = vErrors;
return false;
}
else {
errors = _errs0;
if(vErrors !== null){
if(_errs0){
vErrors.length = _errs0;
}
else {
vErrors = null;
}
}
}
validate_type_StreamCallId.errors = vErrors;
return errors === 0;
}

function validate_whole_ClusterJoinParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.learner === undefined){
data.learner = false;
}
if(data.forward === undefined){
data.forward = true;
}
let missing0;
if(((data.nodeId === undefined) && (missing0 = "nodeId")) || ((data.address === undefined) && (missing0 = "address"))){
validate_whole_ClusterJoinParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.nodeId !== undefined){
let data0 = data.nodeId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_d19ac9e43a5d.test(data0)){
validate_whole_ClusterJoinParams.errors = [{instancePath:instancePath+"/nodeId",schemaPath:"spec://protocol/#/$defs/NodeId/pattern",keyword:"pattern",params:{},message:"must be 1 to 64 letters, digits and '._-', and start with a letter or digit"}];
return false;
}
}
else {
validate_whole_ClusterJoinParams.errors = [{instancePath:instancePath+"/nodeId",schemaPath:"spec://protocol/#/$defs/NodeId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.address !== undefined){
let data1 = data.address;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 261 && func_0044e423799d(data1) > 261){
validate_whole_ClusterJoinParams.errors = [{instancePath:instancePath+"/address",schemaPath:"spec://protocol/#/$defs/Address/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 261 characters"}];
return false;
}
else {
if(data1.length > 87 && func_af38e15c7e24(data1) > 261){
validate_whole_ClusterJoinParams.errors = [{instancePath:instancePath+"/address",schemaPath:"spec://protocol/#/$defs/Address/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 261 bytes"}];
return false;
}
else {
if(!pattern_90ce94a1bb50.test(data1)){
validate_whole_ClusterJoinParams.errors = [{instancePath:instancePath+"/address",schemaPath:"spec://protocol/#/$defs/Address/pattern",keyword:"pattern",params:{},message:"must be host:port"}];
return false;
}
}
}
}
else {
validate_whole_ClusterJoinParams.errors = [{instancePath:instancePath+"/address",schemaPath:"spec://protocol/#/$defs/Address/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs7 = errors;
if(typeof data.learner !== "boolean"){
validate_whole_ClusterJoinParams.errors = [{instancePath:instancePath+"/learner",schemaPath:"#/properties/learner/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs7 === errors;
if(valid0){
const _errs9 = errors;
if(typeof data.forward !== "boolean"){
validate_whole_ClusterJoinParams.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs9 === errors;
}
}
}
}
}
else {
validate_whole_ClusterJoinParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ClusterJoinParams.errors = vErrors;
return errors === 0;
}

function validate_whole_ClusterRemoveParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.forward === undefined){
data.forward = true;
}
let missing0;
if((data.nodeId === undefined) && (missing0 = "nodeId")){
validate_whole_ClusterRemoveParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.nodeId !== undefined){
let data0 = data.nodeId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_d19ac9e43a5d.test(data0)){
validate_whole_ClusterRemoveParams.errors = [{instancePath:instancePath+"/nodeId",schemaPath:"spec://protocol/#/$defs/NodeId/pattern",keyword:"pattern",params:{},message:"must be 1 to 64 letters, digits and '._-', and start with a letter or digit"}];
return false;
}
}
else {
validate_whole_ClusterRemoveParams.errors = [{instancePath:instancePath+"/nodeId",schemaPath:"spec://protocol/#/$defs/NodeId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs4 = errors;
if(typeof data.forward !== "boolean"){
validate_whole_ClusterRemoveParams.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs4 === errors;
}
}
}
else {
validate_whole_ClusterRemoveParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ClusterRemoveParams.errors = vErrors;
return errors === 0;
}

function validate_whole_ClusterStatusParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.consistency === undefined){
data.consistency = "local";
}
if(data.forward === undefined){
data.forward = true;
}
let data0 = data.consistency;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_ClusterStatusParams.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data0 === "local") || (data0 === "linearizable"))){
validate_whole_ClusterStatusParams.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/enum",keyword:"enum",params:{allowedValues: schema_e32146093e34.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
if(valid0){
const _errs4 = errors;
if(typeof data.forward !== "boolean"){
validate_whole_ClusterStatusParams.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs4 === errors;
}
}
else {
validate_whole_ClusterStatusParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ClusterStatusParams.errors = vErrors;
return errors === 0;
}

function validate_whole_ClusterTransferParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.forward === undefined){
data.forward = true;
}
if(data.nodeId !== undefined){
let data0 = data.nodeId;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_d19ac9e43a5d.test(data0)){
validate_whole_ClusterTransferParams.errors = [{instancePath:instancePath+"/nodeId",schemaPath:"spec://protocol/#/$defs/NodeId/pattern",keyword:"pattern",params:{},message:"must be 1 to 64 letters, digits and '._-', and start with a letter or digit"}];
return false;
}
}
else {
validate_whole_ClusterTransferParams.errors = [{instancePath:instancePath+"/nodeId",schemaPath:"spec://protocol/#/$defs/NodeId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
const _errs4 = errors;
if(typeof data.forward !== "boolean"){
validate_whole_ClusterTransferParams.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs4 === errors;
}
}
else {
validate_whole_ClusterTransferParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_ClusterTransferParams.errors = vErrors;
return errors === 0;
}

function validate_whole_KvBatchParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.actor === undefined){
data.actor = "api";
}
if(data.forward === undefined){
data.forward = true;
}
let missing0;
if((data.operations === undefined) && (missing0 = "operations")){
validate_whole_KvBatchParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.operations !== undefined){
let data0 = data.operations;
const _errs1 = errors;
if((typeof data0 !== "string" || data0.length > 699050) && func_d00d3541ce50(data0) > 4194304){
validate_whole_KvBatchParams.errors = [{instancePath:instancePath+"/operations",schemaPath:"#/properties/operations/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 4194304 bytes as JSON"}];
return false;
}
if(errors === _errs1){
if(Array.isArray(data0)){
if(data0.length > 256){
validate_whole_KvBatchParams.errors = [{instancePath:instancePath+"/operations",schemaPath:"#/properties/operations/maxItems",keyword:"maxItems",params:{limit: 256},message:"must NOT have more than 256 items"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_KvBatchParams.errors = [{instancePath:instancePath+"/operations",schemaPath:"#/properties/operations/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data0.length;
for(let i0=0; i0<len0; i0++){
const _errs3 = errors;
if(!(validate_type_Operation(data0[i0], {instancePath:instancePath+"/operations/" + i0,parentData:data0,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_Operation.errors : vErrors.concat(validate_type_Operation.errors);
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
validate_whole_KvBatchParams.errors = [{instancePath:instancePath+"/operations",schemaPath:"#/properties/operations/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data2 = data.actor;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data2 === "string"){
if(data2.length > 256 && func_0044e423799d(data2) > 256){
validate_whole_KvBatchParams.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_KvBatchParams.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data2.length > 341 && func_af38e15c7e24(data2) > 1024){
validate_whole_KvBatchParams.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 1024 bytes"}];
return false;
}
else {
if(!pattern_1561f629bf15.test(data2)){
validate_whole_KvBatchParams.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/pattern",keyword:"pattern",params:{},message:"must not contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_whole_KvBatchParams.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
if(valid0){
const _errs7 = errors;
if(typeof data.forward !== "boolean"){
validate_whole_KvBatchParams.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs7 === errors;
}
}
}
}
else {
validate_whole_KvBatchParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_KvBatchParams.errors = vErrors;
return errors === 0;
}

function validate_whole_KvDeleteParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.actor === undefined){
data.actor = "api";
}
if(data.forward === undefined){
data.forward = true;
}
let missing0;
if(((data.namespace === undefined) && (missing0 = "namespace")) || ((data.key === undefined) && (missing0 = "key"))){
validate_whole_KvDeleteParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.namespace !== undefined){
let data0 = data.namespace;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 512 && func_0044e423799d(data0) > 512){
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data0.length > 170 && func_af38e15c7e24(data0) > 512){
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_7a98caa3c0a9.test(data0)){
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/pattern",keyword:"pattern",params:{},message:"must be segments joined by '/', each of letters, digits, ':._@|-' and '%' with two hexadecimal digits, and none empty, '.' or '..'"}];
return false;
}
}
}
}
else {
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.key !== undefined){
let data1 = data.key;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 512 && func_0044e423799d(data1) > 512){
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data1.length > 170 && func_af38e15c7e24(data1) > 512){
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_ed0a923071ed.test(data1)){
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data2 = data.actor;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(data2.length > 256 && func_0044e423799d(data2) > 256){
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data2.length > 341 && func_af38e15c7e24(data2) > 1024){
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 1024 bytes"}];
return false;
}
else {
if(!pattern_1561f629bf15.test(data2)){
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/pattern",keyword:"pattern",params:{},message:"must not contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs7 === errors;
if(valid0){
if(data.cas !== undefined){
let data3 = data.cas;
const _errs10 = errors;
const _errs11 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs11){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 9007199254740991 || isNaN(data3)){
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data3 < 0 || isNaN(data3)){
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
const _errs13 = errors;
if(typeof data.forward !== "boolean"){
validate_whole_KvDeleteParams.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs13 === errors;
}
}
}
}
}
}
else {
validate_whole_KvDeleteParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_KvDeleteParams.errors = vErrors;
return errors === 0;
}

function validate_whole_KvGetParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.consistency === undefined){
data.consistency = "local";
}
if(data.forward === undefined){
data.forward = true;
}
let missing0;
if(((data.namespace === undefined) && (missing0 = "namespace")) || ((data.key === undefined) && (missing0 = "key"))){
validate_whole_KvGetParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.namespace !== undefined){
let data0 = data.namespace;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 512 && func_0044e423799d(data0) > 512){
validate_whole_KvGetParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data0.length > 170 && func_af38e15c7e24(data0) > 512){
validate_whole_KvGetParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_7a98caa3c0a9.test(data0)){
validate_whole_KvGetParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/pattern",keyword:"pattern",params:{},message:"must be segments joined by '/', each of letters, digits, ':._@|-' and '%' with two hexadecimal digits, and none empty, '.' or '..'"}];
return false;
}
}
}
}
else {
validate_whole_KvGetParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.key !== undefined){
let data1 = data.key;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 512 && func_0044e423799d(data1) > 512){
validate_whole_KvGetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_KvGetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data1.length > 170 && func_af38e15c7e24(data1) > 512){
validate_whole_KvGetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_ed0a923071ed.test(data1)){
validate_whole_KvGetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_whole_KvGetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data2 = data.consistency;
const _errs7 = errors;
if(typeof data2 !== "string"){
validate_whole_KvGetParams.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data2 === "local") || (data2 === "linearizable"))){
validate_whole_KvGetParams.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/enum",keyword:"enum",params:{allowedValues: schema_e32146093e34.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs7 === errors;
if(valid0){
const _errs10 = errors;
if(typeof data.forward !== "boolean"){
validate_whole_KvGetParams.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs10 === errors;
}
}
}
}
}
else {
validate_whole_KvGetParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_KvGetParams.errors = vErrors;
return errors === 0;
}

function validate_whole_KvListParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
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
if(data.consistency === undefined){
data.consistency = "local";
}
if(data.forward === undefined){
data.forward = true;
}
let missing0;
if((data.namespace === undefined) && (missing0 = "namespace")){
validate_whole_KvListParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.namespace !== undefined){
let data0 = data.namespace;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 512 && func_0044e423799d(data0) > 512){
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data0.length > 170 && func_af38e15c7e24(data0) > 512){
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_7a98caa3c0a9.test(data0)){
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/pattern",keyword:"pattern",params:{},message:"must be segments joined by '/', each of letters, digits, ':._@|-' and '%' with two hexadecimal digits, and none empty, '.' or '..'"}];
return false;
}
}
}
}
else {
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.prefix;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 512 && func_0044e423799d(data1) > 512){
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/prefix",schemaPath:"spec://protocol/#/$defs/KeyPrefix/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data1.length > 170 && func_af38e15c7e24(data1) > 512){
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/prefix",schemaPath:"spec://protocol/#/$defs/KeyPrefix/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_1561f629bf15.test(data1)){
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/prefix",schemaPath:"spec://protocol/#/$defs/KeyPrefix/pattern",keyword:"pattern",params:{},message:"must not contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
else {
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/prefix",schemaPath:"spec://protocol/#/$defs/KeyPrefix/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
if(valid0){
let data2 = data.limit;
const _errs7 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs7){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 > 1000 || isNaN(data2)){
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"}];
return false;
}
else {
if(data2 < 1 || isNaN(data2)){
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs7 === errors;
if(valid0){
if(data.cursor !== undefined){
let data3 = data.cursor;
const _errs9 = errors;
const _errs10 = errors;
if(errors === _errs10){
if(typeof data3 === "string"){
if(data3.length > 2048 && func_0044e423799d(data3) > 2048){
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/cursor",schemaPath:"spec://protocol/#/$defs/Cursor/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2048 characters"}];
return false;
}
else {
if(!pattern_9d939bc43b6a.test(data3)){
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/cursor",schemaPath:"spec://protocol/#/$defs/Cursor/pattern",keyword:"pattern",params:{},message:"must be a cursor returned with a page"}];
return false;
}
}
}
else {
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/cursor",schemaPath:"spec://protocol/#/$defs/Cursor/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs9 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data4 = data.consistency;
const _errs12 = errors;
if(typeof data4 !== "string"){
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data4 === "local") || (data4 === "linearizable"))){
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/enum",keyword:"enum",params:{allowedValues: schema_e32146093e34.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs12 === errors;
if(valid0){
const _errs15 = errors;
if(typeof data.forward !== "boolean"){
validate_whole_KvListParams.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs15 === errors;
}
}
}
}
}
}
}
else {
validate_whole_KvListParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_KvListParams.errors = vErrors;
return errors === 0;
}

function validate_whole_KvMgetParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.consistency === undefined){
data.consistency = "local";
}
if(data.forward === undefined){
data.forward = true;
}
let missing0;
if((data.keys === undefined) && (missing0 = "keys")){
validate_whole_KvMgetParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.keys !== undefined){
let data0 = data.keys;
const _errs1 = errors;
if(errors === _errs1){
if(Array.isArray(data0)){
if(data0.length > 1000){
validate_whole_KvMgetParams.errors = [{instancePath:instancePath+"/keys",schemaPath:"#/properties/keys/maxItems",keyword:"maxItems",params:{limit: 1000},message:"must NOT have more than 1000 items"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_KvMgetParams.errors = [{instancePath:instancePath+"/keys",schemaPath:"#/properties/keys/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data0.length;
for(let i0=0; i0<len0; i0++){
const _errs3 = errors;
if(!(validate_type_EntryAddress(data0[i0], {instancePath:instancePath+"/keys/" + i0,parentData:data0,parentDataProperty:i0,rootData}))){
vErrors = vErrors === null ? validate_type_EntryAddress.errors : vErrors.concat(validate_type_EntryAddress.errors);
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
validate_whole_KvMgetParams.errors = [{instancePath:instancePath+"/keys",schemaPath:"#/properties/keys/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data2 = data.consistency;
const _errs4 = errors;
if(typeof data2 !== "string"){
validate_whole_KvMgetParams.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data2 === "local") || (data2 === "linearizable"))){
validate_whole_KvMgetParams.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/enum",keyword:"enum",params:{allowedValues: schema_e32146093e34.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs4 === errors;
if(valid0){
const _errs7 = errors;
if(typeof data.forward !== "boolean"){
validate_whole_KvMgetParams.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs7 === errors;
}
}
}
}
else {
validate_whole_KvMgetParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_KvMgetParams.errors = vErrors;
return errors === 0;
}

function validate_whole_KvNamespacesParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.limit === undefined){
data.limit = 1000;
}
if(data.consistency === undefined){
data.consistency = "local";
}
if(data.forward === undefined){
data.forward = true;
}
if(data.namespace !== undefined){
let data0 = data.namespace;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 512 && func_0044e423799d(data0) > 512){
validate_whole_KvNamespacesParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data0.length > 170 && func_af38e15c7e24(data0) > 512){
validate_whole_KvNamespacesParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_7a98caa3c0a9.test(data0)){
validate_whole_KvNamespacesParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/pattern",keyword:"pattern",params:{},message:"must be segments joined by '/', each of letters, digits, ':._@|-' and '%' with two hexadecimal digits, and none empty, '.' or '..'"}];
return false;
}
}
}
}
else {
validate_whole_KvNamespacesParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.limit;
const _errs4 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_whole_KvNamespacesParams.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs4){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 1000 || isNaN(data1)){
validate_whole_KvNamespacesParams.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"}];
return false;
}
else {
if(data1 < 1 || isNaN(data1)){
validate_whole_KvNamespacesParams.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.cursor !== undefined){
let data2 = data.cursor;
const _errs6 = errors;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data2 === "string"){
if(data2.length > 2048 && func_0044e423799d(data2) > 2048){
validate_whole_KvNamespacesParams.errors = [{instancePath:instancePath+"/cursor",schemaPath:"spec://protocol/#/$defs/Cursor/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2048 characters"}];
return false;
}
else {
if(!pattern_9d939bc43b6a.test(data2)){
validate_whole_KvNamespacesParams.errors = [{instancePath:instancePath+"/cursor",schemaPath:"spec://protocol/#/$defs/Cursor/pattern",keyword:"pattern",params:{},message:"must be a cursor returned with a page"}];
return false;
}
}
}
else {
validate_whole_KvNamespacesParams.errors = [{instancePath:instancePath+"/cursor",schemaPath:"spec://protocol/#/$defs/Cursor/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs6 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data3 = data.consistency;
const _errs9 = errors;
if(typeof data3 !== "string"){
validate_whole_KvNamespacesParams.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if(!((data3 === "local") || (data3 === "linearizable"))){
validate_whole_KvNamespacesParams.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/enum",keyword:"enum",params:{allowedValues: schema_e32146093e34.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs9 === errors;
if(valid0){
const _errs12 = errors;
if(typeof data.forward !== "boolean"){
validate_whole_KvNamespacesParams.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs12 === errors;
}
}
}
}
}
else {
validate_whole_KvNamespacesParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_KvNamespacesParams.errors = vErrors;
return errors === 0;
}

function validate_whole_KvSetParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.actor === undefined){
data.actor = "api";
}
if(data.forward === undefined){
data.forward = true;
}
let missing0;
if((((data.namespace === undefined) && (missing0 = "namespace")) || ((data.key === undefined) && (missing0 = "key"))) || ((data.value === undefined) && (missing0 = "value"))){
validate_whole_KvSetParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.namespace !== undefined){
let data0 = data.namespace;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 512 && func_0044e423799d(data0) > 512){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data0.length > 170 && func_af38e15c7e24(data0) > 512){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_7a98caa3c0a9.test(data0)){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/pattern",keyword:"pattern",params:{},message:"must be segments joined by '/', each of letters, digits, ':._@|-' and '%' with two hexadecimal digits, and none empty, '.' or '..'"}];
return false;
}
}
}
}
else {
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.key !== undefined){
let data1 = data.key;
const _errs4 = errors;
const _errs5 = errors;
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 512 && func_0044e423799d(data1) > 512){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data1.length > 170 && func_af38e15c7e24(data1) > 512){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_ed0a923071ed.test(data1)){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.value !== undefined){
let data2 = data.value;
const _errs7 = errors;
if((typeof data2 !== "string" || data2.length > 174762) && func_d00d3541ce50(data2) > 1048576){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/value",schemaPath:"#/properties/value/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 1048576 bytes as JSON"}];
return false;
}
var valid0 = _errs7 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data3 = data.actor;
const _errs8 = errors;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data3 === "string"){
if(data3.length > 256 && func_0044e423799d(data3) > 256){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data3.length > 341 && func_af38e15c7e24(data3) > 1024){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 1024 bytes"}];
return false;
}
else {
if(!pattern_1561f629bf15.test(data3)){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/pattern",keyword:"pattern",params:{},message:"must not contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs8 === errors;
if(valid0){
if(data.cas !== undefined){
let data4 = data.cas;
const _errs11 = errors;
const _errs12 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs12){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 9007199254740991 || isNaN(data4)){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data4 < 0 || isNaN(data4)){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs11 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.expiresAt !== undefined){
let data5 = data.expiresAt;
const _errs14 = errors;
const _errs15 = errors;
if(!(((typeof data5 == "number") && (!(data5 % 1) && !isNaN(data5))) && (isFinite(data5)))){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs15){
if((typeof data5 == "number") && (isFinite(data5))){
if(data5 > 9007199254740991 || isNaN(data5)){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data5 < 1 || isNaN(data5)){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs14 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ttlMs !== undefined){
let data6 = data.ttlMs;
const _errs17 = errors;
const _errs18 = errors;
if(!(((typeof data6 == "number") && (!(data6 % 1) && !isNaN(data6))) && (isFinite(data6)))){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/ttlMs",schemaPath:"spec://protocol/#/$defs/Duration/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs18){
if((typeof data6 == "number") && (isFinite(data6))){
if(data6 > 9007199254740991 || isNaN(data6)){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/ttlMs",schemaPath:"spec://protocol/#/$defs/Duration/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data6 < 1 || isNaN(data6)){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/ttlMs",schemaPath:"spec://protocol/#/$defs/Duration/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
const _errs20 = errors;
if(typeof data.forward !== "boolean"){
validate_whole_KvSetParams.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs20 === errors;
if(valid0){
if((data.expiresAt !== undefined) && (data.ttlMs !== undefined)){
validate_whole_KvSetParams.errors = [{instancePath,schemaPath:"#/not",keyword:"not",params:{},message:"must not have both expiresAt and ttlMs"}];
return false;
}
}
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
validate_whole_KvSetParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_KvSetParams.errors = vErrors;
return errors === 0;
}

function validate_whole_StreamCall(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.jsonrpc === undefined) && (missing0 = "jsonrpc")) || ((data.method === undefined) && (missing0 = "method"))){
validate_whole_StreamCall.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.jsonrpc !== undefined){
let data0 = data.jsonrpc;
const _errs1 = errors;
if(typeof data0 !== "string"){
validate_whole_StreamCall.errors = [{instancePath:instancePath+"/jsonrpc",schemaPath:"#/properties/jsonrpc/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
if("2.0" !== data0){
validate_whole_StreamCall.errors = [{instancePath:instancePath+"/jsonrpc",schemaPath:"#/properties/jsonrpc/const",keyword:"const",params:{allowedValue: "2.0"},message:"must be equal to constant"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.id !== undefined){
const _errs3 = errors;
if(!(validate_type_StreamCallId(data.id, {instancePath:instancePath+"/id",parentData:data,parentDataProperty:"id",rootData}))){
vErrors = vErrors === null ? validate_type_StreamCallId.errors : vErrors.concat(validate_type_StreamCallId.errors);
errors = vErrors.length;
}
var valid0 = _errs3 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.method !== undefined){
let data2 = data.method;
const _errs4 = errors;
if(errors === _errs4){
if(typeof data2 === "string"){
if(data2.length > 64 && func_0044e423799d(data2) > 64){
validate_whole_StreamCall.errors = [{instancePath:instancePath+"/method",schemaPath:"#/properties/method/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 64 characters"}];
return false;
}
}
else {
validate_whole_StreamCall.errors = [{instancePath:instancePath+"/method",schemaPath:"#/properties/method/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.params !== undefined){
let data3 = data.params;
const _errs6 = errors;
if(errors === _errs6){
if(data3 && typeof data3 == "object" && !Array.isArray(data3)){
}
else {
validate_whole_StreamCall.errors = [{instancePath:instancePath+"/params",schemaPath:"#/properties/params/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
}
else {
validate_whole_StreamCall.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_StreamCall.errors = vErrors;
return errors === 0;
}

function validate_whole_WatchSubscribeParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.namespace === undefined) && (missing0 = "namespace")){
validate_whole_WatchSubscribeParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.namespace !== undefined){
let data0 = data.namespace;
const _errs1 = errors;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 512 && func_0044e423799d(data0) > 512){
validate_whole_WatchSubscribeParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data0.length > 170 && func_af38e15c7e24(data0) > 512){
validate_whole_WatchSubscribeParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_7a98caa3c0a9.test(data0)){
validate_whole_WatchSubscribeParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/pattern",keyword:"pattern",params:{},message:"must be segments joined by '/', each of letters, digits, ':._@|-' and '%' with two hexadecimal digits, and none empty, '.' or '..'"}];
return false;
}
}
}
}
else {
validate_whole_WatchSubscribeParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.sinceRevision !== undefined){
let data1 = data.sinceRevision;
const _errs4 = errors;
const _errs5 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
validate_whole_WatchSubscribeParams.errors = [{instancePath:instancePath+"/sinceRevision",schemaPath:"spec://protocol/#/$defs/Revision/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs5){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 9007199254740991 || isNaN(data1)){
validate_whole_WatchSubscribeParams.errors = [{instancePath:instancePath+"/sinceRevision",schemaPath:"spec://protocol/#/$defs/Revision/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data1 < 0 || isNaN(data1)){
validate_whole_WatchSubscribeParams.errors = [{instancePath:instancePath+"/sinceRevision",schemaPath:"spec://protocol/#/$defs/Revision/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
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
if(data.clusterId !== undefined){
let data2 = data.clusterId;
const _errs7 = errors;
const _errs8 = errors;
if(errors === _errs8){
if(typeof data2 === "string"){
if(!pattern_d19ac9e43a5d.test(data2)){
validate_whole_WatchSubscribeParams.errors = [{instancePath:instancePath+"/clusterId",schemaPath:"spec://protocol/#/$defs/ClusterId/pattern",keyword:"pattern",params:{},message:"must be 1 to 64 letters, digits and '._-', and start with a letter or digit"}];
return false;
}
}
else {
validate_whole_WatchSubscribeParams.errors = [{instancePath:instancePath+"/clusterId",schemaPath:"spec://protocol/#/$defs/ClusterId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_whole_WatchSubscribeParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_WatchSubscribeParams.errors = vErrors;
return errors === 0;
}

function validate_whole_WatchUnsubscribeParams(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.namespace === undefined) && (missing0 = "namespace")){
validate_whole_WatchUnsubscribeParams.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.namespace !== undefined){
let data0 = data.namespace;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 512 && func_0044e423799d(data0) > 512){
validate_whole_WatchUnsubscribeParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data0.length > 170 && func_af38e15c7e24(data0) > 512){
validate_whole_WatchUnsubscribeParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_7a98caa3c0a9.test(data0)){
validate_whole_WatchUnsubscribeParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/pattern",keyword:"pattern",params:{},message:"must be segments joined by '/', each of letters, digits, ':._@|-' and '%' with two hexadecimal digits, and none empty, '.' or '..'"}];
return false;
}
}
}
}
else {
validate_whole_WatchUnsubscribeParams.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_WatchUnsubscribeParams.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_WatchUnsubscribeParams.errors = vErrors;
return errors === 0;
}
