// Generated from spec/concordance/*.tsp by `npm run generate`. Do not edit.
/* eslint-disable */
import { codePoints, isNumeral, jsonBytes, utf8Bytes } from "../runtime/validation.ts";
export const KvList_path = validate_88646f95dd7b;
export const KvList_query = validate_abeabffb2e65;
export const KvGet_path = validate_d8809a906036;
export const KvGet_query = validate_c0c99f1a5f60;
export const KvGet_header = validate_5bc14dcb84d7;
export const KvSet_path = validate_d8809a906036;
export const KvSet_query = validate_8b2548c2eeb7;
export const KvSet_header = validate_5bc14dcb84d7;
export const KvDelete_path = validate_d8809a906036;
export const KvDelete_query = validate_8e733df34420;
export const KvDelete_header = validate_5bc14dcb84d7;
export const BatchApply_query = validate_cd162384d6b0;
export const BatchApply_header = validate_b12dd9693297;
export const NamespacesList_query = validate_fe5272a15cf2;
export const ChangesList_query = validate_c6c3b7b1983f;
export const ClusterStatus_query = validate_acdee07a226e;
export const ClusterJoin_query = validate_cd162384d6b0;
export const ClusterRemove_query = validate_cd162384d6b0;
export const ClusterTransfer_query = validate_cd162384d6b0;

const func_0044e423799d = codePoints;

const func_7fc25ab3cedf = isNumeral;

const func_af38e15c7e24 = utf8Bytes;

const pattern_1561f629bf15 = new RegExp("^[^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*(?:[\\ud800-\\udbff][\\udc00-\\udfff][^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*)*$");

const pattern_7a98caa3c0a9 = new RegExp("^(?!\\.{0,2}(?:/|$))[A-Za-z0-9:._@|-]*(?:%[0-9A-Fa-f]{2}[A-Za-z0-9:._@|-]*)*(?:/(?!\\.{0,2}(?:/|$))[A-Za-z0-9:._@|-]*(?:%[0-9A-Fa-f]{2}[A-Za-z0-9:._@|-]*)*)*$");

const pattern_9d939bc43b6a = new RegExp("^[A-Za-z0-9_-]+$");

const pattern_9fc91278e394 = new RegExp("^(?:[ \\t]*\\*[ \\t]*|[ \\t,]*(?:(?:W/)?\"[!#-~\\u0080-\\u00ff]*\"(?:[ \\t]*,[ \\t,]*(?:W/)?\"[!#-~\\u0080-\\u00ff]*\")*[ \\t,]*)?)$");

const pattern_d19ac9e43a5d = new RegExp("^[A-Za-z0-9][A-Za-z0-9._-]{0,63}$");

const pattern_ed0a923071ed = new RegExp("^(?!\\.{1,2}$)[^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*(?:[\\ud800-\\udbff][\\udc00-\\udfff][^\\u0000-\\u001f\\u007f-\\u009f\\ud800-\\udfff]*)*$");

const schema_e32146093e34 = {"type":"string","enum":["local","linearizable"]};

