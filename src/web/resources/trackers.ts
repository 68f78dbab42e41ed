// SPDX-License-Identifier: Apache-2.0
import { TrackerSchema, TrackerService, TrackerType, type Tracker } from '$proto/tracker_pb';
import { client } from '../api/client';
import { nameFields } from '../forms/common';
import { ANY_SECRET } from '../forms/dryRun';
import { crud } from '../forms/resource';
import { screen } from '../forms/screen';
import { teams } from '../forms/sources';
import { enabledField } from '../screens/outbound/common';
import { trackerStatus } from '../screens/trackers/status';
import TrackerAside from '../screens/trackers/TrackerAside.svelte';
import { me } from '../shell/who.svelte';
import { teamTitle } from '../shell/teams.svelte';

const products = [
  { value: TrackerType.JIRA_CLOUD, label: 'Jira Cloud' },
  { value: TrackerType.JIRA_DATA_CENTER, label: 'Jira Data Center' },
  { value: TrackerType.GITHUB, label: 'GitHub Issues' },
];
const isJira = ({ type }: Tracker) => type !== TrackerType.GITHUB;

export default screen<Tracker>({
  schema: TrackerSchema,
  title: 'Issue trackers',
  about: 'Watchfire opens a ticket in Jira or GitHub for each action item. Closing one of the two closes the other.',
  api: crud(TrackerService, 'createTracker', 'updateTracker', 'deleteTracker', 'getTracker', 'listTrackers'),
  mayCreate: () => me.admin,
  refresh: { everyMs: 5000 },
  afterSave: async ({ name }, { secrets: { token } }) => {
    if (token) await client(TrackerService).setTrackerSecret({ name, secret: token });
  },
  secretCalls: ({ name }, { secrets: { token } }) =>
    token ? [[TrackerService.method.setTrackerSecret, { name, secret: ANY_SECRET }]] : [],
  stayOpen: true,
  deleting: 'Action items keep their links, and no longer follow their tickets.',
  aside: TrackerAside,
  columns: [
    { label: 'Status', cell: trackerStatus },
    { label: 'Project', cell: (tracker) => tracker.project },
    { label: 'Teams', cell: (tracker) => tracker.teams.map(teamTitle).join(', ') || 'Shared', wide: true },
  ],
  fields: [
    ...nameFields('Payments backlog'),
    { kind: 'choice', key: 'type', label: 'Product', choices: products, required: true, fixed: true },
    {
      kind: 'text',
      type: 'url',
      key: 'url',
      label: 'URL',
      required: true,
      hint:
        'Such as https://example.atlassian.net or https://github.com. ' +
        'Changing the server deletes the token, and disconnects existing tickets.',
    },
    {
      kind: 'text',
      key: 'project',
      label: 'Project',
      required: true,
      hint: 'A Jira project key such as OPS, or a GitHub repository such as example/shop.',
    },
    {
      kind: 'toggle',
      key: 'allowPublic',
      label: 'Allow a public repository',
      hint: 'Everybody can then read the titles of incidents and action items, and their owners’ names.',
      when: (tracker) => !isJira(tracker),
    },
    {
      kind: 'text',
      key: 'account',
      label: 'Account email',
      required: true,
      hint: 'The Atlassian account that the token belongs to.',
      when: ({ type }) => type === TrackerType.JIRA_CLOUD,
    },
    {
      kind: 'secret',
      key: 'token',
      label: 'API token',
      hint: 'Encrypted and never shown again. An empty field keeps the stored token.',
    },
    {
      kind: 'reference',
      key: 'teams',
      label: 'Teams',
      to: teams,
      many: true,
      hint: 'Their action items get a ticket here. Leave empty for a shared tracker, which gets all other action items.',
    },
    {
      kind: 'section',
      label: 'Tickets',
      fields: [
        { kind: 'text', key: 'issueType', label: 'Issue type', placeholder: 'Task', when: isJira },
        { kind: 'list', key: 'labels', label: 'Labels', placeholder: 'postmortem' },
        {
          kind: 'list',
          key: 'assignees',
          label: 'Assignees',
          placeholder: 'ada=ada-lovelace',
          hint: 'USER=ACCOUNT, for owners who are not found by their email address. In Jira Cloud, give the account ID.',
        },
        {
          kind: 'text',
          key: 'extraFields',
          label: 'Extra fields',
          rows: 3,
          code: true,
          placeholder: '{"components": [{"name": "Shop"}]}',
          hint: 'JSON, for fields that the project requires.',
        },
        {
          kind: 'list',
          key: 'droppedAs',
          label: 'Resolutions that drop an action item',
          hint: 'Won’t Do, Won’t Fix, Duplicate, Declined, Canceled and similar ones always do.',
          when: isJira,
        },
        { kind: 'duration', key: 'every', label: 'Check tickets every', placeholder: '2 minutes' },
        {
          kind: 'text',
          type: 'url',
          key: 'apiUrl',
          label: 'API URL',
          hint: 'Usually empty. A Jira Cloud token with scopes needs https://api.atlassian.com/ex/jira/CLOUD-ID.',
        },
      ],
    },
    enabledField,
  ],
});
