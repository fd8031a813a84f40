# Runs Node.js for the image and for npm start, with the settings of server/core/config/memory.ts. Those of the user take precedence.
export MALLOC_ARENA_MAX="${MALLOC_ARENA_MAX-2}"
export MALLOC_MMAP_THRESHOLD_="${MALLOC_MMAP_THRESHOLD_-1048576}"
export MALLOC_TRIM_THRESHOLD_="${MALLOC_TRIM_THRESHOLD_-1048576}"
export NODE_OPTIONS="--max-semi-space-size=4 $NODE_OPTIONS"
exec node --no-parallel-scavenge "$@"
