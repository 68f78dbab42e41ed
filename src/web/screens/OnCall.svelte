<!-- Who has each pager, and the reader's own shifts. -->
<script lang="ts">
  import type { OnCall } from '$proto/schedule_pb';
  import { all } from '../api/client';
  import { query } from '../api/live';
  import { clock, local, MINUTE, moment } from '../api/time';
  import { count } from '../api/words';
  import Crew from '../parts/Crew.svelte';
  import Fault from '../parts/Fault.svelte';
  import Loading from '../parts/Loading.svelte';
  import Problem from '../parts/Problem.svelte';
  import { Sending } from '../parts/sending.svelte';
  import Title from '../parts/Title.svelte';
  import When from '../parts/When.svelte';
  import { offer } from '../shell/actions.svelte';
  import { me, myName, nameOf } from '../shell/who.svelte';
  import '../style/sheets.css';
  import Give from './oncall/Give.svelte';
  import { concernsShifts, DAYS, lasting, schedules, titleOf, turnOf, type Turn } from './oncall/shifts';
  import Take from './oncall/Take.svelte';
  import Wanted, { wantedOf } from './oncall/Wanted.svelte';

  const answer = query(async () => {
    const aheadFor = await myName();
    return all((pageToken) => schedules.getOnCall({ aheadFor, pageToken }), (page) => page.onCall);
  }, concernsShifts, MINUTE / 2);

  const rows = $derived($answer.data ?? []);
  const own = $derived(rows.flatMap((on) => on.own.map((s) => ({ on, turn: turnOf(s) }))).sort((a, b) => a.turn.from - b.turn.from));
  const held = $derived(rows.filter((o) => o.users.includes(me.name)));
  const others = $derived(rows.filter((o) => !o.users.includes(me.name)));
  // Of very many, those come first that concern the reader or have a gap.
  const MOST = 12;
  let whole = $state(false);
  const weight = (o: OnCall) => (o.own.length ? 0 : o.gaps.length ? 1 : 2);
  const shown = $derived(rows.length <= MOST ? rows : rows.toSorted((a, b) => weight(a) - weight(b)).slice(0, whole ? undefined : MOST));
  const wanted = $derived(wantedOf(rows));
  const title = $derived(
    held.length > 1 ? `You have ${held.length} pagers`
    : held.length ? `You have the ${titleOf(held[0])} pager until ${local(moment(held[0].until))}`
    : own.length ? `Your next shift begins ${local(own[0].turn.from)}`
    : rows.length ? `You have no shift in the next ${DAYS} days` : 'There is no schedule yet');

  let taking = $state(false);
  let giving = $state.raw<{ on: OnCall; turn: Turn }>();
  const sending = new Sending();
  const offersIn = (on: OnCall, { from, until }: Turn) =>
    on.offers.filter((o) => o.insteadOf === me.name && moment(o.startsAt) < until && moment(o.endsAt) > from);
  const mayTake = $derived(me.responds && others.length > 0);
  const mayGive = $derived(me.responds && held.length > 0 && own.length > 0);

  offer(() => [
    mayTake && { label: 'Take a pager', key: 't', cli: 'oncall take', run: () => (taking = true) },
    mayGive && { label: 'Give the pager away', key: 'o', cli: `oncall give ${own[0].on.schedule} NAME --until 18:00`, run: () => (giving = own[0]) },
  ]);
</script>

<Title text="On call" />

<main class="page">
  {#if !$answer.data}
    <Loading title="On call" error={$answer.error} />
  {:else}
    <header>
      <div>
        <h1>{title}</h1>
        {#if !rows.length}<p class="dim">Make one with <code>watchfire schedule create</code></p>{/if}
      </div>
      <div class="tools">
        {#if mayTake}<button class={{ go: !wanted && !mayGive }} onclick={() => (taking = true)}>Take a pager <kbd>t</kbd></button>{/if}
        {#if mayGive}<button class={{ go: !wanted }} onclick={() => (giving = own[0])}>Give it away <kbd>o</kbd></button>{/if}
      </div>
    </header>
    {#if wanted}<Wanted {wanted} />{/if}

    {#if rows.length}
      <section>
        <h2>On call now</h2>
        <table class="table folds">
          <thead><tr><th>Schedule</th><th>Now</th><th>Until</th><th>Next</th><th>Gaps in {DAYS} days</th></tr></thead>
          <tbody>
            {#each shown as on (on.schedule)}
              <tr>
                <th scope="row"><a href="/oncall/{on.schedule}" data-row><bdi>{titleOf(on)}</bdi></a></th>
                <td><b><Crew users={on.users} /></b></td>
                <td data-is="until">{#if on.until}<When at={on.until} />{/if}</td>
                <td class="dim" data-is="then">{#if on.next.length}<Crew users={on.next} />{/if}</td>
                <td>{#if on.gaps.length}<Fault>{on.gaps.length < 10 ? count(on.gaps.length, 'gap') : '10 gaps or more'}, {moment(on.gaps[0].startsAt) <= clock() ? 'now' : `from ${local(moment(on.gaps[0].startsAt))}`}</Fault>{/if}</td>
              </tr>
            {/each}
          </tbody>
        </table>
        {#if shown.length < rows.length}<p class="none"><button class="link" onclick={() => (whole = true)}>Show all {rows.length}</button></p>{/if}
      </section>
    {/if}

    {#if own.length}
      <section>
        <h2>Your shifts <small><a href="/me">Put them in your calendar</a></small></h2>
        <Problem text={sending.error} />
        <ul class="lines">
          {#each own as { on, turn } (on.schedule + turn.from)}
            <li>
              <p>
                <b>{turn.from <= clock() ? 'Now' : local(turn.from)}</b>
                <span class="dim"><bdi>{titleOf(on)}</bdi>, {turn.from <= clock() ? `until ${local(turn.until)}` : `for ${lasting(turn.until - turn.from)}`}</span>
                {#each offersIn(on, turn) as { id, user } (id)}
                  <small class="under you">
                    Offered to <bdi>{nameOf(user) || 'everybody'}</bdi>. Yours until accepted.
                    <button class="link" onclick={() => sending.run(() => schedules.deleteOverride({ id }))}>Withdraw</button>
                  </small>
                {/each}
              </p>
              {#if me.responds}<span class="verbs"><button class="link" onclick={() => (giving = { on, turn })}>Give away</button></span>{/if}
            </li>
          {/each}
        </ul>
      </section>
    {/if}
  {/if}
</main>

{#if taking}<Take among={others} onclose={() => (taking = false)} />{/if}
{#if giving}<Give on={giving.on} turn={giving.turn} onclose={() => (giving = undefined)} />{/if}

<style>
  @media (min-width: 48rem) {
    table { table-layout: fixed; }
    tbody :is(th, td:not(:last-child)) { overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
    thead th:nth-child(3) { width: 16rem; }
  }
</style>
