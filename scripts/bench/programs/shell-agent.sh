# An ACP agent for bash 5, which takes 3 MiB and little CPU time, so that many of them leave the machine to the server.
# For the prompt "pieces=N" it writes N pieces of text, 50 a second, and a tool call per 100 pieces or shorter turn.
# Pieces and tool calls contain "@" and the time of their write, in µs.
# For the prompt "edit=N" it changes N files of the benchmark's repository, each "step=N" apart. With "commit=1" it commits them.
LC_ALL=C
# Reading this pipe with a timeout sleeps without starting a process.
exec 9<> <(:)

update() {
  printf '{"jsonrpc":"2.0","method":"session/update","params":{"sessionId":"s","update":{%s}}}\n' "$1"
}

call_tool() {
  local id='"toolCallId":"c'$((++calls))'"' output='{"type":"content","content":{"type":"text","text":"export const answer = 42;"}}'
  local input='{"at":"@'${EPOCHREALTIME/./}'"}'
  update '"sessionUpdate":"tool_call",'"$id"',"title":"Read src/main.ts","kind":"read","status":"in_progress","rawInput":'"$input"
  update '"sessionUpdate":"tool_call_update",'"$id"',"status":"completed","content":['"$output"']'
}

stream() {
  # Random offsets keep the agents from writing at the same moment.
  local due=$((${EPOCHREALTIME/./} + RANDOM * 3)) phase=$((RANDOM % 100 % $1)) piece left seconds
  for ((piece = 0; piece < $1; piece++)); do
    if ((due += 20000, left = due - ${EPOCHREALTIME/./}, left > 0)); then
      printf -v seconds '0.%06d' "$left"
      read -rt "$seconds" -u 9
    fi
    update '"sessionUpdate":"agent_message_chunk","content":{"type":"text","text":"@'"${EPOCHREALTIME/./}"' "}'
    ((piece % 100 == phase)) && call_tool
  done
}

edit() {
  local file
  for ((file = 0; file < $1; file++)); do echo "$EPOCHREALTIME" >>"src/0/$((file * step)).txt" || exit; done
}

while IFS= read -r line; do
  [[ $line =~ \"id\":([0-9]+|\"[^\"]*\") ]] || continue
  id=${BASH_REMATCH[1]}
  case $line in
  *'"initialize"'*) result='{"protocolVersion":1,"agentCapabilities":{}}' ;;
  *'"session/new"'*) result='{"sessionId":"s"}' ;;
  *'"session/prompt"'*)
    [[ $line =~ pieces=([0-9]+) ]] && stream "${BASH_REMATCH[1]}"
    [[ $line =~ step=([0-9]+) ]] && step=${BASH_REMATCH[1]} || step=1
    [[ $line =~ edit=([0-9]+) ]] && edit "${BASH_REMATCH[1]}"
    [[ $line == *commit=1* ]] && git -c user.name=Bench -c user.email=bench@example.com commit -qam Edit
    result='{"stopReason":"end_turn"}'
    ;;
  *) result='{}' ;;
  esac
  printf '{"jsonrpc":"2.0","id":%s,"result":%s}\n' "$id" "$result"
done
