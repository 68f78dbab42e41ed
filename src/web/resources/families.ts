// SPDX-License-Identifier: Apache-2.0
// Kinds of resources that serve one purpose, and so share a list and an "Add" dialog.
import { paths } from '$proto/kind_paths';
import type { Family } from '../forms/family';

export const integrations: Family = {
  title: 'Integrations',
  noun: 'integration',
  path: '/integrations',
  about: 'An integration brings alerts to a service: from a monitoring tool, by email or by phone.',
  members: [
    {
      label: 'Monitoring tool',
      plural: 'Monitoring tools',
      hint: 'Receive alerts from Prometheus, Grafana, Datadog or any webhook.',
      icon: 'key',
      path: '/integrations',
      load: () => import('./integrations'),
    },
    {
      label: 'Mailbox',
      plural: 'Mailboxes',
      hint: 'Turn the emails in an IMAP mailbox into alerts.',
      icon: 'mail',
      path: paths.mailbox,
      adminsOnly: true,
      load: () => import('./mailboxes'),
    },
    {
      label: 'Hotline',
      plural: 'Hotlines',
      hint: 'Connect the callers of a phone number to whoever is on call.',
      icon: 'voice',
      path: paths.hotline,
      load: () => import('./hotlines'),
    },
  ],
};

export const monitors: Family = {
  title: 'Monitors',
  noun: 'monitor',
  path: '/monitors',
  about: 'A monitor watches a website, a scheduled job or a number, and pages when something is wrong.',
  problemsFirst: true,
  members: [
    {
      label: 'Probe',
      plural: 'Probes',
      hint: 'Check a website, port, DNS record or host from your regions.',
      icon: 'globe',
      path: paths.probe,
      load: () => import('./probes'),
    },
    {
      label: 'Heartbeat',
      plural: 'Heartbeats',
      hint: 'Get paged when a scheduled job fails or stops reporting.',
      icon: 'pulse',
      path: paths.heartbeat,
      load: () => import('./heartbeats'),
    },
    {
      label: 'Health metric',
      plural: 'Health metrics',
      hint: 'Watch a number, such as availability or orders per minute.',
      icon: 'chart',
      path: paths.vital,
      load: () => import('./healthMetrics'),
    },
  ],
};
