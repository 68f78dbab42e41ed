#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Writes the dump that `watchfire import` reads (docs/guides/migration.md). It only reads. Needs curl and jq.
#   API_KEY=... [API_URL=https://api.eu.opsgenie.com] bash dump-pager.sh opsgenie|pagerduty|grafana-oncall > dump.jsonl
set -euo pipefail
case ${1:-} in
  opsgenie) headers="Authorization: GenieKey $API_KEY" ;;
  pagerduty) headers="Authorization: Token token=$API_KEY"$'\nAccept: application/vnd.pagerduty+json;version=2' ;;
  grafana-oncall)
    : "${API_URL:?set it to the OnCall API URL from the OnCall settings}"
    headers="Authorization: $API_KEY"
    [ -z "${GRAFANA_URL:-}" ] || headers+=$'\n'"X-Grafana-URL: $GRAFANA_URL" ;;
  *) echo "usage: API_KEY=... $0 opsgenie|pagerduty|grafana-oncall > dump.jsonl" >&2; exit 2 ;;
esac
url=${API_URL:-https://api.$1.com}
url=${url%/} pager=$1 requests=0

# A failed run marks its output, so that `watchfire import` refuses the partial dump.
trap '[ $? = 0 ] || echo "{\"path\": \"/failed\", \"answer\": {}}"' EXIT

# refused PATH STATUS: returns if the account's plan may simply lack PATH, and otherwise exits.
refused() {
  case ${required:-no}:$2 in
    no:40[02-5] | no:410 | no:422) echo "left out: $1 (HTTP $2)" >&2; return ;;
    *:40[13] | *:422) echo "$url refused $1 (HTTP $2): check API_KEY, its permissions, and API_URL" >&2 ;;
    *) echo "cannot read $url$1 (HTTP $2): the dump is incomplete" >&2 ;;
  esac
  exit 1
}

# need PATH [QUERY]: like get, for what every account has.
need() { required=yes get "$@"; }

# get PATH [QUERY]: prints each page, and leaves the ids of its items in $ids. $only is a jq filter for those
# items. With paged=no there is one page.
get() {
  local offset=0 more=true separator='?' paging page found out
  ids=
  [[ $1 != *\?* ]] || separator='&'
  while [ "$more" = true ]; do
    paging="limit=100&offset=$offset"
    [ "$pager" != grafana-oncall ] || paging="perpage=100&page=$((offset / 100 + 1))"
    ((++requests % 50)) || echo "$requests requests in $SECONDS s, now reading $1" >&2
    page=$(curl -fsSg --retry 6 -w '\n%{http_code}' -H @- \
      "$url$1${separator}$paging&${2:-}" <<<"$headers") || { refused "$1" "${page: -3}"; return; }
    out=$(jq -cr --arg path "$1" '"\(.more or .paging.next or .next) \([.[] | arrays[] | objects | select('"${only:-true}"') | .id] | join(" "))",
      {$path, answer: .}' <<<"${page:0:-3}")
    { read -r more found; cat; } <<<"$out"
    ids+=" $found" offset=$((offset + 100))
    [ "${paged:-yes}" = yes ] || break
  done
}

opsgenie() {
  need /v2/users
  for id in $ids; do
    paged=no get "/v2/users/$id/contacts"
    paged=no only='.actionType == "create-alert"' get "/v2/users/$id/notification-rules"
    for rule in $ids; do get "/v2/users/$id/notification-rules/$rule"; done
  done
  need /v2/teams
  for id in $ids; do
    get "/v2/teams/$id"
    get "/v2/teams/$id/routing-rules"
    get "/v2/policies/alert?teamId=$id"
    get "/v2/policies/notification?teamId=$id"
    for policy in $ids; do get "/v2/policies/$policy?teamId=$id"; done
  done
  need /v2/schedules expand=rotation
  for id in $ids; do
    get "/v2/schedules/$id/overrides"
    get "/v2/schedules/$id/timeline" 'interval=12&intervalUnit=months'
  done
  need /v2/integrations
  for id in $ids; do
    get "/v2/integrations/$id"
    get "/v2/integrations/$id/actions"
  done
  need /v2/escalations
  get /v1/maintenance type=non-expired
  for path in /v1/services /v2/heartbeats /v2/forwarding-rules /v2/policies/alert; do get $path; done
}

pagerduty() {
  local quarters
  quarters=$(jq -nr '(now | floor) as $now | range(4) | $now + . * 7776000 | "since=\(todate)&until=\(. + 7776000 | todate)"')
  need /users 'include[]=contact_methods&include[]=notification_rules'
  get /teams
  for id in $ids; do get "/teams/$id/members"; done
  need /schedules
  for id in $ids; do
    for quarter in $quarters; do
      get "/schedules/$id" "$quarter"
      get "/schedules/$id/overrides" "$quarter&overflow=true"
    done
  done
  get /escalation_policies 'include[]=escalation_rule_assignment_strategies'
  [ -n "$ids" ] || need /escalation_policies # a plan without round-robin refuses the line above
  get /v3/schedules
  for id in $ids; do
    for quarter in $quarters; do get "/v3/schedules/$id" "$quarter&include[]=final_schedule"; done
  done
  get /services 'include[]=integrations&include[]=auto_pause_notifications_parameters'
  [ -n "$ids" ] || need /services 'include[]=integrations' # in case the plan has no auto-pause
  for id in $ids; do
    get "/services/$id/rules"
    get "/event_orchestrations/services/$id"
    get "/event_orchestrations/services/$id/active"
  done
  get /maintenance_windows filter=open
  get /event_orchestrations
  for id in $ids; do
    for part in integrations router global; do get "/event_orchestrations/$id/$part"; done
  done
  get /rulesets
  for id in $ids; do get "/rulesets/$id/rules"; done
  for path in /alert_grouping_settings /incident_workflows /extensions /webhook_subscriptions; do get $path; done
}

grafana_oncall() {
  local year
  year=$(jq -nr 'now | "start_date=\(todate[:10])&end_date=\(. + 364 * 86400 | todate[:10])"')
  for path in users on_call_shifts escalation_chains escalation_policies integrations routes schedules; do need "/api/v1/$path/"; done
  for id in $ids; do need "/api/v1/schedules/$id/final_shifts" "$year"; done
  for path in teams webhooks personal_notification_rules; do get "/api/v1/$path/"; done
  [ -n "$ids" ] || [ -z "${GRAFANA_URL:-}" ] ||
    echo "a service account cannot read notification rules: use an OnCall API token, without GRAFANA_URL" >&2
}

"${pager/-/_}"
