<!-- SPDX-License-Identifier: Apache-2.0 -->
<script lang="ts">
  import { SiteService } from '$proto/site_pb';
  import { client } from '../api/client';
  import { query } from '../api/live';
  import { changes, count } from '../api/words';
  import DeleteButton from '../forms/DeleteButton.svelte';
  import Empty from '../parts/Empty.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { me } from '../shell/who.svelte';
  import RenameComponent from './status/RenameComponent.svelte';
  import Settings from './status/Settings.svelte';
  import Subscribers from './status/Subscribers.svelte';

  const api = client(SiteService),
    configured = changes('site');
  const sites = query(
    () => api.listSites({}),
    (event) => configured(event) || event.what.case === 'site',
    15_000,
  );
  const site = $derived($sites.data?.sites.at(0));
  // The plain HTTP port serves the page under this name, before DNS and a certificate exist.
  const preview = location.protocol === 'http:' ? `http://status.localhost:${location.port || 80}` : '';
  let creating = $state(new URLSearchParams(location.search).has('next'));
  let renaming = $state(false);
  // The settings form reads the page once, so a rename replaces the form.
  const components = $derived(site?.renamedGroups.map(({ to }) => to).join('\n'));

  async function remove() {
    await api.deleteSite({ name: site!.name, revision: site!.revision });
    creating = false;
  }
</script>

<main class="page">
  <PageHead title="Status page" text="The public site with updates for your customers.">
    {#if site}
      {#if preview && preview !== site.url}<a class="button" href={preview} target="_blank" rel="noreferrer">
          Local preview
        </a>{/if}
      <a class="button" href={site.url} target="_blank" rel="noreferrer">Open status page</a>
      {#if me.admin}
        {#if site.groups.length}<button onclick={() => (renaming = true)}>Rename component</button>{/if}
        <DeleteButton
          kind="site"
          name={site.name}
          noun="status page"
          title="the status page"
          call={[SiteService.method.deleteSite, { name: site.name }]}
          {remove}
          consequence="Its subscribers are deleted. Status posts are kept, and a mirror stays online."
        />
      {/if}
    {/if}
  </PageHead>
  <Problem text={$sites.error} />
  {#if site?.condition?.publishFailure}<div class="notice warn">
      <p><b>The mirror could not be updated:</b> {site.condition.publishFailure}</p>
    </div>{/if}
  {#if site?.condition?.hiddenOpenEntries}<div class="notice warn">
      <p>
        <b>The page does not show {count(site.condition.hiddenOpenEntries, 'ongoing incident')}</b> with posts from before
        its creation. To tell customers, post a status update.
      </p>
    </div>{/if}
  {#each site?.condition?.missingComponents ?? [] as { name, subscribers, openPosts } (name)}
    <div class="notice warn">
      <p>
        <b><bdi>{name}</bdi> is no longer a component</b>, but has {count(subscribers, 'subscriber')} and
        {count(openPosts, 'open post')}. To move them to another component, an admin chooses Rename component.
      </p>
    </div>
  {/each}
  {#if site}
    <div class="columns">
      {#key components}<Settings saved={site} {preview} /><Subscribers total={site.condition?.subscribers ?? 0} />{/key}
    </div>
  {:else if $sites.data && creating && me.admin}
    <div class="columns">
      <Settings {preview} />
    </div>
  {:else if $sites.data}
    <div class="card">
      <Empty
        of={$sites}
        title="No status page yet"
        text="Customers cannot see status posts until an admin creates the status page."
      >
        {#if me.admin}<button class="go" onclick={() => (creating = true)}>Create status page</button>{/if}
      </Empty>
    </div>
  {/if}
</main>

{#if site && renaming}<RenameComponent {site} onclose={() => (renaming = false)} />{/if}
