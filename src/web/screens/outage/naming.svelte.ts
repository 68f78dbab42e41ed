// SPDX-License-Identifier: Apache-2.0
// Naming a cause from an alert's or an incident's screen: the requests that it takes, and their result.
import {
  AlertState,
  type Alert,
  type AlertingService,
  type GetOutageResponse,
  type HoldAlertsResponse,
} from '$proto/alert_pb';
import type { Incident } from '$proto/incident_pb';
import { overview } from '../../api/cluster';
import { me } from '../../shell/who.svelte';
import { alerts, waitsForMe } from '../alerts/alerts';

interface Screen {
  around: GetOutageResponse;
  incident?: Incident; // absent on an alert's screen
  shown: Alert[]; // the incident's alerts, or the screen's alert
  onchange: () => void;
}

const isMine = ({ state, acknowledgedBy }: Alert): boolean =>
  state === AlertState.ACKNOWLEDGED && acknowledgedBy === me.name;

export class Naming {
  asking = $state(false);
  result = $state.raw<HoldAlertsResponse>();
  readonly screen: () => Screen;

  constructor(screen: () => Screen) {
    this.screen = screen;
  }

  // A symptom's screen has no cause to propose, and does not ask.
  get possible(): boolean {
    const { around, incident } = this.screen();
    return me.responds && around.alerting.length > 0 && !!(incident ?? around.proposedCause);
  }

  // Naming needs an acknowledgement. Somebody who is being paged for the screen's alert gives it with the same tap.
  get unanswered(): Alert | undefined {
    const { incident, shown } = this.screen();
    return incident ? undefined : shown.find((alert) => alert.state === AlertState.TRIGGERED && waitsForMe(alert));
  }

  rowsAround(causeId: string): Promise<GetOutageResponse> {
    const { incident, shown } = this.screen();
    return alerts.getOutage({ causeId, ...(incident ? { incidentId: incident.id } : { alertId: shown[0].id }) });
  }

  // `chosen` are some of `rows`, and at least one: an empty list would mean the server's selection.
  async name(cause: Alert, chosen: AlertingService[], rows: AlertingService[]): Promise<void> {
    const { incident, shown, onchange } = this.screen(),
      { unanswered } = this;
    // The user's own alert entitles them, but another alert may stand for its row. Listing it must hold nothing more.
    const isCovered = ({ service }: Alert): boolean => {
      const ofService = rows.filter(({ alert }) => alert!.service === service);
      return ofService.length > 0 && ofService.every((row) => chosen.includes(row));
    };
    const own = [unanswered ?? [], shown.filter(isMine)].flat().filter(isCovered).slice(0, 1);
    const ids = [...chosen.map(({ alert }) => alert!), ...own].map(({ id }) => id);
    const isLoose = !overview.value.data?.open.some((open) => open.incident!.id === cause.incidentId);
    const attach = async (): Promise<unknown> =>
      incident && isLoose && alerts.attachAlert({ alertId: cause.id, incidentId: incident.id });
    const commands = incident?.commander === me.name;

    this.result = undefined;
    try {
      if (unanswered) await alerts.acknowledgeAlert({ alertId: unanswered.id });
      // Attaching the cause lets the commander name it. Anybody else may be refused, and then nothing must have changed.
      if (commands) await attach();
      this.result = await alerts.holdAlerts({
        behind: cause.id,
        alertIds: ids.filter((id, i) => ids.indexOf(id) === i),
      });
      if (!commands) await attach();
    } finally {
      onchange();
    }
  }
}
