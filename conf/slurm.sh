#!/usr/bin/env bash
# Runs a search in one Slurm allocation: a core node on the first machine, and a worker node on every machine.
# The arguments are options of nas submit. Call it in a folder that all machines share:
#
#   sbatch --job-name=first --nodes=4 /opt/actor-nas/conf/slurm.sh --preset paper --data ptb
#
# The job writes to a folder with its name. The same command continues an interrupted search.
#
#   NAS_HOME     folder of the distribution on all machines (default: /opt/actor-nas)
#   NAS_PORT     port of the core node; its web server has the next one (default: derived from the job's number)
#   NAS_DEVICES  devices of each worker node (default: its allocated GPUs, or else the CPU)
#
# With NAS_LEAVE_WHEN_IDLE, the job ends when the last worker node has left, as during a long pause. Until then it
# keeps all its machines.
#
#SBATCH --job-name=actor-nas
#SBATCH --nodes=2
#SBATCH --ntasks-per-node=1
#SBATCH --gres=gpu:1
#SBATCH --cpus-per-task=4
#SBATCH --mem=24G
#SBATCH --time=24:00:00
# Jobs with one name run one after the other, because they share a folder.
#SBATCH --dependency=singleton
# The search survives the loss of a worker's machine.
#SBATCH --no-kill
# The core node gets two minutes to save the search before the time limit.
#SBATCH --signal=B:USR1@120
set -euo pipefail

fail() {
  echo "slurm.sh: $1" >&2
  exit 1
}

# Prints the address at which Slurm reaches this machine.
address() {
  scontrol show node "$SLURMD_NODENAME" | sed -n 's/.*NodeAddr=\([^ ]*\).*/\1/p'
}

# Names the GPUs instead of using auto, so that a node with an unusable GPU fails.
worker_node() {
  local gpus
  gpus=$(seq --separator=, --format=gpu:%g 0 $((${SLURM_GPUS_ON_NODE:-0} - 1)))
  NAS_HOST=$(address) NAS_PORT=0 NAS_HTTP_PORT=0 NAS_DEVICES=${NAS_DEVICES:-${gpus:-cpu}} \
    exec "$NAS_HOME/bin/nas" node --config "$NAS_HOME/conf/worker.conf"
}

# Prints the stages of the cluster and of its searches, one per line.
stages() {
  "$nas" status --token-file "$token" --json 2>/dev/null | grep -o '"stage":"[^"]*"' | cut -d '"' -f 4
}

# Unlike a plain sleep, this lets a signal end the script at once.
pause() {
  sleep "$1" &
  wait $!
}

# Prints the number of worker nodes that have joined.
joined() {
  "$nas" status --token-file "$token" --json 2>/dev/null | grep -o '"devices":\["' | wc -l
}

# Waits for the worker nodes, because a model is sized for their kind of device and their smallest GPU.
# If some are late, sets "expected" to the option that counts them too.
await_workers() {
  local nodes count=0 end=$((SECONDS + 120)) each
  expected=
  while ((count < SLURM_JOB_NUM_NODES && SECONDS < end)) && kill -0 "$workers" 2>/dev/null; do
    pause 1
    nodes=$(joined) || continue
    ((count > 0)) || end=$((SECONDS + 15))
    count=$nodes
  done
  if ((count < SLURM_JOB_NUM_NODES)); then
    each=${SLURM_GPUS_ON_NODE:-0}
    ((each > 0)) || each=${NAS_WORKERS:-1}
    [[ $each =~ ^[1-9][0-9]*$ ]] || each=1
    expected=--expect-workers=$((SLURM_JOB_NUM_NODES * each))
  fi
}

# Slurm ends the worker nodes when this script has ended.
end_core_node() {
  trap '' TERM USR1
  kill "$core" 2>/dev/null || true
  wait "$core" || true
}

