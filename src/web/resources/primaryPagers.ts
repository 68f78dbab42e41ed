// SPDX-License-Identifier: Apache-2.0
import { PrimaryPagerSchema, PrimaryPagerService, PrimaryPagerType, type PrimaryPager } from '$proto/primary_pager_pb';
import { count } from '../api/words';
import { nameFields } from '../forms/common';
import { crud } from '../forms/resource';
import { screen } from '../forms/screen';
import { services } from '../forms/sources';
import Detail from '../screens/backup/PrimaryPager.svelte';
import { servicesCell } from '../screens/backup/servicesCell';
import { statusOf, waitOf } from '../screens/backup/status';
import { me } from '../shell/who.svelte';

export default screen<PrimaryPager>({
  schema: PrimaryPagerSchema,
  title: 'Backup pager',
  about:
    'Keep PagerDuty or Opsgenie as your primary pager. Live services page when it fails, or nobody acknowledges there.',
  api: crud(
    PrimaryPagerService,
    'createPrimaryPager',
    'updatePrimaryPager',
    'deletePrimaryPager',
    'getPrimaryPager',
    'listPrimaryPagers',
  ),
  mayCreate: () => me.admin,
  initial: () => ({ type: PrimaryPagerType.PAGERDUTY }),
  refresh: { everyMs: 5000 },
  deleting: 'Its secrets are deleted too, and alerts no longer wait for it.',
  detail: Detail,
  columns: [
    { label: 'Status', cell: statusOf },
    { label: 'Services', cell: servicesCell },
    { label: 'Wait', cell: waitOf, wide: true },
    {
      label: 'Backup pager needed',
      cell: ({ condition }) => `${condition?.takeovers ?? 0} of ${count(Number(condition?.alerts ?? 0), 'alert')}`,
    },
  ],
  fields: [
    ...nameFields('PagerDuty'),
    {
      kind: 'choice',
      key: 'type',
      label: 'Product',
      fixed: true,
      choices: [
        { value: PrimaryPagerType.PAGERDUTY, label: 'PagerDuty' },
        { value: PrimaryPagerType.OPSGENIE, label: 'Opsgenie' },
      ],
    },
    {
      kind: 'reference',
      key: 'services',
      label: 'Services',
      to: services,
      many: true,
      hint: 'Their alerts wait for the primary pager.',
    },
    {
      kind: 'duration',
      key: 'wait',
      label: 'Wait for an acknowledgement',
      hint: "Afterwards Watchfire pages by the service's escalation policy. The default is 5 minutes.",
    },
    {
      kind: 'toggle',
      key: 'forward',
      label: 'Forward alerts',
      hint: 'Turn this on if your monitoring sends alerts only to Watchfire. Leave it off if it sends them to both pagers.',
    },
    {
      kind: 'text',
      type: 'url',
      key: 'url',
      label: 'API URL',
      hint: 'For the EU region: https://events.eu.pagerduty.com or https://api.eu.opsgenie.com. For Jira Service Management: https://api.atlassian.com/jsm/ops/integration. Changing to any other server deletes the saved integration keys.',
    },
    { kind: 'toggle', key: 'disabled', inverted: true, label: 'Enabled' },
  ],
});
