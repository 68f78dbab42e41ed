// SPDX-License-Identifier: Apache-2.0
// The steps of the setup, in order. No task needs anything from a later task.
import type { Account } from '$proto/account_pb';
import { ActorKind, Role } from '$proto/common_pb';
import { Channel } from '$proto/contact_pb';
import type { DoctorFinding } from '$proto/doctor_pb';
import type { Provider } from '$proto/provider_pb';
import type { Schedule } from '$proto/schedule_pb';
import { capitalise } from '../../api/words';
import { resourceName } from '../../shell/names.svelte';
import { me, people } from '../../shell/who.svelte';
import { findingSentence, unreachableRows } from '../dashboard/problems';
import type { Progress } from './progress';

export interface Task {
  id: string;
  title: string;
  hint: string;
  result: string; // what was set up; empty until then
  warning?: string; // it was set up, but does not work yet
  advice?: string; // how to try it out
  required?: boolean; // later tasks need it, so it cannot be skipped
  links?: [label: string, href: string][];
  settings?: string[]; // the cluster settings that its form shows
  guide?: string; // a page of the manual
}

export interface Step {
  title: string;
  tasks: Task[];
}

export interface Facts extends Progress {
  findings?: DoctorFinding[]; // undefined if the doctor did not answer
  pageArrived: boolean;
  neededRegions: string[]; // the quorum would not survive the loss of one of these now
  operatorsChosen: boolean;
  undelivered: Account[]; // their invitation emails have failed
}

const names = (items: { name: string; displayName?: string }[]): string =>
  items
    .slice(0, 3)
    .map(({ name, displayName }) => displayName || name)
    .join(', ') + (items.length > 3 ? ' and more' : '');

const humans = () => people().filter(({ kind }) => kind === ActorKind.USER);
export const adminNames = (): string => names(humans().filter(({ role }) => role === Role.ADMIN));

const form = (path: string, parameters: Record<string, string> = {}): string =>
  `${path}?${new URLSearchParams({ next: '/setup', ...parameters })}`;

// For a task that is done when the doctor no longer has the finding with this code.
const unlessFound = ({ findings }: Facts, code: string, result: string): string =>
  !findings || findings.some((finding) => finding.code === code) ? '' : result;

// Says who in these schedules cannot be paged, such as somebody who has not accepted the invitation yet.
function unreachableIn(schedules: Schedule[], { findings = [] }: Facts): string | undefined {
  const subjects = schedules.map(({ name }) => `schedule ${name}`);
  const rows = unreachableRows(findings.filter(({ subject }) => subjects.includes(subject)));
  return rows.length > 1 ? `${rows.length} people cannot be paged` : rows.at(0)?.title();
}

// If all of these providers fail, returns the vendor's reason and a link to the first provider.
function failureOf(providers: Provider[], { findings = [] }: Facts): Pick<Task, 'warning' | 'links'> {
  const failures = providers.map(({ name }) =>
    findings.find(({ code, subject }) => code === 'PROVIDER_FAILING' && subject === `provider ${name}`),
  );
  if (!failures[0] || !failures.every(Boolean)) return {};
  return {
    warning: capitalise(failures[0].description),
    links: [['Edit provider', form(`/providers/${providers[0].name}`)]],
  };
}

function firstPage(facts: Facts): Task[] {
  const { account, providers, contacts, services, pageArrived } = facts;
  const { user, email, emailSuspended } = account;
  return [
    {
      id: 'identity',
      title: 'Add your name and email',
      hint: 'So that your team knows who invites them, and you can log in again.',
      result: user?.displayName && email && !emailSuspended ? `${user.displayName}, ${email}` : '',
    },
    {
      id: 'provider',
      title: 'Choose how pages are sent',
      hint: 'A provider delivers pages by push, SMS, phone call, email or chat.',
      required: true,
      result: names(providers),
      ...failureOf(providers, facts),
    },
    {
      id: 'contact',
      title: 'Add your contact method',
      hint: 'Watchfire sends a code to verify that it can reach you.',
      required: true,
      result: names(contacts.map(({ address }) => ({ name: address }))),
    },
    {
      id: 'service',
      title: 'Create a service',
      hint: 'A service receives alerts from your monitoring.',
      required: true,
      result: names(services),
      links: services.length ? [['View services', '/services']] : [],
    },
    {
      id: 'test',
      title: 'Send a test page',
      hint: 'A real alert goes through your service and its policy. Acknowledge it on your phone to finish.',
      required: true,
      result: pageArrived ? 'The page arrived' : '',
    },
  ];
}

const URL_PROBLEMS = [
  'PUBLIC_URL_UNUSABLE',
  'PUBLIC_URL_UNREACHABLE',
  'PUBLIC_PORT_UNREACHABLE',
  'PORT_UNAVAILABLE',
  'DNS_FAILING',
  'NO_PUBLIC_CERTIFICATE',
  'PUBLIC_CERTIFICATE_INVALID',
];

function addresses(facts: Facts): Task[] {
  const { publicUrl, domain } = facts.settings,
    url = publicUrl || (domain && `https://${domain}`);
  const unusable = facts.findings?.find(({ code }) => URL_PROBLEMS.includes(code));
  const emailProviders = facts.providers.filter(({ channel }) => channel === Channel.EMAIL);
  return [
    {
      id: 'url',
      title: 'Set the public URL',
      hint: 'Invitations and pages link to it. Enter a domain, or the URL of your own proxy.',
      result: url || unlessFound(facts, 'PUBLIC_URL_UNUSABLE', 'Set in the server’s configuration'),
      warning: url && unusable ? findingSentence(unusable, unusable.problem) : undefined,
      settings: ['domain', 'publicConsole', 'publicUrl', 'behindProxy', 'proxyListen'],
      guide: 'operate/public-hostname',
    },
    {
      id: 'email',
      title: 'Add an email provider',
      hint: 'It sends invitations, login links, updates for stakeholders and the weekly review.',
      result: names(emailProviders),
      links: [['Add email provider', form('/providers/new', { type: 'email' })]],
      ...failureOf(emailProviders, facts),
    },
  ];
}

