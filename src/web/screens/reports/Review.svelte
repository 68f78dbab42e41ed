<!-- Who lost sleep, which alerts caused it, and what would have helped. The server writes the sentences. -->
<script lang="ts">
  import type { GetPagerReviewResponse, ReviewedAlert } from '$proto/report_pb';
  import { numberOf } from '../../api/incident';
  import { moment } from '../../api/time';
  import { datesOf } from '../../charts/period';
  import Name from '../../parts/Name.svelte';
  import { me } from '../../shell/who.svelte';
  import ProposalDialog from './ProposalDialog.svelte';
  import type { LinkTo } from './report';
  import ReviewCount from './ReviewCount.svelte';
  import ReviewRows from './ReviewRows.svelte';
  import { outOfZone, type Scope } from './scope';

  interface Props {
    review: GetPagerReviewResponse;
    scope: Scope;
    linkTo: LinkTo;
    onchanged: () => void; // a proposal was applied
  }
  const { review, scope, linkTo, onchanged }: Props = $props();
  const ALERTS = 3;
  let showsAll = $state(false);
  let proposing = $state.raw<ReviewedAlert>();

  const links = $derived.by(() => {
    const previous = {
      from: outOfZone(moment(review.previousStartsAt), scope),
      until: outOfZone(moment(review.previousEndsAt), scope),
    };
    const linkToPrevious: LinkTo = (figure, only) =>
      linkTo(figure, { ...datesOf(previous), until: String(previous.until), ...only });
    return { linkTo, ...(moment(review.historyStartsAt) < moment(review.previousEndsAt) && { linkToPrevious }) };
  });
</script>

<section class="card body summary" aria-label="Review">
  <h2>{review.description}</h2>
  {#if review.people.length}
    <p class="counts">
      <ReviewCount figures={review.total!} of="disturbed_nights" named {...links} />
      <ReviewCount figures={review.total!} of="interruptions" named {...links} />
    </p>
    <small>
      An interruption is a message that can wake somebody; those within a minute count once. A disturbed night has at
      least one between 22:00 and 07:00.{links.linkToPrevious ? ' "Was" refers to the period before.' : ''}
    </small>
  {/if}
</section>
{#if review.people.length}
  <div class="review">
    <div class="stack">
      <ReviewRows title="Who lost sleep" of="user" rows={review.people} {...links} />
      <ReviewRows title="By team" of="team" rows={review.teams} {...links} />
    </div>
    {#if review.alerts.length}
      <section class="card" aria-label="What to fix first">
        <header><h2>What to fix first</h2></header>
        <ol class="list top">
          {#each showsAll ? review.alerts : review.alerts.slice(0, ALERTS) as alert, i (alert.alertId)}
            {const figures = $derived(alert.figures!),
              only = $derived({ like: alert.alertId })}
            <li>
              <span class="number" aria-hidden="true">{i + 1}</span>
              <div class="grow">
                <p>
                  <a href="/alerts/{numberOf(alert.alertId)}" data-row><b><bdi>{alert.summary}</bdi></b></a>
                  {alert.description}
                </p>
                <p class="counts dim">
                  <span><Name kind="service" id={alert.service} /></span>
                  <ReviewCount {figures} of="disturbed_nights" {only} named {...links} />
                  <ReviewCount {figures} of="interruptions" {only} named {...links} />
                </p>
                {#if alert.routeProposal || alert.advice}
                  <div class="advice">
                    <p>{alert.routeProposal?.advice ?? `${alert.advice} ${alert.proposal?.scope ?? ''}`}</p>
                    {#if alert.whomToAsk}
                      <small>{alert.whomToAsk}</small>
                    {:else if (alert.routeProposal || alert.proposal) && me.responds}
                      <button class={{ go: i === 0 }} onclick={() => (proposing = alert)}>Review this change</button>
                    {/if}
                  </div>
                {/if}
              </div>
            </li>
          {/each}
        </ol>
        {#if !showsAll && review.alerts.length > ALERTS}
          <footer>
            <button class="compact" onclick={() => (showsAll = true)}>Show the top {review.alerts.length}</button>
          </footer>
        {/if}
        {#if review.alertsIncomplete}
          <footer>There were too many distinct alerts to rank all. Choose a shorter period.</footer>
        {/if}
      </section>
    {/if}
  </div>
{/if}
{#if proposing}<ProposalDialog alert={proposing} onsaved={onchanged} onclose={() => (proposing = undefined)} />{/if}

<style>
  .summary {
    display: grid;
    gap: 0.375rem;
  }
  .summary h2 {
    font-size: var(--head);
  }
  .review {
    display: grid;
    grid-template-columns: minmax(0, 2fr) minmax(0, 3fr);
    gap: inherit;
    align-items: start;
  }
  .review > .stack {
    gap: inherit;
  }
  li p {
    overflow-wrap: anywhere;
  }
  li b {
    font-weight: 600;
  }
  .counts {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem 1rem;
  }
  li .counts {
    margin-top: 0.25rem;
    font-size: var(--small);
  }
  .advice {
    display: flex;
    flex-wrap: wrap;
    align-items: center;
    gap: 0.5rem 1rem;
    margin-top: 0.5rem;
    padding: 0.625rem 0.75rem;
    border-radius: var(--round-2);
    background: var(--wash);
  }
  .advice p {
    flex: 1 1 16rem;
  }
  @media (max-width: 70rem) {
    .review {
      grid-template-columns: minmax(0, 1fr);
    }
  }
</style>
