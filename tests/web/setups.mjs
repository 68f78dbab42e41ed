// SPDX-License-Identifier: Apache-2.0
// Two companies for `watchfire apply`: a usual one, and what makes it overfull.
export const HOUR = 3600_000, DAY = 24 * HOUR;
export const LONG = 'The primary of the customer databases does not answer, and its follower is far behind <b>now</b> ; '.repeat(3).slice(0, 200);
export const times = (n, make) => Array.from({ length: n }, (_, i) => make(i));
// Half a day from any hand-over, whenever the test runs.
const daily = (users, more) => ({ users, unit: 'day', first_handover: `${new Date(Date.now() - 12 * HOUR).toISOString().slice(0, 13)}:00`, ...more });
const schedule = (name, display_name, ...layers) => ({ name, display_name, manager: 'blake', time_zone: 'UTC', layers });

const points = ['code', 'docs', 'staging', 'alerts', 'logs', 'tls', 'credentials', 'launch', 'board', 'scaling', 'healing'];
const checks = points.map((point) => ({ point, owner: 'blake', evidence: `https://wiki.example.org/${point}` }));
// url stands in for an ntfy server, and is what the probe checks.
export const usual = (url) => ({
  users: ['Noah', 'Keiko', 'Femi', 'Ana'].map((name) => ({ name: name.toLowerCase(), display_name: name })),
  providers: [{ name: 'push', channel: 'ntfy', url }],
  teams: [{ name: 'runtime', manager: 'ricardo', members: ['blake', 'noah'], restricted: true }, { name: 'data', manager: 'keiko' }],
  schedules: [
    schedule('runtime', 'Runtime', daily(['ricardo', 'noah', 'keiko', 'femi', 'blake', 'ana', 'ricardo', 'noah', '', 'femi', 'blake', 'ana', 'keiko', 'chris', 'noah'], { name: 'Daily' })),
    schedule('data', 'Data', daily(['keiko', 'femi'], { unit: 'week' })),
    schedule('support', 'Support', daily(['chris', 'ana'])),
  ],
  policies: [
    { name: 'runtime', display_name: 'Runtime: "first" line', repeats: 1, steps: [{ users: ['blake'], wait: '9m' }, { schedules: ['runtime'], wait: '90s' }, { managers_of: ['runtime'] }] },
    { name: 'data', steps: [{ schedules: ['data'] }] },
  ],
  services: [
    { name: 'router', stage: 'production', board_group: 'kernel', team: 'runtime', manager: 'blake', policy: 'runtime', checks, runbook_url: 'https://runbooks.example.org/router', urgent_from: 'error' },
    { name: 'postgres', stage: 'production', board_group: 'platform', team: 'data', manager: 'keiko', policy: 'data', checks: checks.slice(3) },
    { name: 'dashboard', stage: 'production', board_group: 'platform', manager: 'ana' },
    { name: 'logplex', display_name: 'Logplex', stage: 'development', owner_team: 'runtime', manager: 'blake', policy: 'runtime', depends_on: ['postgres'], checks: checks.slice(0, -1) },
    { name: 'pipelines', stage: 'prototype', manager: 'noah' },
    { name: 'bamboo', stage: 'deprecated', team: 'runtime', manager: 'femi' },
    { name: 'aspen', stage: 'sunset', team: 'runtime', manager: 'femi' },
    { name: 'cron', manager: 'chris' },
  ],
  routes: [{ name: 'databases', service: 'router', matchers: ['app=~"pg.*"', 'region=fra'], to_service: 'postgres' }],
  probes: [{ name: 'drains', url, service: 'logplex', owner_team: 'runtime', every: '1s', down_after: 'none' }],
});

