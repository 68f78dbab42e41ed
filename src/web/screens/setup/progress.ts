// SPDX-License-Identifier: Apache-2.0
// How far the setup has come. It is derived from the configuration, so changes made with the CLI count too.
import { AlertService } from '$proto/alert_pb';
import { ContactService } from '$proto/contact_service_pb';
import { ProviderService } from '$proto/provider_pb';
import { ScheduleService } from '$proto/schedule_pb';
import { ServiceService } from '$proto/service_pb';
import { client } from '../../api/client';
import { query } from '../../api/live';
import { myName } from '../../shell/who.svelte';

export const TEST_SUMMARY = 'Test page from the setup checklist';

export const progress = query(
  async () => {
    const [{ providers }, { contacts }, { schedules }, { services }] = await Promise.all([
      client(ProviderService).listProviders({ pageSize: 1000 }),
      client(ContactService).listContacts({ user: await myName() }),
      client(ScheduleService).listSchedules({ pageSize: 4 }),
      client(ServiceService).listServices({}),
    ]);
    const enabled = providers.filter(({ disabled }) => !disabled);
    return {
      providers: enabled,
      contacts: contacts.filter(
        ({ verified, disabled, channel }) =>
          verified && !disabled && enabled.some((provider) => provider.channel === channel),
      ),
      schedules,
      services: services.filter(({ policy }) => policy),
    };
  },
  ({ what }) => what.case === 'config',
);

// The viewer's latest test page, with its notification log.
export const testPage = query(
  async () => {
    const alerts = client(AlertService);
    const latest = (await alerts.listAlerts({ query: TEST_SUMMARY, assignee: await myName(), pageSize: 1 })).alerts.at(
      0,
    );
    return latest && alerts.proveAlert({ alertId: latest.id });
  },
  ({ what }) => what.case === 'pager',
);
