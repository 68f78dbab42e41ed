<!-- The review's disturbed nights and interruptions for each person or team. -->
<script lang="ts">
  import type { ReviewFigures } from '$proto/report_pb';
  import Name from '../../parts/Name.svelte';
  import Person from '../../parts/Person.svelte';
  import type { LinkTo } from './report';
  import ReviewCount from './ReviewCount.svelte';

  interface Props {
    title: string;
    of: 'team' | 'user';
    rows: ReviewFigures[];
    linkTo: LinkTo;
    linkToPrevious?: LinkTo;
  }
  const { title, of, rows, ...links }: Props = $props();
  const ROWS = 5,
    STEP = 200;
  let limit = $state(ROWS);
</script>

{#if rows.length}
  <section class="card" aria-label={title}>
    <header><h2>{title}</h2></header>
    <table>
      <thead>
        <tr>
          <th>{of === 'user' ? 'Person' : 'Team'}</th><th class="num">Nights</th><th class="num">Interruptions</th>
        </tr>
      </thead>
      <tbody>
        {#each rows.slice(0, limit) as figures (figures.name)}
          {const only = $derived({ [of]: figures.name })}
          <tr>
            <th scope="row">
              {#if of === 'user'}<Person user={figures.name} quiet />
              {:else}<a href="/teams/{figures.name}"><Name kind="team" id={figures.name} /></a>{/if}
            </th>
            <td class="num" data-label="Nights"><ReviewCount {figures} of="disturbed_nights" {only} {...links} /></td>
            <td class="num" data-label="Interruptions">
              <ReviewCount {figures} of="interruptions" {only} {...links} />
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
    {#if rows.length > limit}
      <footer>
        <button class="compact" onclick={() => (limit += STEP)}>
          {rows.length > limit + STEP ? 'Show more' : `Show all ${rows.length}`}
        </button>
      </footer>
    {/if}
  </section>
{/if}
