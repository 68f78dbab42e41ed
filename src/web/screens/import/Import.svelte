<!-- Imports the configuration of Opsgenie, PagerDuty or Grafana OnCall from a dump. -->
<script lang="ts">
  import { ImportStatus, type ImportedResource, type ImportLeftover } from '$proto/config_pb';
  import { count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Segments from '../../parts/Segments.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import Steady from '../../parts/Steady.svelte';
  import InShadowMode from '../backup/InShadowMode.svelte';
  import { followShadowMode } from '../backup/shadow';
  import { serviceList } from '../outage/words';
  import Snippet from '../monitoring/Snippet.svelte';
  import Confirmations from './Confirmations.svelte';
  import { apply, backupStepsOf, contactsOf, PAGERS, preview, problemOf, type Preview } from './importer';
  import Leftovers from './Leftovers.svelte';
  import { migration } from './migration.svelte';
  import Summary from './Summary.svelte';

  const HINTS: Record<string, string> = {
    opsgenie:
      'Create an API key with "Read" and "Configuration access" that belongs to no team. For an EU account, also set API_URL to https://api.eu.opsgenie.com.',
    pagerduty: 'Create a read-only API key. For an EU account, also set API_URL to https://api.eu.pagerduty.com.',
    'grafana-oncall': "Create an API token in OnCall's settings, and set API_URL to the API URL that is shown there.",
  };
  let pager = $state(migration.pager);
  let dump = $state<FileList | null>(),
    keys = $state<FileList | null>();
  let previewed = $state.raw<Preview>(),
    failures = $state.raw<string[]>(); // set once the import has finished
  let chosen = $state.raw<ImportedResource[]>([]),
    problem = $state('');
  let done = $state(0),
    invitable = $state(0);
  let leftovers = $state.raw<ImportLeftover[]>([]); // they stay listed after the import
  let wantsBackup = $state(false);
  const backup = $derived(wantsBackup && pager !== 'grafana-oncall');
  const reading = new Sending(),
    importing = new Sending();
  const changing = $derived(chosen.filter(({ status }) => status !== ImportStatus.SAME).length);
  const people = $derived(previewed ? contactsOf(previewed, chosen).length : 0);

  const steps = $derived(previewed && backupStepsOf(previewed, chosen));
  const completesBackup = $derived(!!steps && steps.primaryPagerKeys.length + steps.shadowServices.length > 0);

  // A service that was disabled in the old pager stays in shadow mode, and so does one that its primary pager lacks.
  let services = $state.raw<string[]>([]);
  const shadow = $derived(followShadowMode(backup ? services : []));
  const staying = $derived($shadow.data?.filter((name) => !steps?.shadowServices.includes(name)));
  const historyFlag = $derived(pager === 'grafana-oncall' ? '' : ' --history history.jsonl');

  function reset() {
    previewed = failures = undefined;
    leftovers = [];
    reading.error = importing.error = '';
  }

  function onsubmit(event: SubmitEvent) {
    event.preventDefault();
    reset();
    void reading.run(async () => {
      const response = await preview(pager, dump![0], pager === 'opsgenie' ? keys?.[0] : undefined, backup);
      await choose(response.resources.filter(({ change, recommended }) => change && recommended));
      previewed = response;
      services = response.resources
        .filter(({ kind, name, exists }) => kind === 'service' && exists && !name.endsWith('-suppressed'))
        .map(({ name }) => name);
      leftovers = response.leftovers;
      Object.assign(migration, { pager, dump: dump![0], keys: pager === 'opsgenie' ? keys?.[0] : undefined });
    });
  }

  async function choose(resources: ImportedResource[]) {
    chosen = resources;
    const found = await problemOf(resources);
    if (chosen === resources) problem = found;
  }

  function reveal(section: HTMLElement) {
    section.focus({ preventScroll: true });
    section.scrollIntoView();
  }

  async function run() {
    await importing.run(async () => {
      done = 0;
      failures = await apply(previewed!, chosen, (finished) => (done = finished));
    });
    previewed = undefined; // after an error, a new preview shows what is left
  }
</script>

<main class="page">
  <PageHead
    title="Import from another pager"
    text={backup
      ? `Imported services page when nobody acknowledges in ${PAGERS[pager]}.`
      : 'Imported services start in shadow mode, so they page nobody.'}
  >
    <a class="button" href="/docs/guides/migration.md" target="_blank">Migration guide<Icon name="out" /></a>
  </PageHead>
  {#if !importing.busy}<Confirmations oninvitable={(people) => (invitable = people)} />{/if}

  <form {onsubmit} onchange={reset}>
    <fieldset class="stack" disabled={reading.busy || importing.busy}>
      <section class="card">
        <header>
          <span class="number">1</span>
          <h2>Export your configuration</h2>
        </header>
        <div class="body stack">
          <Segments label="Pager" choices={PAGERS} bind:value={pager} />
          <p>{HINTS[pager]}</p>
          <p>
            Download the <a href="/docs/examples/dump-pager.sh" download>export script</a> and run it on your computer. It
            needs curl and jq, and only reads. Watchfire never sees your API key.
          </p>
          <Snippet
            title="Run this, then paste the API key and press Enter"
            text={`umask 077; read -rs API_KEY; export API_KEY; sh dump-pager.sh ${pager}${historyFlag} > dump.jsonl`}
          />
          <p>
            For <a href="/docs/guides/migration.md#uptime-kuma" target="_blank">Uptime Kuma</a>, use the command line:
            <code data-technical>watchfire import uptime-kuma kuma.db</code>
          </p>
        </div>
      </section>

      <section class="card">
        <header>
          <span class="number">2</span>
          <h2>Choose the file</h2>
        </header>
        <div class="body stack">
          <label class="field">
            <span>Dump of {PAGERS[pager]}</span>
            <input type="file" required bind:files={dump} />
            <small>
              Go live compares with it later. It contains phone numbers and integration keys, so delete it once you are
              live.
            </small>
          </label>
          {#if pager === 'opsgenie'}
            <label class="field">
              <span>Integration keys (optional)</span>
              <input type="file" bind:files={keys} />
              <small>
                Opsgenie does not export its keys. To keep using them, list them by integration in a JSON file:
                <code>{JSON.stringify({ Prometheus: 'KEY' })}</code>
              </small>
            </label>
          {/if}
          {#if pager !== 'grafana-oncall'}
            <label class="check">
              <input type="checkbox" bind:checked={wantsBackup} />Use Watchfire as the backup pager, instead of shadow
              mode
            </label>
          {/if}
          <Problem text={reading.error} />
          <div>
            <button class={{ go: !previewed && !failures }}>
              <Steady text={reading.busy ? 'Reading…' : 'Preview import'} fits={['Preview import', 'Reading…']} />
            </button>
          </div>
        </div>
      </section>
    </fieldset>
  </form>

  <div class="stack">
    {#if previewed}
      <section class="card" aria-label="Preview" tabindex="-1" {@attach reveal}>
        <header>
          <span class="number now">3</span>
          <h2>Review and import</h2>
        </header>
        <div class="body stack">
          {#if leftovers.length}
            <p class="notice warn">
              {count(leftovers.length, 'resource is', 'resources are')} no longer in your old pager, and the import removes
              none. You can do that below this preview.
            </p>
          {/if}
          {#if steps?.shadowServices.length}
            <p class="notice">
              <span>
                <b>Shadow mode ends for {count(steps.shadowServices.length, 'service')}:</b>
                {serviceList(steps.shadowServices)}. Alerts that are still open page too, so resolve stale alerts first.
              </span>
            </p>
          {/if}
          <InShadowMode services={staying} stay />
          <Summary preview={previewed} {chosen} onchoose={choose} />
          <Problem text={problem && `This cannot be imported. ${problem}`} />
        </div>
        <footer>
          {#if importing.busy}
            <progress max={chosen.length + people} value={done} aria-label="Importing"></progress> Importing. Keep this tab
            open.
          {:else if !changing && !people && !completesBackup}
            {previewed.resources.every(({ status }) => status === ImportStatus.SAME)
              ? 'Everything in this dump is already here.'
              : 'No change is selected.'}
          {:else if !problem}
            <button class="go" onclick={run}>
              Import {changing
                ? count(changing, 'resource')
                : completesBackup
                  ? 'as the backup pager'
                  : 'contact methods'}
            </button>
            Nothing has been changed yet. Live services stay live.
          {/if}
        </footer>
      </section>
    {:else if failures}
      <section class="card" aria-label="Result" tabindex="-1" {@attach reveal}>
        <header>
          <span class="number ok"><Icon name="check" /></span>
          <h2>The import is complete</h2>
        </header>
        <div class="body stack">
          <Problem text={failures.join('\n')} />
          <InShadowMode services={$shadow.data} />
          <ol class="stack tight">
            <li>
              <p>Check the <a href="/schedules">schedules</a> and <a href="/policies">escalation policies</a>.</p>
            </li>
            <li>
              <p>
                Set up <a href="/providers">providers</a>, then
                {#if invitable}send the invitations from the top of this page.
                {:else}check that all <a href="/people">people</a> are invited and can be paged.{/if}
              </p>
            </li>
            {#if backup}
              <li><p>Connect the <a href="/backup-pager/{pager}">webhook of {PAGERS[pager]}</a>.</p></li>
            {/if}
            <li><p>Send your alerts to both pagers.</p></li>
            <li>
              <p>
                {#if !backup || $shadow.data?.length}
                  <a href="/settings/go-live">Check each service and go live</a>. The notes of this import stay there.
                {:else}Read the notes of this import again under <a href="/settings/go-live">Go live</a>.{/if}
              </p>
            </li>
          </ol>
        </div>
      </section>
    {/if}
    <Leftovers {leftovers} />
    <Problem
      text={importing.error && `${importing.error}\nWhat was imported so far stays. Preview again to import the rest.`}
    />
  </div>
</main>

<style>
  .page {
    max-width: 56rem;
  }
  section {
    scroll-margin-top: 4rem;
    outline: 0;
  }
  input {
    padding: 0.375rem;
    font-size: var(--small);
  }
  ol {
    padding-left: 1.25rem;
    list-style: decimal;
  }
</style>
