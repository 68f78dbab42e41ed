// SPDX-License-Identifier: Apache-2.0
// An event as a line of a timeline. Announcements are bold, what was done is grey, what people wrote is ink.
import { ActorKind } from '$proto/common_pb';
import { RoleAction, type Event } from '$proto/log_pb';
import type { StatusPost } from '$proto/status_pb';
import { moment, wallClock } from '../api/time';
import { nameOf } from '../shell/who.svelte';

export interface Line {
  who: string;
  did?: string;
  wrote?: string;
  all?: boolean;
}

export const actorOf = ({ actor }: Event) => (!actor || actor.kind === ActorKind.NODE ? 'Watchfire' : nameOf(actor.name));

// The cluster records the attaching of an alert as a note of this form.
export const attachedAlert = (note: string) => /^(ALT-\d+) of \S+ belongs to this: (.*)$/.exec(note);

// " set the outage’s end to 22:12 (was 12:12)", or "" if the post sets no time.
export function outageChange({ outage, previousOutage }: StatusPost) {
  const change = (name: string, field: 'startedAt' | 'endedAt') => {
    const [now, before] = [moment(outage?.[field]), moment(previousOutage?.[field])];
    return now && now !== before ? [`${name} to ${wallClock(now)}${before ? ` (was ${wallClock(before)})` : ''}`] : [];
  };
  const changes = [...change('start', 'startedAt'), ...change('end', 'endedAt')];
  return changes.length ? ` set the outage’s ${changes.join(' and its ')}` : '';
}

export function lineOf(event: Event): Line {
  const { announcement, shortDescription, noQuorum, what } = event, who = actorOf(event);
  // The console shows a badge instead of this label.
  const done = noQuorum ? shortDescription.replace(` [no quorum, region ${noQuorum.region}]`, '') : shortDescription;
  const reason = what.case === 'stateChanged' || what.case === 'role' ? what.value.reason : '';
  if (announcement) return { who: '@all', all: true, wrote: done, did: reason === 'declared' ? '' : reason };
  switch (what.case) {
    case 'note': {
      const attached = attachedAlert(what.value.text);
      if (/^Moved [\w, ]+ from INC-\d+ to INC-\d+$/.test(what.value.text)) return { who, did: done }; // by a merge
      return attached ? { who, did: `attached ${attached[1]}: ${attached[2]}` } : { who, wrote: what.value.text };
    }
    case 'status':
      return { who, did: 'told customers', wrote: `“${what.value.body}”` };
    case 'statusChanged':
      return what.value.withdrawnAt ? { who, did: done } : { who, did: `edited status post ${what.value.number}${what.value.previousOutage ? ` and${outageChange(what.value)}` : ''}`, wrote: `“${what.value.body}”` };
    case 'sitrep':
      return { who, did: `${what.value.version > 1 ? 'amended' : 'posted'} ${what.value.number ? `sitrep ${what.value.number}` : 'a sitrep'}:`, wrote: what.value.whatIsBroken };
    case 'prompt':
      return { who, did: what.value.later ? `postponed “${what.value.question}”` : `answered “${what.value.question}”`, wrote: what.value.answer };
    case 'updated':
      return { who, did: done.replace(/^updated INC-\d+:/, 'changed the') };
    case 'correction':
      return { who, did: 'corrected an earlier line', wrote: what.value.text };
    case 'role':
      return { who, did: done, wrote: what.value.action === RoleAction.DECLINED || what.value.action === RoleAction.CLAIMED ? reason : '' };
    default:
      return { who, did: done };
  }
}

// For screen readers, which would spell out the signs of Markdown.
export const sentence = ({ who, did, wrote, all }: Line) =>
  (all ? `${wrote}` : did ? `${who} ${did} ${wrote ?? ''}` : `${who}: ${wrote}`).replace(/\]\(\S*\)|[*_`#~[]/g, '');
