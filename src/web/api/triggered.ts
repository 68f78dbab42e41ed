// SPDX-License-Identifier: Apache-2.0
// The alerts that every screen follows. Neither query loads all open alerts.
import { AlertCategory, AlertService, AlertState, type Alert } from '$proto/alert_pb';
import type { Event } from '$proto/log_pb';
import { ALONE_MS } from './alert';
import { client } from './client';
import { callerName } from './cluster';
import { link } from './link';
import { query } from './live';

const alerts = client(AlertService);
const isPagerEvent = ({ what }: Event) => what.case === 'pager';

// The most severe triggered problems, and the counts of all open alerts. Requests and tests are left out.
export const triggeredIn = (teams: string[], everyMs = ALONE_MS) =>
  query(
    () =>
      alerts.listAlerts({
        teams,
        category: AlertCategory.PROBLEMS,
        open: true,
        state: AlertState.TRIGGERED,
        fold: true,
        count: true,
        foldMerged: true,
        pageSize: 6,
      }),
    isPagerEvent,
    everyMs,
  );
export const triggeredAlerts = triggeredIn([], 0);

// The first 200 alerts that are paging the viewer, or that the viewer has acknowledged.
export const myAlerts = query(
  async () =>
    (
      await alerts.listAlerts({
        open: true,
        assignee: await callerName,
        problemsFirst: true,
        foldMerged: true,
        pageSize: 200,
      })
    ).alerts,
  isPagerEvent,
);

export function reloadAlerts() {
  triggeredAlerts.reload();
  myAlerts.reload();
}

// In degraded mode, alerts change without an event.
setInterval(() => link.value.state === 'no quorum' && reloadAlerts(), ALONE_MS);

export const summaryOf = ({ title, latest, signal }: Alert) => title || (latest ?? signal!).summary;
// With where the problem is, for a list that has one line for each alert.
export const headlineOf = (alert: Alert) =>
  alert.subject ? `${summaryOf(alert).replace(/\.$/, '')}: ${alert.subject}` : summaryOf(alert);
