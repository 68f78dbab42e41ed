// SPDX-License-Identifier: Apache-2.0
// A task reaches its assignee and can be reopened, a merge shows what moves, and a drill ends with its report.
import assert from 'node:assert/strict';
import { goTo, look, PHONE, sees, step, withCluster } from './harness.mjs';

await withCluster(async (cluster) => {
  const cli = (...words) => cluster.cli('ricardo', ...words);
  const openTasks = async (incidentId) =>
    (await cluster.call('ricardo', 'IncidentService/GetBrief', { incidentId })).tasks?.length ?? 0;
  await cli('incident', 'declare', 'Checkout fails');
  await cluster.cli('blake', 'incident', 'declare', 'Search fails');

  step('an assignee without a contact method is not notified, and finds the task on the dashboard');
  const chris = await cluster.open('chris', '/', { viewport: PHONE });
  const blake = await cluster.open('blake', '/i/2', { viewport: PHONE });
  await sees(blake, 'Search fails');
  await blake.keyboard.press('t');
  await blake.getByRole('dialog').getByLabel('Task').fill('Re-enable the search indexer');
  await blake.getByRole('combobox', { name: 'Assignee' }).selectOption('chris');
  await blake.getByRole('button', { name: 'Add task' }).click();
  await sees(blake, 'could not be notified of task 1');
  await look(blake, 'task-not-notified');
  await sees(chris, 'INC-2 · Search fails');
  await look(chris, 'dashboard-tasks');

  step('a tap on the text closes nothing, and a closed task can be reopened');
  await chris.getByRole('link', { name: 'Re-enable the search indexer' }).click();
  const box = chris.getByRole('checkbox', { name: 'Done: Re-enable' });
  await box.waitFor();
  await chris.getByText('Re-enable the search indexer', { exact: true }).click();
  assert.equal(await openTasks('INC-2'), 1);
  await box.click();
  const reopen = chris.getByRole('button', { name: 'Reopen: Re-enable' });
  await reopen.waitFor();
  await look(chris, 'task-closed');
  await reopen.click();
  await chris.getByRole('checkbox', { name: 'Done: Re-enable', checked: false }).waitFor();
  assert.equal(await openTasks('INC-2'), 1);

  step('the dialog shows what moves, and the kept incident has the people and the task');
  await blake.getByRole('button', { name: 'More actions' }).click();
  await blake.getByText('Merge', { exact: true }).click();
  await sees(blake, /Open tasks that move to INC-1: "Re-enable the search indexer"/);
  await look(blake, 'merge-preview');
  await blake.getByLabel('Type 2 to confirm').fill('2');
  await blake.getByRole('dialog').getByRole('button', { name: 'Merge' }).click();
  await blake.waitForURL('/i/1');
  const desk = await cluster.open('ricardo', '/i/1');
  const responders = desk.getByRole('list', { name: 'Responders' });
  await responders.getByText('Was the commander of INC-2').waitFor();
  await responders.getByText('1 open task').waitFor();
  await sees(desk, 'moved 1 task from INC-2 to INC-1');
  await look(desk, 'merged-room');
  await goTo(blake, '/i/2?tab=tasks');
  const moved = blake.getByText('Its open tasks moved to');
  await moved.waitFor();
  await look(blake, 'merged-tasks');
  await moved.getByRole('link', { name: 'INC-1' }).click();
  await blake.getByRole('checkbox', { name: 'Done: Re-enable' }).waitFor();

  step('Add responders offers the commander before anything is typed');
  await cli(...'schedule create ic --commanders -u blake --zone UTC --every week --since 2026-01-05T09:00'.split(' '));
  await desk.getByRole('button', { name: 'Add responders' }).first().click();
  await desk.getByRole('combobox', { name: 'People, teams, schedules or services' }).click();
  await sees(desk.getByRole('listbox').getByRole('option').first(), 'Incident commander on call');
  await look(desk, 'add-responders');
  await desk.reload();

  step('after the resolution nobody is active, and the task stays on the dashboard');
  await cli('incident', 'resolve', '1');
  await responders.getByText('Took part').first().waitFor();
  assert.equal(await responders.getByText('Active').count(), 0);
  await look(desk, 'resolved-responders');
  await goTo(chris, '/');
  await sees(chris, 'INC-1 · Checkout fails');

  step('a resolved drill links to its report, and was never on the status page');
  await cluster.call('ricardo', 'DrillService/StartDrill', {
    scenario: { name: 'fire', title: 'Practice', cues: [{ at: '3000s', fact: 'Later' }] },
  });
  await cli('status', 'post', '3', 'issue', 'Requests are failing.');
  await cli('incident', 'resolve', '3');
  await goTo(desk, '/i/3');
  const report = desk.getByRole('link', { name: 'Drill report' });
  await report.waitFor();
  assert.equal(await desk.getByText('The status page still shows').count(), 0);
  await sees(desk, 'Not published in a drill');
  await look(desk, 'resolved-drill');
  await report.click();
  await desk.waitForURL('/drills/INC-3');
});
