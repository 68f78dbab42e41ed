<!-- Pending cover and swap requests, with the actions that the viewer may take. -->
<script lang="ts">
  import type { Override } from '$proto/schedule_pb';
  import Avatar from '../../parts/Avatar.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { me } from '../../shell/who.svelte';
  import { names, periodOf, schedules } from './shifts';

  let {
    requests,
    titleOf,
    manages = false,
  }: { requests: Override[]; titleOf: (schedule: string) => string; manages?: boolean } = $props();
  const sending = new Sending();
  const who = (user: string) => (user === me.name ? 'you' : user ? names([user]) : 'everyone');
</script>

<Problem text={sending.error} />
{#if requests.length}
  <section class="card" aria-label="Cover requests">
    <header>
      <h2>Cover requests</h2>
      <span class="count">{requests.length}</span>
    </header>
    <ul class="list">
      {#each requests as request (request.id)}
        {const { id, user, insteadOf, inReturn, reason, declinedBy } = $derived(request)}
        {const mine = $derived(insteadOf === me.name)}
        <li class="wrap">
          <Avatar user={insteadOf} />
          <div class="grow">
            <b>
              {mine ? 'You' : names([insteadOf])} asked {who(user)} to {inReturn ? 'swap in' : 'cover'}
              <bdi>{titleOf(request.schedule)}</bdi>
            </b>
            <small>
              {periodOf(request)}{#if reason}&nbsp;· <bdi>{reason}</bdi>{/if}
            </small>
            {#if inReturn}<small>
                In return, {mine ? 'you take' : `${names([insteadOf])} takes`}
                {periodOf(inReturn)}
              </small>{/if}
            {#if declinedBy.length}<small class="warn">Declined by {declinedBy.map(who).join(', ')}</small>{/if}
          </div>
          {#if me.responds}
            <div class="row">
              {#if !mine && (!user || user === me.name)}
                <button class="compact" onclick={() => sending.run(() => schedules.acceptShift({ id }))}>Accept</button>
                {#if !declinedBy.includes(me.name)}<button
                    class="compact"
                    onclick={() => sending.run(() => schedules.declineShift({ id }))}
                  >
                    Decline
                  </button>{/if}
              {/if}
              {#if mine || manages}<button
                  class="compact plain"
                  onclick={() => sending.run(() => schedules.deleteOverride({ id }))}
                >
                  Cancel request
                </button>{/if}
            </div>
          {/if}
        </li>
      {/each}
    </ul>
  </section>
{/if}

<style>
  .grow {
    flex-basis: 14rem;
  }
</style>