const invitations = ({ undelivered }: Facts): Task[] => [
  {
    id: 'invite',
    title: 'Invite your team',
    hint: 'Each person adds and tests their own contact method.',
    result: names(humans().filter(({ name }) => name !== me.name)),
    warning: undelivered.length
      ? `The invitation was not delivered to ${names(undelivered.map(({ user }) => user!))}`
      : undefined,
    links: undelivered.length ? [['View people', '/people']] : [['Invite people', '/people?invite=1']],
  },
];

const rotation = (facts: Facts): Task[] => [
  {
    id: 'rotation',
    title: 'Create an on-call rotation',
    hint: 'A schedule rotates who is paged first.',
    result: names(facts.rotations),
    warning: unreachableIn(facts.rotations, facts),
    links: facts.rotations.length
      ? [['View schedules', '/schedules']]
      : facts.unusedSchedule
        ? []
        : [['Create schedule', form('/oncall/new')]],
  },
];

const incidents = (facts: Facts): Task[] => [
  {
    id: 'commanders',
    title: 'Create the commander rotation',
    hint: 'A responder who cannot fix an alert in five minutes pages the commander on call, who leads the incident.',
    result: names(facts.commanders),
    warning: unreachableIn(facts.commanders, facts),
    advice: facts.commanders.length
      ? 'To try it, warn the commander on call, open an alert, and choose “Page the incident commander”. A drill practises a whole incident.'
      : undefined,
    links: facts.commanders.length
      ? [
          ['View commanders', '/oncall/settings/commanders'],
          ['Create a drill', '/drills/new'],
        ]
      : [['Choose commanders', form('/oncall/new', { commanders: '1', next: '/setup?task=commanders' })]],
  },
  {
    id: 'stakeholders',
    title: 'Add stakeholders',
    hint: 'Leadership and support follow incidents by email or in a chat channel, and are never paged.',
    result: names(facts.stakeholders),
    links: [
      ['Add stakeholders', form('/stakeholders/new')],
      ['Publish a status page', '/status-page'],
    ],
  },
];

function monitoring(facts: Facts): Task[] {
  const service = facts.services.at(0)?.name,
    policy = facts.settings.selfMonitoringPolicy;
  const allAdmins = facts.operatorsChosen ? `All admins: ${adminNames()}` : '';
  return [
    {
      id: 'sources',
      title: 'Connect your monitoring',
      hint: 'An integration gives Prometheus, Grafana or another tool the address for its alerts.',
      result: names(facts.sources),
      links: [
        ['Connect a monitoring tool', form('/integrations/new', service ? { service } : {})],
        ['Monitor a website or job', '/monitors'],
        ['Write a runbook', form('/runbooks/new')],
      ],
    },
    {
      id: 'operators',
      title: 'Choose who is paged about Watchfire',
      hint: 'These operators get the alerts about Watchfire itself, such as a lost server.',
      result: unlessFound(
        facts,
        'OWNERS_UNREACHABLE',
        policy ? `The escalation policy ${resourceName('policy', policy)}` : allAdmins,
      ),
    },
    {
      id: 'heartbeat',
      title: 'Add an external heartbeat',
      hint: 'If every server stops, only an outside monitor can tell you.',
      result: unlessFound(facts, 'NO_OUTSIDE_HEARTBEAT', 'Watchfire pings an outside monitor'),
      settings: ['heartbeat'],
      guide: 'operate/monitoring',
    },
  ];
}

function resilience(facts: Facts): Task[] {
  const { s3Url } = facts.settings;
  const unsafe = facts.findings?.find(({ code }) => code === 'BACKUPS_UNSAFE');
  const needed = facts.neededRegions.join(' and ');
  return [
    {
      id: 'backups',
      title: 'Store backups elsewhere',
      hint: 'Backups on a server’s own disk are lost with it. Keep the backup key away from the servers too.',
      result: s3Url || unlessFound(facts, 'BACKUPS_UNSAFE', 'Set in the server’s configuration'),
      warning: s3Url && unsafe ? findingSentence(unsafe, unsafe.description) : undefined,
      settings: ['s3Url', 's3Endpoint', 's3Region', 's3AccessKeyId', 's3Secret'],
      guide: 'operate/backups',
    },
    {
      id: 'servers',
      title: 'Run three servers',
      hint: 'With a server in each of three regions, paging continues when one region is lost.',
      result: unlessFound(
        facts,
        'VOTER_PLACEMENT',
        needed ? 'The servers are in several regions' : 'Paging survives the loss of a region',
      ),
      warning: needed
        ? unlessFound(facts, 'VOTER_PLACEMENT', `A server is down, so the quorum depends on ${needed}`) || undefined
        : undefined,
      links: [['Add servers', '/cluster']],
      guide: 'start/adding-regions',
    },
  ];
}

export const stepsOf = (facts: Facts): Step[] => [
  { title: 'Your first page', tasks: firstPage(facts) },
  { title: 'Public URL and email', tasks: addresses(facts) },
  { title: 'Invitations', tasks: invitations(facts) },
  { title: 'On-call rotation', tasks: rotation(facts) },
  { title: 'Commanders and stakeholders', tasks: incidents(facts) },
  { title: 'Monitoring', tasks: monitoring(facts) },
  { title: 'Backups and three servers', tasks: resilience(facts) },
];
