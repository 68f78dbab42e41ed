#!/bin/sh
# SPDX-License-Identifier: Apache-2.0
# Writes the dump that `watchfire import` reads (docs/guides/migration.md). It only reads.
# Needs a POSIX shell, curl, and jq 1.6 or later.
#   API_KEY=... [API_URL=https://api.eu.opsgenie.com] sh dump-pager.sh opsgenie|pagerduty|grafana-oncall > dump.jsonl
# With `--history FILE` after the pager, it also writes the alerts of the last HISTORY_DAYS (30) days to FILE, for
# `watchfire import replay`. After an interruption, the same command continues that file.
# shellcheck disable=SC2016 # jq expands the variables in single quotes
[ -z "${ZSH_VERSION:-}" ] || emulate sh
set -euf
export TZ=UTC0 # in summer time, jq 1.6 reads UTC times an hour late

usage() { echo "$1" >&2; exit 2; }

case ${1:-} in
  opsgenie) scheme='GenieKey ' header='' ;;
  pagerduty) scheme='Token token=' header='Accept: application/vnd.pagerduty+json;version=2' ;;
  grafana-oncall)
    [ -n "${API_URL:-}" ] || usage "set API_URL to the OnCall API URL from the OnCall settings"
    scheme='' header=${GRAFANA_URL:+X-Grafana-URL: $GRAFANA_URL} ;;
  *) usage "usage: API_KEY=... $0 opsgenie|pagerduty|grafana-oncall [--history FILE] > dump.jsonl" ;;
esac
[ -n "${API_KEY:-}" ] || usage "set API_KEY to a read-only API key, and export it"
for program in curl jq; do command -v "$program" >/dev/null || usage "$program is missing: install it"; done
jq -n '"" | utf8bytelength' >/dev/null 2>&1 || usage "$(jq --version) is too old: install jq 1.6 or later"
url=${API_URL:-https://api.$1.com}
url=${url%/} pager=$1 requests=0 retries=6 pause='' history_file='' days=${HISTORY_DAYS:-30}
if [ $# -gt 1 ]; then
  case $2 in
    --history) history_file=${3:-} ;;
    --history=*) history_file=${2#*=} ;;
  esac
  [ -n "$history_file" ] || usage "the only option is --history FILE"
  [ "$pager" != grafana-oncall ] || usage "--history works with opsgenie and pagerduty"
  case $days in
    [1-9] | [1-5][0-9]) ;;
    *) usage "HISTORY_DAYS must be 1 to 59" ;;
  esac
  if [ -s "$history_file" ] && [ "$(head -n 1 <"$history_file" | jq -j .pager 2>&1)" != "$pager" ]; then
    usage "$history_file exists, and is no history of $pager: choose another file"
  fi
fi

# A failed run marks its output, so that `watchfire import` refuses the partial dump.
finish() {
  rm -rf "$tmp"
  case $unfinished in
    dump) echo '{"path": "/failed", "answer": {}}' ;;
    history) echo "the dump is complete, but $history_file is not: run the same command to continue" >&2 ;;
  esac
}
umask 077
tmp=$(mktemp -d "${TMPDIR:-/tmp}/dump-pager.XXXXXX") unfinished=dump
trap finish EXIT
trap 'exit 130' HUP INT TERM

# refused NEED PATH STATUS: returns if the account's plan may simply lack PATH, and otherwise exits.
refused() {
  case $1:$3 in
    optional:40[02-5] | optional:410 | optional:422) echo "left out: $2 (HTTP $3)" >&2; return ;;
    *:40[13] | *:422) echo "$url refused $2 (HTTP $3): check API_KEY, its permissions, and API_URL" >&2 ;;
    *) echo "cannot read $url$2 (HTTP $3): the export is incomplete" >&2 ;;
  esac
  exit 1
}

# request NEED PATH QUERY: prints one page. It adds the IDs of its items to $ids, and $more is true if a page follows.
# Of notification rules, only those for new alerts count. The key is not an argument of curl, where others could see it.
request() {
  requests=$((requests + 1))
  if [ -n "$pause" ]; then
    sleep "$pause"
  elif [ $((requests % 50)) = 0 ]; then
    echo "$requests requests, now reading $2" >&2
  fi
  case $2 in
    *\?*) address="$url$2&$3" ;;
    *) address="$url$2?$3" ;;
  esac
  more=false
  if ! curl -fsSg --retry "$retries" -o "$tmp/page" -w '%{http_code}' -H @- "$address" >"$tmp/code" <<END
