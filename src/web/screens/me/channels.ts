// SPDX-License-Identifier: Apache-2.0
// The channels of contact methods, and their notification rules as text.
import { Channel, Urgency, type Contact } from '$proto/contact_pb';
import { ContactService } from '$proto/contact_service_pb';
import { ProviderService } from '$proto/provider_pb';
import { client } from '../../api/client';
import { query } from '../../api/live';
import { duration, span } from '../../api/time';
import { changes, word } from '../../api/words';
import type { IconName } from '../../parts/icons';

export const contacts = client(ContactService);

const names: Record<string, string> = {
  SMS: 'SMS',
  NTFY: 'ntfy',
  EXEC: 'Script',
  GOOGLE_CHAT: 'Google Chat',
  TEAMS: 'Teams workflow',
  TEAMS_BOT: 'Teams',
};
const icons: Record<string, IconName> = {
  EMAIL: 'mail',
  VOICE: 'voice',
  NTFY: 'push',
  BARK: 'push',
  PUSHOVER: 'push',
  WEB_PUSH: 'push',
  WEBHOOK: 'send',
  EXEC: 'send',
};
export const channelName = (channel: Channel) => names[Channel[channel]] ?? word(Channel[channel] ?? 'OTHER');
export const channelIcon = (channel: Channel) => icons[Channel[channel]] ?? 'sms';

// A member ID of Teams has about 90 characters, which mean nothing to its owner.
export const shownAddress = ({ channel, address }: Contact): string =>
  channel === Channel.TEAMS_BOT ? `${address.slice(0, 10)}…` : address;

// The channels that have an enabled provider, each with the description of its addresses.
export const availableChannels = query(async () => {
  const service = client(ProviderService);
  const [{ providers }, { channels }] = await Promise.all([
    service.listProviders({ pageSize: 1000 }),
    service.listProviderKinds({}),
  ]);
  return channels.filter(({ channel }) =>
    providers.some((provider) => provider.channel === channel && !provider.disabled),
  );
}, changes('provider'));

export const urgencies = [
  { value: Urgency.HIGH, label: 'High urgency' },
  { value: Urgency.LOW, label: 'Low urgency' },
];

// "High urgency: immediately, after 5 min".
export const describeRules = ({ rules }: Contact) =>
  urgencies
    .flatMap(({ value, label }) => {
      const delays = rules
        .filter(({ urgency }) => urgency === value)
        .map(({ after }) => span(after))
        .sort((a, b) => a - b);
      return delays.length
        ? [`${label}: ${delays.map((ms) => (ms ? `after ${duration(ms)}` : 'immediately')).join(', ')}`]
        : [];
    })
    .join('. ');

export const ruleFields = [
  { kind: 'choice', key: 'urgency', label: 'For alerts of', choices: urgencies, half: true },
  { kind: 'duration', key: 'after', label: 'Notify after', placeholder: '0', half: true },
] as const;
