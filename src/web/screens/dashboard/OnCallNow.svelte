<!-- Who is on call, the viewer's schedules first. -->
<script lang="ts">
  import { ScheduleService, type OnCall } from '$proto/schedule_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { MINUTE, moment, wallClock } from '../../api/time';
  import { changes, isolate } from '../../api/words';
  import Avatar from '../../parts/Avatar.svelte';
  import Crew from '../../parts/Crew.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { myTeams } from '../../shell/teams.svelte';
  import { me, myName, onCallName } from '../../shell/who.svelte';

  const ROWS = 6;
  const schedules = client(ScheduleService),
    changed = changes('schedule', 'override');
  const rank = ({ own, users, skipped }: OnCall) => (own.length ? 0 : users.length || skipped ? 2 : 1);
  const follow = (teams: string[]) =>
    query(
      async () => {
        const aheadFor = await myName();
        const first = await schedules.getOnCall({ aheadFor, teams }),
          more = !!first.nextPageToken;
        const own = more
          ? (await schedules.getOnCall({ aheadFor, teams, user: aheadFor, pageToken: first.nextPageToken })).onCall
          : [];
        return { rows: [...first.onCall, ...own].sort((a, b) => rank(a) - rank(b)), more };
      },
      changed,
      MINUTE,
    );
  const onCall = $derived(follow(myTeams.filter));
</script>

<section class="card" aria-label="On call now">
  <header>
    <h2>On call now</h2>
    <a class="see" href="/oncall">Timeline<Icon name="right" /></a>
  </header>
  <Problem text={$onCall.error} />
  {#if $onCall.data}
    <ul class="list">
      {#each $onCall.data.rows.slice(0, ROWS) as { schedule, displayName, users, skipped, until, next } (schedule)}
        <li>
          {#if users.length}<Avatar user={users[0]} />{:else}<span class={['tile', { fire: !skipped }]}>
              <Icon name="calendar" />
            </span>{/if}
          <a class="grow" href="/oncall/{schedule}" data-row>
            <b><Crew {users} {skipped} /></b>
            <small class="two">
              <bdi>{displayName || schedule}</bdi>{until ? ` · until ${wallClock(moment(until))}` : ''}{next.length
                ? `, then ${next.map(onCallName).map(isolate).join(', ')}`
                : ''}
            </small>
          </a>
        </li>
      {:else}
        <li>
          <span class="grow dim">No schedules {myTeams.on ? 'in your teams' : 'yet'}.</span>{#if me.responds}<a
              class="button compact"
              href="/oncall/new"
            >
              Create schedule
            </a>{/if}
        </li>
      {/each}
    </ul>
    {#if $onCall.data.rows.length > ROWS}<footer>
        <a class="link" href="/schedules">All {$onCall.data.more ? '' : $onCall.data.rows.length} schedules</a>
      </footer>{/if}
  {/if}
</section>
