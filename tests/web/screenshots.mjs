// SPDX-License-Identifier: Apache-2.0
// Plays the demo, and retakes the manual's pictures in docs/pictures. It needs pngquant. Look at the result.
//
//   src/web/build.sh --run node $PWD/tests/web/screenshots.mjs [PATTERN]
//
// A pattern such as 'incident|alert' keeps the other pictures as they are.
import { execFileSync } from 'node:child_process';
import fs from 'node:fs';
import { tmpdir } from 'node:os';
import { fileURLToPath } from 'node:url';
import { freePort, launchChromium, step, visitor } from './harness.mjs';

const root = fileURLToPath(new URL('../..', import.meta.url));
const build = process.env.WF_BUILD ?? `${root}/.build/release`;
const wanted = new RegExp(process.argv[2] ?? '');
const DESK = { width: 1280, height: 800 };
const PHONE = { width: 390, height: 720 };

execFileSync('sh', ['-c', 'command -v pngquant >/dev/null || { echo "apt install pngquant" >&2; exit 1; }']);
const home = fs.mkdtempSync(`${tmpdir()}/wf-pictures-`);
const env = { ...process.env, WF_DEMO_DIR: `${home}/demo`, WF_DEMO_PORT: await freePort() };
const demo = (...words) => execFileSync(`${root}/deploy/demo.sh`, words, { env, stdio: 'inherit' });
const as = (user, words) =>
  execFileSync(`${build}/watchfire`, ['--config', `${home}/demo/users/${user}/config.yaml`, ...words, '-q'])
    .toString()
    .trim();
// Runs a command as the demo's admin. Arguments with spaces follow the first.
const cli = (command, ...more) => as('ricardo', [...command.split(' '), ...more]);

// One failure does not cost the other pictures.
async function attempt(what, action) {
  try {
    await action();
  } catch (error) {
    console.error(`${what}: ${error.message}`);
    process.exitCode = 1;
  }
}

const RUNBOOK = `The routers return errors for more than 5% of requests.

1. Look at **Deploys**. If a release went out in the last hour, roll it back.
2. Check whether one zone fails, and drain it: \`routerctl drain ZONE\`
3. If errors continue after ten minutes, page the incident commander.`;

// What the guides show and the demo's story lacks, as arguments for cli().
const ADDITIONS = [
  ...Object.entries({ monkey: 'First line', primary: 'Primary', secondary: 'Secondary' }).map(([name, shown]) => [
    `schedule update ${name} --owner team:runtime --display-name`,
    shown,
  ]),
  ['team update runtime --member ricardo,dana,emil,fay'],
  [
    'policy create runtime --display-name Runtime --step',
    'schedule:primary 5m',
    '--step',
    'team:runtime,blake 10m',
    '--step',
    'owner:runtime',
  ],
  ['service update router --policy runtime --owner team:runtime'],
  ['service create builds --stage development --policy runtime --team runtime'],
  ['service create search --stage prototype --policy runtime --team runtime'],
  [
    'runbook create errors --service router --match alertname=HighErrorRate --title',
    'High error rate',
    '--text',
    RUNBOOK,
  ],
  ['route create databases --service router --match host=~db.* --to database --display-name', 'Database hosts'],
  ['heartbeat create nightly-backup --service database --every 1d --grace 1h --display-name', 'Nightly backup'],
  ['customer create alder --owner dana --display-name', 'Alder Hotels'],
  ['customer create lumen --owner emil --display-name', 'Lumen Books'],
  ['customer contacted 1 alder --by called --note', 'They use the standby region meanwhile'],
  ['change router --author Emil', 'Release 4812: retry idle connections'],
  // With alerts in three services, the question for their cause would fill the pictures.
  ['alert trigger database --severity warning', 'Disk is 91% full on db-4'],
  ['alert trigger database --severity error', 'Queries take more than 5 seconds'],
  ['incident declare --severity sev2', 'Git pushes time out'],
  ['incident resolve INC-3'],
  ['postmortem happened INC-3', 'The disk of the build cache filled up, and pushes waited for it for 40 minutes.'],
  ['postmortem remedy INC-3', 'The cache now evicts old builds, and a warning opens at 80% of the disk.'],
  ['action add INC-3 --owner dana --by 30d', 'Alert on the disk of the build cache'],
];

