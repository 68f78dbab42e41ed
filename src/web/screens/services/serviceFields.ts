// SPDX-License-Identifier: Apache-2.0
// The service form.
import { Stage, type Service } from '$proto/service_pb';
import { holidaysField, hoursFields, nameFields, teamHolidaysField } from '../../forms/common';
import type { Field } from '../../forms/fields';
import { teamOwnerField } from '../../forms/owner';
import { policies, services, teams } from '../../forms/sources';
import { stageName, stages } from './stages';
import { severities } from './status';

const fromSeverity = (none: string) => [
  { value: 0, label: none },
  ...severities.map(({ value, label }, i) => ({ value, label: i ? `${label} and above` : label })),
];
const [nameField, idField] = nameFields('Checkout');
const hasHours = (service: Service) => service.supportHours.length > 0;

export const urgencyField: Field<Service> = {
  kind: 'choice',
  key: 'urgentFrom',
  label: 'High urgency for',
  choices: fromSeverity('All alerts'),
  hint: 'Less severe alerts go to email or a quiet push, and do not escalate.',
};

export const serviceFields: Field<Service>[] = [
  nameField,
  { ...idField, hint: "Used in URLs and the API. To change it later, choose Rename on the service's page." },
  {
    kind: 'reference',
    key: 'policy',
    label: 'Escalation policy',
    to: policies,
    hint: 'Without a policy, alerts page nobody.',
  },
  urgencyField,
  {
    ...teamOwnerField,
    hint: 'A team or a person who can edit the service. If nobody acknowledges, the person or the team’s owner is paged.',
  },
  {
    kind: 'text',
    key: 'runbookUrl',
    label: 'Runbook URL',
    type: 'url',
    hint: 'For alerts without a runbook of their own. Runbooks on the Runbooks tab also work while your wiki is down.',
  },
  {
    kind: 'toggle',
    key: 'runbooksNeedLogin',
    label: 'Require a login to read its runbooks',
    hint: 'Otherwise, whoever has the link in a page can read that alert’s runbook and earlier notes.',
  },
  {
    kind: 'section',
    label: 'Urgency and support hours',
    folded: true,
    fields: [
      { kind: 'toggle', key: 'neverUrgent', label: 'Never urgent', hint: 'Even critical alerts wake nobody.' },
      ...hoursFields(
        'supportHours',
        'Support hours',
        'Outside these hours, alerts have low urgency until the hours start.',
      ),
      { ...holidaysField, when: hasHours },
      { ...teamHolidaysField, when: hasHours },
      {
        kind: 'choice',
        key: 'alwaysUrgentFrom',
        label: 'Urgent outside support hours',
        choices: fromSeverity('No alerts'),
        when: hasHours,
      },
    ],
  },
  {
    kind: 'section',
    label: 'Timeouts and grouping',
    folded: true,
    fields: [
      {
        kind: 'duration',
        key: 'waitBeforePaging',
        label: 'Wait before paging',
        hint: 'An alert that resolves within this time pages nobody.',
      },
      {
        kind: 'duration',
        key: 'ackTimeout',
        label: 'Acknowledgement timeout',
        half: true,
        placeholder: '30 minutes',
        hint: 'An acknowledged alert then pages again.',
      },
      {
        kind: 'duration',
        key: 'idleTimeout',
        label: 'Auto-resolve after',
        half: true,
        placeholder: 'Never',
        hint: 'Counted from the last repeat. Alerts of probes, heartbeats and health metrics stay open.',
      },
      {
        kind: 'list',
        key: 'groupBy',
        label: 'Group by labels',
        hint: 'Only the first alert with the same values pages. "service" groups all alerts.',
      },
      {
        kind: 'duration',
        key: 'groupWindow',
        label: 'Group window',
        placeholder: '10 minutes',
        when: ({ groupBy }) => groupBy.length > 0,
      },
      {
        kind: 'list',
        key: 'fixedResponders',
        label: 'Responder labels for every alert',
        hint: 'Lets one alert page several teams. Each value, such as Database, is added to the label "responder" and routed separately, so create a route for each value.',
      },
    ],
  },
  {
    kind: 'section',
    label: 'Dependencies',
    folded: true,
    fields: [
      {
        kind: 'reference',
        key: 'dependsOn',
        label: 'Depends on',
        to: services,
        many: true,
        hint: 'While somebody works on an urgent alert of one of these services, this service’s alerts wait if they began within 15 minutes of it and are no more severe. Indirect dependencies count too.',
      },
      {
        kind: 'duration',
        key: 'inhibitFor',
        label: 'Wait for a cause at most',
        placeholder: 'Auto',
        hint: 'An alert then pages, even if somebody is still working on its cause. The default is 30 minutes, or a day if several services are affected or somebody has named the cause.',
      },
      {
        kind: 'list',
        key: 'inhibitEqual',
        label: 'Hold only alerts with the same labels',
        hint: 'For a service that others depend on. With "host", its alert holds only alerts that have the same host. An alert without the label pages.',
      },
    ],
  },
  {
    kind: 'section',
    label: 'Reports and chat',
    folded: true,
    fields: [
      {
        kind: 'reference',
        key: 'team',
        label: 'Report under another team',
        to: teams,
        placeholder: 'The owner team',
        hint: "Lists the service in this team's reports and filters, and posts its alerts in the team's chat channel. It does not let members edit the service.",
      },
    ],
  },
  {
    kind: 'section',
    label: 'Lifecycle',
    folded: true,
    fields: [
      {
        kind: 'choice',
        key: 'stage',
        label: 'Stage',
        half: true,
        choices: [Stage.UNSPECIFIED, ...stages].map((value) => ({ value, label: stageName(value) })),
      },
      {
        kind: 'text',
        key: 'boardGroup',
        label: 'Lifecycle board heading',
        half: true,
        placeholder: 'Platform',
        hint: 'The board lists services with the same heading together.',
      },
      {
        kind: 'list',
        key: 'formerNames',
        label: 'Former IDs',
        hint: 'History and alert conditions that use these IDs belong to this service. No other service can take the IDs.',
      },
      {
        kind: 'toggle',
        key: 'shadow',
        label: 'Shadow mode',
        hint: 'Alerts escalate but page nobody. Use it while migrating from another pager.',
      },
    ],
  },
];
