// `serve.js` is the same program as plain JavaScript, which starts faster because it needs no type stripper. Both can be run.
import "./serve.js";
