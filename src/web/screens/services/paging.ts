// SPDX-License-Identifier: Apache-2.0
// The words for a service's status, which says whether it pages (docs/spec/actions.md).
import type { Event } from '$proto/log_pb';
import type { Service } from '$proto/service_pb';
import type { Actions } from '../../api/actions';
import { changesRoles } from '../../api/words';
import type { Cell } from '../../forms/resource';

export const STATUSES: Record<string, Cell | undefined> = {
  paging: { text: 'Enabled', tone: 'ok' },
  shadow: { text: 'Shadow mode', tone: 'warn' },
  no_policy: { text: 'No policy', tone: 'warn' },
  no_steps: { text: 'Policy has no steps', tone: 'warn' },
  maintenance: { text: 'In maintenance', tone: 'warn' },
  silenced: { text: 'Silenced', tone: 'warn' },
  low_urgency: { text: 'Low urgency only', tone: 'dim' },
};

// Shadow mode is stored in the service, so it shows even without the server's status.
export const statusOf = (service: Service, allowed?: Actions): string =>
  allowed?.status || (service.shadow ? 'shadow' : '');

// True for an event that can change a service's status or actions.
export const changesActions = (event: Event): boolean => event.what.case === 'config' || changesRoles(event);
