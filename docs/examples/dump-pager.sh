#!/usr/bin/env bash
# SPDX-License-Identifier: Apache-2.0
# Writes the dump that `watchfire import` reads (docs/guides/migration.md). It only reads. Needs curl and jq.
#   API_KEY=... [API_URL=https://api.eu.opsgenie.com] bash dump-pager.sh opsgenie|pagerduty|grafana-oncall > dump.jsonl
# With `--history FILE` after the pager, it also writes the alerts of the last HISTORY_DAYS (30) days to FILE, for
# `watchfire import replay`. After an interruption, the same command continues that file.
set -euo pipefail
case ${1:-} in
  opsgenie) headers="Authorization: GenieKey $API_KEY" ;;
  pagerduty) headers="Authorization: Token token=$API_KEY"$'\nAccept: application/vnd.pagerduty+json;version=2' ;;
  grafana-oncall)
    : "${API_URL:?set it to the OnCall API URL from the OnCall settings}"
    headers="Authorization: $API_KEY"
    [ -z "${GRAFANA_URL:-}" ] || headers+=$'\n'"X-Grafana-URL: $GRAFANA_URL" ;;
  *) echo "usage: API_KEY=... $0 opsgenie|pagerduty|grafana-oncall [--history FILE] > dump.jsonl" >&2; exit 2 ;;
