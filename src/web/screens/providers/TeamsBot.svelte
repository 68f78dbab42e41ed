<!-- The steps to set up a Microsoft Teams bot, and for a saved provider what works and what is missing. -->
<script lang="ts">
  import type { GetProviderSetupResponse, Provider } from '$proto/provider_pb';
  import { onDestroy } from 'svelte';
  import { query } from '../../api/live';
  import { changes, download } from '../../api/words';
  import type { Form } from '../../forms/form.svelte';
  import Copy from '../../parts/Copy.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { setKnownChannels } from './knownChannels.svelte';
  import { providers } from './providers';

  const { form }: { form: Form<Provider> } = $props();
  const REFRESH_MS = 3000; // health checks and Microsoft's requests cause no event
  const setup = query(read, changes('provider'), REFRESH_MS);
  const missing = $derived($setup.data?.checks.filter(({ passed }) => !passed) ?? []);
  const installed = $derived(!!$setup.data && !missing.some(({ id }) => id === 'installed'));

  async function read(): Promise<GetProviderSetupResponse | undefined> {
    if (form.creating) return;
    const { name } = form.base;
    const [found, { condition }] = await Promise.all([
      providers.getProviderSetup({ name }),
      providers.getProvider({ name }),
    ]);
    setKnownChannels(condition?.channels ?? []);
    return found;
  }
  onDestroy(() => setKnownChannels([]));

  function savePackage(): void {
    download('watchfire-teams.zip', 'application/zip', new Uint8Array($setup.data!.appPackage));
  }
</script>

{#snippet link(href: string, text: string)}<a {href} target="_blank" rel="noreferrer">{text}</a>{/snippet}

{#snippet steps()}
  <ol class="body">
    {#if form.creating}
      <li>
        In the {@render link('https://dev.teams.microsoft.com/bots', 'Developer Portal for Teams')}, choose
        <b>Tools &gt; Bot management &gt; New bot</b>. Keep that tab open.
      </li>
      <li>Under <b>Client secrets</b>, add a secret.</li>
      <li>Enter the tenant ID, the client ID and the secret in this form, and create the provider.</li>
      <li>This page then gives you the messaging endpoint, and the app package to upload.</li>
    {:else if $setup.data}
      {const endpoint = $derived($setup.data.messagingEndpoint)}
      <li>
        In the {@render link('https://dev.teams.microsoft.com/bots', 'Developer Portal')}, enter this messaging endpoint
        as the bot’s <b>Endpoint address</b>.
        {#if endpoint}<div class="copy"><code data-technical>{endpoint}</code><Copy text={endpoint} /></div>
        {:else}<p class="warn">It appears here once there is a public hostname.</p>{/if}
      </li>
      <li>
        Upload the app package in the {@render link('https://admin.teams.microsoft.com', 'Teams admin center')}, under
        <b>Teams apps &gt; Manage apps</b>.
        <div><button type="button" onclick={savePackage}>Download app package</button></div>
      </li>
      <li>In Teams, find Watchfire under <b>Apps</b>, and add it to each team whose members are on call.</li>
      <li>Enter the <b>Channel for all alerts</b> in this form.</li>
    {/if}
  </ol>
{/snippet}

<Problem text={$setup.error} />
{#if form.creating || ($setup.data && !installed)}
  <section class="card">
    <header><h2>Setting up the Teams bot</h2></header>
    {@render steps()}
  </section>
{/if}
{#if $setup.data}
  <section class="card">
    <header>
      <h2>Setup checks</h2>
      <span class="badge {missing.length ? 'warn' : 'ok'}" role="status">
        {missing.length ? `${missing.length} missing` : 'All pass'}
      </span>
    </header>
    <ul class="list top">
      {#each $setup.data.checks as { id, passed, summary, detail } (id)}
        <li>
          <span class="tile {passed ? 'ok' : 'warn'}" role="img" aria-label={passed ? 'Works' : 'Missing'}>
            <Icon name={passed ? 'check' : 'warning'} />
          </span>
          <div class="grow" data-technical>
            <p><b><bdi>{summary}</bdi></b></p>
            {#if detail}<small><bdi>{detail}</bdi></small>{/if}
            {#if id === 'public_hostname' && !passed}
              <div class="actions"><a class="button compact" href="/cluster/settings">Change settings</a></div>
            {/if}
          </div>
        </li>
      {/each}
    </ul>
  </section>
  {#if installed}
    <details class="fold card">
      <summary>
        <h2 class="grow">Messaging endpoint and app package</h2>
        <Icon name="down" />
      </summary>
      {@render steps()}
    </details>
  {/if}
{/if}

<style>
  ol {
    padding-left: calc(var(--pad) + 1.25rem);
    list-style: decimal;
  }
  ol li + li,
  ol li > :is(div, p) {
    margin-top: 0.5rem;
  }
  ol a {
    text-decoration: underline;
  }
  .grow {
    overflow-wrap: anywhere;
  }
</style>
