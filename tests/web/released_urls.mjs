// SPDX-License-Identifier: Apache-2.0
// The console's URLs in releases 0.1.0 to 0.3.0, each with text that it must show for the data of populate().
// People have bookmarked them, and old messages link to them. Add the URLs of each release; never remove a URL.

// A list, its form for a new item, and an item's page and form.
const resource = (path, name, item, form) => ({
  [path]: item,
  [`${path}/new`]: form,
  [`${path}/${name}`]: item,
  [`${path}/${name}/edit`]: item,
});

const incident = (path) => ({
  [path]: 'Git pushes time out',
  [`${path}/brief`]: 'Git pushes time out',
  [`${path}/review`]: /Post-mortem(:| of)/,
});

export const releasedUrls = (names) => ({
  '/': 'On call now',
  '/me': 'Contact methods',
  '/welcome': 'Welcome to Watchfire',
  '/login/cli': 'Log in to the CLI',
  '/setup': 'Send a test page',

  '/alerts': 'Runtime API does not answer',
  '/alerts?team=runtime': 'Runtime API does not answer',
  '/alerts?alert=1': 'Notification log',
  '/alerts/1': 'Runtime API does not answer',
  '/alerts/ALT-1': 'Runtime API does not answer',
  ...resource('/silences', 'staging', 'staging', 'Create silence'),
  ...resource('/routes', 'databases', 'databases', 'Create route'),

  '/incidents': 'Git pushes time out',
  '/incidents?show=open': 'Logins fail',
  ...incident('/i/1'),
  '/i/1?tab=tasks': 'Alert on disk usage',
  '/i/2?tab=customers': 'Key customers',
  ...incident('/incidents/INC-1'),
  '/postmortems': 'Post-mortems',
  '/actions': 'Alert on disk usage',
  '/drills': 'Director',
  '/drills/new': 'Start drill',
  '/drills/INC-3': 'Cues played',
  ...resource('/stakeholders', 'company', 'company', 'Create stakeholder'),
  ...resource('/customers', 'alder', 'Alder Hotels', /Create .*customer/),

  ...resource('/oncall', 'runtime', 'Runtime', 'Create schedule'),
  '/oncall/settings/commanders': 'Commander rotation',
  '/schedules': 'Support',
  '/time-off': 'Add time off',
  '/policies': '"first" line',
  '/policies/new': 'Create escalation policy',
  '/policies/runtime': '"first" line',
  '/people': 'Keiko',
  '/people?invite=1': 'Team (optional)',
  '/people/keiko': 'Keiko',
  ...resource('/teams', 'runtime', 'runtime', 'Create team'),
  ...resource('/holidays', 'company-days', 'Company days', 'Create holiday calendar'),

  ...resource('/services', 'logplex', 'Logplex', 'Create service'),
  '/services/router?view=overview': 'Who would be paged',
  '/services/router?view=alerts': 'Runtime API does not answer',
  '/services/router?view=runbooks': 'Restart',
  '/services/router?view=deploys': 'Report a change',
  '/services/router?view=rules': 'databases',
  '/services/logplex?view=dependencies': 'postgres',
  '/services/logplex?view=readiness': 'missing for Production',
  '/services/lifecycle/board': 'bamboo',
  ...resource('/checklists', 'sunset', 'Save checklist', 'Create checklist'),
  '/checklists': 'Checklist, 1 item',
  ...resource('/runbooks', 'restart', 'Restart', 'Create runbook'),
  ...resource('/integrations', names['/integrations'], 'prometheus', 'Create integration'),
  ...resource('/mailboxes', 'ups', 'UPS alarms', 'Create mailbox'),
  ...resource('/hotlines', 'emergencies', 'emergencies', 'Create hotline'),
  ...resource('/probes', 'drains', 'drains', 'Create probe'),
  ...resource('/heartbeats', 'backup', 'backup', 'Create heartbeat'),
  ...resource('/health-metrics', 'deploys', 'Time to deploy', 'Create health metric'),

  '/status-page': 'Open status page',
  ...resource('/maintenance', 'db', 'Database upgrade', 'Affected components'),
  '/reports': 'MTTA',
  '/reports?weeks=4&team=runtime': 'MTTA',
  '/reports/alerts?figure=alerts': 'Runtime API does not answer',
  '/reports/hours': 'On-call hours',

  ...resource('/providers', 'push', 'push', 'Create provider'),
  ...resource('/webhooks', 'tickets', 'tickets', /Create .*webhook/),
  ...resource('/backup-pager', 'pd', 'PagerDuty', 'Create primary pager'),
  '/cluster': 'Run checks',
  '/cluster/settings': 'Public URL',
  '/cluster/keys': 'Encryption key',
  '/settings/sso': 'OpenID Connect',
  '/settings/audit': 'Audit log',
  '/settings/retention': 'Data retention',
  '/settings/redactions': 'Redactions',
  '/settings/import': 'Import from another pager',
});