[[ -n ${SLURMD_NODENAME:-} ]] || fail "this is no Slurm job. Start the script with sbatch."
export NAS_HOME=${NAS_HOME:-/opt/actor-nas}
nas=$NAS_HOME/bin/nas
[[ -x $nas ]] || fail "$nas does not exist. Set NAS_HOME to the folder of the distribution."
folder=$PWD/$SLURM_JOB_NAME
submitted=$folder/submitted
token=$folder/cluster/http-token
if [[ -f $submitted && $(<"$submitted") != "$*" ]]; then
  fail "$folder has a search with the options '$(<"$submitted")'. Repeat them, or choose another --job-name."
fi

port=${NAS_PORT:-$((20000 + SLURM_JOB_ID % 5000 * 2))}
host=$(address)
export NAS_SEEDS=$host:$port NAS_CORE=http://127.0.0.1:$((port + 1))
export NAS_RUNS=$folder/runs NAS_CLUSTER_DIRECTORY=$folder/cluster
if ((${SLURM_MEM_PER_NODE:-0} > 0)); then
  # a third for each of two heaps, and a third for TensorFlow
  export NAS_JAVA_OPTS="-Xmx$((SLURM_MEM_PER_NODE / 3))m ${NAS_JAVA_OPTS:-}"
fi

# The jobs of other users reach the ports too, so the nodes use TLS.
mkdir -p "$folder"
"$nas" certs --out "$folder/certs" node >/dev/null
export NAS_TLS=true NAS_TLS_AUTHORITY=$folder/certs/ca.crt
export NAS_TLS_KEY=$folder/certs/node.key NAS_TLS_CERTIFICATE=$folder/certs/node.crt
unset NAS_TOKEN

# The first variables are meant for the worker nodes.
NAS_DEVICES='' NAS_WORKERS='' NAS_LEAVE_WHEN_IDLE='' NAS_ALLOW_PROGRAMS='' NAS_CORPUS='' \
  CUDA_VISIBLE_DEVICES='' NAS_HOST=$host NAS_PORT=$port NAS_HTTP_PORT=$((port + 1)) NAS_WEIGHTS_PORT=0 \
  "$nas" node --config "$NAS_HOME/conf/core.conf" &
core=$!
trap end_core_node EXIT
trap 'exit 143' USR1
# Slurm sends SIGTERM to the core node too, and a second one would keep it from saving
trap 'wait "$core" || true; exit 143' TERM
until stages >/dev/null; do
  kill -0 "$core" 2>/dev/null || fail "the core node did not start."
  pause 2
done
echo "the web server is $NAS_CORE on $SLURMD_NODENAME"

srun --export=ALL --cpus-per-task="$SLURM_CPUS_PER_TASK" --no-kill --kill-on-bad-exit=0 --wait=0 \
  bash -c "$(declare -f address worker_node); worker_node" &
workers=$!

if [[ ! -f $submitted ]]; then
  await_workers
  [[ $* != *--expect-workers* ]] || expected=
  "$nas" submit --token-file "$token" ${expected:+"$expected"} "$@"
  printf '%s\n' "$*" >"$submitted"
fi

# nas submit --wait cannot follow the search of an earlier job, and would keep waiting without nodes
until now=$(stages) && ! grep -qvxE 'none|finished|stopped|failed' <<<"$now"; do
  kill -0 "$core" 2>/dev/null || fail "the core node has ended."
  if ! kill -0 "$workers" 2>/dev/null; then
    wait "$workers" || fail "all worker nodes have ended."
    fail "all worker nodes have left, because they were idle or drained. The same command continues the search."
  fi
  pause 10
done
"$nas" status --token-file "$token"
case $now in
  none) fail "$NAS_RUNS has lost its search. To start again, delete $folder." ;;
  *failed*) exit 5 ;;
  *stopped*) exit 12 ;;
esac
for run in "$NAS_RUNS"/*/; do
  ! [[ $("$nas" show --json "$run") =~ '"best":{"trial":'[^,]+',"feasible":false' ]] || exit 13
done
