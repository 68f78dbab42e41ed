// SPDX-License-Identifier: Apache-2.0
// The doctor's findings as rows for people: with display names, and with the actions that the viewer can take.
import { DoctorSeverity, type DoctorFinding, type DoctorGroup } from '$proto/doctor_pb';
import { paths, type ResourceKind } from '$proto/kind_paths';
import { local, moment } from '../../api/time';
import { capitalise, isolate } from '../../api/words';
import type { IconName } from '../../parts/icons';
import { resourceName, type Kind } from '../../shell/names.svelte';
import { me, nameOf } from '../../shell/who.svelte';
import { isConfiguration } from './findings';

type Action = [label: string, href: string];

export interface Row {
  key: string;
  urgent: boolean;
  icon: IconName;
  // The texts are functions, so that only the rows that are shown look up their names.
  title: () => string;
  note: () => string;
  actions: Action[];
  group?: DoctorGroup; // of a finding about the servers
  finding?: DoctorFinding; // whose alert is shown
}

const UNREACHABLE: Record<string, string | undefined> = {
  NO_CONTACT_METHOD: 'No verified contact method for urgent pages',
  NO_PROVIDER_FOR_USER: 'No provider for any contact method',
  NOT_A_RESPONDER: 'Has left, or is only a viewer',
  PROVIDERS_FAIL_FOR_USER: 'Every provider for their contact methods fails',
  ONLY_EMAIL_LEFT: 'Only email or chat is left, which wakes nobody',
};

// Each is followed by the names of the resources.
const TITLES: Record<string, string | undefined> = {
  GAP: 'Nobody is on call in',
  SHIFTS_END: 'Shifts run out in',
  HOLIDAYS_END: 'Holidays run out in',
  NO_STEPS: 'No escalation steps in',
  EMPTY_STEP: 'A step pages nobody in',
  NO_POLICY: 'No escalation policy for',
  NO_RUNBOOK: 'No runbook for',
  SHADOW_MODE: 'Shadow mode stops pages for',
  IN_MAINTENANCE: 'Maintenance stops pages for',
  SERVICE_SILENCED: 'A whole service is silenced by',
  MONITORS_SILENCED: 'Probes or heartbeats are silenced by',
  MATCHER: 'Check the alert conditions of',
  PROVIDER_FAILING: 'Notifications fail through',
  FIRST_RESPONDER_UNREACHABLE: 'The first responder cannot be paged for',
  BUTTONS_FAILING: 'Buttons do not work in',
};

// What a new server lacks. The doctor's sentence then follows as the reason.
const SERVER_TITLES: Record<string, string | undefined> = {
  VOTER_PLACEMENT: 'Prepare for the loss of a region',
  NO_SECOND_ADDRESS: 'Give the servers second addresses',
  NO_CANARY: 'Add canaries for your probes',
  BACKUPS_UNSAFE: 'Secure your backups',
  PUBLIC_URL_UNUSABLE: 'Set a public URL',
  NO_OUTSIDE_HEARTBEAT: 'Add an external heartbeat',
  OWNERS_UNREACHABLE: 'Nobody would be paged about Watchfire itself',
};

// The texts of these findings begin with the name of the server that ran the test, or with a hostname.
const BEGINS_WITH_HOST =
  /^(DNS_FAILING|(ADDRESS|NODE|PUBLIC_PORT|PUBLIC_URL)_UNREACHABLE|(PUBLIC_)?CERTIFICATE_INVALID|TEST_ALERT_REJECTED|WRONG_SERVER|NO_PUBLIC_CERTIFICATE)$/;

// Capitalises a finding's text, unless it begins with a hostname or with the name of its own server.
export const findingSentence = ({ code, subject }: DoctorFinding, text: string): string =>
  BEGINS_WITH_HOST.test(code) || subject === `node ${text.split(' ')[0]}` ? text : capitalise(text);

export const lackedAtFirst = ({ code }: DoctorFinding): boolean => code in SERVER_TITLES;