Authorization: $scheme$API_KEY
$header
END
  then
    refused "$1" "$2" "$(cat "$tmp/code")"
    return
  fi
  jq -cr --arg path "$2" '[.[] | arrays[] | objects | select(.actionType // "create-alert" | . == "create-alert").id] as $ids |
    "\(.more or .paging.next or .next) \($ids | join(" "))", {$path, answer: .}' <"$tmp/page" >"$tmp/lines"
  { read -r more found; cat; } <"$tmp/lines"
  ids="$ids $found"
}

# pages NEED PATH [QUERY]: prints each page, and leaves the IDs of their items in $ids.
pages() {
  ids='' offset=0 more=true
  while [ "$more" = true ]; do
    paging="limit=100&offset=$offset"
    [ "$pager" != grafana-oncall ] || paging="perpage=100&page=$((offset / 100 + 1))"
    request "$1" "$2" "$paging&${3:-}"
    offset=$((offset + 100))
  done
}

get() { pages optional "$@"; }
# For what every account has.
need() { pages required "$@"; }
# For a list that has no pages.
get_once() { ids=''; request optional "$1" 'limit=100&offset=0'; }

opsgenie() {
  need /v2/users
  for id in $ids; do
    get_once "/v2/users/$id/contacts"
    get_once "/v2/users/$id/notification-rules"
    for rule in $ids; do get "/v2/users/$id/notification-rules/$rule"; done
  done
  need /v2/teams
  for id in $ids; do
    get "/v2/teams/$id"
    get "/v2/teams/$id/routing-rules"
    for kind in alert notification; do
      get "/v2/policies/$kind?teamId=$id"
      for policy in $ids; do get "/v2/policies/$policy?teamId=$id"; done
    done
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
  for part in /v1/services /v2/heartbeats /v2/forwarding-rules /v2/policies/alert; do get $part; done
  for policy in $ids; do get "/v2/policies/$policy"; done
}

pagerduty() {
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
  for part in /alert_grouping_settings /incident_workflows /extensions /webhook_subscriptions; do get $part; done
}

grafana_oncall() {
  year=$(jq -nr 'now | "start_date=\(todate[:10])&end_date=\(. + 364 * 86400 | todate[:10])"')
  for part in users on_call_shifts escalation_chains escalation_policies integrations routes schedules; do need "/api/v1/$part/"; done
  for id in $ids; do need "/api/v1/schedules/$id/final_shifts" "$year"; done
  for part in teams webhooks personal_notification_rules; do get "/api/v1/$part/"; done
  [ -n "$ids" ] || [ -z "${GRAFANA_URL:-}" ] ||
    echo "a service account cannot read notification rules: use an OnCall API token, without GRAFANA_URL" >&2
}

# The history has a HistoryLine of migration.proto on each line.
definitions='
  def seconds: sub("\\.[0-9]+"; "") | fromdate;
  def answers($suffix): map(select(.path | endswith($suffix)).answer);
  def timeline($schedule): . as $all | range(0; length + 1; 1000) | {timeline: {$schedule, shifts: $all[.:. + 1000]}};
  def alert: .id = $id | .body |= tojson | if .body | utf8bytelength > 100000 then .body = "" else . end | {alert: .};'

# record ID FILTER COMMAND...: unless the history has ID, appends what FILTER makes of the command's responses.
record() {
  if grep -Fqx -e "$1" "$tmp/recorded"; then return; fi
  record_id=$1 filter=$2
  shift 2
  "$@" >"$tmp/responses"
  jq -cs --arg id "$record_id" --argjson until "$ends" --slurpfile account "$tmp/account" "$definitions $filter" \
    <"$tmp/responses" >>"$history_file"
  printf '%s\n' "$record_id" >>"$tmp/recorded"
  records=$((records + 1))
  [ $((records % 100)) != 0 ] || echo "history: $records records" >&2
}

iso() { jq -nj "$1 | todate"; }