function validate_5bc14dcb84d7(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data["if-match"] !== undefined){
let data0 = data["if-match"];
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 !== "string"){
let dataType0 = typeof data0;
let coerced0 = undefined;
if(!(coerced0 !== undefined)){
if(dataType0 == "number" || dataType0 == "boolean"){
coerced0 = "" + data0;
}
else if(data0 === null){
coerced0 = "";
}
else {
validate_5bc14dcb84d7.errors = [{instancePath:instancePath+"/if-match",schemaPath:"spec://protocol/#/$defs/EntityTags/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced0 !== undefined){
data0 = coerced0;
if(data !== undefined){
data["if-match"] = coerced0;
}
}
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_9fc91278e394.test(data0)){
validate_5bc14dcb84d7.errors = [{instancePath:instancePath+"/if-match",schemaPath:"spec://protocol/#/$defs/EntityTags/pattern",keyword:"pattern",params:{},message:"must be * or entity tags in quotes, separated by commas"}];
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
if(data["if-none-match"] !== undefined){
let data1 = data["if-none-match"];
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 !== "string"){
let dataType1 = typeof data1;
let coerced1 = undefined;
if(!(coerced1 !== undefined)){
if(dataType1 == "number" || dataType1 == "boolean"){
coerced1 = "" + data1;
}
else if(data1 === null){
coerced1 = "";
}
else {
validate_5bc14dcb84d7.errors = [{instancePath:instancePath+"/if-none-match",schemaPath:"spec://protocol/#/$defs/EntityTags/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced1 !== undefined){
data1 = coerced1;
if(data !== undefined){
data["if-none-match"] = coerced1;
}
}
}
if(errors === _errs5){
if(typeof data1 === "string"){
if(!pattern_9fc91278e394.test(data1)){
validate_5bc14dcb84d7.errors = [{instancePath:instancePath+"/if-none-match",schemaPath:"spec://protocol/#/$defs/EntityTags/pattern",keyword:"pattern",params:{},message:"must be * or entity tags in quotes, separated by commas"}];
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
else {
validate_5bc14dcb84d7.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_5bc14dcb84d7.errors = vErrors;
return errors === 0;
}

function validate_88646f95dd7b(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if((data.namespace === undefined) && (missing0 = "namespace")){
validate_88646f95dd7b.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.namespace !== undefined){
let data0 = data.namespace;
const _errs2 = errors;
if(typeof data0 !== "string"){
let dataType0 = typeof data0;
let coerced0 = undefined;
if(!(coerced0 !== undefined)){
if(dataType0 == "number" || dataType0 == "boolean"){
coerced0 = "" + data0;
}
else if(data0 === null){
coerced0 = "";
}
else {
validate_88646f95dd7b.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced0 !== undefined){
data0 = coerced0;
if(data !== undefined){
data["namespace"] = coerced0;
}
}
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 512 && func_0044e423799d(data0) > 512){
validate_88646f95dd7b.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data0.length > 170 && func_af38e15c7e24(data0) > 512){
validate_88646f95dd7b.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_7a98caa3c0a9.test(data0)){
validate_88646f95dd7b.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/pattern",keyword:"pattern",params:{},message:"must be segments joined by '/', each of letters, digits, ':._@|-' and '%' with two hexadecimal digits, and none empty, '.' or '..'"}];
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
validate_88646f95dd7b.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_88646f95dd7b.errors = vErrors;
return errors === 0;
}

function validate_8b2548c2eeb7(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.forward === undefined){
data.forward = true;
}
if(data.cas !== undefined){
let data0 = data.cas;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string" && !func_7fc25ab3cedf(data0, "integer")){
validate_8b2548c2eeb7.errors = [{instancePath:instancePath+"/cas",schemaPath:"#/properties/cas/allOf/0/x-numeral",keyword:"x-numeral",params:{},message:"must be "+"integer"}];
return false;
}
var valid1 = _errs2 === errors;
if(valid1){
const _errs3 = errors;
const _errs4 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
let dataType0 = typeof data0;
let coerced0 = undefined;
if(!(coerced0 !== undefined)){
if(dataType0 === "boolean" || data0 === null
              || (dataType0 === "string" && data0 && data0 == +data0 && !(data0 % 1))){
coerced0 = +data0;
}
else {
validate_8b2548c2eeb7.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
}
if(coerced0 !== undefined){
data0 = coerced0;
if(data !== undefined){
data["cas"] = coerced0;
}
}
}
if(errors === _errs4){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 > 9007199254740991 || isNaN(data0)){
validate_8b2548c2eeb7.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data0 < 0 || isNaN(data0)){
validate_8b2548c2eeb7.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid1 = _errs3 === errors;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.forward;
const _errs6 = errors;
if(typeof data1 !== "boolean"){
let coerced1 = undefined;
if(!(coerced1 !== undefined)){
if(data1 === "false" || data1 === 0 || data1 === null){
coerced1 = false;
}
else if(data1 === "true" || data1 === 1){
coerced1 = true;
}
else {
validate_8b2548c2eeb7.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
}
if(coerced1 !== undefined){
data1 = coerced1;
if(data !== undefined){
data["forward"] = coerced1;
}
}
}
var valid0 = _errs6 === errors;
}
}
else {
validate_8b2548c2eeb7.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_8b2548c2eeb7.errors = vErrors;
return errors === 0;
}

function validate_8e733df34420(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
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
let data0 = data.actor;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 !== "string"){
let dataType0 = typeof data0;
let coerced0 = undefined;
if(!(coerced0 !== undefined)){
if(dataType0 == "number" || dataType0 == "boolean"){
coerced0 = "" + data0;
}
else if(data0 === null){
coerced0 = "";
}
else {
validate_8e733df34420.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced0 !== undefined){
data0 = coerced0;
if(data !== undefined){
data["actor"] = coerced0;
}
}
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 256 && func_0044e423799d(data0) > 256){
validate_8e733df34420.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 256 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_8e733df34420.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data0.length > 341 && func_af38e15c7e24(data0) > 1024){
validate_8e733df34420.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 1024 bytes"}];
return false;
}
else {
if(!pattern_1561f629bf15.test(data0)){
validate_8e733df34420.errors = [{instancePath:instancePath+"/actor",schemaPath:"spec://protocol/#/$defs/Actor/pattern",keyword:"pattern",params:{},message:"must not contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
}
var valid0 = _errs1 === errors;
if(valid0){
if(data.cas !== undefined){
let data1 = data.cas;
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string" && !func_7fc25ab3cedf(data1, "integer")){
validate_8e733df34420.errors = [{instancePath:instancePath+"/cas",schemaPath:"#/properties/cas/allOf/0/x-numeral",keyword:"x-numeral",params:{},message:"must be "+"integer"}];
return false;
}
var valid2 = _errs5 === errors;
if(valid2){
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
let dataType1 = typeof data1;
let coerced1 = undefined;
if(!(coerced1 !== undefined)){
if(dataType1 === "boolean" || data1 === null
              || (dataType1 === "string" && data1 && data1 == +data1 && !(data1 % 1))){
coerced1 = +data1;
}
else {
validate_8e733df34420.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
}
if(coerced1 !== undefined){
data1 = coerced1;
if(data !== undefined){
data["cas"] = coerced1;
}
}
}
if(errors === _errs7){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 9007199254740991 || isNaN(data1)){
validate_8e733df34420.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data1 < 0 || isNaN(data1)){
validate_8e733df34420.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid2 = _errs6 === errors;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data2 = data.forward;
const _errs9 = errors;
if(typeof data2 !== "boolean"){
let coerced2 = undefined;
if(!(coerced2 !== undefined)){
if(data2 === "false" || data2 === 0 || data2 === null){
coerced2 = false;
}
else if(data2 === "true" || data2 === 1){
coerced2 = true;
}
else {
validate_8e733df34420.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
}
if(coerced2 !== undefined){
data2 = coerced2;
if(data !== undefined){
data["forward"] = coerced2;
}
}
}
var valid0 = _errs9 === errors;
}
}
}
else {
validate_8e733df34420.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_8e733df34420.errors = vErrors;
return errors === 0;
}

function validate_abeabffb2e65(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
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
let data0 = data.prefix;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 !== "string"){
let dataType0 = typeof data0;
let coerced0 = undefined;
if(!(coerced0 !== undefined)){
if(dataType0 == "number" || dataType0 == "boolean"){
coerced0 = "" + data0;
}
else if(data0 === null){
coerced0 = "";
}
else {
validate_abeabffb2e65.errors = [{instancePath:instancePath+"/prefix",schemaPath:"spec://protocol/#/$defs/KeyPrefix/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced0 !== undefined){
data0 = coerced0;
if(data !== undefined){
data["prefix"] = coerced0;
}
}
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 512 && func_0044e423799d(data0) > 512){
validate_abeabffb2e65.errors = [{instancePath:instancePath+"/prefix",schemaPath:"spec://protocol/#/$defs/KeyPrefix/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data0.length > 170 && func_af38e15c7e24(data0) > 512){
validate_abeabffb2e65.errors = [{instancePath:instancePath+"/prefix",schemaPath:"spec://protocol/#/$defs/KeyPrefix/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_1561f629bf15.test(data0)){
validate_abeabffb2e65.errors = [{instancePath:instancePath+"/prefix",schemaPath:"spec://protocol/#/$defs/KeyPrefix/pattern",keyword:"pattern",params:{},message:"must not contain control characters or unpaired surrogates"}];
return false;
}
}
}
}
}
var valid0 = _errs1 === errors;
if(valid0){
let data1 = data.limit;
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string" && !func_7fc25ab3cedf(data1, "integer")){
validate_abeabffb2e65.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/allOf/0/x-numeral",keyword:"x-numeral",params:{},message:"must be "+"integer"}];
return false;
}
var valid2 = _errs5 === errors;
if(valid2){
const _errs6 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
let dataType1 = typeof data1;
let coerced1 = undefined;
if(!(coerced1 !== undefined)){
if(dataType1 === "boolean" || data1 === null
              || (dataType1 === "string" && data1 && data1 == +data1 && !(data1 % 1))){
coerced1 = +data1;
}
else {
validate_abeabffb2e65.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/allOf/1/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
}
if(coerced1 !== undefined){
data1 = coerced1;
if(data !== undefined){
data["limit"] = coerced1;
}
}
}
if(errors === _errs6){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 1000 || isNaN(data1)){
validate_abeabffb2e65.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/allOf/1/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"}];
return false;
}
else {
if(data1 < 1 || isNaN(data1)){
validate_abeabffb2e65.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/allOf/1/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid2 = _errs6 === errors;
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.cursor !== undefined){
let data2 = data.cursor;
const _errs8 = errors;
const _errs9 = errors;
if(typeof data2 !== "string"){
let dataType2 = typeof data2;
let coerced2 = undefined;
if(!(coerced2 !== undefined)){
if(dataType2 == "number" || dataType2 == "boolean"){
coerced2 = "" + data2;
}
else if(data2 === null){
coerced2 = "";
}
else {
validate_abeabffb2e65.errors = [{instancePath:instancePath+"/cursor",schemaPath:"spec://protocol/#/$defs/Cursor/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced2 !== undefined){
data2 = coerced2;
if(data !== undefined){
data["cursor"] = coerced2;
}
}
}
if(errors === _errs9){
if(typeof data2 === "string"){
if(data2.length > 2048 && func_0044e423799d(data2) > 2048){
validate_abeabffb2e65.errors = [{instancePath:instancePath+"/cursor",schemaPath:"spec://protocol/#/$defs/Cursor/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2048 characters"}];
return false;
}
else {
if(!pattern_9d939bc43b6a.test(data2)){
validate_abeabffb2e65.errors = [{instancePath:instancePath+"/cursor",schemaPath:"spec://protocol/#/$defs/Cursor/pattern",keyword:"pattern",params:{},message:"must be a cursor returned with a page"}];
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
let data3 = data.consistency;
const _errs11 = errors;
if(typeof data3 !== "string"){
let dataType3 = typeof data3;
let coerced3 = undefined;
if(!(coerced3 !== undefined)){
if(dataType3 == "number" || dataType3 == "boolean"){
coerced3 = "" + data3;
}
else if(data3 === null){
coerced3 = "";
}
else {
validate_abeabffb2e65.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced3 !== undefined){
data3 = coerced3;
if(data !== undefined){
data["consistency"] = coerced3;
}
}
}
if(!((data3 === "local") || (data3 === "linearizable"))){
validate_abeabffb2e65.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/enum",keyword:"enum",params:{allowedValues: schema_e32146093e34.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs11 === errors;
if(valid0){
let data4 = data.forward;
const _errs14 = errors;
if(typeof data4 !== "boolean"){
let coerced4 = undefined;
if(!(coerced4 !== undefined)){
if(data4 === "false" || data4 === 0 || data4 === null){
coerced4 = false;
}
else if(data4 === "true" || data4 === 1){
coerced4 = true;
}
else {
validate_abeabffb2e65.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
}
if(coerced4 !== undefined){
data4 = coerced4;
if(data !== undefined){
data["forward"] = coerced4;
}
}
}
var valid0 = _errs14 === errors;
}
}
}
}
}
else {
validate_abeabffb2e65.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_abeabffb2e65.errors = vErrors;
return errors === 0;
}

function validate_acdee07a226e(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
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
let dataType0 = typeof data0;
let coerced0 = undefined;
if(!(coerced0 !== undefined)){
if(dataType0 == "number" || dataType0 == "boolean"){
coerced0 = "" + data0;
}
else if(data0 === null){
coerced0 = "";
}
else {
validate_acdee07a226e.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced0 !== undefined){
data0 = coerced0;
if(data !== undefined){
data["consistency"] = coerced0;
}
}
}
if(!((data0 === "local") || (data0 === "linearizable"))){
validate_acdee07a226e.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/enum",keyword:"enum",params:{allowedValues: schema_e32146093e34.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs1 === errors;
if(valid0){
let data1 = data.forward;
const _errs4 = errors;
if(typeof data1 !== "boolean"){
let coerced1 = undefined;
if(!(coerced1 !== undefined)){
if(data1 === "false" || data1 === 0 || data1 === null){
coerced1 = false;
}
else if(data1 === "true" || data1 === 1){
coerced1 = true;
}
else {
validate_acdee07a226e.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
}
if(coerced1 !== undefined){
data1 = coerced1;
if(data !== undefined){
data["forward"] = coerced1;
}
}
}
var valid0 = _errs4 === errors;
}
}
else {
validate_acdee07a226e.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_acdee07a226e.errors = vErrors;
return errors === 0;
}

function validate_b12dd9693297(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data["if-match"] !== undefined){
let data0 = data["if-match"];
const _errs2 = errors;
if(typeof data0 !== "string"){
let dataType0 = typeof data0;
let coerced0 = undefined;
if(!(coerced0 !== undefined)){
if(dataType0 == "number" || dataType0 == "boolean"){
coerced0 = "" + data0;
}
else if(data0 === null){
coerced0 = "";
}
else {
validate_b12dd9693297.errors = [{instancePath:instancePath+"/if-match",schemaPath:"spec://protocol/#/$defs/EntityTags/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced0 !== undefined){
data0 = coerced0;
if(data !== undefined){
data["if-match"] = coerced0;
}
}
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(!pattern_9fc91278e394.test(data0)){
validate_b12dd9693297.errors = [{instancePath:instancePath+"/if-match",schemaPath:"spec://protocol/#/$defs/EntityTags/pattern",keyword:"pattern",params:{},message:"must be * or entity tags in quotes, separated by commas"}];
return false;
}
}
}
}
}
else {
validate_b12dd9693297.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_b12dd9693297.errors = vErrors;
return errors === 0;
}

function validate_c0c99f1a5f60(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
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
if(data.cas !== undefined){
let data0 = data.cas;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 === "string" && !func_7fc25ab3cedf(data0, "integer")){
validate_c0c99f1a5f60.errors = [{instancePath:instancePath+"/cas",schemaPath:"#/properties/cas/allOf/0/x-numeral",keyword:"x-numeral",params:{},message:"must be "+"integer"}];
return false;
}
var valid1 = _errs2 === errors;
if(valid1){
const _errs3 = errors;
const _errs4 = errors;
if(!(((typeof data0 == "number") && (!(data0 % 1) && !isNaN(data0))) && (isFinite(data0)))){
let dataType0 = typeof data0;
let coerced0 = undefined;
if(!(coerced0 !== undefined)){
if(dataType0 === "boolean" || data0 === null
              || (dataType0 === "string" && data0 && data0 == +data0 && !(data0 % 1))){
coerced0 = +data0;
}
else {
validate_c0c99f1a5f60.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
}
if(coerced0 !== undefined){
data0 = coerced0;
if(data !== undefined){
data["cas"] = coerced0;
}
}
}
if(errors === _errs4){
if((typeof data0 == "number") && (isFinite(data0))){
if(data0 > 9007199254740991 || isNaN(data0)){
validate_c0c99f1a5f60.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data0 < 0 || isNaN(data0)){
validate_c0c99f1a5f60.errors = [{instancePath:instancePath+"/cas",schemaPath:"spec://protocol/#/$defs/Version/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid1 = _errs3 === errors;
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
let data1 = data.consistency;
const _errs6 = errors;
if(typeof data1 !== "string"){
let dataType1 = typeof data1;
let coerced1 = undefined;
if(!(coerced1 !== undefined)){
if(dataType1 == "number" || dataType1 == "boolean"){
coerced1 = "" + data1;
}
else if(data1 === null){
coerced1 = "";
}
else {
validate_c0c99f1a5f60.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced1 !== undefined){
data1 = coerced1;
if(data !== undefined){
data["consistency"] = coerced1;
}
}
}
if(!((data1 === "local") || (data1 === "linearizable"))){
validate_c0c99f1a5f60.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/enum",keyword:"enum",params:{allowedValues: schema_e32146093e34.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs6 === errors;
if(valid0){
let data2 = data.forward;
const _errs9 = errors;
if(typeof data2 !== "boolean"){
let coerced2 = undefined;
if(!(coerced2 !== undefined)){
if(data2 === "false" || data2 === 0 || data2 === null){
coerced2 = false;
}
else if(data2 === "true" || data2 === 1){
coerced2 = true;
}
else {
validate_c0c99f1a5f60.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
}
if(coerced2 !== undefined){
data2 = coerced2;
if(data !== undefined){
data["forward"] = coerced2;
}
}
}
var valid0 = _errs9 === errors;
}
}
}
else {
validate_c0c99f1a5f60.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_c0c99f1a5f60.errors = vErrors;
return errors === 0;
}

function validate_c6c3b7b1983f(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.limit === undefined){
data.limit = 1000;
}
if(data.waitMs === undefined){
data.waitMs = 0;
}
let missing0;
if(((data.namespace === undefined) && (missing0 = "namespace")) || ((data.since === undefined) && (missing0 = "since"))){
validate_c6c3b7b1983f.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.namespace !== undefined){
let data0 = data.namespace;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 !== "string"){
let dataType0 = typeof data0;
let coerced0 = undefined;
if(!(coerced0 !== undefined)){
if(dataType0 == "number" || dataType0 == "boolean"){
coerced0 = "" + data0;
}
else if(data0 === null){
coerced0 = "";
}
else {
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced0 !== undefined){
data0 = coerced0;
if(data !== undefined){
data["namespace"] = coerced0;
}
}
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 512 && func_0044e423799d(data0) > 512){
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data0.length > 170 && func_af38e15c7e24(data0) > 512){
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_7a98caa3c0a9.test(data0)){
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/pattern",keyword:"pattern",params:{},message:"must be segments joined by '/', each of letters, digits, ':._@|-' and '%' with two hexadecimal digits, and none empty, '.' or '..'"}];
return false;
}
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
if(data.since !== undefined){
let data1 = data.since;
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string" && !func_7fc25ab3cedf(data1, "integer")){
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/since",schemaPath:"#/properties/since/allOf/0/x-numeral",keyword:"x-numeral",params:{},message:"must be "+"integer"}];
return false;
}
var valid2 = _errs5 === errors;
if(valid2){
const _errs6 = errors;
const _errs7 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
let dataType1 = typeof data1;
let coerced1 = undefined;
if(!(coerced1 !== undefined)){
if(dataType1 === "boolean" || data1 === null
              || (dataType1 === "string" && data1 && data1 == +data1 && !(data1 % 1))){
coerced1 = +data1;
}
else {
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/since",schemaPath:"spec://protocol/#/$defs/Revision/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
}
if(coerced1 !== undefined){
data1 = coerced1;
if(data !== undefined){
data["since"] = coerced1;
}
}
}
if(errors === _errs7){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 9007199254740991 || isNaN(data1)){
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/since",schemaPath:"spec://protocol/#/$defs/Revision/maximum",keyword:"maximum",params:{comparison: "<=", limit: 9007199254740991},message:"must be <= 9007199254740991"}];
return false;
}
else {
if(data1 < 0 || isNaN(data1)){
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/since",schemaPath:"spec://protocol/#/$defs/Revision/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid2 = _errs6 === errors;
}
var valid0 = _errs4 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.clusterId !== undefined){
let data2 = data.clusterId;
const _errs9 = errors;
const _errs10 = errors;
if(typeof data2 !== "string"){
let dataType2 = typeof data2;
let coerced2 = undefined;
if(!(coerced2 !== undefined)){
if(dataType2 == "number" || dataType2 == "boolean"){
coerced2 = "" + data2;
}
else if(data2 === null){
coerced2 = "";
}
else {
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/clusterId",schemaPath:"spec://protocol/#/$defs/ClusterId/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced2 !== undefined){
data2 = coerced2;
if(data !== undefined){
data["clusterId"] = coerced2;
}
}
}
if(errors === _errs10){
if(typeof data2 === "string"){
if(!pattern_d19ac9e43a5d.test(data2)){
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/clusterId",schemaPath:"spec://protocol/#/$defs/ClusterId/pattern",keyword:"pattern",params:{},message:"must be 1 to 64 letters, digits and '._-', and start with a letter or digit"}];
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
let data3 = data.limit;
const _errs12 = errors;
const _errs13 = errors;
if(typeof data3 === "string" && !func_7fc25ab3cedf(data3, "integer")){
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/allOf/0/x-numeral",keyword:"x-numeral",params:{},message:"must be "+"integer"}];
return false;
}
var valid5 = _errs13 === errors;
if(valid5){
const _errs14 = errors;
if(!(((typeof data3 == "number") && (!(data3 % 1) && !isNaN(data3))) && (isFinite(data3)))){
let dataType3 = typeof data3;
let coerced3 = undefined;
if(!(coerced3 !== undefined)){
if(dataType3 === "boolean" || data3 === null
              || (dataType3 === "string" && data3 && data3 == +data3 && !(data3 % 1))){
coerced3 = +data3;
}
else {
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/allOf/1/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
}
if(coerced3 !== undefined){
data3 = coerced3;
if(data !== undefined){
data["limit"] = coerced3;
}
}
}
if(errors === _errs14){
if((typeof data3 == "number") && (isFinite(data3))){
if(data3 > 1000 || isNaN(data3)){
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/allOf/1/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"}];
return false;
}
else {
if(data3 < 1 || isNaN(data3)){
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/allOf/1/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid5 = _errs14 === errors;
}
var valid0 = _errs12 === errors;
if(valid0){
let data4 = data.waitMs;
const _errs16 = errors;
const _errs17 = errors;
if(typeof data4 === "string" && !func_7fc25ab3cedf(data4, "integer")){
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/waitMs",schemaPath:"#/properties/waitMs/allOf/0/x-numeral",keyword:"x-numeral",params:{},message:"must be "+"integer"}];
return false;
}
var valid6 = _errs17 === errors;
if(valid6){
const _errs18 = errors;
if(!(((typeof data4 == "number") && (!(data4 % 1) && !isNaN(data4))) && (isFinite(data4)))){
let dataType4 = typeof data4;
let coerced4 = undefined;
if(!(coerced4 !== undefined)){
if(dataType4 === "boolean" || data4 === null
              || (dataType4 === "string" && data4 && data4 == +data4 && !(data4 % 1))){
coerced4 = +data4;
}
else {
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/waitMs",schemaPath:"#/properties/waitMs/allOf/1/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
}
if(coerced4 !== undefined){
data4 = coerced4;
if(data !== undefined){
data["waitMs"] = coerced4;
}
}
}
if(errors === _errs18){
if((typeof data4 == "number") && (isFinite(data4))){
if(data4 > 30000 || isNaN(data4)){
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/waitMs",schemaPath:"#/properties/waitMs/allOf/1/maximum",keyword:"maximum",params:{comparison: "<=", limit: 30000},message:"must be <= 30000"}];
return false;
}
else {
if(data4 < 0 || isNaN(data4)){
validate_c6c3b7b1983f.errors = [{instancePath:instancePath+"/waitMs",schemaPath:"#/properties/waitMs/allOf/1/minimum",keyword:"minimum",params:{comparison: ">=", limit: 0},message:"must be >= 0"}];
return false;
}
}
}
}
var valid6 = _errs18 === errors;
}
var valid0 = _errs16 === errors;
}
}
}
}
}
}
else {
validate_c6c3b7b1983f.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_c6c3b7b1983f.errors = vErrors;
return errors === 0;
}

function validate_cd162384d6b0(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
if(data.forward === undefined){
data.forward = true;
}
let data0 = data.forward;
if(typeof data0 !== "boolean"){
let coerced0 = undefined;
if(!(coerced0 !== undefined)){
if(data0 === "false" || data0 === 0 || data0 === null){
coerced0 = false;
}
else if(data0 === "true" || data0 === 1){
coerced0 = true;
}
else {
validate_cd162384d6b0.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
}
if(coerced0 !== undefined){
data0 = coerced0;
if(data !== undefined){
data["forward"] = coerced0;
}
}
}
}
else {
validate_cd162384d6b0.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_cd162384d6b0.errors = vErrors;
return errors === 0;
}

function validate_d8809a906036(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.namespace === undefined) && (missing0 = "namespace")) || ((data.key === undefined) && (missing0 = "key"))){
validate_d8809a906036.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.namespace !== undefined){
let data0 = data.namespace;
const _errs1 = errors;
const _errs2 = errors;
if(typeof data0 !== "string"){
let dataType0 = typeof data0;
let coerced0 = undefined;
if(!(coerced0 !== undefined)){
if(dataType0 == "number" || dataType0 == "boolean"){
coerced0 = "" + data0;
}
else if(data0 === null){
coerced0 = "";
}
else {
validate_d8809a906036.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced0 !== undefined){
data0 = coerced0;
if(data !== undefined){
data["namespace"] = coerced0;
}
}
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 512 && func_0044e423799d(data0) > 512){
validate_d8809a906036.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data0.length > 170 && func_af38e15c7e24(data0) > 512){
validate_d8809a906036.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_7a98caa3c0a9.test(data0)){
validate_d8809a906036.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/pattern",keyword:"pattern",params:{},message:"must be segments joined by '/', each of letters, digits, ':._@|-' and '%' with two hexadecimal digits, and none empty, '.' or '..'"}];
return false;
}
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
if(data.key !== undefined){
let data1 = data.key;
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 !== "string"){
let dataType1 = typeof data1;
let coerced1 = undefined;
if(!(coerced1 !== undefined)){
if(dataType1 == "number" || dataType1 == "boolean"){
coerced1 = "" + data1;
}
else if(data1 === null){
coerced1 = "";
}
else {
validate_d8809a906036.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced1 !== undefined){
data1 = coerced1;
if(data !== undefined){
data["key"] = coerced1;
}
}
}
if(errors === _errs5){
if(typeof data1 === "string"){
if(data1.length > 512 && func_0044e423799d(data1) > 512){
validate_d8809a906036.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data1.length < 1){
validate_d8809a906036.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
else {
if(data1.length > 170 && func_af38e15c7e24(data1) > 512){
validate_d8809a906036.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_ed0a923071ed.test(data1)){
validate_d8809a906036.errors = [{instancePath:instancePath+"/key",schemaPath:"spec://protocol/#/$defs/Key/pattern",keyword:"pattern",params:{},message:"must not be '.' or '..', or contain control characters or unpaired surrogates"}];
return false;
}
}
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
}
else {
validate_d8809a906036.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_d8809a906036.errors = vErrors;
return errors === 0;
}

function validate_fe5272a15cf2(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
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
if(typeof data0 !== "string"){
let dataType0 = typeof data0;
let coerced0 = undefined;
if(!(coerced0 !== undefined)){
if(dataType0 == "number" || dataType0 == "boolean"){
coerced0 = "" + data0;
}
else if(data0 === null){
coerced0 = "";
}
else {
validate_fe5272a15cf2.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced0 !== undefined){
data0 = coerced0;
if(data !== undefined){
data["namespace"] = coerced0;
}
}
}
if(errors === _errs2){
if(typeof data0 === "string"){
if(data0.length > 512 && func_0044e423799d(data0) > 512){
validate_fe5272a15cf2.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 512 characters"}];
return false;
}
else {
if(data0.length > 170 && func_af38e15c7e24(data0) > 512){
validate_fe5272a15cf2.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/x-max-bytes",keyword:"x-max-bytes",params:{},message:"must not be larger than 512 bytes"}];
return false;
}
else {
if(!pattern_7a98caa3c0a9.test(data0)){
validate_fe5272a15cf2.errors = [{instancePath:instancePath+"/namespace",schemaPath:"spec://protocol/#/$defs/Namespace/pattern",keyword:"pattern",params:{},message:"must be segments joined by '/', each of letters, digits, ':._@|-' and '%' with two hexadecimal digits, and none empty, '.' or '..'"}];
return false;
}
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
let data1 = data.limit;
const _errs4 = errors;
const _errs5 = errors;
if(typeof data1 === "string" && !func_7fc25ab3cedf(data1, "integer")){
validate_fe5272a15cf2.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/allOf/0/x-numeral",keyword:"x-numeral",params:{},message:"must be "+"integer"}];
return false;
}
var valid2 = _errs5 === errors;
if(valid2){
const _errs6 = errors;
if(!(((typeof data1 == "number") && (!(data1 % 1) && !isNaN(data1))) && (isFinite(data1)))){
let dataType1 = typeof data1;
let coerced1 = undefined;
if(!(coerced1 !== undefined)){
if(dataType1 === "boolean" || data1 === null
              || (dataType1 === "string" && data1 && data1 == +data1 && !(data1 % 1))){
coerced1 = +data1;
}
else {
validate_fe5272a15cf2.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/allOf/1/type",keyword:"type",params:{type: "integer"},message:"must be integer"}];
return false;
}
}
if(coerced1 !== undefined){
data1 = coerced1;
if(data !== undefined){
data["limit"] = coerced1;
}
}
}
if(errors === _errs6){
if((typeof data1 == "number") && (isFinite(data1))){
if(data1 > 1000 || isNaN(data1)){
validate_fe5272a15cf2.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/allOf/1/maximum",keyword:"maximum",params:{comparison: "<=", limit: 1000},message:"must be <= 1000"}];
return false;
}
else {
if(data1 < 1 || isNaN(data1)){
validate_fe5272a15cf2.errors = [{instancePath:instancePath+"/limit",schemaPath:"#/properties/limit/allOf/1/minimum",keyword:"minimum",params:{comparison: ">=", limit: 1},message:"must be >= 1"}];
return false;
}
}
}
}
var valid2 = _errs6 === errors;
}
var valid0 = _errs4 === errors;
if(valid0){
if(data.cursor !== undefined){
let data2 = data.cursor;
const _errs8 = errors;
const _errs9 = errors;
if(typeof data2 !== "string"){
let dataType2 = typeof data2;
let coerced2 = undefined;
if(!(coerced2 !== undefined)){
if(dataType2 == "number" || dataType2 == "boolean"){
coerced2 = "" + data2;
}
else if(data2 === null){
coerced2 = "";
}
else {
validate_fe5272a15cf2.errors = [{instancePath:instancePath+"/cursor",schemaPath:"spec://protocol/#/$defs/Cursor/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced2 !== undefined){
data2 = coerced2;
if(data !== undefined){
data["cursor"] = coerced2;
}
}
}
if(errors === _errs9){
if(typeof data2 === "string"){
if(data2.length > 2048 && func_0044e423799d(data2) > 2048){
validate_fe5272a15cf2.errors = [{instancePath:instancePath+"/cursor",schemaPath:"spec://protocol/#/$defs/Cursor/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 2048 characters"}];
return false;
}
else {
if(!pattern_9d939bc43b6a.test(data2)){
validate_fe5272a15cf2.errors = [{instancePath:instancePath+"/cursor",schemaPath:"spec://protocol/#/$defs/Cursor/pattern",keyword:"pattern",params:{},message:"must be a cursor returned with a page"}];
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
let data3 = data.consistency;
const _errs11 = errors;
if(typeof data3 !== "string"){
let dataType3 = typeof data3;
let coerced3 = undefined;
if(!(coerced3 !== undefined)){
if(dataType3 == "number" || dataType3 == "boolean"){
coerced3 = "" + data3;
}
else if(data3 === null){
coerced3 = "";
}
else {
validate_fe5272a15cf2.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
if(coerced3 !== undefined){
data3 = coerced3;
if(data !== undefined){
data["consistency"] = coerced3;
}
}
}
if(!((data3 === "local") || (data3 === "linearizable"))){
validate_fe5272a15cf2.errors = [{instancePath:instancePath+"/consistency",schemaPath:"spec://protocol/#/$defs/Consistency/enum",keyword:"enum",params:{allowedValues: schema_e32146093e34.enum},message:"must be equal to one of the allowed values"}];
return false;
}
var valid0 = _errs11 === errors;
if(valid0){
let data4 = data.forward;
const _errs14 = errors;
if(typeof data4 !== "boolean"){
let coerced4 = undefined;
if(!(coerced4 !== undefined)){
if(data4 === "false" || data4 === 0 || data4 === null){
coerced4 = false;
}
else if(data4 === "true" || data4 === 1){
coerced4 = true;
}
else {
validate_fe5272a15cf2.errors = [{instancePath:instancePath+"/forward",schemaPath:"#/properties/forward/type",keyword:"type",params:{type: "boolean"},message:"must be boolean"}];
return false;
}
}
if(coerced4 !== undefined){
data4 = coerced4;
if(data !== undefined){
data["forward"] = coerced4;
}
}
}
var valid0 = _errs14 === errors;
}
}
}
}
}
else {
validate_fe5272a15cf2.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_fe5272a15cf2.errors = vErrors;
return errors === 0;
}
