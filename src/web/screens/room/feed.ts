// SPDX-License-Identifier: Apache-2.0
// The rows of an incident's timeline: its own events, and the lines about its alerts and responder requests.
import { create, type MessageInitShape } from '@bufbuild/protobuf';
import { PagerAction } from '$proto/alert_pb';
import type { PendingPost, TimelineLine } from '$proto/incident_pb';
import { EventSchema, type Event } from '$proto/log_pb';
import { happenedAt } from '../../api/timeline';
import { attachedAlert } from '../../parts/line';

export type Row = Event | TimelineLine;
export const isEvent = (row: Row): row is Event => 'what' in row;

export const postKinds = ['', 'Investigating', 'Identified', 'Update', 'Resolved'];

function contentOf(what: PendingPost['what']): MessageInitShape<typeof EventSchema> {
  if (what.case === 'change')
    return { announcement: what.value, description: what.value, shortDescription: what.value };
  return { what: what.case === 'note' ? { case: 'note', value: { text: what.value } } : what };
}

// The brief is read again every few seconds. A post stays the same object, so that its row stays as it is.
const pendingEvents = new Map<bigint, Event>();
function eventOf({ noQuorum, actor, what }: PendingPost): Event {
  const event = pendingEvents.get(noQuorum!.id) ?? create(EventSchema, { noQuorum, actor, ...contentOf(what) });
  pendingEvents.set(noQuorum!.id, event);
  return event;
}

// The editor saves while somebody types, so of a run of equal edits only the last is shown.
const isRepeatedEdit = (event: Event, next?: Event) => event.what.case === 'postmortem' && event.text === next?.text;

// Oldest first. While earlier events are not loaded, the lines of that time are left out too.
// A line that is still in a server's spool has no seq.
export function rowsOf(
  { events, cut, loaded }: { events: Event[]; cut: boolean; loaded: boolean },
  lines: TimelineLine[],
  pending: PendingPost[] = [],
): Row[] {
  const shown = loaded ? lines.filter(({ seq }) => !cut || !seq || seq > (events.at(0)?.seq ?? 0n)) : [];
  const unmerged = pending.filter((post) => !events.some(({ noQuorum }) => noQuorum?.id === post.noQuorum?.id));
  const distinct = events.filter((event, i) => !isRepeatedEdit(event, events.at(i + 1)));
  return [...distinct, ...shown, ...unmerged.map(eventOf)].sort(
    (a, b) => happenedAt(a) - happenedAt(b) || Number(a.seq - b.seq),
  );
}

export const filters = { all: 'All', key: 'Key events', notes: 'Notes', updates: 'Updates', paging: 'Paging' };

export function topicOf(row: Row): keyof typeof filters | undefined {
  if (!isEvent(row) && row.alertAction === PagerAction.CHANGE) return 'key';
  if (!isEvent(row)) return row.alertAction === PagerAction.NOTED ? 'notes' : 'paging';
  const { what, announcement } = row;
  if (what.case === 'note') return attachedAlert(what.value.text) ? 'paging' : 'notes';
  if (what.case === 'correction') return 'notes';
  if (what.case === 'sitrep' || what.case === 'status' || what.case === 'statusChanged') return 'updates';
  if (what.case === 'pager' || what.case === 'updateOverdue') return 'paging';
  if (what.case === 'placeHold') return 'key';
  if (what.case === 'declared' || what.case === 'announced' || what.case === 'privacy' || announcement) return 'key';
}

export const passes = (row: Row, filter: string, topic = topicOf(row)) =>
  topic === filter || (filter === 'key' && topic === 'updates');
