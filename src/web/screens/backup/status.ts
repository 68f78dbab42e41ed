// SPDX-License-Identifier: Apache-2.0
import { PrimaryPagerService, PrimaryPagerType, type PrimaryPager } from '$proto/primary_pager_pb';
import { client } from '../../api/client';
import { duration, MINUTE, span } from '../../api/time';
import { count } from '../../api/words';
import type { Cell } from '../../forms/resource';

export const primaryPagers = client(PrimaryPagerService);
export const vendorOf = ({ type }: PrimaryPager) => (type === PrimaryPagerType.OPSGENIE ? 'Opsgenie' : 'PagerDuty');
export const waitOf = ({ wait }: PrimaryPager) => duration(span(wait) || 5 * MINUTE);

export function statusOf({ disabled, forward, condition }: PrimaryPager): Cell {
  if (disabled) return { text: 'Disabled', tone: 'dim', note: 'Alerts do not wait for it' };
  if (condition?.deliveries?.suspended)
    return { text: 'Suspended', tone: 'warn', note: 'The credential that configured it was revoked' };
  if (condition?.deliveries?.failure)
    return { text: 'Failing', tone: 'fire', note: condition.deliveries.failure.detail };
  if (!condition?.hasWebhookSecret) return { text: 'Not connected', tone: 'warn', note: 'Set the webhook secret' };
  const keyless = condition.servicesWithoutKey.length;
  if (keyless)
    return {
      text: 'Keys missing',
      tone: 'warn',
      note: `${forward ? 'Alerts' : 'Acknowledgements'} of ${count(keyless, 'service')} are not forwarded`,
    };
  return condition.lastWebhookAt ? { text: 'Connected', tone: 'ok' } : { text: 'No webhook yet', tone: 'warn' };
}
