#!/usr/bin/env bash
# Plays an outage on three regions on this machine. One region is killed during an incident, and the leader is killed
# again while an alert escalates. A probed shop goes down. Finally two regions are killed, and the third still pages,
# and lets the commander inform everybody.
#
#   deploy/demo.sh           build, play the story, check that nothing was lost, and leave the cluster running
#   deploy/demo.sh --check   the same, then stop everything; the last line has the figures as KEY=VALUE
#   deploy/demo.sh stop      stop a cluster that a demo left running
#
# Everything it makes is in .demo/ (WF_DEMO_DIR moves it); the build is the release preset's, or the one
# in WF_BUILD as it is. Its ports are the first free ones from 7411 (WF_DEMO_PORT) on.
set -euo pipefail
root=$(cd "$(dirname "$0")/.." && pwd)
dir=$(realpath -m "${WF_DEMO_DIR:-$root/.demo}")
build=$(realpath -m "${WF_BUILD:-$root/.build/release}")
export PATH=$build:$PATH NO_COLOR=1
nodes=(fra-1 iad-1 syd-1)
declare -A region=([fra-1]=fra [iad-1]=iad [syd-1]=syd) port public
paged=(dana emil fay chris ricardo blake) # by the six steps, in order

# At a terminal lines end between words.
columns=100000
[ ! -t 1 ] || columns=$(tput cols 2>/dev/null) || columns=80
say() { printf '%s\n' "$*" | fold -s -w "$columns"; }
step() { printf '\n\033[1m%s\033[0m\n' "$*"; }
[ -t 1 ] || step() { printf '\n== %s\n' "$*"; }
die() { printf 'demo: %s\n' "$*" >&2; exit 1; }
note() { printf '%s\n' "$*" | fold -s -w "$((columns > 104 ? 100 : columns - 4))" | sed 's/ *$//; s/^/  > /'; }
now_ms() { date +%s%3N; }

# as USER COMMAND...: the CLI with that person's certificate, at any node.
as() { local who=$1; shift; watchfire --config "$dir/users/$who/config.yaml" "$@"; }
# at NODE COMMAND...: as ricardo, at one node.
at() { local node=$1; shift; as ricardo --endpoint "127.0.0.1:${port[$node]}" "$@"; }

# --- processes ------------------------------------------------------------------------------------

# A pid from a file counts only while it is the node we started from this directory.
pid_of() {
  local pid
  pid=$(cat "$dir/$1.pid" 2>/dev/null) || return 1
  tr '\0' ' ' 2>/dev/null <"/proc/$pid/cmdline" | grep -qF -- "$dir/nodes/$1/watchfired.yaml" || return 1
  echo "$pid"
}

start() { # NODE [FLAGS]
  local node=$1
  shift
  setsid watchfired --config "$dir/nodes/$node/watchfired.yaml" "$@" >>"$dir/$node.log" 2>&1 </dev/null &
  echo $! >"$dir/$node.pid"
  disown $!
}

stop_all() {
  local node pid pids=()
  rm -f "$dir/shop.broken"
  for node in "${nodes[@]}"; do
    pid=$(pid_of "$node") && kill -TERM "$pid" && pids+=("$pid")
  done
  for pid in ${pids[@]+"${pids[@]}"}; do
    for _ in $(seq 200); do [ -d "/proc/$pid" ] || break; sleep 0.1; done
    [ ! -d "/proc/$pid" ] || kill -KILL "$pid" 2>/dev/null || :
  done
  for node in "${nodes[@]}"; do rm -f "$dir/$node.pid"; done
}

ready() { # NODE: wait until it serves
  local node=$1 pid
  for _ in $(seq 300); do
    if curl -fs --cacert "$dir/ca/ca.pem" "https://127.0.0.1:${port[$node]}/readyz" >/dev/null 2>&1; then
      return 0
    fi
    pid=$(pid_of "$node") || break
    sleep 0.1
  done
  tail -n 5 "$dir/$node.log" >&2
  die "$node did not come up; its log is $dir/$node.log"
}