function save(name, png) {
  const flags = ['--force', '--strip', '--nofs', '--speed', '2', '96', '-'];
  fs.writeFileSync(`${root}/docs/pictures/${name}.png`, execFileSync('pngquant', flags, { input: png }));
  step(name);
}

// Returns a function that shows a screen to this user, and takes its picture.
async function logIn(browser, user, viewport) {
  const link = as(user, ['login']);
  const page = await browser.newPage({ baseURL: link, viewport, ignoreHTTPSErrors: true, timezoneId: 'UTC' });
  await page.goto(link);
  await page.getByRole('button', { name: 'Log in as' }).click();
  await page.getByRole('navigation').first().waitFor();
  const visit = visitor(page);
  return async (path) => {
    await visit(path);
    // This preview is requested after a delay, when the screen already counts as loaded.
    const preview = page.getByRole('region', { name: 'Who is paged' });
    if (await preview.count()) await preview.getByText('Paged immediately').waitFor();
    return page.screenshot({ animations: 'disabled' });
  };
}

async function sideBySide(browser, pictures) {
  const page = await browser.newPage({ viewport: { width: DESK.width, height: PHONE.height + 48 } });
  const image = (png) =>
    `<img src="data:image/png;base64,${png.toString('base64')}" style="border: 1px solid #ccd1d6; border-radius: 16px">`;
  await page.setContent(`<body style="margin: 23px 0 0; display: flex; justify-content: space-evenly; align-items: start;
    background: #f4f5f6">${pictures.map(image).join('')}`);
  return page.screenshot();
}

async function takeAll(browser) {
  for (const addition of ADDITIONS) await attempt(addition[0], () => cli(...addition));
  const alert = cli('alert trigger router --severity critical --label alertname=HighErrorRate', '30% of requests fail');
  const alertPath = `/alerts/${alert.slice('ALT-'.length)}`;
  const [key] = cli('key list').match(/key-\d+/);
  const admin = await logIn(browser, 'ricardo', DESK);
  const screens = {
    dashboard: '/',
    alerts: '/alerts',
    alert: alertPath,
    timeline: '/oncall',
    schedule: '/oncall/primary',
    policy: '/policies/runtime',
    route: '/routes/databases',
    integration: `/integrations/${key}`,
    providers: '/providers/new',
    probe: '/probes/shop',
    heartbeat: '/heartbeats/nightly-backup',
    runbook: '/runbooks/errors',
    lifecycle: '/services/lifecycle/board',
    postmortem: '/i/3/review',
    reports: '/reports',
    team: '/teams/runtime',
    people: '/people',
    profile: '/me',
    import: '/settings/import',
    setup: '/setup',
    cluster: '/cluster',
    'backup-pager': '/backup-pager/new',
    customers: '/i/1?tab=customers',
    drill: '/drills/new',
    holidays: '/holidays/new',
    hotline: '/hotlines/new',
    mailbox: '/mailboxes/new',
    'health-metrics': '/health-metrics',
    sip: '/providers/new?type=sip',
    webhook: '/webhooks/new',
  };
  const pictures = {
    incident: async () => (await logIn(browser, 'blake', DESK))('/i/1'),
    ...Object.fromEntries(Object.entries(screens).map(([name, path]) => [name, () => admin(path)])),
    async phone() {
      const phone = await logIn(browser, 'blake', PHONE);
      return sideBySide(browser, [await phone('/'), await phone(alertPath), await phone('/i/1')]);
    },
    async 'status-page'() {
      const config = fs.readFileSync(`${home}/demo/nodes/fra-1/watchfired.yaml`, 'utf8');
      const page = await browser.newPage({ viewport: DESK, ignoreHTTPSErrors: true, timezoneId: 'UTC' });
      await page.goto(`https://localhost:${config.match(/^public:.*:(\d+)"/m)[1]}/`);
      return page.screenshot();
    },
  };
  for (const [name, take] of Object.entries(pictures))
    if (wanted.test(name)) await attempt(name, async () => save(name, await take()));
}

demo();
let browser;
try {
  browser = await launchChromium();
  await takeAll(browser);
} finally {
  demo('stop');
  await browser?.close();
  fs.rmSync(home, { recursive: true });
}
