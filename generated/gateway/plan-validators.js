// Generated from spec/main.tsp by `npm run generate`. Do not edit.
/* eslint-disable */
import { codePoints, isNumeral, jsonBytes } from "../runtime/validation.ts";
export const TaskPlan = validate_whole_TaskPlan;

const func_0044e423799d = codePoints;

const pattern_d88886b3d669 = new RegExp("\\S", "");

const pattern_eb703d5bca57 = new RegExp("^\\S(.*\\S)?$", "");

function validate_whole_TaskPlan(data, {instancePath="", parentData, parentDataProperty, rootData=data}={}){
let vErrors = null;
let errors = 0;
if(errors === 0){
if(data && typeof data == "object" && !Array.isArray(data)){
let missing0;
if(((data.name === undefined) && (missing0 = "name")) || ((data.tasks === undefined) && (missing0 = "tasks"))){
validate_whole_TaskPlan.errors = [{instancePath,schemaPath:"#/required",keyword:"required",params:{missingProperty: missing0},message:"must have required property '"+missing0+"'"}];
return false;
}
else {
if(data.name !== undefined){
let data0 = data.name;
const _errs1 = errors;
if(errors === _errs1){
if(typeof data0 === "string"){
if(!pattern_eb703d5bca57.test(data0)){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/pattern",keyword:"pattern",params:{pattern: "^\\S(.*\\S)?$"},message:"must match pattern \""+"^\\S(.*\\S)?$"+"\""}];
return false;
}
else {
if(data0.length > 100 && func_0044e423799d(data0) > 100){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data0.length < 1){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
}
else {
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/name",schemaPath:"#/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid0 = _errs1 === errors;
}
else {
var valid0 = true;
}
if(valid0){
if(data.tasks !== undefined){
let data1 = data.tasks;
const _errs3 = errors;
if(errors === _errs3){
if(Array.isArray(data1)){
if(data1.length > 20){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks",schemaPath:"#/properties/tasks/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
if(data1.length < 1){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks",schemaPath:"#/properties/tasks/minItems",keyword:"minItems",params:{limit: 1},message:"must NOT have fewer than 1 items"}];
return false;
}
else {
var valid1 = true;
const len0 = data1.length;
for(let i0=0; i0<len0; i0++){
let data2 = data1[i0];
const _errs5 = errors;
if(errors === _errs5){
if(data2 && typeof data2 == "object" && !Array.isArray(data2)){
let missing1;
if((((data2.name === undefined) && (missing1 = "name")) || ((data2.prompt === undefined) && (missing1 = "prompt"))) || ((data2.after === undefined) && (missing1 = "after"))){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0,schemaPath:"#/properties/tasks/items/required",keyword:"required",params:{missingProperty: missing1},message:"must have required property '"+missing1+"'"}];
return false;
}
else {
if(data2.name !== undefined){
let data3 = data2.name;
const _errs7 = errors;
if(errors === _errs7){
if(typeof data3 === "string"){
if(!pattern_eb703d5bca57.test(data3)){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0+"/name",schemaPath:"#/properties/tasks/items/properties/name/pattern",keyword:"pattern",params:{pattern: "^\\S(.*\\S)?$"},message:"must match pattern \""+"^\\S(.*\\S)?$"+"\""}];
return false;
}
else {
if(data3.length > 100 && func_0044e423799d(data3) > 100){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0+"/name",schemaPath:"#/properties/tasks/items/properties/name/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 100 characters"}];
return false;
}
else {
if(data3.length < 1){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0+"/name",schemaPath:"#/properties/tasks/items/properties/name/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
}
else {
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0+"/name",schemaPath:"#/properties/tasks/items/properties/name/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid2 = _errs7 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data2.prompt !== undefined){
let data4 = data2.prompt;
const _errs9 = errors;
if(errors === _errs9){
if(typeof data4 === "string"){
if(!pattern_d88886b3d669.test(data4)){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0+"/prompt",schemaPath:"#/properties/tasks/items/properties/prompt/pattern",keyword:"pattern",params:{pattern: "\\S"},message:"must match pattern \""+"\\S"+"\""}];
return false;
}
else {
if(data4.length > 20000 && func_0044e423799d(data4) > 20000){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0+"/prompt",schemaPath:"#/properties/tasks/items/properties/prompt/maxLength",keyword:"maxLength",params:{},message:"must NOT have more than 20000 characters"}];
return false;
}
else {
if(data4.length < 1){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0+"/prompt",schemaPath:"#/properties/tasks/items/properties/prompt/minLength",keyword:"minLength",params:{},message:"must NOT have fewer than 1 characters"}];
return false;
}
}
}
}
else {
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0+"/prompt",schemaPath:"#/properties/tasks/items/properties/prompt/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
}
var valid2 = _errs9 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data2.after !== undefined){
let data5 = data2.after;
const _errs11 = errors;
if(errors === _errs11){
if(Array.isArray(data5)){
if(data5.length > 20){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0+"/after",schemaPath:"#/properties/tasks/items/properties/after/maxItems",keyword:"maxItems",params:{limit: 20},message:"must NOT have more than 20 items"}];
return false;
}
else {
var valid3 = true;
const len1 = data5.length;
for(let i1=0; i1<len1; i1++){
const _errs13 = errors;
if(typeof data5[i1] !== "string"){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0+"/after/" + i1,schemaPath:"#/properties/tasks/items/properties/after/items/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid3 = _errs13 === errors;
if(!valid3){
break;
}
}
}
}
else {
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0+"/after",schemaPath:"#/properties/tasks/items/properties/after/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid2 = _errs11 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data2.changesTests !== undefined){
let data7 = data2.changesTests;
const _errs15 = errors;
if(errors === _errs15){
if(Array.isArray(data7)){
if(data7.length > 100){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0+"/changesTests",schemaPath:"#/properties/tasks/items/properties/changesTests/maxItems",keyword:"maxItems",params:{limit: 100},message:"must NOT have more than 100 items"}];
return false;
}
else {
var valid4 = true;
const len2 = data7.length;
for(let i2=0; i2<len2; i2++){
const _errs17 = errors;
if(typeof data7[i2] !== "string"){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0+"/changesTests/" + i2,schemaPath:"#/properties/tasks/items/properties/changesTests/items/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid4 = _errs17 === errors;
if(!valid4){
break;
}
}
}
}
else {
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0+"/changesTests",schemaPath:"#/properties/tasks/items/properties/changesTests/type",keyword:"type",params:{type: "array"},message:"must be array"}];
return false;
}
}
var valid2 = _errs15 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data2.agent !== undefined){
const _errs19 = errors;
if(typeof data2.agent !== "string"){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0+"/agent",schemaPath:"#/properties/tasks/items/properties/agent/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid2 = _errs19 === errors;
}
else {
var valid2 = true;
}
if(valid2){
if(data2.repository !== undefined){
const _errs21 = errors;
if(typeof data2.repository !== "string"){
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0+"/repository",schemaPath:"#/properties/tasks/items/properties/repository/type",keyword:"type",params:{type: "string"},message:"must be string"}];
return false;
}
var valid2 = _errs21 === errors;
}
else {
var valid2 = true;
}
}
}
}
}
}
}
}
else {
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks/" + i0,schemaPath:"#/properties/tasks/items/type",keyword:"type",params:{type: "object"},message:"must be object"}];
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
validate_whole_TaskPlan.errors = [{instancePath:instancePath+"/tasks",schemaPath:"#/properties/tasks/type",keyword:"type",params:{type: "array"},message:"must be array"}];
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
validate_whole_TaskPlan.errors = [{instancePath,schemaPath:"#/type",keyword:"type",params:{type: "object"},message:"must be object"}];
return false;
}
}
validate_whole_TaskPlan.errors = vErrors;
return errors === 0;
}