free_ports() { # that nobody listens on: three for the API, then three for outsiders
  local p=${WF_DEMO_PORT:-7411} node
  for node in "${nodes[@]}" "${nodes[@]}"; do
    while (exec 3<>"/dev/tcp/127.0.0.1/$p") 2>/dev/null; do p=$((p + 1)); done
    if [ -z "${port[$node]:-}" ]; then port[$node]=$p; else public[$node]=$p; fi
    p=$((p + 1))
  done
}

# --- the story ------------------------------------------------------------------------------------

build_it() {
  [ -z "${WF_BUILD:-}" ] || return 0
  step "Building"
  "$root/deploy/deps.sh" build
  mkdir -p "$root/.build"
  local log=$root/.build/demo.log
  (cd "$root" && cmake --preset release >"$log" 2>&1) || { tail -n 30 "$log" >&2; die "configuring failed"; }
  # Ninja's own progress, on one line where there is a terminal.
  if [ -t 1 ]; then
    (cd "$root" && cmake --build --preset release --target product) || die "the build failed"
  else
    (cd "$root" && cmake --build --preset release --target product >>"$log" 2>&1) || { tail -n 30 "$log" >&2; die "the build failed"; }
  fi
  say "watchfired and watchfire are in ${build#"$root"/}"
}

