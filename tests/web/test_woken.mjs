// SPDX-License-Identifier: Apache-2.0
// One night on small phones without a session: the first responder sees what fixed the alert last time, and the people
// who are woken after her read the sitrep from their links and are told when it is over.
import assert from 'node:assert/strict';
import { PHONE, look, receiver, sees, step, until, withServer } from './harness.mjs';
import { LINK_PAGE_BYTES, weigh } from './links.mjs';

// What the browser leaves of a phone of 320 by 568.
const SMALL_PHONE = { width: 320, height: 454 };
const CALL = 'https://meet.example.org/incident';
const SUMMARY = 'Checkout error rate above 5% for 5 minutes';

await withServer(async (server) => {
  const hook = await receiver();
  const message = (user, words) => hook.take((m) => m.user === user && m.title?.includes(words));
  const linkOf = async (user, words) => new URL((await message(user, words)).link).pathname;
  const control = (page, name, role = 'button') => page.getByRole(role, { name, exact: true }).last();

  async function addPerson(user, name) {
    await server.addUser(user, 'responder', name);
    const { contact } = await server.call(user, 'ContactService/CreateContact', {
      contact: { channel: 'CHANNEL_WEBHOOK', address: user },
    });
    const [code] = /\b\d{6}\b/.exec((await hook.take('code')).text);
    await server.call(user, 'ContactService/VerifyContact', { contactId: contact.id, code });
  }

  async function needsNoScrolling(page, target) {
    const { y, height } = await target.boundingBox();
    assert.equal(await page.evaluate(() => scrollY), 0);
    assert.ok(y >= 0 && y + height <= page.viewportSize().height, `it ends at ${y + height} px`);
  }

  await server.cli('ricardo', 'provider', 'create', 'hook', 'webhook', '--url', hook.url);
  await addPerson('ines', 'Ines Costa');
  await addPerson('lena', 'Lena Fischer');
  await addPerson('priya', 'Priya Nair');
  await addPerson('tomasz', 'Tomasz Kowal');
  await addPerson('aiko', 'Aiko Tanaka');
  const yesterday = new Date(Date.now() - 86_400_000).toISOString().slice(0, 16);
  const layers = [{ users: ['lena', 'tomasz'], unit: 'week', first_handover: yesterday }];
  await server.apply({
    schedules: [{ name: 'ic', time_zone: 'UTC', commanders: true, layers }],
    policies: [{ name: 'checkout', steps: [{ users: ['aiko'] }] }],
    services: [{ name: 'checkout', display_name: 'Checkout', policy: 'checkout' }],
    runbooks: [{ name: 'errors', service: 'checkout', body: '1. Was there a deploy?\n2. Restart the instance.' }],
  });
  const trigger = async () =>
    (
      await server.call('ricardo', 'AlertService/TriggerAlert', {
        service: 'checkout',
        signal: { summary: SUMMARY, severity: 'ALERT_SEVERITY_CRITICAL' },
      })
    ).alert.id;

  step('an admin sets the standing call link in the console');
  const admin = await server.open('ricardo', '/cluster/settings');
  await admin.getByLabel('Call link for incidents').fill(CALL);
  await look(admin, 'woken-settings');
  await admin.getByRole('button', { name: /^Save/ }).click();
  await until('the setting', async () => {
    const { settings } = await server.call('ricardo', 'SettingsService/GetSettings');
    return settings.incidentCallUrl === CALL;
  });

  step('the alert shows what fixed it last time');
  const earlier = await trigger();
  await server.call('aiko', 'AlertService/AddAlertNote', { alertId: earlier, text: 'Restarted `ledger-2`.' });
  await server.call('aiko', 'AlertService/ResolveAlert', { alertId: earlier });
  await server.apply({ policies: [{ name: 'checkout', steps: [{ users: ['ines'] }] }] });
  const alertId = await trigger();
  const ines = await server.stranger({ viewport: SMALL_PHONE });
  await ines.goto(await linkOf('ines', SUMMARY));
  await needsNoScrolling(ines, control(ines, 'Acknowledge'));
  await control(ines, 'Acknowledge').click();
  await sees(ines, 'Restarted ledger-2.');
  await look(ines, 'woken-last-time');

  step('she pages a commander, who declares the severity that the button names');
  await control(ines, 'Page a commander').click();
  await sees(ines, 'Lena Fischer has not answered yet');
  assert.equal(await ines.getByRole('status').count(), 1);
  await look(ines, 'woken-commander-paged');
  const lena = await server.stranger({ viewport: SMALL_PHONE });
  await lena.goto(await linkOf('lena', 'needs an incident commander'));
  await control(lena, 'Accept').click();
  await needsNoScrolling(lena, control(lena, 'Declare incident (SEV2)'));
  await look(lena, 'woken-declare');
  await control(lena, 'Declare incident (SEV2)').click();
  await sees(lena, 'You are the commander of INC-1.');
  const { incident } = await server.call('lena', 'IncidentService/GetIncident', { incidentId: 'INC-1' });
  assert.deepEqual([incident.severity, incident.callUrl], ['SEVERITY_SEV2', CALL]);

  step('reloading shows the answer, and sends nothing again');
  const methods = [];
  ines.on('request', (request) => methods.push(request.method()));
  await ines.reload();
  await sees(ines, 'Lena Fischer is the commander of INC-1.');
  assert.deepEqual(methods, ['GET']);
  assert.equal(await ines.getByRole('status').count(), 1);

  step('a second person is woken: the link is the first tap, and shows the sitrep');
  await server.call('lena', 'IncidentService/PostSitrep', {
    incidentId: 'INC-1',
    whatIsBroken: 'Card payments',
    impact: 'One in five fails in Portugal',
    beingDone: 'Failing over the **ledger**',
    who: 'Ines',
  });
  await server.call('lena', 'IncidentService/UpdateImpact', {
    incidentId: 'INC-1',
    impact: { customersAffected: 1200, supportTickets: 14 },
  });
  await server.call('ines', 'IncidentService/ClaimRole', { incidentId: 'INC-1', role: 'INCIDENT_ROLE_OPS_LEAD' });
  await server.cli('lena', 'page', 'priya', 'We need the ledger team', '--incident', 'INC-1');
  const priya = await server.stranger({ viewport: PHONE });
  const { requests, bytes } = await weigh(priya, await linkOf('priya', 'We need the ledger team'));
  assert.ok(requests === 1 && bytes <= LINK_PAGE_BYTES, `${requests} requests, ${bytes} bytes`);
  await needsNoScrolling(priya, priya.getByText('Failing over the ledger'));
  await look(priya, 'woken-request');

  step('Accept is the second tap, and the main button then joins the call');
  await control(priya, 'Accept').click();
  await sees(priya, 'You accepted at');
  await needsNoScrolling(priya, priya.getByText('Failing over the ledger'));
  for (const fact of ['1200 customers affected', 'Lena Fischer', 'Ines Costa']) await sees(priya, fact);
  assert.equal(await priya.locator('.dock .go').getAttribute('href'), CALL);
  assert.deepEqual(await priya.context().cookies(), []);
  await look(priya, 'woken-accepted');

  step('a handoff offers the commander rotation first, and its link shows the sitrep');
  const lenasConsole = await server.open('lena', '/i/1', { viewport: PHONE });
  await lenasConsole.getByRole('button', { name: 'More actions' }).click();
  await lenasConsole.getByText('Hand off command').filter({ visible: true }).first().click();
  const to = lenasConsole.getByRole('dialog').getByLabel('To');
  await to.waitFor();
  assert.deepEqual((await to.locator('option').allTextContents()).slice(1, 3), [
    'Tomasz Kowal (commander rotation)',
    'Aiko Tanaka',
  ]);
  await to.selectOption('tomasz');
  await look(lenasConsole, 'woken-handoff-dialog');
  await control(lenasConsole, 'Offer').click();
  const tomasz = await server.stranger({ viewport: SMALL_PHONE });
  await tomasz.goto(await linkOf('tomasz', 'take command'));
  await sees(tomasz, 'Failing over the ledger');
  await needsNoScrolling(tomasz, control(tomasz, 'Take command of INC-1'));
  await look(tomasz, 'woken-handoff');

  step('everybody but the commander who resolves it is told the end, quietly');
  await server.call('ines', 'AlertService/ResolveAlert', { alertId });
  await sees(lenasConsole, `resolved ${alertId}`);
  await look(lenasConsole, 'woken-timeline');
  await server.cli('lena', 'incident', 'resolve', 'INC-1');
  for (const user of ['ines', 'priya', 'tomasz']) {
    const notice = await message(user, 'INC-1 is resolved');
    assert.ok(notice.kind !== 'alert' && !notice.urgent, JSON.stringify(notice));
  }
  assert.deepEqual(
    hook.messages.filter(({ title }) => title?.includes('INC-1 is resolved')),
    [],
  );
  await priya.reload();
  await sees(priya, 'INC-1 is resolved.');
  await look(priya, 'woken-resolved');
});
