// SPDX-License-Identifier: Apache-2.0
// What the screens of webhooks and stakeholders share.
import type { Channel } from '$proto/contact_pb';
import { ProviderService } from '$proto/provider_pb';
import type { OutboundStatus } from '$proto/webhook_pb';
import { client } from '../../api/client';
import { age, clock, moment } from '../../api/time';
import type { Cell } from '../../forms/resource';
import { named, services, source } from '../../forms/sources';

const severities = ['All incidents', 'SEV1 only', 'SEV1 and SEV2', 'SEV1 to SEV3', 'SEV1 to SEV4'];
export const severityLabel = (severity: number) => severities[severity];
export const severityField = {
  kind: 'choice' as const,
  key: 'minSeverity' as const,
  label: 'Incident severity',
  choices: severities.map((label, value) => ({ label, value })),
};
export const servicesField = {
  kind: 'reference',
  key: 'services',
  label: 'Services',
  to: services,
  many: true,
  hint: 'Leave empty for all services.',
} as const;
export const enabledField = { kind: 'toggle', key: 'disabled', inverted: true, label: 'Enabled' } as const;

export const providers = (plural: string, wanted: (channel: Channel) => boolean) =>
  named(
    'provider',
    source(plural, client(ProviderService).listProviders, (list) =>
      list.providers.filter(({ channel }) => wanted(channel)),
    ),
  );

export function statusCell({ disabled, condition }: { disabled: boolean; condition?: OutboundStatus }): Cell {
  if (disabled) return { text: 'Disabled', tone: 'dim' };
  if (condition?.suspended)
    return { text: 'Suspended', tone: 'warn', note: 'The credential that configured it was revoked' };
  const result = condition?.failure ?? condition?.last;
  if (!result) return { text: 'Nothing sent yet', tone: 'dim' };
  const note = [result.ok ? '' : result.recipient, result.detail, age(clock() - moment(result.at))]
    .filter(Boolean)
    .join(' · ');
  return result.ok ? { text: 'Delivered', tone: 'ok', note } : { text: 'Failing', tone: 'fire', note };
}
