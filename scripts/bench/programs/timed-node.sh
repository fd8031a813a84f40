#!/usr/bin/env bash
# Stands in for `node` in a folder that has the real one as `real/node`. Appends the start, the end and the arguments of a command to the
# file `times`. The programs that the command starts are part of it, and run without this script.
folder=${0%/*}
began=$EPOCHREALTIME
PATH=$folder/real:$PATH node "$@"
status=$?
echo "$began $EPOCHREALTIME $*" >>"$folder/times"
exit $status
