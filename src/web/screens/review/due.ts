// SPDX-License-Identifier: Apache-2.0
// The date on which an action item is due. It is the same in every time zone.
import type { Action } from '$proto/postmortem_pb';
import { isoDate, moment, utcDate } from '../../api/time';

// "2027-01-20". A server of an earlier release sends only the time.
export const dueDay = ({ dueDate, dueAt }: Action) => dueDate || isoDate(moment(dueAt));
// "Wed 20 January".
export const dueText = (action: Action) => (action.dueAt ? utcDate(Date.parse(dueDay(action))) : 'No due date');
