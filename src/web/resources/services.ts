// SPDX-License-Identifier: Apache-2.0
import { ServiceSchema, ServiceService, Stage, type Service } from '$proto/service_pb';
import { clock, MINUTE } from '../api/time';
import { holidaysField, hoursFields, nameFields, ownerField } from '../forms/common';
import { crud, linkTo } from '../forms/resource';
import { screen } from '../forms/screen';
import { policies, services, teams } from '../forms/sources';
import Detail from '../screens/Service.svelte';
import { stageName, stages } from '../screens/services/stages';
import { pagingStatus, severities } from '../screens/services/status';
import { nameOf } from '../shell/who.svelte';

const fromSeverity = (none: string) => [
  { value: 0, label: none },
  ...severities.map(({ value, label }, i) => ({ value, label: i ? `${label} and above` : label })),
];
const [nameField, idField] = nameFields('Checkout');
const hasHours = (service: Service) => service.supportHours.length > 0;

export default screen<Service>({
  schema: ServiceSchema,
  path: '/services',
  title: 'Services',
  noun: 'service',
  about: 'A service receives alerts from its integrations and pages by its escalation policy.',
  api: crud(ServiceService, 'createService', 'updateService', 'deleteService', 'getService', 'listServices'),
  detail: Detail,
  refresh: { everyMs: MINUTE },
  columns: [
    { label: 'Paging', cell: (service) => pagingStatus(service, clock()) },
    { label: 'Escalation policy', cell: ({ policy }) => linkTo('/policies', policy) },
    { label: 'Team', cell: ({ team }) => linkTo('/teams', team) },
    { label: 'Owner', wide: true, cell: ({ manager }) => nameOf(manager) },
    { label: 'Stage', wide: true, cell: ({ stage }) => (stage ? stageName(stage) : '') },
  ],
  fields: [
    nameField,
    { ...idField, hint: "Used in URLs and the API. To change it later, choose Rename on the service's page." },
    {
      kind: 'reference',
      key: 'policy',
      label: 'Escalation policy',
      to: policies,
      half: true,
      hint: 'Without a policy, alerts page nobody.',
    },
    { kind: 'reference', key: 'team', label: 'Team', to: teams, half: true },
    { ...ownerField, hint: 'Can edit the service, and is paged if nobody else acknowledges. Defaults to the creator.' },
    {
      kind: 'text',
      key: 'runbookUrl',
      label: 'Runbook URL',
      type: 'url',
      hint: 'For alerts without a runbook of their own.',
    },
    {
      kind: 'section',
      label: 'Urgency and support hours',
      folded: true,
      fields: [
        { kind: 'choice', key: 'urgentFrom', label: 'High urgency for', choices: fromSeverity('All alerts') },
        ...hoursFields(
          'supportHours',
          'Support hours',
          'Outside these hours, alerts have low urgency until the hours start.',
        ),
        { ...holidaysField, when: hasHours },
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
          hint: 'Counted from the last repeat of the alert.',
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
          hint: 'New alerts are suppressed while one of these services is paging.',
        },
        {
          kind: 'duration',
          key: 'inhibitFor',
          label: 'Suppress for at most',
          placeholder: '30 minutes',
          when: ({ dependsOn }) => dependsOn.length > 0,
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
        { kind: 'text', key: 'boardGroup', label: 'Board group', half: true },
        {
          kind: 'list',
          key: 'formerNames',
          label: 'Former IDs',
          hint: 'Their history and matchers belong to this service, and no other service can take them.',
        },
        {
          kind: 'toggle',
          key: 'shadow',
          label: 'Shadow mode',
          hint: 'Alerts escalate but page nobody. Use it while migrating from another pager.',
        },
      ],
    },
  ],
});
