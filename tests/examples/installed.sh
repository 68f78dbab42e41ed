#!/usr/bin/env bash
# Install everything, build docs/examples with pkg-config and with CMake from nothing else, and run all
# against a cluster of one node.
set -euo pipefail
source=$1 build=$2 libdir=$3 sanitize=${4:-}
work=$(mktemp -d)
pid=
cleanup() {
  [ -z "$pid" ] || { kill "$pid" 2>/dev/null && wait "$pid" || :; } 2>/dev/null
  rm -rf "$work"
}
trap cleanup EXIT
flags=(-Wall -Wextra -Werror)
[ -z "$sanitize" ] || flags+=("-fsanitize=$sanitize")

cmake --install "$build" --prefix "$work/usr" >/dev/null
prefix=$work/usr
# Nothing but the public interface is shown.
if nm -D --defined-only "$prefix/$libdir/libwatchfire.so" | awk '{print $3}' |
  grep -vE '^(wf_client_|WATCHFIRE_0)'; then
  echo "libwatchfire.so shows more than its interface"
  exit 1
fi

export PKG_CONFIG_PATH=$prefix/$libdir/pkgconfig
read -ra shared <<<"$(pkg-config --cflags --libs watchfire)"
read -ra static <<<"$(pkg-config --static --cflags --libs watchfire | sed 's/-lwatchfire /-l:libwatchfire.a /')"
example=$source/docs/examples/incident.c
"${CC:-cc}" "${flags[@]}" "$example" "${shared[@]}" -o "$work/shared"
"${CC:-cc}" "${flags[@]}" "$example" "${static[@]}" -o "$work/static"
"${CXX:-c++}" "${flags[@]}" "$source/docs/examples/follow.cc" "${shared[@]}" -o "$work/follow"

# A program from before some fields were there: its messages are shorter than what libwatchfire.so was built with.
old=$work/old
mkdir -p "$old/watchfire"
cp -r "$source/proto" "$old/proto"
sed -i '/^message Event {/,/^}/{/ \(incident_id\|actor\|via\) = /d}' "$old/proto/watchfire/v1/log.proto"
sed -i '/^message Incident {/,/^}/{/ \(title\|severity\) = /d}' "$old/proto/watchfire/v1/incident.proto"
! diff -r "$source/proto" "$old/proto" >"$work/removed" || { echo "no field was removed"; exit 1; }
files=$(cd "$old/proto" && printf '%s;' watchfire/v1/*.proto)google/protobuf/timestamp.proto
files+=";google/protobuf/duration.proto;google/protobuf/field_mask.proto"
cmake -DPROTOC_C=protoc-c "-DOUT=$old" "-DCOPY=$old/copy" "-DIMPORTS=$old/proto;/usr/include" "-DFILES=$files" \
  -P "$source/proto/messages.cmake"
headers=$(find "$old" -name '*.pb-c.h' -printf '%p;')
cmake "-DOUT=$old/messages.c" -DSYMBOL=wf_client_messages "-DROOT=$old" "-DHEADERS=${headers%;}" \
  -P "$source/proto/registry.cmake"
cp "$prefix/include/watchfire.h" "$old"
cp "$prefix/include/watchfire/calls.h" "$old/watchfire"
# One translation unit, so that the compiler reads the large headers once.
find "$old" -name '*.c' -printf '#include "%p"\n' >"$work/messages.c"
"${CC:-cc}" "${flags[@]}" -Wno-unused-parameter -I"$old" "$example" "$work/messages.c" "-L$prefix/$libdir" \
  -lwatchfire -lprotobuf-c -o "$old/program"

cmake -S "$source/docs/examples" -B "$work/cmake" -DCMAKE_PREFIX_PATH="$prefix" \
  -DCMAKE_C_FLAGS="${flags[*]}" -DCMAKE_CXX_FLAGS="${flags[*]}" >/dev/null
cmake --build "$work/cmake" >/dev/null

port=$((20000 + RANDOM % 12000)) # below those of outgoing connections
while (exec 3<>"/dev/tcp/127.0.0.1/$port") 2>/dev/null; do port=$((port + 1)); done
watchfire=$prefix/bin/watchfire
export WATCHFIRE_CONFIG=$work/c/users/ada/config.yaml
"$watchfire" init --cluster example --dir "$work/c" --node "one@here=127.0.0.1:$port" --admin ada >/dev/null 2>&1
sed -i 's/^data_dir:.*/data_dir: data/; /^user:/d' "$work/c/nodes/one/watchfired.yaml"
"$prefix/sbin/watchfired" --config "$work/c/nodes/one/watchfired.yaml" --bootstrap >"$work/log" 2>&1 &
pid=$!
"$watchfire" user set ada admin --timeout 30s -q >/dev/null || { tail "$work/log"; exit 1; }

user=$work/c/users/ada
export WATCHFIRE_ENDPOINTS=127.0.0.1:1,127.0.0.1:$port LD_LIBRARY_PATH=$prefix/$libdir
for program in "$work/shared" "$work/static" "$work/old/program" "$work/cmake/incident" "$source/docs/examples/client.py"; do
  arguments=()
  [[ $program != *.py ]] || arguments=("$user/ca.pem" "$user/user.pem" "$user/user.key" "127.0.0.1:1" "127.0.0.1:$port")
  timeout 60 "$program" "${arguments[@]}" | tee "$work/out"
  grep -q '^declared INC-[0-9]*, commander ada$' "$work/out"
  grep -q '^noted as event' "$work/out"
  [ "$(grep -c '^event ' "$work/out")" = 3 ]
  grep -q '^event .*: Nothing is broken.$' "$work/out"
done
timeout 60 "$work/follow" 15 | tee "$work/out"
[ "$(wc -l <"$work/out")" -ge 15 ]
[ "$("$watchfire" incident list -q | wc -l)" = 5 ]
"$watchfire" log verify
