// SPDX-License-Identifier: Apache-2.0
// The search also finds a screen by what it holds, by its names in earlier releases, and by other pagers' words.

const NAMES: Record<string, string[] | undefined> = {
  '/': ['Now', 'Home', 'Problems', 'Paging readiness', 'Page someone'],
  '/me': ['Me', 'Contact methods', 'Phone', 'Notification rules', 'API tokens', 'Sessions', 'Time zone', 'Log out'],
  '/alerts': ['Notification log', 'Ledger'],
  '/silences': ['Mute alerts', 'Alert conditions', 'Matchers'],
  '/maintenance': ['Maintenance windows', 'Planned work'],
  '/incidents': ['Rooms', 'Sitreps', 'Status updates', 'Tasks', 'Vendor tickets'],
  '/postmortems': ['Postmortems', 'Reviews', 'Retrospectives'],
  '/actions': ['Follow-ups', 'Tasks'],
  '/oncall': ['Oncall', 'Change shifts', 'Cover requests', 'Swaps', 'Overrides', 'Take over', 'Handoffs'],
  '/schedules': ['Rotations'],
  '/time-off': ['Vacation', 'Absences'],
  '/holidays': ['Holiday calendars'],
  '/people': ['Users', 'Invite people', 'Access levels', 'Roles', 'Service accounts', 'Propose contact method'],
  '/services': ['Dependencies', 'Deploys', 'Alert rules', 'Responder labels', 'Fixed responders'],
  '/integrations': ['Integration keys', 'Routing keys', 'Intake'],
  '/health-metrics': ['Vitals'],
  '/services/lifecycle/board': ['Lifecycle board', 'Readiness', 'Stages', 'Board groups'],
  '/routes': ['Alert rules', 'Routing rules', 'Alert conditions', 'Matchers'],
  '/status-page': ['Status site', 'Components', 'Subscribers', 'Mirror', 'Public listener'],
  '/reports': ['Reports', 'Alerts and pages', 'Disturbed nights', 'Proposals'],
  '/reports/trends': ['Reports', 'Analytics', 'Charts', 'MTTA', 'MTTR', 'Noisiest alerts'],
  '/reports/reliability': ['Reports', 'Quarterly review', 'Monthly review', 'Uptime', 'Incident hours'],
  '/reports/hours': ['Reports', 'Payroll', 'Compensation'],
  '/providers': ['Settings', 'Notifications', 'SMS', 'Voice', 'Email', 'Push', 'Slack', 'Microsoft Teams'],
  '/backup-pager': ['Primary pagers'],
  '/settings/sso': ['Access', 'SSO', 'OIDC', 'SCIM'],
  '/settings/audit': ['Access', 'Event log'],
  '/settings/import': ['Migration'],
  '/cluster': [
    'Cluster',
    'Nodes',
    'Regions',
    'Problems',
    'Findings',
    'Doctor',
    'Export YAML',
    'Quorum',
    'Voters',
    'Standby',
    'Autopilot',
  ],
  '/cluster/settings': [
    'Public URL',
    'Backups',
    'Self-monitoring policy',
    'Operators',
    'External heartbeat',
    "Dead man's switch",
  ],
  '/cluster/keys': ['Certificates', 'Encryption key'],
  '/setup': ['Set up Watchfire', 'Getting started', 'Before you go live', 'Test page'],
};

const spaced = (text: string): string => ` ${text.toLowerCase().replaceAll('-', ' ')}`;

// The screen's first other name in which each search word begins a word.
export const otherName = (path: string, words: string[]): string | undefined =>
  NAMES[path]?.find((name) => words.every((word) => spaced(name).includes(spaced(word))));
