<!-- The settings that all servers share, and what is in effect on the answering server. For admins. -->
<script lang="ts">
  import { SettingSource } from '$proto/settings_pb';
  import Icon from '../../parts/Icon.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { settings } from './clusterSettings';
  import SettingsForm from './SettingsForm.svelte';

  const sources = {
    [SettingSource.UNSPECIFIED]: '',
    [SettingSource.LOCAL]: 'File or flag',
    [SettingSource.CLUSTER]: 'Cluster',
    [SettingSource.DEFAULT]: 'Default',
  };
</script>

<main class="page">
  <PageHead title="Cluster settings" text="Every server follows a change within a second, without a restart." />
  <Problem text={$settings.error} />
  {#if $settings.data?.settings}
    {const { node, inEffect, overridden } = $derived($settings.data)}
    {#if overridden.length}
      <div class="notice warn">
        <Icon name="warning" />
        <p>
          <b>{node} overrides {overridden.join(', ')}.</b> It uses the cluster’s value once you remove its own from its file
          and flags.
        </p>
      </div>
    {/if}
    <div class="columns">
      <SettingsForm saved={$settings.data.settings} />
      <section class="card" aria-label="In effect">
        <header><h2>In effect on {node}</h2></header>
        <ul class="list">
          {#each inEffect.filter(({ value, source }) => value || source === SettingSource.LOCAL) as { key, value, source } (key)}
            <li>
              <span class="grow"><small><code>{key}</code></small>{value || 'Off'}</span>
              {#if overridden.includes(key)}<span class="badge warn">Overridden</span>
              {:else if source}<span class="badge dim">{sources[source]}</span>{/if}
            </li>
          {/each}
        </ul>
        <footer>A value in a server’s file or flags wins on that server.</footer>
      </section>
    </div>
  {/if}
</main>