make_cluster() {
  step "1 of 8: Three servers, one in each region"
  note "Watchfire is a pager that must work while a cloud region is down. This demo runs three regions on this machine, and" \
    "kills them while people work. It takes a few minutes."
  if [ -d "$dir" ]; then
    [ -f "$dir/made-by-demo" ] || die "$dir exists and was not made by a demo; set WF_DEMO_DIR"
    stop_all
    rm -rf "$dir"
  fi
  mkdir -p "$dir"
  touch "$dir/made-by-demo"
  free_ports
  local node flags=()
  for node in "${nodes[@]}"; do flags+=(--node "$node@${region[$node]}=127.0.0.1:${port[$node]}"); done
  watchfire init --cluster demo --dir "$dir/init" "${flags[@]}" --admin ricardo --user blake --user chris >"$dir/init.log" 2>&1
  mv "$dir"/init/* "$dir"/ && rmdir "$dir/init"
  # Here the nodes are whoever's who runs this, with their data beside their configuration.
  sed -i 's/^data_dir:.*/data_dir: data/; /^user:/d' "$dir"/nodes/*/watchfired.yaml
  install -D -m 755 "$root/deploy/demo/phone" "$dir/programs/phone"
  sed -i 's|^pager:$|&\n  programs: ../../programs\n  last_gasp_seconds: 10|' "$dir"/nodes/*/watchfired.yaml
  # This certificate stands in for one of a public CA.
  openssl req -x509 -newkey ec -pkeyopt ec_paramgen_curve:P-256 -nodes -days 30 -subj /CN=localhost \
    -addext subjectAltName=DNS:localhost -keyout "$dir/public.key" -out "$dir/public.pem" 2>>"$dir/init.log"
  for node in "${nodes[@]}"; do
    echo "public: {name: localhost, cert: ../../public.pem, key: ../../public.key, listen: \"127.0.0.1:${public[$node]}\"}" \
      >>"$dir/nodes/$node/watchfired.yaml"
  done
  for node in "${nodes[@]}"; do start "$node" --bootstrap; done
  for node in "${nodes[@]}"; do ready "$node"; done
  as ricardo user set ricardo admin --display-name Ricardo -q >/dev/null
  as ricardo user set blake commander --display-name Blake -q >/dev/null
  as ricardo user set chris commander --display-name "Chris Stolt" -q >/dev/null
  site=https://localhost:${public[fra-1]}
  as ricardo site create status "$site" --display-name "Platform status" --group Production,Development -q >/dev/null
  local leads
  leads=$(leader)
  for node in "${nodes[@]}"; do
    say "  $node  region ${region[$node]}  127.0.0.1:${port[$node]}  $([ "$node" = "$leads" ] && echo leader || echo follower)"
  done
  note "Each server has all the data. A write counts once two of the three, a quorum, have it on disk."
}

tell() { # NUMBER: post the n-th status post of the outage
  local post=$root/deploy/demo/outage-2012-06-30.json kind body
  kind=$(jq -r ".status_posts[$1].kind" "$post")
  body=$(jq -r ".status_posts[$1].body" "$post")
  as "$2" status post "$incident" "$kind" --title "$(jq -r .title "$post")" "$body" -q >/dev/null
  say "  Status page: $body"
}

run_incident() {
  step "2 of 8: An incident, replayed from a hosting platform's outage of 30 June 2012"
  note "One person, the incident commander (IC), coordinates. Sitreps are situation reports for colleagues, and the" \
    "status page is for customers."
  local post=$root/deploy/demo/outage-2012-06-30.json fact
  incident=$(as ricardo incident declare "$(jq -r .title "$post")" --severity sev1 --group Production --group Development -q)
  say "  Ricardo declares $incident: $(jq -r .title "$post")"
  jq -r '.facts[]' "$post" | while read -r fact; do as ricardo note add "$incident" "$fact" -q >/dev/null; done
  say "  He notes $(jq '.facts | length' "$post") facts in the timeline"
  tell 0 ricardo
  as ricardo incident confirm "$incident" -q >/dev/null
  as ricardo sitrep post "$incident" -q \
    --broken "Block storage and compute are lost in one cloud region; the platform API is off." \
    --impact "30 % of app servers; API and customer databases. Production and Development." \
    --doing "API access is disabled while databases are restored from other zones." \
    --who "Ricardo (IC), Blake, the database group" >/dev/null
  say "  He posts sitrep 1"
  as ricardo task add "$incident" "Restore the API's databases from other zones" --owner blake -q >/dev/null
  as ricardo vendor set "$incident" Cloud 48151623 open -q >/dev/null
  as ricardo vital create servers pushed --display-name "App servers running" --unit % --bad-below 98 --fresh-for 24h -q >/dev/null
  as ricardo vital push servers 70 -q >/dev/null
  say "  He gives Blake a task and opens a ticket with the vendor. A health metric says that 70 % of app servers run"
  as ricardo incident major "$incident" -q >/dev/null
  tell 1 ricardo
  as ricardo role offer "$incident" comms chris -q >/dev/null && as chris role accept "$incident" comms -q >/dev/null
  as ricardo ic offer "$incident" blake -q >/dev/null && as blake ic accept "$incident" -q >/dev/null
  say "  Chris takes over communications. Blake takes command, and catches up with: watchfire brief $incident"
  as blake brief "$incident" | sed '/^Timeline/,$d; s/^./    &/' | fold -s -w "$columns"
}

leader() { as ricardo cluster status --json 2>/dev/null | jq -r '.leader // empty'; }

# Writes numbered notes one after the other until the file "stop" appears; each acknowledged one is
# recorded with when its answer came.
writer() {
  local i=0 seq
  while [ ! -e "$dir/stop" ]; do
    i=$((i + 1))
    if seq=$(as blake note add "$stream" "write $i" -q --timeout 20s 2>>"$dir/writer.err"); then
      echo "$i $seq $(now_ms)" >>"$dir/acknowledged"
    fi
  done
}

wait_writes() { # COUNT: until that many more are acknowledged
  local from want=$1 have
  from=$(wc -l <"$dir/acknowledged")
  for _ in $(seq 600); do
    have=$(wc -l <"$dir/acknowledged")
    [ $((have - from)) -lt "$want" ] || return 0
    sleep 0.1
  done
  die "no writes are acknowledged any more; see $dir/writer.err"
}

lose_a_region() {
  step "3 of 8: The leader is killed while people write"
  stream=$(as blake incident declare "A stream of numbered notes, to prove that none is lost" --severity sev4 -q)
  note "A script adds numbered notes to $stream without a pause. At the end, every server must have each note exactly once."
  : >"$dir/acknowledged"
  writer &
  writing=$!
  wait_writes 60
  victim=$(leader)
  [ -n "$victim" ] || die "no leader"
  local pid
  pid=$(pid_of "$victim")
  say "  $(wc -l <"$dir/acknowledged") writes are acknowledged. kill -9 $victim, the leader"
  kill -KILL "$pid"
  rm -f "$dir/$victim.pid"
  wait_writes 60
  local left=()
  for node in "${nodes[@]}"; do [ "$node" = "$victim" ] || left+=("$node"); done
  say "  ${left[0]} and ${left[1]} continue, and $(at "${left[0]}" cluster status --json | jq -r .leader) leads now"
  tell 2 chris
  as blake sitrep post "$incident" -q \
    --broken "A second region is down. The incident log still works." \
    --impact "As before. No acknowledged note is lost." \
    --doing "Working from the regions that are left." --who "Blake (IC), Chris Stolt (comms)" >/dev/null
  say "  Blake posts sitrep 2 while $victim is down"
  wait_writes 40
  start "$victim"
  ready "$victim"
  say "  $victim is back"
  wait_writes 40
  touch "$dir/stop"
  wait "$writing" || :
  writing=
  as blake incident resolve "$stream" -q >/dev/null
  failover_ms=$(awk 'NR>1 && $3-last>gap {gap=$3-last} {last=$3} END {print gap+0}' "$dir/acknowledged")
  say "  $(wc -l <"$dir/acknowledged") writes were acknowledged. The longest pause between two was $failover_ms ms"
}

# --- the pager ------------------------------------------------------------------------------------

received() { # KIND PERSON: wait for such a message on that phone, and print its line
  for _ in $(seq 600); do
    ! grep -m 1 "^$1"$'\t'"$2"$'\t' "$dir/phones" || return 0
    sleep 0.1
  done
  die "no $1 has come to $2; the nodes' logs are in $dir"
}

rota() { # SCHEDULE PEOPLE: shifts of 24 hours; the first of them is on call
  as ricardo schedule create "$1" --user "$2" --timezone UTC --every day --start "$(date -u +%FT%H:%M)" -q
}

set_up_pager() {
  step "4 of 8: Nobody answers an alert, and the leader is killed again"
  note "The service router has an escalation policy of six steps, with waits of seconds instead of minutes. The phones" \
    "are a script that writes to a file."
  local who contact code
  : >"$dir/phones"
  {
    for who in dana emil fay; do as ricardo user set "$who" responder --display-name "${who^}" -q; done
    as ricardo provider create phones exec --program phone -q
    for who in "${paged[@]}"; do
      contact=$(as ricardo contact add exec "$who" --user "$who" -q)
      code=$(received code "$who" | cut -f 5 | tr -cd 0-9)
      as ricardo contact verify "$contact" "$code" -q
    done
    rota monkey dana,emil,fay
    rota primary emil,fay,dana
    rota secondary fay,dana,emil
    rota ic-primary ricardo,blake
    rota ic-secondary blake,ricardo
    as ricardo team create runtime --manager chris --member dana,emil,fay -q
    as ricardo policy create platform -q --step "schedule:monkey 2s" --step "schedule:primary 5s" \
      --step "schedule:secondary 5s" --step "manager:runtime 5s" --step "schedule:ic-primary 5s" \
      --step "schedule:ic-secondary 1h"
    as ricardo service create router --stage production --team runtime --policy platform --runbook https://wiki.example.org/router -q
  } >/dev/null
  say "  Who would be paged, and when: watchfire simulate --service router"
  as ricardo simulate --service router | sed 's/^/    /'
}

ring() { # PERSON...: show the page of each when it comes
  local who line at title why
  for who; do
    line=$(received alert "$who")
    IFS=$'\t' read -r _ _ _ at title why <<<"$line"
    printf '  %s  %-8s %s\n%25s%s\n' "$at" "$who" "$title" "" "$why"
    if [[ $title == *"may be a repeat"* && -z ${repeat_explained:-} ]]; then
      repeat_explained=1
      note "\"May be a repeat\": a server has just been lost. The others cannot tell whether it is dead, or only cut off" \
        "and paging by itself. They send the page anyway and label it, because a duplicate is better than a missed page."
    fi
  done
}

on_call() { # PERSON SERVICE: both are new
  local contact code
  as ricardo user set "$1" responder --display-name "${1^}" -q
  contact=$(as ricardo contact add exec "$1" --user "$1" --rule high -q)
  code=$(received code "$1" | cut -f 5 | tr -cd 0-9)
  as ricardo contact verify "$contact" "$code" -q
  as ricardo policy create "$2" --step "$1 1h" -q
  as ricardo service create "$2" --policy "$2" --stage production --runbook "https://wiki.example.org/$2" -q
} >/dev/null

enqueue() { # ROUTING_KEY KEY SUMMARY: an alert, at fra
  say "  curl https://127.0.0.1:${port[fra-1]}/v2/enqueue"
  curl -fsS --retry 5 -o /dev/null -D "$dir/headers" --cacert "$dir/ca/ca.pem" -H 'content-type: application/json' \
    "https://127.0.0.1:${port[fra-1]}/v2/enqueue" -d @- <<JSON
{"routing_key": "$1", "event_action": "trigger", "dedup_key": "$2",
 "payload": {"summary": "$3", "source": "demo", "severity": "critical"}}
JSON
  local stored
  stored=$(grep -i ^watchfire-durability "$dir/headers" | tail -n 1 | tr -d '\r')
  case $stored in
    *quorum) say "    Accepted, and on the disks of a quorum ($stored)" ;;
    *) say "    Accepted, and on this server's disk only ($stored)" ;;
  esac
}

page_through_an_outage() {
  say ""
  say "  The monitoring sends an alert, in PagerDuty's format:"
  local key alert
  key=$(as ricardo key create router demo -q)
  enqueue "$key" 5xx "30 % of requests fail"
  alert=$(as ricardo alert list --service router -q)
  escalated=$alert
  ring "${paged[@]:0:2}"
  victim=$(leader)
  [ -n "$victim" ] || die "no leader"
  kill -KILL "$(pid_of "$victim")"
  say "  $(date -u +%T.%3N)  kill -9 $victim, the leader"
  ring "${paged[@]:2}"
  as blake ack "$alert" -q >/dev/null
  start "$victim"
  ready "$victim"
  say "  Blake acknowledges, and $victim is back"

  # Exit code 8 may mean a late step, which a busy machine can cause.
  grep "^alert.*$alert " "$dir/phones" | cut -f 3 | sort -u >"$dir/pages.received"
  as blake page prove "$alert" --json >"$dir/ledger.json" 2>/dev/null || [ $? = 8 ]
  jq -r '.lines[].record | select(.action == "PAGER_ACTION_ATTEMPT") | .pageKey' "$dir/ledger.json" | sort -u >"$dir/pages.meant"
  [ -z "$(comm -23 "$dir/pages.received" "$dir/pages.meant")" ] || die "$dir/phones has a page that the notification log lacks"
  pages=$(wc -l <"$dir/pages.received")
  [ "$pages" = ${#paged[@]} ] || die "$pages pages came for ${#paged[@]} steps; see $dir/phones"
  say "  All $pages people were paged, and the notification log has each page: watchfire page prove $alert"
  as blake alert resolve "$alert" -q >/dev/null
}

# --- probes ---------------------------------------------------------------------------------------

verdict() { # WORDS: wait until the shop's verdict begins so, and show it
  local is
  for _ in $(seq 300); do
    is=$(as ricardo probe show shop --json | jq -r .probe.condition.summary)
    [[ $is != "$1"* ]] || { say "  $(date -u +%T.%3N)  shop is $is"; return 0; }
    sleep 0.2
  done
  die "the shop is $is, and should be $1"
}

probe_a_service() {
  step "5 of 8: A web shop fails, first for two regions and then for all"
  note "Every region checks the shop, and the regions vote. This probe pages only when all of them agree; by default a" \
    "majority is enough."
  local shop
  : >"$dir/shop.broken"
  read -r shop < <(exec setsid "$root/deploy/demo/shop" "$dir/shop.broken" 2>>"$dir/shop.log" </dev/null)
  on_call gus shop
  as ricardo probe add "http://127.0.0.1:$shop/" --name shop --service shop --every 1s --within 1s --down-after 0 --down-from all -q >/dev/null
  as ricardo vital create shop availability --display-name "Shop availability" --probe shop --warn-below 100 --bad-below 50 -q >/dev/null
  say "  watchfire probe add http://127.0.0.1:$shop/ --service shop --down-from all"
  verdict up
  echo iad syd >"$dir/shop.broken"
  verdict "partial: fails from 2 of 3"
  say "  That opens a low-urgency alert, which wakes nobody"
  echo fra iad syd >"$dir/shop.broken"
  verdict "down from 3 of 3"
  ring gus
  received alert gus | grep -q "is down" || die "Gus was woken before the shop was down; see $dir/phones"
  : >"$dir/shop.broken"
  verdict up
}

# --- without a quorum -----------------------------------------------------------------------------

lose_the_quorum() {
  step "6 of 8: Two of three regions are killed, and a page still arrives"
  note "One server is no quorum, so it cannot change the shared log. It keeps new alerts on its own disk, and pages for them."
  local key node alert
  on_call hana database
  key=$(as ricardo key create database demo -q)
  at fra-1 service show database >/dev/null # fra has applied all of it
  kill -KILL "$(pid_of iad-1)" "$(pid_of syd-1)"
  say "  $(date -u +%T.%3N)  kill -9 iad-1 syd-1"
  enqueue "$key" primary "The primary does not answer"
  say "  fra-1 waits some seconds for a quorum, and then pages by itself"
  ring hana
  alert=$(received alert hana | grep -oP '\[no quorum, region fra\] \KALT-\d+') || die "Hana's page has no mark; see $dir/phones"
  note "$alert is a provisional number. Only a quorum can give out the next alert number, so a lone server picks a" \
    "long one instead."
  curl -fsS --cacert "$dir/public.pem" -o "$dir/site.html" "$site/"
  grep -q "We have lost connectivity" "$dir/site.html" || die "the status page lacks a post; see $dir/site.html"
  say "  fra-1 still serves the status page: $(grep -oP '<title>\K[^<]+' "$dir/site.html")"
  for node in iad-1 syd-1; do start "$node"; done
  for node in "${nodes[@]}"; do ready "$node"; done
  for _ in $(seq 300); do
    at syd-1 page prove "$alert" --json >"$dir/ledger.json" 2>/dev/null || :
    ! grep -q PAGER_ACTION_SENT "$dir/ledger.json" || break
    sleep 0.2
  done
  grep -q PAGER_ACTION_SENT "$dir/ledger.json" || die "the notification log lacks the page of $alert"
  say "  iad-1 and syd-1 are back, and their logs now have the alert and the page that fra-1 sent alone"
  say "  The alert's permanent number is $(at syd-1 alert show "$alert" --json | jq -r .alert.id). $alert also works, for 30 days"
  as blake alert resolve "$alert" -q >/dev/null
}

command_alone() {
  step "7 of 8: Two regions are killed again, and the commander informs everybody from the third"
  note "A lone server cannot tell whether the others are dead or only cut off, so it sends a post only if its author confirms."
  local node text="Two of our regions are unreachable. We are moving apps to the third."
  local sitrep=(sitrep post "$incident" --broken "Two regions are down." --impact "All apps outside Frankfurt."
    --doing "Moving apps to Frankfurt." --who "Blake (IC), Chris Stolt (comms)")
  at fra-1 incident show "$incident" >/dev/null # fra is up to date
  kill -KILL "$(pid_of iad-1)" "$(pid_of syd-1)"
  say "  $(date -u +%T.%3N)  kill -9 iad-1 syd-1"
  for _ in $(seq 300); do
    curl -fs --cacert "$dir/ca/ca.pem" "https://127.0.0.1:${port[fra-1]}/readyz" >/dev/null || break
    sleep 0.1
  done
  say "  Blake: watchfire sitrep post $incident ... --without-quorum"
  as blake "${sitrep[@]}" --without-quorum --timeout 60s | sed -n '/^Next/,$d; s/^./    &/p'
  say "  Chris: watchfire status post $incident update ... --without-quorum"
  as chris status post "$incident" update "$text" --without-quorum --timeout 60s -q >/dev/null
  shows_post fra-1 "$text"
  say "  $(date -u +%T.%3N)  Status page: $text"
  for node in iad-1 syd-1; do start "$node"; done
  for node in "${nodes[@]}"; do ready "$node"; done
  shows_post syd-1 "$text"
  say "  iad-1 and syd-1 are back, and have both posts with their authors and original times:"
  events syd-1 "$incident" | jq -r 'select(.noQuorum) | "    " + .description' | tee "$dir/merged" | fold -s -w "$columns"
  [ "$(wc -l <"$dir/merged")" = 2 ] || die "syd-1 does not have each post once; see $dir/merged"
}

shows_post() { # NODE TEXT: wait until that server's status page has it
  : >"$dir/site.html"
  for _ in $(seq 300); do
    curl -fs --cacert "$dir/public.pem" -o "$dir/site.html" "https://localhost:${public[$1]}/" || :
    ! grep -qF "$2" "$dir/site.html" || return 0
    sleep 0.2
  done
  die "the status page of $1 lacks the post; see $dir/site.html"
}

# --- the proof ------------------------------------------------------------------------------------

events() { # NODE INCIDENT: each of its events, one JSON object a line
  local node=$1 after=0 page
  while :; do
    page=$(at "$node" log show "$2" --after "$after" --limit 1000 --json)
    jq -c '.events[]?' <<<"$page"
    [ -n "$(jq -r '.nextPageToken // ""' <<<"$page")" ] || break
    after=$(jq -r '.events[-1].seq' <<<"$page")
  done
}

# Whoever takes the command took it from the one who held it, and the epoch rose by one each time.
one_commander='reduce (.[] | .role | select(. and .role.role == "INCIDENT_ROLE_COMMANDER")
    | select(.action == "ROLE_ACTION_ACCEPTED" or .action == "ROLE_ACTION_TAKEN")) as $r
  ({holder: "", epoch: 0, ok: true};
   {ok: (.ok and ($r.from // "") == .holder and ($r.role.epoch | tonumber) == .epoch + 1),
    holder: $r.role.holder, epoch: ($r.role.epoch | tonumber)}) | .ok and .epoch > 1'

prove() {
  step "8 of 8: Checking each server's copy"
  local node lost=0 duplicated=0 digests=equal chain=valid broken=0 total head applied a b
  cut -d' ' -f1 "$dir/acknowledged" | sort >"$dir/want"
  total=$(wc -l <"$dir/want")
  for node in "${nodes[@]}"; do
    { events "$node" "$incident"; events "$node" "$stream"; } >"$dir/$node.events"
    jq -r '.note.text // empty' "$dir/$node.events" | sed -n 's/^write //p' | sort >"$dir/$node.have"
    a=$(sort -u "$dir/$node.have" | comm -23 "$dir/want" - | wc -l)
    b=$(uniq -d "$dir/$node.have" | wc -l)
    lost=$((lost + a)) duplicated=$((duplicated + b))
    at "$node" log verify >"$dir/$node.verify" 2>&1 || { chain=broken; broken=1; }
    head=$(jq -s --arg id "$incident" "map(select(.incidentId == \$id)) | $one_commander" "$dir/$node.events")
    [ "$head" = true ] || broken=1
    say "  $node has $((total - a)) of $total acknowledged writes, $b of them twice. Its log's hash chain is $chain"
    [ "$head" = true ] || say "  $node does NOT show exactly one commander at all times"
  done
  # Digests are compared at the same applied index: wait until all three are there.
  for _ in $(seq 100); do
    applied=$(for node in "${nodes[@]}"; do
      curl -fs --cacert "$dir/ca/ca.pem" --cert "$dir/users/ricardo/user.pem" --key "$dir/users/ricardo/user.key" \
        -H 'content-type: application/json' -d '{}' \
        "https://127.0.0.1:${port[$node]}/watchfire.v1.ClusterService/GetClusterStatus" | jq -r '"\(.appliedIndex) \(.digest)"'
    done | sort -u)
    [ "$(wc -l <<<"$applied")" = 1 ] && break
    sleep 0.1
  done
  [ "$(wc -l <<<"$applied")" = 1 ] || { digests=differ; broken=1; }
  say "  The three databases $([ $digests = equal ] && echo "are identical" || echo DIFFER)"
  [ "$lost" = 0 ] && [ "$duplicated" = 0 ] || broken=1
  summary="demo: acknowledged=$total lost=$lost duplicated=$duplicated failover_ms=$failover_ms digests=$digests chain=$chain pages=$pages"
  return $broken
}

# --- the console ----------------------------------------------------------------------------------

console_link() { at fra-1 login "/i/${incident#INC-}" --within 1h -q; }

# Uses a link as a browser does: look, press the button, follow, and call with the cookie.
try_a_link() {
  local link page home=https://localhost:${port[fra-1]}
  local browser=(curl -fsS --cacert "$dir/public.pem" -b "$dir/cookies" -c "$dir/cookies" -H "origin: $home")
  link=$(console_link)
  page=$("${browser[@]}" "$link")
  [[ $page == *"Log in as <bdi>Ricardo"* ]] || die "the page behind $link has no button"
  page=$("${browser[@]}" -L -o /dev/null -w '%{url_effective} %{content_type}' -d "${link#*\?}" "$link")
  [[ $page == "$home/i/${incident#INC-} text/html"* ]] || die "the link has led to $page"
  page=$("${browser[@]}" -H 'content-type: application/json' -d "{\"incidentId\":\"$incident\"}" \
    "$home/watchfire.v1.IncidentService/GetIncident")
  [ "$(jq -r .incident.id <<<"$page")" = "$incident" ] || die "a browser that has logged in cannot read $incident: $page"
  ! "${browser[@]}" -o /dev/null -d '' "$link" 2>/dev/null || die "the link has worked twice"
  rm "$dir/cookies"
}

how_to_go_on() {
  local stop="$root/deploy/demo.sh stop"
  [ -z "${WF_DEMO_DIR:-}" ] || stop="WF_DEMO_DIR=$dir $stop"
  step "The cluster is still running"
  cat <<MSG
  Your browser does not know the demo's certificate, and warns: choose Advanced, and continue.

  The console, as Ricardo (the link works once, for an hour):
    $(console_link)
  The status page: $site/
  The manual:      $site/docs

  The command line:
    export PATH=$build:\$PATH WATCHFIRE_CONFIG=$dir/users/ricardo/config.yaml
    watchfire brief $incident
    watchfire page prove $escalated
    watchfire oncall
    watchfire doctor    # what production adds, such as backups elsewhere and a public hostname
    watchfire login     # another link to the console

  Logs and data are in $dir. To stop the cluster: $stop
MSG
}

sum_up() {
  step "Summary"
  say "  The leader was killed twice, and then two of the three servers at once."
  say "  - None of $(wc -l <"$dir/acknowledged") acknowledged writes was lost or stored twice. The longest pause between writes was $failover_ms ms."
  say "  - All $pages steps of an escalation reached their person, although the leader died in the middle."
  say "  - The last server alone accepted an alert, paged for it, and published a sitrep and a status update."
  say "  - The incident had exactly one commander at all times, and the three servers now have the same data."
}

cleanup() {
  local rc=$?
  trap - EXIT INT TERM
  [ -d "$dir" ] && touch "$dir/stop" 2>/dev/null
  [ -n "${writing:-}" ] && wait "$writing" 2>/dev/null
  if [ "${keep:-0}" != 1 ] && [ -f "$dir/made-by-demo" ]; then stop_all; fi
  exit $rc
}

main() {
  check=0
  case ${1:-} in
    "") ;;
    --check) check=1 ;;
    stop)
      [ -f "$dir/made-by-demo" ] || die "there is no demo in $dir"
      stop_all
      say "stopped"
      exit 0
      ;;
    *) sed -n '2,11s/^# \{0,1\}//p' "$0"; exit 2 ;;
  esac
  trap cleanup EXIT
  trap 'exit 130' INT TERM
  build_it
  make_cluster
  run_incident
  lose_a_region
  set_up_pager
  page_through_an_outage
  probe_a_service
  lose_the_quorum
  command_alone
  try_a_link
  if prove; then ok=1; else ok=0; fi
  if [ $ok = 1 ] && [ $check = 0 ]; then keep=1; how_to_go_on; fi
  [ $ok = 0 ] || sum_up
  [ $check = 0 ] || printf '\n%s\n' "$summary"
  [ $ok = 1 ] || die "a check has failed; the logs and data are in $dir"
}
main "$@"
