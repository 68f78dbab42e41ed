<!-- On a primary's page: the schedules that follow it. Its owners can detach them. -->
<script lang="ts">
  import Dialog from '../../parts/Dialog.svelte';
  import { scheduleTitle } from './availability';
  import { schedulePath, schedules } from './shifts';

  const { followers, manages }: { followers: string[]; manages: boolean } = $props();
  let detaching = $state('');
  const detach = () => schedules.updateSchedule({ schedule: { name: detaching }, updateMask: { paths: ['follows'] } });
</script>

{#if followers.length}
  <section class="card" aria-label="Followers">
    <header>
      <div>
        <h2>Followers</h2>
        <small>They take their people and handoffs from this schedule.</small>
      </div>
    </header>
    <ul class="list">
      {#each followers as name (name)}
        <li>
          <a class="link grow" href={schedulePath(name)}>{scheduleTitle(name)}</a>
          {#if manages}<button class="compact" onclick={() => (detaching = name)}>Detach</button>{/if}
        </li>
      {/each}
    </ul>
  </section>
{/if}

{#if detaching}
  <Dialog title="Detach {scheduleTitle(detaching)}?" verb="Detach" submit={detach} onclose={() => (detaching = '')}>
    <p>It keeps its shifts and its owner, and gets its own layers. Edits of this schedule no longer change it.</p>
  </Dialog>
{/if}