const NAMES_SHOWN = 3; // more findings with one code share a row

function groupBy(list: DoctorFinding[], key: (finding: DoctorFinding) => string) {
  const groups = new Map<string, DoctorFinding[]>();
  for (const finding of list) if (!groups.get(key(finding))?.push(finding)) groups.set(key(finding), [finding]);
  return [...groups.values()];
}

const distinct = (list: DoctorFinding[], field: 'subject' | 'user') => [...new Set(list.map((one) => one[field]))];
const soonestFirst = (list: DoctorFinding[]) => list.sort((a, b) => moment(a.startsAt) - moment(b.startsAt));
const isCritical = ({ severity }: DoctorFinding | DoctorGroup) => severity === DoctorSeverity.CRITICAL;
const from = ({ startsAt }: DoctorFinding | DoctorGroup) => startsAt && `From ${local(moment(startsAt))}`;
const pattern = ({ recurrence: r }: DoctorFinding) =>
  r && capitalise(`${r.daily ? 'every day, ' : r.perWeek ? `${r.perWeek} a week, ` : ''}${r.count} times in all`);
const joined = (...parts: unknown[]) => parts.filter(Boolean).join(' · ');
const offered = (...actions: (Action | false | undefined)[]) => actions.filter((action) => !!action);

// "Dana, Blake, Chris and 2 more"
const some = (ids: string[], name: (id: string) => string) =>
  ids.slice(0, NAMES_SHOWN).map(name).map(isolate).join(', ') +
  (ids.length > NAMES_SHOWN ? ` and ${ids.length - NAMES_SHOWN} more` : '');

// A subject is "schedule ops".
const subjectName = (subject: string) => resourceName(...(subject.split(' ') as [Kind, string]));

// Leads to the subject, or to the list of its kind.
function open({ code, subject, user }: DoctorFinding, many = false): Action | undefined {
  const [kind, name] = subject.split(' '),
    path = name && paths[kind as ResourceKind];
  if (!path || !(kind === 'provider' ? me.admin : me.responds)) return;
  if (many) return ['Review', path];
  const label =
    code === 'GAP' ? 'Fill gap' : user && kind === 'schedule' ? 'Create override' : `Open ${kind.replace('_', ' ')}`;
  return [label, `${path}/${name}`];
}

// One row for each person whom a page would not reach. Without any provider, that finding speaks for all.
export function unreachableRows(all: DoctorFinding[]) {
  const noProvider = all.some(({ code }) => code === 'NO_PROVIDER');
  return groupBy(
    soonestFirst(all.filter(({ code, cause }) => UNREACHABLE[code] && !(noProvider && cause === 'no-provider'))),
    ({ user }) => user,
  ).map((list): Row => {
    const { user, code } = list[0],
      own = user === me.name,
      shift = list.find(({ subject }) => subject.startsWith('schedule '));
    const onCall = shift && !shift.startsAt ? ` ${own ? 'are' : 'is'} on call but` : '';
    return {
      key: user,
      urgent: true,
      icon: 'mute',
      finding: list[0],
      title: () => `${own ? 'You' : isolate(nameOf(user))}${onCall} cannot be paged`,
      note: () => joined(some(distinct(list, 'subject'), subjectName), from(list[0]), UNREACHABLE[code]),
      actions: offered(
        code !== 'NOT_A_RESPONDER' &&
          (own ? ['Add contact method', '/me?add=1'] : me.admin && ['Add contact method', `/people/${user}`]),
        !own && open(shift ?? list[0]),
      ),
    };
  });
}

function onlyEmailRow(list: DoctorFinding[]): Row {
  const users = distinct(list, 'user');
  return {
    key: list[0].code,
    urgent: false,
    icon: 'warning',
    title: () => `Only email reaches ${some(users, nameOf)}`,
    note: () => 'Email wakes nobody',
    actions: offered(users.includes(me.name) && ['Add contact method', '/me?add=1']),
  };
}

