// Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.
/* eslint-disable */
import { codePoints, isNumeral, jsonBytes, utf8Bytes } from "../runtime/validation.ts";
export const KvSet_body = validate_whole_NewEntry;
export const BatchApply_body = validate_whole_NewBatch;
export const ClusterJoin_body = validate_whole_NewMember;
export const ClusterRemove_body = validate_whole_FormerMember;
export const ClusterTransfer_body = validate_whole_Successor;

const func_0044e423799d = codePoints;

const func_af38e15c7e24 = utf8Bytes;

const func_d00d3541ce50 = jsonBytes;

const pattern_1561f629bf15 = new RegExp("^[^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*(?:[\\ud800-\\udbff][\\udc00-\\udfff][^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*)*$");

const pattern_7a98caa3c0a9 = new RegExp("^(?!\\.{0,2}(?:/|$))[A-Za-z0-9:._@|-]*(?:%[0-9A-Fa-f]{2}[A-Za-z0-9:._@|-]*)*(?:/(?!\\.{0,2}(?:/|$))[A-Za-z0-9:._@|-]*(?:%[0-9A-Fa-f]{2}[A-Za-z0-9:._@|-]*)*)*$");

const pattern_90ce94a1bb50 = new RegExp("^(?:[A-Za-z0-9._-]+|\\[[0-9A-Fa-f:.]+\\]):[0-9]{1,5}$");

const pattern_d19ac9e43a5d = new RegExp("^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$");

const pattern_ed0a923071ed = new RegExp("^(?!\\.{1,2}$)[^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*(?:[\\ud800-\\udbff][\\udc00-\\udfff][^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*)*$");

const schema_3c84a8f9aefb = {"type":"object","required":["op"],"properties":{"op":{"enum":["set","delete","check"]}},"discriminator":{"propertyName":"op"},"oneOf":[{"$ref":"spec://protocol/#/$defs/SetOperation"},{"$ref":"spec://protocol/#/$defs/DeleteOperation"},{"$ref":"spec://protocol/#/$defs/CheckOperation"}]};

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

