#!/usr/bin/env bash
# Builds the console in .build/web, and only what has changed. Nothing is written into src/.
#
#   src/web/build.sh FILE.c            write the console and the manual as C
#   src/web/build.sh --bundle          only bundle the console
#   src/web/build.sh --run COMMAND...  run a command there, with the console's packages, sources and generated code
#   src/web/build.sh --manual FOLDER   write the manual as a static site
#   src/web/build.sh --serve [--server URL] [--port NUMBER]
#                                      serve the console with live reload, in front of a running server
#
# WF_CONSOLE=small minifies and compresses as far as possible, for packages. The default, quick, takes half the time.
set -euo pipefail
here=$(cd "$(dirname "$0")" && pwd)
root=$(cd "$here/../.." && pwd)
web=$root/.build/web
variant=${WF_CONSOLE:-quick}
[ $# -gt 0 ] || { sed -n '4,9s/^#   //p' "$0" >&2; exit 2; }
case $1 in
  --run | --bundle | --serve) ;;
  --manual) out=$(realpath -m "${2:?--manual needs a folder}") ;;
  *) out=$(realpath -m "$1") ;;
esac
mkdir -p "$web"
cd "$web"
exec 9>lock
flock 9
quiet=(--ignore-scripts --no-audit --no-fund --no-update-notifier --loglevel=error)

# once NAME FUNCTION PATH...: calls the function unless it has succeeded with these files.
once() {
  local stamp=$1.done step=$2 sum
  shift 2
  sum=$(find "$@" -type f -print0 | LC_ALL=C sort -z | xargs -0 sha256sum)
  sum=$(sha256sum <<<"${sum//"$root"/}")
  [ "$(cat "$stamp" 2>/dev/null)" != "$sum" ] || return 0
  rm -f "$stamp"
  "$step"
  echo "$sum" >"$stamp"
}

"$root/deploy/need_node.sh"
PATH=$web/node_modules/.bin:$PATH

install() {
  cp "$here"/package{,-lock}.json .
  npm ci --include=dev "${quiet[@]}" >/dev/null
}

generate_for() { # [SOURCES]: see slim.js
  rm -rf gen proto
  mkdir gen
  cp -r "$root/proto" proto
  node "$here/slim.js" proto/watchfire/v1 "$@"
  # The JavaScript target builds each enum from its descriptor. TypeScript enums would repeat all names in the bundle.
  protoc -I proto -I /usr/include --es_out=gen --es_opt=target=js+dts proto/watchfire/v1/*.proto
  node "$here/kinds.js" "$here" proto/watchfire/v1 gen/watchfire/v1
}
generate() { generate_for "$here"; }

# Edits must show at once, so this links the sources. Node.js and Vite are told not to resolve the link.
serve() {
  exec 9>&-
  cd "$(mktemp -d serve.XXXXXX)"
  ln -s "$here" src
  ln -s ../node_modules .
  generate_for
  exec node --preserve-symlinks --preserve-symlinks-main src/dev.js "$@"
}

# Node.js looks for packages above the sources, so these are copied.
copy_sources() {
  rm -rf src
  cp -r "$here" src
}

bundle() {
  vite build src --outDir "../$variant" --logLevel warn
  node src/embed.js bundle "$variant" >"$variant.c"
}

embed_manual() { node src/embed.js manual "$root" >manual.c; }

# CMake names the provider, which prints its own reference. Other callers reuse the last result.
mkdir -p generated/reference
if [ "${WF_TERRAFORM_PROVIDER-}" ]; then
  for page in resources data-sources; do
    "$WF_TERRAFORM_PROVIDER" --reference "$page" >"generated/reference/terraform-$page.md"
  done
fi

once packages install "$here"/package{,-lock}.json
[ "$1" != --serve ] || serve "${@:2}"
if [ "$1" = --manual ]; then
  rm -rf static
  mkdir static
  cp -r "$here"/{manual,style} static
  exec node static/manual/write.js "$root" "$out"
fi
once messages generate "$root"/{proto/watchfire/v1,src/proto/kinds.h,src/proto/previewable.c,src/proto/field_table.inc} "$here" packages.done
once sources copy_sources messages.done
if [ "$1" = --run ]; then
  shift
  exec "$@" 9>&-
fi
once "$variant" bundle sources.done
[ "$1" != --bundle ] || exit 0
once manual embed_manual "$root"/{docs,CMakeLists.txt} generated sources.done
cat "$variant.c" manual.c >"$out"