function oneProviderRow(list: DoctorFinding[]): Row {
  const users = distinct(list, 'user'),
    own = users.includes(me.name);
  const providers = [...new Set(list.map(({ cause }) => cause.split('/')[1]))];
  const who = () => (own ? 'You depend' : `${isolate(nameOf(users[0]))} depends`);
  return {
    key: list[0].code,
    urgent: false,
    icon: 'warning',
    title: () => `${users.length > 1 ? `${users.length} people depend` : who()} on one provider`,
    note: () =>
      joined(
        users.length > 1 && some(users, nameOf),
        `No fallback for ${some(providers, (name) => resourceName('provider', name))}`,
      ),
    actions: offered(own && ['Add contact method', '/me?add=1'], me.admin && ['Add provider', '/providers/new']),
  };
}

function resourceRow(list: DoctorFinding[]): Row {
  const [first] = list,
    { code, problem, description } = first,
    subjects = distinct(list, 'subject'),
    urgent = list.some(isCritical);
  return {
    key: `${code} ${first.subject}`,
    urgent,
    icon: code === 'GAP' ? 'calendar' : 'warning',
    finding: first,
    title: () => (TITLES[code] ? `${TITLES[code]} ${some(subjects, subjectName)}` : capitalise(description)),
    note: () =>
      joined(
        urgent ? 'Critical' : 'Warning',
        from(first),
        list.length === 1 && pattern(first),
        first.user && list.length > 1 && `${list.length - 1} more`,
        list.length === 1 && TITLES[code] && /FAILING|MATCHER/.test(code) && capitalise(problem),
      ),
    actions: offered(
      code === 'NO_PROVIDER' && me.admin && ['Add provider', '/providers/new'],
      code === 'NO_SERVICE' && me.responds && ['Create service', '/services/new?next=/'],
      open(first, subjects.length > 1),
    ),
  };
}

// The findings about the configuration, except unreachable people.
export const configurationRows = (all: DoctorFinding[]) =>
  groupBy(
    soonestFirst(all.filter((one) => isConfiguration(one) && !UNREACHABLE[one.code])),
    ({ code }) => code,
  ).flatMap((list) => {
    if (list[0].code === 'ONE_PROVIDER') return oneProviderRow(list);
    if (list[0].code === 'ONLY_EMAIL') return onlyEmailRow(list);
    const bySubject = groupBy(list, ({ subject }) => subject);
    return bySubject.length > NAMES_SHOWN ? resourceRow(list) : bySubject.map(resourceRow);
  });

const fixedInSettings =
    /OUTSIDE_HEARTBEAT|^(BACKUPS_UNSAFE|BUCKET_REMOVED|HOSTNAME_REMOVED|PUBLIC_URL_UNUSABLE|SETTINGS_DIFFER)$/,
  fixedInKeys = /^(CA_NOT_SHARED|CA_ROTATION_UNFINISHED|NO_CA_HOLDER|CERTIFICATE_EXPIRING)$/;

export const serverRows = (groups: DoctorGroup[]) =>
  groups
    .filter(({ finding }) => !isConfiguration(finding!))
    .sort((a, b) => +!!a.startsAt - +!!b.startsAt)
    .map((group): Row => {
      const { code } = group.finding!,
        title = SERVER_TITLES[code],
        summary = findingSentence(group.finding!, group.summary);
      return {
        key: group.cause,
        urgent: isCritical(group),
        icon: 'warning',
        title: () => title ?? summary,
        note: () => joined(isCritical(group) ? 'Critical' : 'Warning', from(group), title && summary),
        actions: me.admin
          ? offered(
              code === 'OWNERS_UNREACHABLE' && ['Open setup', '/setup?task=operators'],
              fixedInSettings.test(code) && ['Change settings', '/cluster/settings'],
              fixedInKeys.test(code) && ['Manage the CA', '/cluster/keys'],
            )
          : [],
        group,
        finding: group.finding,
      };
    });