# Alerts have only the IDs of their responders, but senders and routes use names.
opsgenie_account() {
  for part in users teams escalations; do need "/v2/$part"; done >"$tmp/responses"
  need /v2/schedules expand=rotation >>"$tmp/responses"
  jq -cs '[.[].answer.data[]] | {
    names: (map({key: .id, value: (.username // .name)}) | from_entries),
    rotations: (map({key: .id, value: (.rotations | values)}) | from_entries),
    neighbors: ([.[].rules[]? | select(.notifyType == "next" or .notifyType == "previous") |
      {id: .recipient.id, how: .notifyType}] | unique)}' <"$tmp/responses" >"$tmp/account"
}

# A step can page the next or previous user of a schedule, whose timeline is derived as "ID/next" or "ID/previous".
# It disregards overrides, like the imported schedule. The user "?" is unknown.
opsgenie_timelines() {
  opsgenie_account
  for id in $ids; do
    record "$id" '
      def neighbor($rotation; $how): . as $user |
        [$account[0].rotations[$id][]? | select($rotation == null or .id == $rotation).participants | arrays |
          range(length) as $i | select(.[$i].id == $user) | .[($i + length + {next: 1, previous: -1}[$how]) % length].id] |
        unique | if length == 1 then .[0] | values else "?" end;
      .[0].answer.data | .baseTimeline as $base | .finalTimeline | values |
      ([.rotations[]?.periods[]? | {startsAt: .startDate, endsAt: .endDate,
        user: ((.flattenedRecipients[]? // .recipient) | .id | values)}] | timeline($id)),
      (($account[0].neighbors[] | select(.id == $id).how) as $how |
        [.rotations[]? | .id as $rotation | .periods[]? | .startDate as $at |
          ([($base.rotations[]? | select(.id == $rotation).periods[]? | select(.startDate <= $at and $at < .endDate)), .][0]) as $turn |
          {startsAt: .startDate, endsAt: .endDate, user: ($turn.recipient.id | values | neighbor($rotation; $how))}] |
        timeline("\($id)/\($how)"))' \
      get "/v2/schedules/$id/timeline" "date=$(iso "$begins")&interval=$((days + 2))&intervalUnit=days&expand=base"
  done
}

opsgenie_alert() {
  get "/v2/alerts/$1"
  get_once "/v2/alerts/$1/recipients"
  request optional "/v2/alerts/$1/logs" 'limit=100&order=asc'
}

# Opsgenie does not specify the texts of its activity log. An action that is not recognised here is "other", and the
# replay then doubts the differences that a person could have caused.
actions='
  def actions($start): [.[] | select(.type != "comment" and (.createdAt | seconds) > $start + 1) |
    (.log // "" | ascii_downcase) as $text | ($text | gsub("\\[[^]]*\\]"; "")) as $words |
    ((.owner // "system" | ascii_downcase) != "system" and (.type != "alertRecipient" or ($words | test(" via ")))) as $person |
    {at: (.createdAt | seconds), $text, kind: ($words |
      if test("snooz") then "snooze"
      elif test("ownership") then "stop"
      elif ($person or test(" via api")) | not then empty
      elif test("assign|escalated|acknowledg") then "stop"
      elif test("priority|\\btags?\\b") then "edit"
      elif test("\\b(clos|view|note|comment|attach|detail|message|description|count)|duplic") then empty
      elif test("\\badd") then "add"
      else "other" end)}];
  def names($responder): .text as $text | any($responder | .name, .id | values | ascii_downcase;
    . as $name | " \($text) " | contains("[\($name)]") or contains(" \($name) "));'

# Somebody who only acknowledged or closed the alert is among its recipients too, from that moment. Without a log, a
# snooze is known only to have followed the last page before its end.
opsgenie_alerts() {
  need /v2/alerts "order=asc&sort=createdAt&query=createdAt%20%3E%3D%20${1}000%20AND%20createdAt%20%3C%20${2}000" >/dev/null
  for id in $ids; do
    record "$id" "$actions"'
      (answers("/recipients")[0].data | arrays // null) as $recipients | [answers("/logs")[0].data[]?] as $log |
      answers("/" + $id)[0].data | .owner as $owner |
      (.createdAt // ($until | todate) | seconds) as $start | ($log | actions($start)) as $actions |
      [$actions[] | select(.kind == "add")] as $additions |
      [.responders[]? | .name = ($account[0].names[.id // ""] // .name) | del(.[] | nulls)] as $responders |
      ([$until, $start + (.report | .ackTime, .closeTime | select(. > 0)) / 1000] | min | floor) as $answered |
      ([$answered, ($actions[] | select(.kind == ("snooze", "stop", "add")) | [$start + 1, .at - 2] | max),
        (.snoozedUntil | strings | select(. != "" and all($actions[]; .kind != "snooze")) | seconds as $wakes |
          [$start + 1, ($recipients[]?.createdAt | seconds | select(. < $wakes and . <= $answered - 2))] | max)] | min) as $stop |
      {service: (.integration.id // ""), triggeredAt: ($start | todate), stoppedAt: ($stop | todate),
       incomplete: ($recipients == null),
       edited: (any($actions[]; .kind == "edit") or any($additions[]; . as $added | all($responders[]; . as $one | $added | names($one) | not))),
       activityKnown: (($log | length > 0 and length < 100) and all($actions[]; .kind != "other")),
       body: ({message, description, priority, source, entity, tags, details,
         responders: [$responders[] | . as $one | select(any($additions[]; names($one)) | not)]} | del(.[] | nulls)),
       pages: [$recipients[]? | select((.createdAt | seconds) as $at | $at <= $stop and (.state != "action" or $at <= $answered - 2)) |
         {user: .user.id, oldName: .user.username, at: .createdAt, owner: ($owner != null and .user.username == $owner),
          unconfirmed: (.state // "" | test("not.?active|pending"; "i"))}]} | alert' opsgenie_alert "$id"
  done
}

# Opsgenie's manuals disagree on whether the people of later steps are recipients from the beginning. They are not if at
# least 2% of the alerts have gained a recipient later, without anybody's doing.
opsgenie_trailer='
  def gained: (.activityKnown or (.body | fromjson? // {} | .responders | length < 2)) and
    (.activityKnown as $known | [.pages[]?.at | seconds] as $all |
      any(.pages[]? | select($known or (.owner | not)); (.at | seconds) > ($all | min) + 90));
  reduce (inputs | .alert | values | gained) as $gained ([0, 0]; [.[0] + 1, .[1] + (if $gained then 1 else 0 end)]) |
  {$lines, recipientsWhenDue: (.[1] > 0 and .[1] * 50 >= .[0])}'

pagerduty_timelines() {
  period="since=$(iso "$begins")&until=$(iso "$ends + 86400")"
  need /schedules >/dev/null
  for id in $ids; do
    record "$id" '.[0].answer.schedule.final_schedule.rendered_schedule_entries | arrays |
      map({user: .user.id, startsAt: .start, endsAt: .end}) | timeline($id)' get "/schedules/$id" "$period"
  done
  get /v3/schedules >/dev/null
  for id in $ids; do
    record "$id" '.[0].answer.schedule.final_schedule.computed_shift_assignments | arrays |
      map({user: (.member.user_id | values), startsAt: .start_time, endsAt: .end_time}) | timeline($id)' \
      get "/v3/schedules/$id" "$period&include[]=final_schedule"
  done
}

# An assignment counts as a page, because each person's notification rules may add a delay. What people do, such as
# adding responders, ends the comparison.
pagerduty_alerts() {
  need /incidents "since=$(iso "$1")&until=$(iso "$2")&time_zone=UTC&sort_by=incident_number:asc" >/dev/null
  for id in $ids; do
    record "$id" '[.[].answer.log_entries[]] | sort_by(.created_at) | map(select(.type == "trigger_log_entry"))[0] as $trigger |
      ($trigger.created_at // ($until | todate)) as $start | $trigger.channel as $event |
      ([($until | todate), (.[] | select((.type | test("^(acknowledge|resolve|snooze|delegate|urgency_change|responder_request)_")) or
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
  unfinished=history retries=9 pause=${HISTORY_PAUSE:-0.1}
  sleep "$pause" 2>/dev/null || pause=1 # POSIX does not require fractions
  [ -s "$history_file" ] || jq -nc --arg pager "$pager" '{$pager, until: (now | floor | todate)}' >"$history_file"
  jq -cR 'fromjson? | objects | select(.lines | not)' <"$history_file" >"$history_file.part" # drops a line that was cut off
  mv -- "$history_file.part" "$history_file"
  jq -r '.alert.id // .timeline.schedule // empty' <"$history_file" >"$tmp/recorded"
  echo '{}' >"$tmp/account"
  records=$(($(wc -l <"$tmp/recorded")))
  ends=$(head -n 1 <"$history_file" | jq -j '.until | fromdate')
  begins=$((ends - days * 86400)) day=0
  echo "history: until $(iso "$ends"), $records records so far. For a later end, delete $history_file" >&2
  "${pager}_timelines"
  while [ "$day" -lt "$days" ]; do
    "${pager}_alerts" $((begins + day * 86400)) $((begins + (day + 1) * 86400))
    day=$((day + 1))
    echo "history: day $day of $days, $records records" >&2
  done
  trailer='{$lines}'
  [ "$pager" != opsgenie ] || trailer=$opsgenie_trailer
  jq -nc --arg id '' --argjson lines $(($(wc -l <"$history_file"))) "$definitions $trailer" "$history_file" >"$tmp/lines"
  cat "$tmp/lines" >>"$history_file"
}

case $pager in
  opsgenie) opsgenie ;;
  pagerduty) pagerduty ;;
  grafana-oncall) grafana_oncall ;;
esac
[ -z "$history_file" ] || write_history
unfinished=''
