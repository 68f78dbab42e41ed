#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Writes the dump that `watchfire import` reads (docs/moving.md). It only reads. Needs curl and jq.
#   API_KEY=... [API_URL=https://api.eu.opsgenie.com] bash dump-pager.sh opsgenie|pagerduty > dump.jsonl
set -euo pipefail
case ${1:-} in
  opsgenie) headers="Authorization: GenieKey $API_KEY" ;;
  pagerduty) headers="Authorization: Token token=$API_KEY"$'\nAccept: application/vnd.pagerduty+json;version=2' ;;
  *) echo "usage: API_KEY=... $0 opsgenie|pagerduty > dump.jsonl" >&2; exit 2 ;;
esac
url=${API_URL:-https://api.$1.com}

# get PATH [QUERY]: prints each page, and leaves the ids of its items in $ids. The import names what has failed.
get() {
  local offset=0 more=true page found out
  ids=
  while [ "$more" = true ]; do
    page=$(curl -fsSg --retry 6 -H @- "$url$1?limit=100&offset=$offset&${2:-}" <<<"$headers") ||
      { echo "left out: $1${2:+?$2}" >&2; return; }
    out=$(jq -cr --arg path "$1" '"\(.more or .paging.next) \([.[] | arrays[] | .id?] | join(" "))",
      {$path, answer: .}' <<<"$page")
    { read -r more found; cat; } <<<"$out"
    ids+=" $found" offset=$((offset + 100))
  done
}

opsgenie() {
  get /v2/users
  get /v2/teams
  for id in $ids; do
    get "/v2/teams/$id"
    get "/v2/teams/$id/routing-rules"
  done
  get /v2/schedules expand=rotation
  for id in $ids; do
    get "/v2/schedules/$id/overrides"
    get "/v2/schedules/$id/timeline" 'interval=12&intervalUnit=months'
  done
  get /v2/integrations
  for id in $ids; do get "/v2/integrations/$id"; done
  get /v1/maintenance type=non-expired
  for path in /v2/escalations /v1/services /v2/heartbeats /v2/forwarding-rules /v2/policies/alert; do get $path; done
}

pagerduty() {
  local quarters
  quarters=$(jq -nr '(now | floor) as $now | range(4) | $now + . * 7776000 | "since=\(todate)&until=\(. + 7776000 | todate)"')
  get /users
  get /teams
  for id in $ids; do get "/teams/$id/members"; done
  get /schedules
  for id in $ids; do
    for quarter in $quarters; do
      get "/schedules/$id" "$quarter"
      get "/schedules/$id/overrides" "$quarter&overflow=true"
    done
  done
  get /escalation_policies 'include[]=escalation_rule_assignment_strategies'
  [ -n "$ids" ] || get /escalation_policies # a plan without round-robin refuses the line above
  get /v3/schedules
  for id in $ids; do
    for quarter in $quarters; do get "/v3/schedules/$id" "$quarter&include[]=final_schedule"; done
  done
  get /services 'include[]=integrations'
  get /maintenance_windows filter=open
  get /event_orchestrations
  get /extensions
}

"$1"
