<!-- How each provider does, from each region. -->
<script lang="ts">
  import { Channel } from '$proto/contact_pb';
  import { ProviderService, SoundingState, type Sounding } from '$proto/provider_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { age, moment, now } from '../../api/time';
  import { changes } from '../../api/words';
  import Fault from '../../parts/Fault.svelte';
  import Mark from '../../parts/Mark.svelte';

  // What a region that is not up has found may be old.
  let { regions, up }: { regions: string[]; up: Set<string> } = $props();
  const answer = query(() => client(ProviderService).listProviders({ pageSize: 1000 }), changes('provider'), 10_000);
  const fails = (s: Sounding) => s.state === SoundingState.FAILING || s.state === SoundingState.REFUSED;
</script>

<section>
  <h2>Providers <small>As each region reaches them</small></h2>
  {#if $answer.data?.providers.length}
    {const { providers, conditions, soundings } = $derived($answer.data)}
    <table class="table folds">
      <thead><tr><th>Provider</th><th>Last message</th>{#each regions as region (region)}<th>From {region}</th>{/each}</tr></thead>
      <tbody>
        {#each providers as p (p.name)}
          {const c = $derived(conditions.find((c) => c.provider === p.name))}
          <tr>
            <th scope="row"><bdi>{p.displayName || p.name}</bdi> <small>{Channel[p.channel].toLowerCase().replace('_', ' ')}</small></th>
            <td>
              {#if p.disabled}<span class="dim">Switched off</span>
              {:else if c?.failing}<Fault>Failed {age($now - moment(c.failedAt))}: {c.failure}</Fault>
              {:else if c?.succeededAt}Sent {age($now - moment(c.succeededAt))}{:else}<span class="dim">None sent</span>{/if}
            </td>
            {#each regions as region (region)}
              {const here = $derived(soundings.filter((s) => s.provider === p.name && s.region === region))}
              {const bad = $derived(here.find(fails))}
              {const good = $derived(here.find((s) => s.state === SoundingState.GOOD))}
              <td data-is={region}>
                {#if !up.has(region)}<span class="dim">not known</span>
                {:else if bad}<Fault>{bad.failure}</Fault>{:else if good}<Mark shape="tick" />&nbsp;{good.milliseconds}&nbsp;ms
                {:else}<span class="dim">{here.length ? 'not known' : 'not probed'}</span>{/if}
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
  {:else if $answer.data}
    <p class="none"><Fault>There is none, so nobody can be paged.</Fault> Add one with <code>watchfire provider add</code></p>
  {:else}
    <p class="none">{$answer.error}</p>
  {/if}
</section>
