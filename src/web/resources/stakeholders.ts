// SPDX-License-Identifier: Apache-2.0
import { ProviderService } from '$proto/provider_pb';
import { StakeholderSchema, StakeholderService, type Stakeholder } from '$proto/stakeholder_pb';
import { client } from '../api/client';
import { nameFields, ownerField, timeZoneField } from '../forms/common';
import { crud } from '../forms/resource';
import { screen } from '../forms/screen';
import {
  enabledField,
  providers,
  servicesField,
  severityField,
  severityLabel,
  statusCell,
} from '../screens/outbound/common';
import StakeholderAside from '../screens/outbound/StakeholderAside.svelte';
import { resourceName } from '../shell/names.svelte';

async function chatProviders() {
  const { channels } = await client(ProviderService).listProviderKinds({});
  return providers('chat providers', (wanted) =>
    channels.some(({ channel, chatPrefix }) => channel === wanted && chatPrefix),
  );
}

const api = crud<Stakeholder, typeof StakeholderService>(
  StakeholderService,
  'createStakeholder',
  'updateStakeholder',
  'deleteStakeholder',
  'getStakeholder',
  'listStakeholders',
);

// A setting that needs an opt-in is shown as off. Turning it on puts it into the update's mask, which opts in.
// Until the upgrade from 0.8.0 is finished, a stakeholder gets internal post-mortems without their setting.
async function load(name: string) {
  const stakeholder = await api.get(name);
  stakeholder.noLinks ||= !!stakeholder.condition?.linksNeedOptIn;
  stakeholder.internalPostmortems =
    !stakeholder.noInternalPostmortems && !stakeholder.condition?.internalPostmortemsNeedOptIn;
  return stakeholder;
}

export default screen<Stakeholder>({
  schema: StakeholderSchema,
  title: 'Stakeholders',
  about: 'Stakeholders receive sitreps and incident state changes by email or chat, and are never paged.',
  api: {
    ...api,
    get: load,
    update: async (value, change) => load((await api.update(value, change)).name),
  },
  refresh: { everyMs: 5000 },
  aside: StakeholderAside,
  columns: [
    { label: 'Status', cell: statusCell },
    {
      label: 'Recipients',
      cell: ({ emails, chatChannel, chatProvider }) =>
        [...emails, chatChannel || (chatProvider && resourceName('provider', chatProvider))].filter(Boolean).join(', '),
    },
    {
      label: 'Incidents',
      cell: ({ minSeverity, services }) => ({
        text: severityLabel(minSeverity),
        note: services.map((id) => resourceName('service', id)).join(', '),
      }),
    },
  ],
  fields: async () => [
    ...nameFields('Leadership'),
    {
      kind: 'list',
      key: 'emails',
      label: 'Email addresses',
      placeholder: 'staff@example.com',
      hint: 'People or mailing lists. Every user can see them.',
      set: (stakeholder, typed: string[] = []) =>
        (stakeholder.emails = [...new Set(typed.flatMap((text) => text.split(/\s*[,;]\s*/)).filter(Boolean))]),
    },
    { kind: 'reference', key: 'chatProvider', label: 'Chat provider', to: await chatProviders(), half: true },
    {
      kind: 'text',
      key: 'chatChannel',
      label: 'Chat channel',
      placeholder: '#incidents',
      half: true,
      hint: 'The channel, room or chat ID, or Team/Channel for a Teams bot. Not needed for a webhook of Teams, Discord or Google Chat.',
    },
    { ...timeZoneField, placeholder: 'UTC', hint: 'For the times in their updates.' },
    severityField,
    servicesField,
    {
      kind: 'toggle',
      key: 'customerUpdates',
      label: 'Send customer updates',
      hint: 'Each status update that customers get, ready to be passed on. For support and account managers.',
    },
    {
      kind: 'toggle',
      key: 'noLinks',
      inverted: true,
      label: 'Links work without a login',
      hint: "For 7 days, anybody with an update's link can read that incident's state and sitreps. Turning this off also ends the links that were already sent.",
    },
    {
      kind: 'toggle',
      key: 'internalPostmortems',
      label: 'Send internal post-mortems',
      hint: 'Turn this on only for recipients inside your organization. Everybody gets the public version.',
    },
    ownerField,
    enabledField,
  ],
});
