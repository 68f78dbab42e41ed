<!-- A team's next holidays. -->
<script lang="ts">
  import { HolidayCalendarService } from '$proto/holiday_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { clock, isoDate } from '../../api/time';
  import { changes } from '../../api/words';
  import { dayLabel } from '../../charts/period';
  import { itemPath } from '../../forms/resource';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { inTeam } from '../../shell/teams.svelte';
  import { me } from '../../shell/who.svelte';

  const { team }: { team: string } = $props();
  const answer = query(
    () => client(HolidayCalendarService).listHolidays({ teams: [team], startDate: isoDate(clock()), pageSize: 5 }),
    changes('holidayCalendar'),
  );
</script>

<section class="card" aria-label="Next holidays">
  <header>
    <h2>Next holidays</h2>
    <a class="see" href="/holidays">All calendars<Icon name="right" /></a>
  </header>
  <Problem text={$answer.error} />
  {#if $answer.data}
    <ul class="list">
      {#each $answer.data.days as { date, name, calendar } (date)}
        <li>
          <a class="grow" href={itemPath('/holidays', calendar)}><b><bdi>{name || 'Holiday'}</bdi></b></a>
          <span class="dim">{dayLabel(date, true)}</span>
        </li>
      {:else}
        <li>
          <span class="dim grow">None in the next year.</span>
          {#if me.admin || (me.responds && inTeam(team))}
            <a class="link" href="/holidays/new?team={team}">Add holidays</a>
          {/if}
        </li>
      {/each}
    </ul>
  {/if}
</section>
