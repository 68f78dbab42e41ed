// SPDX-License-Identifier: Apache-2.0
// How far the setup has come. It is derived from the configuration, so changes made with the CLI count too.
import { AlertService, PagerAction } from '$proto/alert_pb';
import { PolicyService } from '$proto/policy_pb';
import { ProviderService } from '$proto/provider_pb';
import { ScheduleService } from '$proto/schedule_pb';
import { ServiceService } from '$proto/service_pb';
import { SettingsService } from '$proto/settings_pb';
import { client } from '../../api/client';
import { query } from '../../api/live';
import { myName } from '../../shell/who.svelte';
import { accounts, getsUrgentAlerts } from '../people/accounts';

export const OWN_SERVICE = 'watchfire'; // receives the alerts about Watchfire itself
export const TEST_SOURCE = 'Setup checklist';
export const ARRIVAL_NOTE = 'Confirmed that the test page arrived.';

export const progress = query(
  async () => {
    const [{ providers }, found, { schedules }, { services }, { settings }, { policies }] = await Promise.all([
      client(ProviderService).listProviders({ pageSize: 1000 }),
      accounts.listAccounts({ user: await myName() }),
      client(ScheduleService).listSchedules({ pageSize: 4 }),
      client(ServiceService).listServices({}),
      client(SettingsService).getSettings({}),
      client(PolicyService).listPolicies({ pageSize: 2 }),
    ]);
    const enabled = providers.filter(({ disabled }) => !disabled),
      [account] = found.accounts;
    return {
      account,
      emailLogin: found.emailLogin,
      providers: enabled,
      contacts: account.contacts.filter(
        (contact) => getsUrgentAlerts(contact) && enabled.some(({ channel }) => channel === contact.channel),
      ),
      schedules,
      services: services.filter(({ name, policy }) => policy && name !== OWN_SERVICE),
      // The first service's policy is created before the first schedule.
      policyWithoutSchedule:
        schedules.length && policies.length === 1 && !policies[0].steps.some((step) => step.schedules.length)
          ? policies[0]
          : undefined,
      operatorPolicy: settings?.selfMonitoringPolicy ?? '',
    };
  },
  ({ what }) => what.case === 'config' || what.case === 'access',
);

// The latest test page, with its notification log. An acknowledgement in the console does not show that the page
// arrived: that takes a response to the message itself, a delivery receipt, or the word of whoever got it.
export const testPage = query(
  async () => {
    const alerts = client(AlertService);
    const found = await alerts.listAlerts({ query: TEST_SOURCE, pageSize: 5 });
    const alertId = found.alerts.find(({ signal }) => signal?.test)?.id;
    if (!alertId) return;
    const [proof, { notes }] = await Promise.all([alerts.proveAlert({ alertId }), alerts.listAlertNotes({ alertId })]);
    const alert = proof.alert!,
      logged = (action: PagerAction) => proof.lines.some(({ record }) => record?.action === action);
    const evidence = alert.testArrived
      ? 'The page arrived, and the response to it came back.'
      : logged(PagerAction.DELIVERED) && alert.acknowledgedAt
        ? 'The provider reported the delivery, and the alert was acknowledged.'
        : notes.some(({ text }) => text === ARRIVAL_NOTE)
          ? 'You confirmed that the page arrived.'
          : '';
    return { alert, lines: proof.lines, sent: logged(PagerAction.SENT) || logged(PagerAction.DELIVERED), evidence };
  },
  ({ what }) => what.case === 'pager',
);
