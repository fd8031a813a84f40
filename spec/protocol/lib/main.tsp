import "../index.js";
import "./messages.tsp";
import "./access.tsp";
import "./tables.tsp";
import "./rpc.tsp";
import "./requirements.tsp";
import "./work.tsp";
