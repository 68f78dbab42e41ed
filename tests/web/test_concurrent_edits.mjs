// SPDX-License-Identifier: Apache-2.0
// Two people use each dialog of an incident at once, also across a lost connection. Both changes survive, or the
// second person sees both values.
import assert from 'node:assert/strict';
import fs from 'node:fs';
import { goTo, look, sees, step, until, withServer } from './harness.mjs';

// The dialogs that cannot replace anything that a person has entered, by their titles in the source.
const NO_OVERWRITE = {
  'shows something': ['What customers will see'],
  'happens once, and the server refuses the second request': [
    'Announce ${incident.id}',
    'Open ${incident.id} to everyone',
    'Merge ${incident.id}',
    '${incident.id}: Resolve',
    'Due date of task ${taskNumber}',
    'Skip this post-mortem',
    'Take command',
  ],
  'adds to a list, or removes from it': [
    'Add a note for an earlier time',
    'Add a support ticket',
    'Add responders',
    'Attach an alert',
    'Join {incident.id}',
    'Mark all tickets as answered?',
    'Members of {incident.id}',
    'Remove from the status page',
    'Remove ticket ${id}?',
    'Take a role',
    'prompt.text',
  ],
  'creates an incident': ['Declare an incident from ${alert.id}', 'Record a past incident'],
  'sends the form of a status update, which is tested below': ['Post despite the wording advice'],
  "sends the incident's revision, and shows the refusal": ['Ticket of action item ${number}'],
  "sends the post-mortem's revision": ['History', "Publish the {isPublic ? 'public' : 'internal'} version"],
};

