<!-- How each provider does, from each region. -->
<script lang="ts">
  import { Channel } from '$proto/contact_pb';
  import { ProviderService, SoundingState, type Sounding } from '$proto/provider_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { age, moment, now } from '../../api/time';
  import { changes } from '../../api/words';
  import Fault from '../../parts/Fault.svelte';
  import Icon from '../../parts/Icon.svelte';
  import None from '../../parts/None.svelte';

  // What a region that is not up has found may be old.
  let { regions, up }: { regions: string[]; up: Set<string> } = $props();
  const answer = query(() => client(ProviderService).listProviders({ pageSize: 1000 }), changes('provider'), 10_000);
  const fails = (s: Sounding) =>
    s.state === SoundingState.FAILING ||
    s.state === SoundingState.REFUSED ||
    (s.state === SoundingState.GOOD && !!s.failure);
</script>

<section class="card">
  <header>
    <h2>Provider health</h2>
    <a class="see" href="/providers">Providers<Icon name="right" /></a>
  </header>
  {#if $answer.data?.providers.length}
    {const { providers, conditions, soundings } = $derived($answer.data)}
    <table>
      <thead>
        <tr>
          <th>Provider</th><th>Last message</th>{#each regions as region (region)}<th>From {region}</th>{/each}
        </tr>
      </thead>
      <tbody>
        {#each providers as p (p.name)}
          {const c = $derived(conditions.find((c) => c.provider === p.name))}
          <tr>
            <th scope="row">
              <bdi>{p.displayName || p.name}</bdi> <small>{Channel[p.channel].toLowerCase().replace('_', ' ')}</small>
            </th>
            <td>
              {#if p.disabled}<span class="dim">Disabled</span>
              {:else if c?.failing}<Fault>Failed {age($now - moment(c.failedAt))}: {c.failure}</Fault>
              {:else if c?.succeededAt}Sent {age($now - moment(c.succeededAt))}{:else}<span class="dim">
                  None sent
                </span>{/if}
            </td>
            {#each regions as region (region)}
              {const here = $derived(soundings.filter((s) => s.provider === p.name && s.region === region))}
              {const bad = $derived(here.find(fails))}
              {const good = $derived(here.find((s) => s.state === SoundingState.GOOD))}
              <td data-label={region}>
                {#if !up.has(region)}<span class="dim">Unknown</span>
                {:else if bad}<Fault>{bad.failure}</Fault>{:else if good}<Icon
                    name="check"
                    class="ok"
                  />&nbsp;{good.milliseconds}&nbsp;ms
                {:else}<span class="dim">{here.length ? 'Unknown' : 'Not checked'}</span>{/if}
              </td>
            {/each}
          </tr>
        {/each}
      </tbody>
    </table>
  {:else}
    <p class="body"><None of={$answer}><Fault>There is no provider, so nobody can be paged.</Fault></None></p>
  {/if}
</section>
