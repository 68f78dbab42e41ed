// SPDX-License-Identifier: Apache-2.0
// The outage of 30 June 2012 as INC-1, under Ricardo's command, with schedules and vitals around it.
import fs from 'node:fs';

const outage = JSON.parse(fs.readFileSync(new URL('../../deploy/demo/outage-2012-06-30.json', import.meta.url)));

// declared() runs while the incident is still empty.
export async function playOutage(cluster, declared) {
  const call = (user, method, request) => cluster.call(user, `IncidentService/${method}`, { incidentId: 'INC-1', ...request });
  const tell = (user, { kind, body }) => cluster.call(user, 'StatusService/PostStatus', { incidentId: 'INC-1', kind: `STATUS_KIND_${kind.toUpperCase()}`, body });
  const note = (user, fact) => call(user, 'AddNote', { text: fact[0].toUpperCase() + fact.slice(1) });
  const since = `${new Date().toISOString().slice(0, 10)}T00:00`;
  for (const [name, people] of [['runtime', 'ricardo,blake'], ['support', 'chris,ricardo'], ['command', 'blake,chris']])
    await cluster.cli('ricardo', 'schedule', 'create', name, '--user', people, '--zone', 'UTC', '--every', 'day', '--since', since);
  for (const [name, displayName, value, threshold] of [['servers', 'App servers running', '70', '98'], ['http', 'HTTP availability', '99.95', '99.9']]) {
    await cluster.call('ricardo', 'VitalService/CreateVital', { vital: { name, displayName, source: 'VITAL_SOURCE_PUSHED', unit: '%', badBelow: threshold } });
    await cluster.call('ricardo', 'VitalService/PushVital', { name, value });
  }
  await cluster.call('ricardo', 'IncidentService/DeclareIncident', { title: outage.title, severity: 'SEVERITY_SEV1', componentGroups: ['Production', 'Development'] });
  await declared?.();
  await tell('ricardo', outage.status_posts[0]);
  await note('ricardo', outage.facts[0]);
  await call('ricardo', 'ChangeIncidentState', { to: 'INCIDENT_STATE_CONFIRMED' });
  await note('blake', outage.facts[1]);
  await call('ricardo', 'AddTask', { title: 'Restore API databases', owner: 'blake' });
  await call('ricardo', 'AddVendorTicket', { ticket: { vendor: 'Cloud', ticket: '48151623', state: 'open' } });
  await call('ricardo', 'ChangeIncidentState', { to: 'INCIDENT_STATE_MAJOR' });
  await call('ricardo', 'PostSitrep', { whatIsBroken: 'Block storage and compute are lost in one cloud region; the platform API is off.',
    impact: '30 % of app servers; API and customer databases.', beingDone: 'API access is disabled while databases are restored from other zones.',
    who: 'Ricardo, Blake, the database group' });
  await note('blake', outage.facts[3]);
  await call('ricardo', 'OfferRole', { role: 'INCIDENT_ROLE_COMMUNICATIONS', to: 'chris' });
  await call('chris', 'AcceptRole', { role: 'INCIDENT_ROLE_COMMUNICATIONS' });
  await tell('chris', outage.status_posts[1]);
  await note('blake', outage.facts[4]);
}