function dialogsInSource() {
  const titles = ['room', 'review'].flatMap((name) => {
    const folder = new URL(`../../src/web/screens/${name}/`, import.meta.url);
    return fs.readdirSync(folder).flatMap((file) => {
      const text = fs.readFileSync(new URL(file, folder), 'utf8');
      const elements = text.matchAll(/<Dialog\b[^<]*?\btitle=(?:"([^"]+)"|\{([^}]+)\})/g);
      const questionnaires = text.matchAll(/(?<!\/\/.*)\btitle: (?:\w+ \? )?(?:`([^`]+)`|'([^']+)'|(\w+\.\w+),)/g);
      return [...elements, ...(/\bverb[:,]/.test(text) ? questionnaires : [])].map((found) => found.slice(1).join(''));
    });
  });
  return new Set(titles);
}

await withServer(async (server) => {
  const incidentId = 'INC-1',
    resolvedId = 'INC-2',
    NAMES = { ricardo: 'Ricardo', blake: 'Blake', sam: 'Sam', tia: 'Tia', una: 'Una' },
    DAY = 86_400_000;
  const call = (method, request) => server.call('ricardo', method, request);
  const brief = () => call('IncidentService/GetBrief', { incidentId });
  const postmortem = async () => (await call('PostmortemService/GetPostmortem', { incidentId: resolvedId })).postmortem;
  const posts = async () => (await call('StatusService/ListStatusPosts', { incidentId })).posts;
  const customers = async () => (await call('CustomerService/ListAffectedCustomers', { incidentId })).customers;
  const sitreps = async () => (await call('IncidentService/ListSitreps', { incidentId })).sitreps;

  for (const [user, name] of Object.entries(NAMES))
    if (user === 'ricardo') await server.cli('ricardo', 'user', 'set', user, 'admin', '--display', name);
    else await server.addUser(user, user === 'blake' ? 'admin' : 'commander', name);
  await call('SiteService/CreateSite', {
    site: { name: 'status', url: 'https://status.example.net', groups: ['Web', 'API', 'Search'] },
  });
  await call('CustomerService/CreateCustomer', { customer: { name: 'alder', displayName: 'alder' } });
  for (const title of ['Logins fail', 'Earlier'])
    await call('IncidentService/DeclareIncident', { title, severity: 2, componentGroups: ['Web'] });
  await call('IncidentService/ChangeIncidentState', { incidentId: resolvedId, to: 'INCIDENT_STATE_RESOLVED' });
  await call('PostmortemService/AddAction', {
    incidentId: resolvedId,
    action: { title: 'Add a probe', owner: 'sam', dueAt: new Date(Date.now() + 9 * DAY).toISOString() },
  });
  await call('IncidentService/AddTask', { incidentId, title: 'Roll back' });
  await call('IncidentService/AddVendorTicket', {
    incidentId,
    ticket: { vendor: 'Acme', ticket: 'T1', state: 'open' },
  });
  await call('StatusService/PostStatus', { incidentId, kind: 'STATUS_KIND_ISSUE', body: 'Logins fail.' });

  // Ricardo always saves second, or has the bad connection.
  const ricardo = await server.open('ricardo', '/i/1'),
    blake = await server.open('blake', '/i/1');
  const press = (page, name) =>
    page
      .getByRole('button', { name, exact: typeof name === 'string' })
      .filter({ visible: true })
      .first()
      .click();
  const dialogOf = (page) => page.getByRole('dialog'),
    writerOf = (page) => page.getByRole('region', { name: 'Write' }),
    formOf = (page) => dialogOf(page).or(writerOf(page)).first();
  const submit = (page) => formOf(page).locator('footer .go').click();
  const closed = (page) => formOf(page).waitFor({ state: 'detached' });
  const save = (page) => submit(page).then(() => closed(page));
  const conflictOf = (page) => formOf(page).locator('[data-error]');
  const opener =
    (path, ...buttons) =>
    async (page) => {
      await goTo(page, path);
      for (const name of buttons) await press(page, name);
      await formOf(page).waitFor();
    };
  const inMenu = (name) => opener('/i/1', 'More actions', name);

  // Each takes what Blake does, and returns when Ricardo's form has closed or shows a conflict.
  async function settled() {
    await until("Ricardo's form to close or to show a conflict", async () => {
      const problem = (await formOf(ricardo).locator('.problem').allTextContents()).join();
      if (/cannot be reached|Not sent|Not confirmed/.test(problem)) await submit(ricardo);
      else return problem || !(await formOf(ricardo).count());
    });
  }
  async function connected(other) {
    await other();
    await submit(ricardo);
    await settled();
  }
  async function offline(other) {
    await ricardo.context().setOffline(true);
    await submit(ricardo);
    await other();
    await ricardo.context().setOffline(false);
    await settled();
  }
  // The server saves Ricardo's change, but no answer reaches him until Blake has acted.
  async function answerLost(other) {
    const writes = /Service\/(Update|Post|Amend|Edit|Add|Offer|Record)\w+$/;
    let saved = false;
    await ricardo.route(writes, async (route) => {
      if (!saved) saved = (await route.fetch()).ok();
      await route.abort();
    });
    await submit(ricardo);
    await until('the write to be saved', () => saved);
    await other();
    await ricardo.unrouteAll({ behavior: 'ignoreErrors' });
    await settled();
  }

  // A field has three values that it can take next, a way to enter one, and a way to read the stored one.
  let serial = 0;
  const typed = (label, read, make = (n) => `Text ${n}`) => ({
    values: () => [1, 2, 3].map(() => make(++serial)),
    enter: (page, value) => formOf(page).getByLabel(label).fill(value),
    read,
  });
  const chosen = (label, read, choices) => ({
    values: () => choices,
    enter: (page, value) => formOf(page).getByRole('combobox', { name: label }).selectOption({ label: value }),
    read,
  });
  const people = ['Sam', 'Tia', 'Una'],
    incident = async () => (await brief()).incident,
    action = async () => (await postmortem()).actions[0],
    alder = async () => (await customers()).find(({ name }) => name === 'alder');
  const stateOf = (name) => async () => {
    const { states = {} } = (await posts()).at(-1);
    const labels = { degraded: 'Degraded performance', partialOutage: 'Partial outage', majorOutage: 'Major outage' };
    return labels[Object.keys(labels).find((state) => states[state]?.includes(name))];
  };
  const anHourAgo = Math.floor(Date.now() / 60_000 - 60) * 60_000;

  const EDITS = {
    'Edit ${incident.id}': {
      open: inMenu('Edit incident'),
      fields: [
        typed('Title', async () => (await incident()).title),
        typed(
          'Conference call URL',
          async () => (await incident()).callUrl,
          (n) => `https://meet.example.net/${n}`,
        ),
      ],
    },
    'Impact on customers': {
      open: inMenu('Record impact'),
      fields: [
        typed('Customers affected', async () => `${(await incident()).impact?.customersAffected}`, String),
        typed('Support tickets', async () => `${(await incident()).impact?.supportTickets}`, String),
      ],
    },
    'Times of ${incident.id}': {
      open: inMenu('Correct start and end'),
      fields: [
        typed(
          'Began',
          async () => (await incident()).startedAt?.slice(0, 16),
          (n) => new Date(Date.now() - DAY - n * 3_600_000).toISOString().slice(0, 16),
        ),
      ],
    },
    'Change the severity to SEV${severity}': {
      open: (page, value) => opener('/i/1', /Severity/, new RegExp(`^${value}`))(page),
      fields: [
        {
          values: () => ['SEV1', 'SEV2', 'SEV3'],
          enter() {},
          read: async () => (await incident()).severity.replace('SEVERITY_', ''),
        },
      ],
    },
    'Task ${task.number}': {
      open: async (page) => {
        await goTo(page, '/i/1?tab=tasks');
        await page.getByTitle('Assign this task').first().click();
      },
      fields: [chosen('Assignee', async () => NAMES[(await brief()).tasks[0].owner], people)],
    },
    'Ticket ${ticket} with ${vendor}': {
      open: opener('/i/1?tab=tasks', 'Update: T1'),
      fields: [typed('State, in', async () => (await brief()).vendorTickets[0].state)],
    },
    'Contact with ${row.displayName}': {
      open: opener('/i/1?tab=customers', /: alder$/),
      before: () =>
        call('CustomerService/RecordOutreach', { incidentId, customer: 'alder', outreach: 'OUTREACH_CALLED' }),
      fields: [
        typed('Note', async () => (await alder()).note),
        chosen(
          'Outcome',
          async () => ({ OUTREACH_CALLED: 'Called', OUTREACH_EMAILED: 'Emailed' })[(await alder()).outreach],
          ['Called', 'Emailed'],
        ),
      ],
    },
    'Edit status post {number}': {
      open: opener('/i/1?tab=customers', 'Edit post 1'),
      fields: [
        typed('Text', async () => (await posts()).at(-1).body),
        chosen('State of Web', stateOf('Web'), ['Degraded performance', 'Major outage']),
      ],
    },
    'Correct the outage’s times': {
      open: opener('/i/1?tab=customers', 'Correct times'),
      fields: [
        {
          ...typed(
            'Started',
            async () => (await brief()).statusOutage.startedAt.slice(0, 16),
            (n) => new Date(anHourAgo - n * 60_000).toISOString().slice(0, 16),
          ),
          shown: (value) => value.slice(11),
        },
      ],
    },
    'Action item ${number}': {
      open: opener('/i/2?tab=tasks', /^Edit: /),
      fields: [
        typed('Title', async () => (await action()).title),
        chosen(
          'Status',
          async () => ({ ACTION_STATE_OPEN: 'Open', ACTION_STATE_DONE: 'Done' })[(await action()).state],
          ['Open', 'Done'],
        ),
      ],
    },
    'Change owner': {
      open: opener('/i/2/review', 'Change owner'),
      fields: [chosen('Owner', async () => NAMES[(await postmortem()).owner], people)],
    },
  };

  // Each person adds one thing. enter() takes its name.
  const fillIn =
    (...labels) =>
    async (page, name) => {
      for (const label of labels)
        await dialogOf(page)
          .getByRole('textbox', { name: label })
          .fill(label === 'URL' ? `https://example.net/${name}` : name);
    };
  const titles = (items) => items.map(({ title }) => title);
  const ADDITIONS = {
    'Add a task': {
      open: opener('/i/1?tab=tasks', 'Add', 'Task'),
      enter: fillIn('Task'),
      read: async () => titles((await brief()).tasks),
    },
    'Add a vendor ticket': {
      open: opener('/i/1?tab=tasks', 'Add', 'Vendor ticket'),
      enter: fillIn('Vendor', 'Ticket'),
      read: async () => (await brief()).vendorTickets.map(({ ticket }) => ticket),
    },
    'Add a link': {
      open: inMenu('Add a link'),
      enter: fillIn('URL', 'Title'),
      read: async () => titles((await brief()).links),
    },
    'Add action item': {
      open: opener('/i/2/review', 'Add action item'),
      enter: fillIn('Title'),
      read: async () => titles((await postmortem()).actions),
    },
  };
  const TESTED_BELOW = [
    '${incident.id}: ${verb}',
    'Add a key customer to this incident',
    'Hand off ${roleInWords(own)}',
    'Offer a role',
    'Withdraw status post {withdrawing.number}?',
  ];

  step('every dialog of an incident is tested here, or cannot overwrite anything');
  const known = [...Object.keys({ ...EDITS, ...ADDITIONS }), ...TESTED_BELOW, ...Object.values(NO_OVERWRITE).flat()];
  assert.deepEqual([...dialogsInSource()].sort(), known.sort());

  // A dialog starts from what its page shows, so each page first leaves the incident, and reads it again.
  async function begin({ open }, ...entries) {
    for (const [page, field, value] of entries) {
      await goTo(page, '/i/1/nowhere');
      await sees(page, 'Page not found');
      await open(page, value);
      await field.enter(page, value);
    }
  }
  async function unused(field) {
    const stored = await field.read();
    return field.values().filter((value) => value !== stored);
  }
  async function seesBoth(theirs, mine) {
    await sees(conflictOf(ricardo), new RegExp(`Theirs: .*${theirs}`));
    await sees(conflictOf(ricardo), new RegExp(`Yours: .*${mine}`));
  }

  for (const [title, dialog] of Object.entries(EDITS)) {
    const [field, other] = dialog.fields,
      { shown = (value) => value } = field;
    await dialog.before?.();
    for (const meet of [connected, offline]) {
      step(`${title}, ${meet.name}: two changes of one field are a conflict`);
      const [mine, theirs] = await unused(field);
      await begin(dialog, [ricardo, field, mine], [blake, field, theirs]);
      await meet(() => save(blake));
      await seesBoth(shown(theirs), shown(mine));
      assert.equal(await field.read(), theirs);
      if (meet === connected && other) await look(ricardo, `conflict-${serial}`);
      await press(ricardo, meet === connected ? 'Keep mine' : 'Keep theirs');
      await save(ricardo);
      assert.equal(await field.read(), meet === connected ? mine : theirs);
      if (!other) continue;

      step(`${title}, ${meet.name}: changes of two fields both survive`);
      const [[first], [second]] = [await unused(field), await unused(other)];
      await begin(dialog, [ricardo, field, first], [blake, other, second]);
      await meet(() => save(blake));
      await closed(ricardo);
      assert.deepEqual([await field.read(), await other.read()], [first, second]);
    }

    step(`${title}: a retry neither conflicts with itself nor undoes a later change`);
    const [mine, later] = await unused(field);
    await begin(dialog, [ricardo, field, mine]);
    await answerLost(async () => {
      await begin(dialog, [blake, field, later]);
      await save(blake);
    });
    await closed(ricardo);
    assert.equal(await field.read(), later);
  }

  for (const [title, dialog] of Object.entries(ADDITIONS))
    for (const meet of [offline, answerLost]) {
      step(`${title}, ${meet.name}: both are added once`);
      const names = [`mine${++serial}`, `theirs${serial}`];
      await begin(dialog, [ricardo, dialog, names[0]], [blake, dialog, names[1]]);
      await meet(() => save(blake));
      await closed(ricardo);
      assert.deepEqual((await dialog.read()).filter((name) => names.includes(name)).sort(), names);
    }

  step('components that two people add both stay, and notes are no conflict');
  const tick = { enter: (page, name) => dialogOf(page).getByRole('checkbox', { name }).check() };
  await begin(EDITS['Edit ${incident.id}'], [ricardo, tick, 'API'], [blake, tick, 'Search']);
  await call('IncidentService/AddNote', { incidentId, text: 'Still looking' });
  await connected(() => save(blake));
  await closed(ricardo);
  assert.deepEqual((await incident()).componentGroups.sort(), ['API', 'Search', 'Web']);
  await call('IncidentService/UpdateIncident', { incident: { id: incidentId, componentGroups: ['Web'] } });

  step("a dialog's draft survives an outage, and meets what was saved meanwhile");
  const details = EDITS['Edit ${incident.id}'],
    [titleField, callField] = details.fields;
  await begin(details, [ricardo, titleField, 'Written offline']);
  await ricardo.route('**/UpdateIncident', (route) => route.abort());
  await submit(ricardo);
  await press(ricardo, 'Close');
  await closed(ricardo);
  const meanwhile = { id: incidentId, title: 'Saved meanwhile', callUrl: 'https://meet.example.net/new' };
  await server.call('blake', 'IncidentService/UpdateIncident', { incident: meanwhile });
  await ricardo.unrouteAll({ behavior: 'ignoreErrors' });
  await begin(details, [ricardo, { enter() {} }]);
  await seesBoth('Saved meanwhile', 'Written offline');
  await save(ricardo);
  assert.deepEqual([await titleField.read(), await callField.read()], ['Written offline', meanwhile.callUrl]);

  step('a retry may be based on a newer read');
  const retried = { requestId: 'once', incidentId, impact: { supportTickets: 9000 } };
  for (let tries = 0; tries < 2; tries++)
    await call('IncidentService/UpdateImpact', { ...retried, readSeq: (await brief()).read.seq });

  step('adding a customer keeps a contact that somebody has just recorded');
  await call('CustomerService/CreateCustomer', { customer: { name: 'elm', displayName: 'elm', components: ['API'] } });
  await begin({ open: opener('/i/1?tab=customers', 'Add customer') }, [ricardo, chosen('Customer'), 'elm']);
  await connected(() => call('CustomerService/RecordOutreach', { incidentId, customer: 'elm', note: 'Told Eve' }));
  await closed(ricardo);
  assert.equal((await customers()).find(({ name }) => name === 'elm').note, 'Told Eve');

  for (const [name, role] of [
    ['Hand off command', 'INCIDENT_ROLE_COMMANDER'],
    ['Offer a role', 'INCIDENT_ROLE_OPS_LEAD'],
  ]) {
    step(`${name}: somebody else's offer is not replaced`);
    await begin({ open: inMenu(name) }, [ricardo, chosen('To'), 'Sam']);
    await offline(() => server.call('blake', 'IncidentService/OfferRole', { incidentId, role, to: 'tia' }));
    await sees(dialogOf(ricardo).getByRole('alert'), 'Tia');
    await press(ricardo, 'Cancel');
  }

  step('a kept sitrep draft follows the newest sitrep in the fields that it has not changed, and keeps its rhythm');
  const report = (impact, more) =>
    server.call('blake', 'IncidentService/PostSitrep', {
      incidentId,
      ...{ whatIsBroken: 'Logins', impact, beingDone: 'Looking', who: 'Blake', ...more },
    });
  const sitrep = { open: inMenu('Write a sitrep') },
    doing = typed('What is being done'),
    impact = typed('Impact');
  await report('10 customers', { nextDueIn: '900s' });
  await begin(sitrep, [ricardo, doing, 'Rolling back']);
  await press(ricardo, 'Keep as draft');
  await report('5,000 customers');
  await begin(sitrep, [ricardo, { enter() {} }]);
  await sees(conflictOf(ricardo), '5,000 customers');
  assert.equal(await writerOf(ricardo).getByLabel('Next in').inputValue(), '15');
  await look(ricardo, 'sitrep-follows');
  await save(ricardo);
  const [newest] = await sitreps();
  assert.deepEqual([newest.number, newest.impact, newest.beingDone], [3, '5,000 customers', 'Rolling back']);
  assert.equal(Date.parse(newest.nextDueAt) - Date.parse(newest.postedAt), 900_000);

  const post = { open: inMenu('Post a status update') },
    body = typed('What customers read');
  for (const [name, form, field, read] of [
    ['sitrep', sitrep, impact, async () => (await sitreps()).map((one) => one.impact)],
    ['status update', post, body, async () => (await posts()).map((one) => one.body)],
  ]) {
    for (const meet of [connected, offline]) {
      step(`a ${name}, ${meet.name}: somebody else's newer one is shown first`);
      const [mine, theirs] = field.values();
      await begin(form, [ricardo, field, mine], [blake, field, theirs]);
      await meet(() => save(blake));
      await seesBoth(theirs, mine);
      assert.equal((await read())[0], theirs);
      await look(ricardo, `newer-${name.split(' ')[0]}`);
      await save(ricardo);
      assert.deepEqual((await read()).slice(0, 2), [mine, theirs]);
    }
    step(`a ${name} whose answer is lost is posted once`);
    const [mine, later] = field.values(),
      before = await read();
    await begin(form, [ricardo, field, mine]);
    await answerLost(async () => {
      await begin(form, [blake, field, later]);
      await save(blake);
    });
    await closed(ricardo);
    assert.deepEqual(await read(), [later, mine, ...before]);
  }

  step('two corrections of one sitrep both survive');
  const correction = {
    async open(page) {
      await sitrep.open(page);
      await page.getByLabel('Only correct sitrep').check();
    },
  };
  await begin(correction, [ricardo, doing, 'Restarting'], [blake, impact, 'Europe']);
  await offline(() => save(blake));
  await closed(ricardo);
  const [corrected] = await sitreps();
  assert.deepEqual([corrected.version, corrected.impact, corrected.beingDone], [3, 'Europe', 'Restarting']);

  step('a post that has just been corrected is not withdrawn unseen');
  await begin({ open: opener('/i/1?tab=customers', 'Withdraw post 2') }, [ricardo, { enter() {} }]);
  await connected(() =>
    server.call('blake', 'StatusService/EditStatusPost', { incidentId, number: 2, body: 'Right.' }),
  );
  await sees(dialogOf(ricardo), 'Blake has changed this status post');
  await press(ricardo, 'Cancel');

  step('a change of state that somebody else has overtaken is refused, and keeps its reason');
  const reason = typed('Reason');
  await begin({ open: opener('/i/1', 'Resolve') }, [ricardo, reason, 'It was nothing']);
  await offline(() =>
    server.call('blake', 'IncidentService/ChangeIncidentState', { incidentId, to: 'INCIDENT_STATE_MAJOR' }),
  );
  await sees(dialogOf(ricardo), /INC-1 is major/i);
  assert.equal(await dialogOf(ricardo).getByLabel('Reason').inputValue(), 'It was nothing');
});
