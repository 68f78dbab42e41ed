<!-- All schedules, and who is on call in each. -->
<script lang="ts">
  import type { OnCall } from '$proto/schedule_pb';
  import { all } from '../api/client';
  import { query } from '../api/live';
  import { clock, local, MINUTE, moment, wallClock } from '../api/time';
  import { changes, count } from '../api/words';
  import Crew from '../parts/Crew.svelte';
  import Empty from '../parts/Empty.svelte';
  import Icon from '../parts/Icon.svelte';
  import Loading from '../parts/Loading.svelte';
  import MyTeams from '../parts/MyTeams.svelte';
  import NoneInMyTeams from '../parts/NoneInMyTeams.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { offer } from '../shell/actions.svelte';
  import { address, param } from '../shell/router.svelte';
  import { myTeams } from '../shell/teams.svelte';
  import { me, myName } from '../shell/who.svelte';
  import Risks from './oncall/Risks.svelte';
  import { concernsShifts, DAYS, names, schedulePath, schedules, titleOf } from './oncall/shifts';

  const follow = (teams: string[]) =>
    query(
      async () => {
        const aheadFor = await myName();
        return all(
          (pageToken) => schedules.getOnCall({ aheadFor, teams, pageToken, pageSize: 250 }),
          (page) => page.onCall,
        );
      },
      concernsShifts,
      MINUTE / 2,
      (data) => data.length,
    );
  const ROTATION = '/oncall/settings/commanders',
    onlyRotation = address.path === ROTATION;
  const title = onlyRotation ? 'Commander rotation' : 'Schedules';
  const answer = $derived(follow(onlyRotation ? [] : myTeams.filter));
  const saved = query(
    () =>
      all(
        (pageToken) => schedules.listSchedules({ pageToken, pageSize: 1000 }),
        (page) => page.schedules,
      ),
    changes('schedule'),
    0,
    ({ length }) => length,
  );
  const rotation = $derived($saved.data?.filter(({ commanders }) => commanders).map(({ name }) => name));

  const rows = $derived(($answer.data ?? []).filter((on) => !onlyRotation || rotation?.includes(on.schedule)));
  const held = $derived(rows.filter((on) => on.users.includes(me.name)));
  const others = $derived(rows.filter((on) => !on.users.includes(me.name)));
  const summary = $derived(
    onlyRotation
      ? 'When an incident needs a commander, Watchfire pages whoever is on call in these schedules.'
      : held.length > 1
        ? `You are on call in ${held.length} schedules.`
        : held.length
          ? `You are on call in ${titleOf(held[0])} until ${local(moment(held[0].until))}.`
          : 'A schedule decides who is on call at any time.',
  );

  // The viewer's schedules come first, then those with a problem.
  const ROWS = 12,
    search = param('q');
  const weight = (on: OnCall) => (on.own.length ? 0 : on.pagingGaps.length || on.unreachable.length ? 1 : 2);
  const matching = $derived(
    rows
      .filter((on) =>
        `${on.schedule} ${on.displayName} ${names(on.users)}`.toLowerCase().includes(search.value.toLowerCase()),
      )
      .sort((a, b) => weight(a) - weight(b)),
  );
  let limit = $state(ROWS),
    overriding = $state(false);

  offer(() => [
    me.responds &&
      rows.length > 0 && {
        label: 'Create override',
        key: 'o',
        cli: 'oncall override SCHEDULE NAME --until 8h',
        run: () => (overriding = true),
      },
  ]);
</script>

{#snippet create()}
  {#if onlyRotation ? me.admin : me.responds}<a
      class="button go"
      href="/oncall/new{onlyRotation ? '?commanders=1' : ''}"
    >
      <Icon name="plus" />Create schedule
    </a>{/if}
{/snippet}

<main class="page">
  {#if !$answer.data || (onlyRotation && !rotation)}
    <Loading {title} error={$answer.error ?? $saved.error} />
  {:else if !rows.length && onlyRotation}
    <PageHead {title} />
    <div class="card">
      <Empty
        of={$answer}
        title="No commander rotation yet"
        text="Without it, “Page the incident commander” reaches nobody. An admin creates a schedule here, or selects “Part of the commander rotation” in an existing schedule."
      >
        {@render create()}
      </Empty>
    </div>
  {:else if !rows.length && myTeams.on}
    <PageHead title="Schedules"><MyTeams />{@render create()}</PageHead>
    <div class="card"><NoneInMyTeams plural="schedules" /></div>
  {:else if !rows.length}
    <PageHead title="Schedules"><MyTeams /></PageHead>
    <div class="card">
      <Empty of={$answer} title="No schedules yet" text="A schedule decides who is on call at any time.">
        {@render create()}
      </Empty>
    </div>
  {:else}
    <PageHead {title} text={summary}>
      {#if !onlyRotation}<MyTeams />{/if}
      {#if me.responds}<button onclick={() => (overriding = true)}><Icon name="repeat" />Override</button>{/if}
      {@render create()}
    </PageHead>
    <Risks users={rows.flatMap((on) => on.unreachable)} />
    <section class="card">
      <header>
        <h2 class="grow">On call now</h2>
        {#if rows.length > ROWS || search.value}<label class="search grow">
            <Icon name="search" /><input
              type="search"
              aria-label="Search schedules"
              placeholder="Search"
              bind:value={search.value}
            />
          </label>{/if}
      </header>
      <table>
        <thead><tr><th>Schedule</th><th>On call</th><th>Until</th><th>Next</th><th>Next {DAYS} days</th></tr></thead>
        <tbody>
          {#each matching.slice(0, limit) as on (on.schedule)}
            <tr>
              <td class="name">
                <a href={schedulePath(on.schedule)} data-row><b><bdi>{titleOf(on)}</bdi></b></a>
                {#if rotation?.includes(on.schedule)}<a class="badge" href={ROTATION}>Commander rotation</a>{/if}
              </td>
              <td><Crew users={on.users} skipped={on.skipped} /></td>
              <td data-label="Until">
                {#if on.until}{wallClock(moment(on.until))}{/if}
              </td>
              <td data-label="Next">
                {#if on.next.length}<Crew users={on.next} />{:else}<span class="dim">No handoff</span>{/if}
              </td>
              <td>
                {#if on.pagingGaps.length}<span class="badge fire">
                    {on.pagingGaps.length < 10 ? count(on.pagingGaps.length, 'gap') : '10+ gaps'}, {moment(
                      on.pagingGaps[0].startsAt,
                    ) <= clock()
                      ? 'now'
                      : `from ${wallClock(moment(on.pagingGaps[0].startsAt))}`}
                  </span>
                {:else}<span class="badge">No gaps</span>{/if}
              </td>
            </tr>
          {/each}
        </tbody>
      </table>
      {#if matching.length > limit}<footer>
          <span class="grow">Showing {limit} of {matching.length}</span><button
            class="compact"
            onclick={() => (limit += 100)}
          >
            Show more
          </button>
        </footer>
      {:else if !matching.length}<footer>
          <span class="grow">The search hides {count(rows.length, 'schedule')}.</span><button
            class="compact"
            onclick={() => (search.value = '')}
          >
            Clear search
          </button>
        </footer>{/if}
    </section>
  {/if}
</main>

{#if overriding}
  {#await import('./oncall/ChangeShift.svelte') then { default: ChangeShift }}
    <ChangeShift among={[...others, ...held]} way="override" onclose={() => (overriding = false)} />
  {:catch}
    <Problem text="The dialog could not be loaded. Check your connection and reload." />
  {/await}
{/if}
