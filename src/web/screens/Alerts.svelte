<!-- Open alerts, by how much they want the reader. -->
<script lang="ts">
  import { AlertState, type Alert } from '$proto/alert_pb';
  import { Urgency } from '$proto/contact_pb';
  import { ALONE_MS } from '../api/alert';
  import { numberOf } from '../api/incident';
  import { query } from '../api/live';
  import { now } from '../api/time';
  import { count } from '../api/words';
  import Loading from '../parts/Loading.svelte';
  import Problem from '../parts/Problem.svelte';
  import { Sending } from '../parts/sending.svelte';
  import Title from '../parts/Title.svelte';
  import { offer } from '../shell/actions.svelte';
  import { me } from '../shell/who.svelte';
  import '../style/sheets.css';
  import { alerts, concernsAlerts, standing, waitsForMe } from './alerts/alerts';
  import Rows from './alerts/Rows.svelte';

  const answer = query(async () => {
    const [open, last] = await Promise.all([alerts.listAlerts({ open: true, pageSize: 1000 }), alerts.listAlerts({ pageSize: 50 })]);
    return { open: open.alerts, more: !!open.nextPageToken, resolved: last.alerts.filter((a) => a.state === AlertState.RESOLVED).slice(0, 10) };
  }, concernsAlerts, ALONE_MS);

  const headings = ['Waiting for you', 'Nobody has them yet', 'Somebody is on it', 'Low urgency', 'Paging nobody'];
  const rank = (a: Alert) =>
    a.state === AlertState.SILENCED || a.shadow || a.mergedInto ? 4
    : a.urgency === Urgency.LOW ? 3 : waitsForMe(a) ? 0 : a.state === AlertState.TRIGGERED ? 1 : 2;
  // The worst first, and of those the one that has waited longest.
  const open = $derived(($answer.data?.open ?? []).toReversed().sort((a, b) => a.signal!.severity - b.signal!.severity));
  const groups = $derived(headings.map((_, i) => open.filter((a) => rank(a) === i)));
  const mine = $derived(groups[0]);
  const first = $derived(me.responds ? mine[0] : undefined);
  const title = $derived(mine.length ? `${count(mine.length, 'alert waits', 'alerts wait')} for you`
    : open.length ? `${count(open.length, 'alert is', 'alerts are')} open` : 'No alert is open');

  const sending = new Sending();
  const acknowledge = () => sending.run(() => alerts.acknowledgeAlert({ alertId: first!.id }).then(answer.reload));
  offer(() => [first && { label: `Acknowledge ${first.id}`, key: 'a', cli: `ack ${numberOf(first.id)}`, run: acknowledge }]);
</script>

<Title text="Alerts" />

<main class="page">
  {#if !$answer.data}
    <Loading title="Alerts" error={$answer.error} />
  {:else}
    <header>
      <div>
        <h1>{title}</h1>
        {#if $answer.data.more}<p class="dim">These are the newest. <code>watchfire alert list</code> has all.</p>
        {:else if !mine.length}<p class="dim">Nothing urgent waits for you</p>{/if}
      </div>
    </header>
    {#if first}
      <section class="ask" aria-label="The first that waits for you">
        <p><b class="brief"><bdi>{first.signal?.summary}</bdi></b><small>{standing(first, $now)}</small></p>
        <Problem text={sending.error} />
        <button class="go" aria-disabled={sending.busy} onclick={acknowledge}>{sending.busy ? 'Sending' : 'Acknowledge'} <kbd>a</kbd></button>
      </section>
    {/if}
    {#each groups as list, i (i)}
      {#if list.length}<section><h2 class={{ off: i === 0 }}>{headings[i]}</h2><Rows {list} /></section>{/if}
    {/each}
    {#if $answer.data.resolved.length}<section><h2>Resolved lately</h2><Rows list={$answer.data.resolved} /></section>{/if}
  {/if}
</main>

<style>
  .brief { display: -webkit-box; -webkit-box-orient: vertical; -webkit-line-clamp: 2; line-clamp: 2; overflow: hidden; }
</style>