esac
url=${API_URL:-https://api.$1.com}
url=${url%/} pager=$1 requests=0 retries=6 pause='' history='' days=${HISTORY_DAYS:-30}
if [[ ${2:-} == --history* ]]; then
  history=${3:?--history needs a file}
  [ "$pager" != grafana-oncall ] || { echo "--history works with opsgenie and pagerduty" >&2; exit 2; }
  [[ $days =~ ^([1-9]|[1-5][0-9])$ ]] || { echo "HISTORY_DAYS must be 1 to 59" >&2; exit 2; }
  if [ -s "$history" ] && [ "$(head -n 1 "$history" | jq -r .pager 2>&1)" != "$pager" ]; then
    echo "$history exists, and is no history of $pager: choose another file" >&2
    exit 2
  fi
fi

# A failed run marks its output, so that `watchfire import` refuses the partial dump.
trap '[ $? = 0 ] || echo "{\"path\": \"/failed\", \"answer\": {}}"' EXIT

# refused PATH STATUS: returns if the account's plan may simply lack PATH, and otherwise exits.
refused() {
  case ${required:-no}:$2 in
    no:40[02-5] | no:410 | no:422) echo "left out: $1 (HTTP $2)" >&2; return ;;
    *:40[13] | *:422) echo "$url refused $1 (HTTP $2): check API_KEY, its permissions, and API_URL" >&2 ;;
    *) echo "cannot read $url$1 (HTTP $2): the export is incomplete" >&2 ;;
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
    [ -z "$pause" ] || sleep "$pause"
    page=$(curl -fsSg --retry "$retries" -w '\n%{http_code}' -H @- \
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

# The history has a HistoryLine of migration.proto on each line.
# shellcheck disable=SC2016
definitions='
  def seconds: sub("\\.[0-9]+"; "") | fromdate;
  def timeline: . as $all | range(0; length + 1; 1000) | {timeline: {schedule: $id, shifts: $all[.:. + 1000]}};
  def alert: .id = $id | .body |= tojson | if .body | utf8bytelength > 100000 then .body = "" else . end | {alert: .};'

# record ID FILTER COMMAND...: unless the history has ID, appends what FILTER makes of the command's responses.
record() {
  local responses
  [ -z "${recorded[$1]:-}" ] || return 0
  responses=$(set -e; requests=0; "${@:3}")
  jq -cs --arg id "$1" --argjson until "$until" "$definitions map(.answer) | $2" <<<"$responses" >>"$history"
  recorded[$1]=yes
  ((${#recorded[@]} % 100)) || echo "history: ${#recorded[@]} records" >&2
}

iso() { jq -nr "$1 | todate"; }

opsgenie_timelines() {
  need /v2/schedules >/dev/null
  for id in $ids; do
    record "$id" '.[0].data.finalTimeline | values | [.rotations[]?.periods[]? | {startsAt: .startDate, endsAt: .endDate,
      user: ((.flattenedRecipients[]? // .recipient) | .id | values)}] | timeline' \
      get "/v2/schedules/$id/timeline" "date=$(iso "$since")&interval=$((days + 2))&intervalUnit=days"
  done
}

opsgenie_alert() {
  get "/v2/alerts/$1"
  paged=no get "/v2/alerts/$1/recipients"
}

# Somebody who only acknowledged or closed the alert is among its recipients too, from that moment.
opsgenie_alerts() {
  need /v2/alerts "order=asc&sort=createdAt&query=createdAt%20%3E%3D%20${1}000%20AND%20createdAt%20%3C%20${2}000" >/dev/null
  for id in $ids; do
    # shellcheck disable=SC2016
    record "$id" '(map(.data | arrays)[0]) as $recipients | map(.data | objects)[0] |
      (.createdAt // ($until | todate) | seconds) as $start |
      ([$until, $start + (.report | .ackTime, .closeTime | select(. > 0)) / 1000] | min | floor) as $stop |
      {service: (.integration.id // ""), triggeredAt: ($start | todate), stoppedAt: ($stop | todate),
       incomplete: ($recipients == null),
       body: ({message, description, priority, source, entity, tags, details, responders} | del(.[] | nulls)),
       pages: [$recipients[]? | select((.createdAt | seconds) <= $stop - (if .state == "action" then 2 else 0 end)) |
         {user: .user.id, oldName: .user.username, at: .createdAt}]} | alert' opsgenie_alert "$id"
  done
}

pagerduty_timelines() {
  local period
  period="since=$(iso "$since")&until=$(iso "$until + 86400")"
  need /schedules >/dev/null
  for id in $ids; do
    record "$id" '.[0].schedule.final_schedule.rendered_schedule_entries | arrays |
      map({user: .user.id, startsAt: .start, endsAt: .end}) | timeline' get "/schedules/$id" "$period"
  done
  get /v3/schedules >/dev/null
  for id in $ids; do
    record "$id" '.[0].schedule.final_schedule.computed_shift_assignments | arrays |
      map({user: (.member.user_id | values), startsAt: .start_time, endsAt: .end_time}) | timeline' \
      get "/v3/schedules/$id" "$period&include[]=final_schedule"
  done
}

# An assignment counts as a page, because each person's notification rules may add a delay.
pagerduty_alerts() {
  need /incidents "since=$(iso "$1")&until=$(iso "$2")&time_zone=UTC&sort_by=incident_number:asc" >/dev/null
  for id in $ids; do
    # shellcheck disable=SC2016
    record "$id" '[.[].log_entries[]] | sort_by(.created_at) | map(select(.type == "trigger_log_entry"))[0] as $trigger |
      ($trigger.created_at // ($until | todate)) as $start | $trigger.channel as $event |
      ([($until | todate), (.[] | select((.type | test("^(acknowledge|resolve|snooze|delegate|urgency_change)_")) or
        ((.type | test("^(assign|escalate)_")) and .agent.type == "user_reference")) | .created_at)] | min) as $stop |
      (map(select(.type == "urgency_change_log_entry")) | length % 2 == 1) as $changed |
      {service: (if $event.type == "web_trigger" then "" else $trigger.service.id // "" end),
       triggeredAt: $start, stoppedAt: $stop, lowUrgency: (($trigger.incident.urgency == "low") != $changed),
       incomplete: ($event.details_omitted == true or $trigger.incident.urgency == null),
       body: {routing_key: "replay", event_action: "trigger", payload: ($event.cef_details |
         {summary: ($event.summary // $trigger.incident.title), severity, source: .source_origin, component: .source_component,
          group: .service_group, class: .event_class, custom_details: (.details // $event.details)} | del(.[] | nulls))},
       pages: [.[] | select(.created_at < $stop or .created_at == $start) | .created_at as $at |
         (.assignees[]?, (select(.type == "notify_log_entry") | .user | values)) |
         {user: .id, oldName: .summary, at: $at}] | unique_by(.user)} | alert' \
      get "/incidents/$id/log_entries" 'time_zone=UTC&include[]=channels&include[]=incidents'
  done
}

# Lists one day at a time, because both vendors limit the offset. curl waits and retries after HTTP 429.
write_history() {
  local -A recorded=()
  local until since day lines
  retries=9 pause=${HISTORY_PAUSE:-0.1}
  trap '[ $? = 0 ] || echo "the dump is complete, but $history is not: run the same command to continue" >&2' EXIT
  umask 077
  [ -s "$history" ] || jq -nc --arg pager "$pager" '{$pager, until: (now | floor | todate)}' >"$history"
  jq -cR 'fromjson? | objects | select(.lines | not)' "$history" >"$history.part" # drops a line that was cut off
  mv "$history.part" "$history"
  for id in $(jq -r '.alert.id // .timeline.schedule // empty' "$history"); do recorded[$id]=yes; done
  until=$(head -n 1 "$history" | jq '.until | fromdate')
  since=$((until - days * 86400))
  echo "history: until $(iso "$until"), ${#recorded[@]} records so far. For a later end, delete $history" >&2
  "${pager}_timelines"
  for ((day = 1; day <= days; day++)); do
    "${pager}_alerts" $((since + (day - 1) * 86400)) $((since + day * 86400))
    echo "history: day $day of $days, ${#recorded[@]} records" >&2
  done
  lines=$(wc -l <"$history")
  echo "{\"lines\": $((lines))}" >>"$history"
}

"${pager/-/_}"
[ -z "$history" ] || write_history
