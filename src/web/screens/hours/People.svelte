<!-- The table of on-call hours. A person's interruptions or wake-ups open below their row. -->
<script lang="ts">
  import type { PersonHours } from '$proto/hours_pb';
  import { word } from '../../api/words';
  import Avatar from '../../parts/Avatar.svelte';
  import Icon from '../../parts/Icon.svelte';
  import { figureOf, KINDS, number, type Figure, type Selection } from './hours';
  import Interruptions from './Interruptions.svelte';

  const { people, total, selection }: { people: PersonHours[]; total: PersonHours; selection: Selection } = $props();
  const ROWS = 100;
  const HOURS: [Figure, string][] = [
    ...KINDS.map((kind): [Figure, string] => [kind, word(kind.toUpperCase())]),
    ['total', 'Total hours'],
  ];
  const PAGES: [Figure, string][] = [
    ['interruptions', 'Interruptions'],
    ['wakeUps', 'Wake-ups'],
  ];
  let order = $state<Figure>('total'),
    limit = $state(ROWS),
    open = $state<{ user: string; figure: Figure }>();
  const rows = $derived([...people].sort((a, b) => figureOf(b, order) - figureOf(a, order)));
  const longest = $derived(people.reduce((most, person) => Math.max(most, figureOf(person, 'total')), 1));
</script>

<table>
  <thead>
    <tr>
      <th>Person</th>
      <th class="share"><span class="off">Share</span></th>
      {#each [...HOURS, ...PAGES] as [figure, label], i (figure)}
        <th class="num" aria-sort={order === figure ? 'descending' : undefined}>
          <button class="link" onclick={() => (order = figure)}>
            {#if i < KINDS.length}<i class="swatch {figure}"></i>{/if}{label}
            {#if order === figure}<Icon name="sort" />{/if}
          </button>
        </th>
      {/each}
    </tr>
  </thead>
  <tbody>
    {#each rows.slice(0, limit) as person (person.user)}
      {const shown = $derived(open?.user === person.user ? open.figure : undefined)}
      <tr class={{ expanded: shown }}>
        <th scope="row">
          <span class="person" title={person.timeZones.join(', ')}>
            <Avatar user={person.user} mini /><bdi>{person.displayName}</bdi>
          </span>
        </th>
        <td class="share">
          <span class="mix" aria-hidden="true" style:--share={figureOf(person, 'total') / longest}>
            {#each KINDS.filter((kind) => figureOf(person, kind)) as kind (kind)}
              <i class={kind} style:--hours={figureOf(person, kind) * 100}></i>
            {/each}
          </span>
        </td>
        {#each HOURS as [figure, label] (figure)}
          {const value = $derived(figureOf(person, figure))}
          <td class={['num', { dim: !value, sum: figure === 'total' }]} data-label={label}>{number(value)}</td>
        {/each}
        {#each PAGES as [figure, label] (figure)}
          {const value = $derived(figureOf(person, figure))}
          <td class="num" data-label={label}>
            <button
              class={['compact', { plain: shown !== figure }]}
              disabled={!value}
              aria-label="{label} of {person.displayName}: {value}"
              aria-expanded={shown === figure}
              onclick={() => (open = shown === figure ? undefined : { user: person.user, figure })}
            >
              {value}<Icon name={shown === figure ? 'down' : 'right'} />
            </button>
          </td>
        {/each}
      </tr>
      {#if shown}
        <tr class="drill">
          <td class="full" colspan="9">
            <Interruptions
              {person}
              {selection}
              wakeUps={shown === 'wakeUps'}
              onall={() => (open = { user: person.user, figure: 'interruptions' })}
            />
          </td>
        </tr>
      {/if}
    {/each}
    {#if rows.length > limit}
      <tr>
        <td colspan="9">
          <button class="compact" onclick={() => (limit += 5 * ROWS)}>Show more ({rows.length - limit} left)</button>
        </td>
      </tr>
    {/if}
  </tbody>
  <tfoot class="wide">
    <tr>
      <td>Total</td>
      <td class="share"></td>
      {#each HOURS as [figure] (figure)}<td class="num">{number(figureOf(total, figure))}</td>{/each}
      {#each PAGES as [figure] (figure)}<td class="num pages">{number(figureOf(total, figure))}</td>{/each}
    </tr>
  </tfoot>
</table>

<style>
  table {
    --weekday: #8fb0e6;
    --night: #27408b;
    --weekend: #1f9a9a;
    --holiday: #b565c9;
  }
  @media (prefers-color-scheme: dark) {
    table {
      --weekday: #4d6890;
      --night: #a9c2ff;
      --weekend: #2fb0b0;
      --holiday: #c983db;
    }
  }
  .weekday {
    background: var(--weekday);
  }
  .night {
    background: var(--night);
  }
  .weekend {
    background: var(--weekend);
  }
  .holiday {
    background: var(--holiday);
  }
  .swatch {
    width: 0.5rem;
    height: 0.5rem;
    border-radius: 2px;
  }
  thead .link {
    gap: 0.375rem;
    text-decoration: none;
  }
  .person {
    white-space: normal;
  }
  .share {
    width: 22%;
  }
  .mix {
    display: flex;
    gap: 2px;
    width: calc(var(--share) * 100%);
    height: 0.625rem;
  }
  .mix i {
    flex: var(--hours);
    border-radius: 2px;
  }
  .num {
    white-space: nowrap;
  }
  .sum,
  tfoot {
    font-weight: 600;
  }
  tfoot tr {
    border-top: 1px solid var(--line-2);
  }
  .pages::after {
    content: '';
    display: inline-block;
    width: 2.125rem;
  }
  .expanded,
  .expanded:hover {
    background: var(--you-wash);
  }
  .drill {
    background: var(--canvas);
  }
  @media (min-width: 48rem) {
    .drill > td {
      padding: 0.875rem var(--pad) 1rem 3.125rem;
    }
  }
  @media (min-width: 48rem) and (max-width: 77.99rem) {
    .share {
      width: 0;
      padding: 0;
    }
    .mix {
      display: none;
    }
  }
  @media (max-width: 47.99rem) {
    .share {
      width: 100%;
    }
  }
</style>
