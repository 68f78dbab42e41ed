<!-- The commander rotation: the schedules whose people are paged to lead incidents. -->
<script lang="ts">
  import { all } from '../../api/client';
  import { query } from '../../api/live';
  import { MINUTE, moment, wallClock } from '../../api/time';
  import Picker from '../../forms/Picker.svelte';
  import { schedules as scheduleSource } from '../../forms/sources';
  import Crew from '../../parts/Crew.svelte';
  import Empty from '../../parts/Empty.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { me } from '../../shell/who.svelte';
  import Risks from './Risks.svelte';
  import { concernsShifts, schedulePath, schedules } from './shifts';

  let listed = 0;
  const rotation = query(
    async () => {
      const list = await all(
        (pageToken) => schedules.listSchedules({ pageToken, pageSize: 1000 }),
        (page) => page.schedules,
      );
      listed = list.length;
      return Promise.all(
        list
          .filter(({ commanders }) => commanders)
          .map(async ({ name, displayName }) => ({
            name,
            title: displayName || name,
            on: (await schedules.getOnCall({ schedule: name })).onCall[0],
          })),
      );
    },
    concernsShifts,
    MINUTE,
    () => listed,
  );

  const sending = new Sending();
  let chosen = $state<string[]>([]);
  const include = (name: string, commanders: boolean) =>
    sending.run(() =>
      schedules.updateSchedule({ schedule: { name, commanders }, updateMask: { paths: ['commanders'] } }),
    );

  async function onsubmit(event: Event) {
    event.preventDefault();
    if (await include(chosen[0], true)) chosen = [];
  }
</script>

<main class="page">
  <PageHead
    title="Commander rotation"
    text="When an incident needs a commander, Watchfire pages whoever is on call in these schedules."
  >
    {#if me.admin}<a
        class="button go"
        href="/oncall/new?commanders=1&displayName=Incident+commanders&next={location.pathname}"
      >
        Create commander schedule
      </a>{/if}
  </PageHead>
  <Problem text={$rotation.error || sending.error} />
  {#if $rotation.data}
    <Risks users={$rotation.data.flatMap(({ on }) => on.unreachable)} />
    <div class="card">
      {#if $rotation.data.length}
        <ul class="list">
          {#each $rotation.data as { name, title, on } (name)}
            <li>
              <div class="grow">
                <a href={schedulePath(name)}><b><bdi>{title}</bdi></b></a>
                <small>
                  On call: <Crew users={on.users} />{#if on.next.length}. Next: <Crew users={on.next} />, {wallClock(
                      moment(on.nextAt),
                    )}{/if}
                </small>
              </div>
              {#if me.admin}<button
                  class="compact"
                  aria-label="Remove {title} from the rotation"
                  onclick={() => include(name, false)}
                >
                  Remove
                </button>{/if}
            </li>
          {/each}
        </ul>
      {:else}
        <Empty
          title="No commander rotation yet"
          text="An admin can create a schedule for it, or add up to four existing schedules."
        />
      {/if}
    </div>
    {#if me.admin}
      <form class="field" {onsubmit}>
        <span><label for="existing">Existing schedule</label></span>
        <div class="row">
          <div class="grow">
            <Picker
              id="existing"
              required
              source={scheduleSource}
              values={chosen}
              onchange={(values) => (chosen = values)}
            />
          </div>
          <button>Add to rotation</button>
        </div>
      </form>
    {/if}
  {/if}
</main>

<style>
  form {
    max-width: 32rem;
  }
</style>
