// SPDX-License-Identifier: Apache-2.0
import { Channel } from '$proto/contact_pb';
import { HotlineSchema, HotlineService, type Hotline } from '$proto/hotline_pb';
import { labelsField, nameFields } from '../forms/common';
import { teamOwnerField } from '../forms/owner';
import { crud, linkTo } from '../forms/resource';
import { screen } from '../forms/screen';
import { services } from '../forms/sources';
import Detail from '../screens/hotlines/Hotline.svelte';
import { hotlineStatus } from '../screens/hotlines/status';
import { providers } from '../screens/outbound/common';
import { ownerColumn } from '../shell/teams.svelte';
import { integrations } from './families';

export default screen<Hotline>({
  schema: HotlineSchema,
  title: 'Hotlines',
  about: 'A hotline is a phone number that reaches whoever is on call.',
  api: crud(HotlineService, 'createHotline', 'updateHotline', 'deleteHotline', 'getHotline', 'listHotlines'),
  family: integrations,
  summary: (hotline) => ({ status: hotlineStatus(hotline), service: hotline.service, details: hotline.phoneNumber }),
  columns: [
    { label: 'Status', cell: hotlineStatus },
    { label: 'Number', cell: (hotline) => hotline.phoneNumber },
    { label: 'Service', cell: (hotline) => linkTo('/services', hotline.service) },
    ownerColumn,
  ],
  fields: [
    ...nameFields('Support line'),
    {
      kind: 'reference',
      key: 'service',
      label: 'Service',
      to: services,
      required: true,
      hint: 'Calls ring the people of its escalation policy. An unanswered call opens an alert there.',
    },
    {
      kind: 'reference',
      key: 'provider',
      label: 'Provider',
      required: true,
      to: providers('voice providers', (channel) => channel === Channel.VOICE),
      hint: 'The Twilio or Telnyx account that has the number.',
    },
    { kind: 'text', key: 'phoneNumber', label: 'Phone number', placeholder: '+14155550100', half: true },
    { kind: 'duration', key: 'ringTime', label: 'Ring each person for', placeholder: '20 seconds', half: true },
    { kind: 'text', key: 'greeting', label: 'Greeting', placeholder: 'Please hold while we call the person on call.' },
    {
      kind: 'text',
      key: 'voicemailGreeting',
      label: 'Voicemail greeting',
      placeholder: 'Nobody could take your call. Please leave a message after the tone, then hang up.',
    },
    {
      kind: 'toggle',
      key: 'transcribe',
      label: 'Transcribe messages',
      hint: 'Adds the text to the alert. The provider charges for this.',
    },
    labelsField,
    teamOwnerField,
  ],
  refresh: { everyMs: 30_000 },
  detail: Detail,
});
