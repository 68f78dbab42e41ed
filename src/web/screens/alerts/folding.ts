// SPDX-License-Identifier: Apache-2.0
// The rows of a folded list. One row can stand for many similar alerts.
import { AlertState, type Alert, type ListAlertsResponse } from '$proto/alert_pb';

export interface Row {
  alert: Alert;
  identical: number; // the other alerts that the row stands for
  differences?: string; // "namespace and pod differ"
}

export const rowsOf = (page?: ListAlertsResponse): Row[] =>
  page?.alerts.map((alert, i) => ({
    alert,
    identical: page.identical.at(i) ?? 0,
    differences: page.differences.at(i)?.description,
  })) ?? [];

export const alertsIn = (rows: Row[]) => rows.reduce((sum, { identical }) => sum + 1 + identical, 0);

// The URL parameters that list a row's alerts. They name its state, because the row's own alert may be acknowledged first.
export const openingParams = ({ id, state }: Alert) => ({ same: id, 'same-state': AlertState[state].toLowerCase() });

// Where the problem is: "shop web-1 api and 199 more".
export const subjectOf = ({ alert, identical }: Row) =>
  alert.subject && identical ? `${alert.subject} and ${identical} more` : alert.subject;

export const acknowledgeLabel = ({ alert, identical }: Row): string =>
  `Acknowledge ${identical ? `${identical + 1} alerts like ` : ''}${alert.id}`;