function validate_whole_FormerMember(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.nodeId === undefined) && (missing0 = "nodeId")){
validate_whole_FormerMember.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.nodeId !== undefined){
let data0 = data.nodeId;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_d19ac9e43a5d.test(data0)){
validate_whole_FormerMember.errors = [{instancePath:instancePath+"/nodeId",schemaPath:"spec://protocol/#/$defs/NodeId/pattern",keyword:"pattern",params:{},message:"must be 1 to 64 letters, digits and '._-', and start with a letter or digit"}];
return false;
}
}
else {
validate_whole_FormerMember.errors = [{instancePath:instancePath+"/nodeId",schemaPath:"spec://protocol/#/$defs/NodeId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
}
else {
validate_whole_FormerMember.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_FormerMember.errors = vErrors;
return errors === 0;
}

function validate_whole_NewBatch(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.actor === undefined){
data.actor = "api";
}
let missing0;
if((data.operations === undefined) && (missing0 = "operations")){
validate_whole_NewBatch.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.operations !== undefined){
let data0 = data.operations;
const _errs1 = errors;
if((typeof data0 !== "string" || data0.length > 699050) && func_d00d3541ce50(data0) > 4194304){
validate_whole_NewBatch.errors = [{instancePath:instancePath+"/operations",schemaPath:"#/properties/operations/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 4194304 bytes as JSON"}];
return false;
}
if(errors === _errs1){
if(Array.isArray(data0)){
if(data0.length > 256){
validate_whole_NewBatch.errors = [{instancePath:instancePath+"/operations",schemaPath:"#/properties/operations/maxItems",keyword:"maxItems",params:{limit: 256},message:"must NOT have more than 256 items"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_NewBatch.errors = [{instancePath:instancePath+"/operations",schemaPath:"#/properties/operations/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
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
validate_whole_NewBatch.errors = [{instancePath:instancePath+"/operations",schemaPath:"#/properties/operations/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate_whole_NewBatch.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data2.length < 1){
validate_whole_NewBatch.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data2.length > 341 && func_af38e15c7e24(data2) > 1024){
validate_whole_NewBatch.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 1024 bytes"}];
return false;
}
else {
if(!pattern_1561f629bf15.test(data2)){
validate_whole_NewBatch.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/pattern",keyword:"pattern",params:{},message:"must not contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_whole_NewBatch.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs4 === errors;
}
}
}
else {
validate_whole_NewBatch.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewBatch.errors = vErrors;
return errors === 0;
}

function validate_whole_NewEntry(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.actor === undefined){
data.actor = "api";
}
let missing0;
if((data.value === undefined) && (missing0 = "value")){
validate_whole_NewEntry.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.value !== undefined){
let data0 = data.value;
const _errs1 = errors;
if((typeof data0 !== "string" || data0.length > 174762) && func_d00d3541ce50(data0) > 1048576){
validate_whole_NewEntry.errors = [{instancePath:instancePath+"/value",schemaPath:"#/properties/value/x-max-json-bytes",keyword:"x-max-json-bytes",params:{},message:"must not be larger than 1048576 bytes as JSON"}];
return false;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.actor;
const _errs2 = errors;
const _errs3 = errors;
if(errors === _errs3){
if(typeof data1 === "string"){
if(data1.length > 256 && func_0044e423799d(data1) > 256){
validate_whole_NewEntry.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_NewEntry.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data1.length > 341 && func_af38e15c7e24(data1) > 1024){
validate_whole_NewEntry.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 1024 bytes"}];
return false;
}
else {
if(!pattern_1561f629bf15.test(data1)){
validate_whole_NewEntry.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/pattern",keyword:"pattern",params:{},message:"must not contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
else {
validate_whole_NewEntry.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs2 === errors;
if(valid0){
if(data.cas !== undefined){
let data2 = data.cas;
const _errs5 = errors;
const _errs6 = errors;
if(!(((typeof data2 == "number") && (!(data2 % 1) && !isNaN(data2))) && (isFinite(data2)))){
validate_whole_NewEntry.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs6){
if((typeof data2 == "number") && (isFinite(data2))){
if(data2 > 9007199254740991 || isNaN(data2)){
validate_whole_NewEntry.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data2 < 0 || isNaN(data2)){
validate_whole_NewEntry.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid0 = _errs5 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.expiresAt !== undefined){
let data3 = data.expiresAt;
const _errs8 = errors;
const _errs9 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
validate_whole_NewEntry.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs9){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 9007199254740991 || isNaN(data3)){
validate_whole_NewEntry.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data3 < 1 || isNaN(data3)){
validate_whole_NewEntry.errors = [{instancePath:instancePath+"/expiresAt",schemaPath:"spec://protocol/#/$defs/UnixMillis/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid0 = _errs8 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.ttlMs !== undefined){
let data4 = data.ttlMs;
const _errs11 = errors;
const _errs12 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
validate_whole_NewEntry.errors = [{instancePath:instancePath+"/ttlMs",schemaPath:"spec://protocol/#/$defs/Duration/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
if(errors === _errs12){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 9007199254740991 || isNaN(data4)){
validate_whole_NewEntry.errors = [{instancePath:instancePath+"/ttlMs",schemaPath:"spec://protocol/#/$defs/Duration/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data4 < 1 || isNaN(data4)){
validate_whole_NewEntry.errors = [{instancePath:instancePath+"/ttlMs",schemaPath:"spec://protocol/#/$defs/Duration/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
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
if((data.expiresAt !== undefined) && (data.ttlMs !== undefined)){
validate_whole_NewEntry.errors = [{instancePath,schemaPath:"#/not",keyword:"not",params:{},message:"must not have both expiresAt and ttlMs"}];
return false;
}
}
}
}
}
}
}
}
else {
validate_whole_NewEntry.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewEntry.errors = vErrors;
return errors === 0;
}

function validate_whole_NewMember(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.learner === undefined){
data.learner = false;
}
let missing0;
if(((data.nodeId === undefined) && (missing0 = "nodeId")) || ((data.address === undefined) && (missing0 = "address"))){
validate_whole_NewMember.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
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
validate_whole_NewMember.errors = [{instancePath:instancePath+"/nodeId",schemaPath:"spec://protocol/#/$defs/NodeId/pattern",keyword:"pattern",params:{},message:"must be 1 to 64 letters, digits and '._-', and start with a letter or digit"}];
return false;
}
}
else {
validate_whole_NewMember.errors = [{instancePath:instancePath+"/nodeId",schemaPath:"spec://protocol/#/$defs/NodeId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_whole_NewMember.errors = [{instancePath:instancePath+"/address",schemaPath:"spec://protocol/#/$defs/Address/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 261 characters"}];
return false;
}
else {
if(data1.length > 87 && func_af38e15c7e24(data1) > 261){
validate_whole_NewMember.errors = [{instancePath:instancePath+"/address",schemaPath:"spec://protocol/#/$defs/Address/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 261 bytes"}];
return false;
}
else {
if(!pattern_90ce94a1bb50.test(data1)){
validate_whole_NewMember.errors = [{instancePath:instancePath+"/address",schemaPath:"spec://protocol/#/$defs/Address/pattern",keyword:"pattern",params:{},message:"must be host:port"}];
return false;
}
}
}
}
else {
validate_whole_NewMember.errors = [{instancePath:instancePath+"/address",schemaPath:"spec://protocol/#/$defs/Address/type",keyword:"type",params:{type: "string"},message:"must be string"}];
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
validate_whole_NewMember.errors = [{instancePath:instancePath+"/learner",schemaPath:"#/properties/learner/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
var valid0 = _errs7 === errors;
}
}
}
}
else {
validate_whole_NewMember.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_NewMember.errors = vErrors;
return errors === 0;
}

function validate_whole_Successor(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.nodeId !== undefined){
let data0 = data.nodeId;
const _errs2 = errors;
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_d19ac9e43a5d.test(data0)){
validate_whole_Successor.errors = [{instancePath:instancePath+"/nodeId",schemaPath:"spec://protocol/#/$defs/NodeId/pattern",keyword:"pattern",params:{},message:"must be 1 to 64 letters, digits and '._-', and start with a letter or digit"}];
return false;
}
}
else {
validate_whole_Successor.errors = [{instancePath:instancePath+"/nodeId",schemaPath:"spec://protocol/#/$defs/NodeId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
}
}
else {
validate_whole_Successor.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_Successor.errors = vErrors;
return errors === 0;
}
