// SPDX-License-Identifier: Apache-2.0
// Tabs share one stream. Over plain HTTP, six streams would take all of the browser's connections to the node.
import { sees, step, until, withServer } from './harness.mjs';

await withServer(async (server) => {
  await server.cli('ricardo', 'policy', 'create', 'ops', '--step', 'ricardo 5m');
  await server.cli('ricardo', 'service', 'create', 'web', '--policy', 'ops');
  const trigger = (summary) =>
    server.call('ricardo', 'AlertService/TriggerAlert', { service: 'web', signal: { summary } });

  const first = await server.login();
  const context = first.context();
  const streams = new Set();
  context.on('request', (request) => /WatchEvents/.test(request.url()) && streams.add(request));
  for (const end of ['requestfinished', 'requestfailed']) context.on(end, (request) => streams.delete(request));
  const streaming = () =>
    until('one stream', () => {
      const pages = [...streams].map((request) => request.frame().page()).filter((page) => !page.isClosed());
      return pages.length === 1 && pages[0];
    });
  let tabs = [];
  async function open(prepare = () => {}) {
    const tab = await context.newPage();
    tab.on('pageerror', (error) => server.faults.push(error.stack));
    await tab.addInitScript(prepare);
    await tab.goto('/alerts');
    await sees(tab, 'Live');
    tabs.push(tab);
    return tab;
  }
  async function allSee(summary) {
    await trigger(summary);
    for (const tab of tabs) await sees(tab, summary);
  }

  step('seven tabs follow the events, and Acknowledge gets through');
  await first.close();
  for (let i = 0; i < 7; i++) await open(() => delete Navigator.prototype.locks);
  await allSee('disk full');
  await streaming();
  await tabs[0].goto('/alerts/1');
  await tabs[0].getByRole('button', { name: 'Acknowledge' }).first().click();
  await until('the acknowledgement', async () => {
    const { alert } = await server.call('ricardo', 'AlertService/GetAlert', { alertId: 'ALT-1' });
    return alert.state === 'ALERT_STATE_ACKNOWLEDGED';
  });

  step('the tab with the stream is closed');
  const closed = await streaming();
  await closed.close();
  tabs = tabs.filter((tab) => tab !== closed);
  await allSee('queue stuck');
  await streaming();

  step('the tab with the stream hangs, and catches up afterwards');
  const hung = await streaming();
  const session = await context.newCDPSession(hung);
  await session.send('Debugger.enable');
  await session.send('Debugger.pause');
  tabs = tabs.filter((tab) => tab !== hung);
  await allSee('certificate expires');
  await session.send('Debugger.disable');
  await sees(hung, 'certificate expires');
  await streaming();

  step('a tab without BroadcastChannel has its own stream');
  await open(() => delete window.BroadcastChannel);
  await allSee('backup failed');
});
