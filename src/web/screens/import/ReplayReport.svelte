<!-- The result of a replay, with its differences by cause. -->
<script lang="ts">
  import { paths } from '$proto/kind_paths';
  import { ReplayOutcome, type PastPage, type ReplayedAlert } from '$proto/migration_pb';
  import { duration, local, MINUTE, moment } from '../../api/time';
  import { count, download, word } from '../../api/words';
  import Name from '../../parts/Name.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import { some } from './checks';
  import { differencesOf, summaryOf, type Replay } from './history';

  const { replay }: { replay: Replay } = $props();
  const TONES: Record<number, string | undefined> = { [ReplayOutcome.NOBODY]: 'fire', [ReplayOutcome.UNKNOWN]: '' };

  function describe(pages: PastPage[], { triggeredAt }: ReplayedAlert): string {
    const each = pages.map(({ user, oldName, at }) => {
      const minutes = Math.round((moment(at) - moment(triggeredAt)) / MINUTE);
      return (nameOf(user) || oldName) + (minutes > 0 ? ` after ${duration(minutes * MINUTE)}` : '');
    });
    return some(each, 5) || 'nobody';
  }
</script>

<section class="card" aria-label="Replay">
  <header>
    <h2 class="grow">Replay of past alerts</h2>
    <button class="compact" onclick={() => download('replay.csv', 'text/csv', replay.csv)}>Save as CSV</button>
  </header>
  <p class="body" role="status">{summaryOf(replay.alerts)}</p>
  <ul class="list top">
    {#each differencesOf(replay.alerts) as group (group[0])}
      {const example = $derived(group[0])}
      <li>
        <span class="grow">
          <b>{example.description}</b>
          {#if example.unimportedRule}<small>In your old pager: <bdi>{example.unimportedRule}</bdi></small>{/if}
          <small class="rules">
            {#each example.rules as rule (rule.kind)}
              {const kind = $derived(rule.kind as keyof typeof paths)}
              <a href="{paths[kind]}/{rule.name}">
                {word(kind.toUpperCase())}
                <Name {kind} id={rule.name} />{kind === 'policy' && example.step ? `, step ${example.step}` : ''}
              </a>
            {/each}
          </small>
          <small>
            For example “<bdi>{example.summary}</bdi>”, {local(moment(example.triggeredAt))}. Old pager:
            <bdi>{describe(example.oldPages, example)}</bdi>.
            {#if example.outcome !== ReplayOutcome.UNKNOWN}Watchfire: <bdi>
                {describe(example.pages, example)}
              </bdi>.{/if}
          </small>
        </span>
        <span class={['badge', TONES[example.outcome] ?? 'warn']}>{count(group.length, 'alert')}</span>
      </li>
    {/each}
  </ul>
</section>

<style>
  .rules {
    display: flex;
    flex-wrap: wrap;
    gap: 0 1rem;
  }
  .rules a {
    padding-block: 0.25rem;
    text-decoration: underline;
  }
</style>
