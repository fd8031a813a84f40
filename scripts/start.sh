# Runs Node.js with the settings of server/core/config/memory.ts, for `npm start` and the image. Those of the user take precedence.
# The shell of Windows has no `eval`, so there `npm start` runs the gateway directly, which reports that it needs WSL.
export MALLOC_ARENA_MAX="${MALLOC_ARENA_MAX-2}"
export MALLOC_MMAP_THRESHOLD_="${MALLOC_MMAP_THRESHOLD_-1048576}"
export MALLOC_TRIM_THRESHOLD_="${MALLOC_TRIM_THRESHOLD_-1048576}"
export NODE_OPTIONS="--max-semi-space-size=4 $NODE_OPTIONS"
exec node --no-parallel-scavenge "$@"
