<!-- A list of alerts. Each row leads to its alert. -->
<script lang="ts">
  import { AlertSeverity, type Alert } from '$proto/alert_pb';
  import { numberOf } from '../../api/incident';
  import { age, moment, now } from '../../api/time';
  import { word } from '../../api/words';
  import Mark from '../../parts/Mark.svelte';
  import { askedOf, burns, shapeOf, standing, waitsForMe } from './alerts';

  let { list }: { list: Alert[] } = $props();
  let most = $state(20);
</script>

<div class="alerts">
  <ul>
    {#each list.slice(0, most) as alert (alert.id)}
      <li>
        <span class={['how', { fire: burns(alert) }]}>
          <Mark shape={shapeOf(alert)} /> {alert.service ? word(AlertSeverity[alert.signal?.severity ?? 0]) : 'Call'}
        </span>
        <p>
          <a href="/alerts/{numberOf(alert.id)}" data-row><bdi>{(alert.latest ?? alert.signal)?.summary}</bdi></a>
          <small class="under">{[alert.id, alert.service, age($now - moment(alert.triggeredAt)), alert.count > 1n && `${alert.count} times`].filter(Boolean).join(' · ')}</small>
        </p>
        <span class={waitsForMe(alert) ? 'you' : burns(alert) && !askedOf(alert).length ? 'fire' : 'dim'}>{standing(alert, $now)}</span>
      </li>
    {/each}
  </ul>
  {#if list.length > most}<p class="none"><button class="link" onclick={() => (most += 100)}>Show more of these {list.length}</button></p>{/if}
</div>

<style>
  .alerts { container-type: inline-size; }
  li { display: grid; grid-template-columns: 6.5rem minmax(0, 1fr) 20rem; gap: 0 var(--s4); padding: var(--s2) 0; border-top: 1px solid var(--line); position: relative; }
  .how { white-space: nowrap; }
  .how:not(.fire) { color: var(--ink-2); }
  a { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; line-clamp: 2; overflow: hidden; font-weight: 600; text-decoration: none; }
  a::after { content: ""; position: absolute; inset: 0; }
  li:hover a { text-decoration: underline; }
  @container (max-width: 52rem) {
    li { grid-template-columns: minmax(0, 1fr); }
    li > span { font-size: var(--small); }
  }
</style>