// Adds one of everything to usual(), and returns for each list the name of an item. Needs the users blake and chris.
export async function populate(server, url) {
  const cli = (...words) => server.cli('ricardo', ...words), at = (days) => new Date(Date.now() + days * DAY).toISOString();
  await server.apply(usual(url));
  await cli('site', 'create', 'status', 'https://status.example.org', '--group', 'Production');
  await cli('maintenance', 'create', 'db', '--title', 'Database upgrade', '--group', 'Production', '--text', 'Writes may be slow.', '--from', at(3), '--until', at(4));
  await server.call('ricardo', 'HolidayCalendarService/CreateHolidayCalendar', { holidayCalendar: { name: 'company-days', displayName: 'Company days', teams: ['runtime'], holidays: [{ date: '12-25', name: 'Christmas Day' }] } });
  await cli('heartbeat', 'create', 'backup', '--service', 'postgres', '--every', '1d');
  await cli('mailbox', 'create', 'ups', `imaps://${new URL(url).host}`, '--account', 'alarms@example.org', '--service', 'postgres', '--display', 'UPS alarms');
  await cli('checklist', 'create', 'sunset', '--point', 'data: Its data is archived');
  await cli('runbook', 'create', 'restart', '--service', 'router', '--title', 'Restart', '--text', '1. Drain the node.\n2. **Restart** it.');
  await cli('webhook', 'create', 'tickets', url, '--event', 'alert.triggered');
  await cli('tracker', 'create', 'shop', 'github', url, 'example/shop', '--team', 'runtime');
  await cli('tracker', 'disable', 'shop');
  await cli('primary-pager', 'create', 'pd', 'pagerduty', '--display', 'PagerDuty', '--service', 'logplex', '--url', new URL(url).origin);
  await cli('stakeholder', 'create', 'company', '--email', 'staff@example.org');
  await server.call('ricardo', 'ProviderService/CreateProvider', { provider: { name: 'calls', channel: 'CHANNEL_VOICE', url, account: 'AC0123', sender: '+15550000000', disabled: true } });
  await cli('hotline', 'create', 'emergencies', '--service', 'router', '--provider', 'calls');
  await cli('customer', 'create', 'alder', '--display', 'Alder Hotels', '--owner', 'blake', '--contact-email', 'ops@alder.example');
  await server.call('ricardo', 'SilenceService/CreateSilence', { silence: { name: 'staging', service: 'router', matchers: ['env=staging'], endsAt: at(1) } });
  await server.call('ricardo', 'VitalService/CreateVital', { vital: { name: 'deploys', displayName: 'Time to deploy', source: 'VITAL_SOURCE_PUSHED', unit: 's', badAbove: '300' } });
  await server.call('ricardo', 'VitalService/PushVital', { name: 'deploys', value: '94' });
  const { key } = await server.call('ricardo', 'ServiceService/CreateRoutingKey', { service: 'router', name: 'prometheus' });
  await cli('alert', 'trigger', 'router', 'Runtime API does not answer');
  await cli('incident', 'declare', 'Git pushes time out');
  await cli('incident', 'resolve', '1');
  await cli('action', 'add', '1', 'Alert on disk usage', '--owner', 'blake', '--by', '30d');
  await cli('incident', 'declare', 'Logins fail');
  await cli('drill', 'start', 'outage-2012');
  return {
    '/alerts': '1', '/i': '1', '/incidents': 'INC-2', '/drills': 'INC-3', '/oncall': 'runtime', '/policies': 'runtime', '/services': 'logplex', '/integrations': key.id,
    '/providers': 'push', '/routes': 'databases', '/silences': 'staging', '/maintenance': 'db', '/checklists': 'sunset', '/runbooks': 'restart', '/holidays': 'company-days', '/teams': 'runtime', '/people': 'blake',
    '/mailboxes': 'ups',
    '/probes': 'drains', '/heartbeats': 'backup', '/health-metrics': 'deploys', '/webhooks': 'tickets', '/stakeholders': 'company',
    '/backup-pager': 'pd', '/trackers': 'shop',
    '/customers': 'alder', '/hotlines': 'emergencies',
  };
}

const names = times(20, (i) => `person-${i}`);
export const overfull = {
  users: names.map((name, i) => ({ name, display_name: `${['ليلى عبد الرحمن', 'נועה כהן', LONG.slice(0, 110)][i % 3]} ${i}` })),
  schedules: [
    schedule('busy', LONG.slice(0, 120), daily(names, { unit: 'hour', length: 4 }), daily(names.slice(1), { name: 'לילות', joins: true, hours: [{ starts: '22:00', ends: '06:00' }] })),
    ...times(55, (i) => schedule(`rota-${i}`, i % 9 ? '' : 'فريق قواعد البيانات', daily([names[i % 20], 'ana'], { unit: 'month' }))),
  ],
  services: times(200, (i) => ({
    name: `service-${i}`, display_name: i % 7 ? '' : i % 2 ? LONG.slice(0, 120) : 'خدمة الدفع', manager: names[i % 20], policy: 'data',
    stage: ['prototype', 'development', 'deprecated'][i % 12] ?? 'production', board_group: i % 12 < 3 ? '' : `group ${i % 40}`,
  })),
};
