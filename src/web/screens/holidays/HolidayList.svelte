<!-- The holidays of a calendar, by year. The server reads files and typed lines, so that they mean the same as in the CLI. -->
<script lang="ts">
  import { HolidayCalendarService, type Holiday } from '$proto/holiday_pb';
  import { client } from '../../api/client';
  import { clock, isoDate } from '../../api/time';
  import { count } from '../../api/words';
  import { dayLabel } from '../../charts/period';
  import type { InputProps } from '../../forms/fields';
  import { FieldError } from '../../forms/form.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';

  const { value = [], onchange, control, beforeSave }: InputProps<Holiday[]> = $props();
  const id = $props.id(),
    MAX_BYTES = 512 * 1024,
    EVERY_YEAR = 'Every year',
    thisYear = isoDate(clock()).slice(0, 4);
  const reading = new Sending();
  let typed = $state(''),
    result = $state(''),
    problem = $state(''),
    warnings = $state.raw<string[]>([]),
    opened = $state.raw([EVERY_YEAR, thisYear]);

  const yearOf = ({ date }: Holiday) => (date.length > 5 ? date.slice(0, 4) : EVERY_YEAR);
  const years = $derived([...new Set(value.map(yearOf))]);
  const dayText = (date: string) =>
    date.length > 5 ? dayLabel(date, true).replace(/ \d{4}$/, '') : dayLabel(`2000-${date}`);
  const daysText = ({ date, lastDate }: Holiday) => [date, lastDate].filter(Boolean).map(dayText).join(' to ');

  function add(content: () => Promise<Uint8Array> | Uint8Array) {
    result = problem = '';
    warnings = [];
    return reading.run(async () => {
      const existing = value.map(({ date, lastDate, name }) => ({ date, lastDate, name }));
      const answer = await client(HolidayCalendarService).parseHolidays(
        { content: await content(), existing, read: { stale: true } },
        { timeoutMs: 30_000 }, // a slow file is sent once, and gets the server's refusal
      );
      const added = answer.holidays.filter((one) => !existing.some(({ date }) => date === one.date));
      opened = [
        ...opened,
        ...added
          .map(yearOf)
          .filter((year) => year >= thisYear)
          .slice(0, 1),
      ];
      result = answer.added ? `Added ${count(answer.added, 'holiday')}. Save to keep them.` : 'Nothing new was found.';
      warnings = answer.warnings;
      onchange(answer.holidays);
    });
  }

  async function addFile(input: HTMLInputElement) {
    const file = input.files?.[0];
    if (file && file.size > MAX_BYTES) problem = `${file.name} is larger than 512 KiB. Export only the holidays.`;
    else if (file) await add(async () => new Uint8Array(await file.arrayBuffer()));
    input.value = '';
  }

  async function addTyped() {
    const lines = typed;
    if (lines.trim() && (await add(() => new TextEncoder().encode(lines))) && typed === lines) typed = '';
  }

  // One read at a time: each builds on the result of the one before.
  let queue = Promise.resolve();
  const enqueue = (read: () => Promise<void>) => (queue = queue.then(read));

  // Saving reads the lines itself. Reading them now would move the button away from under the pointer.
  function onblur({ relatedTarget }: FocusEvent): void {
    if (!(relatedTarget instanceof HTMLButtonElement && relatedTarget.type === 'submit')) void enqueue(addTyped);
  }

  // Saving waits for the lines or the file, and stops if reading them brings up a message.
  async function finish() {
    if (!reading.busy && !typed.trim()) return;
    await enqueue(addTyped);
    if (typed.trim() || reading.error || warnings.length)
      throw new FieldError('holidays', 'Not saved yet: check the message above, and save again.');
  }

  $effect(() => {
    beforeSave?.add(finish);
    return () => void beforeSave?.delete(finish);
  });
</script>

<input
  {...control}
  type="file"
  accept=".ics,.ical,.csv,.txt,text/calendar,text/csv,text/plain"
  onchange={({ currentTarget }) => enqueue(() => addFile(currentTarget))}
/>
<small>Import an iCalendar (.ics) file, or a list saved as CSV. Or type or paste one holiday per line:</small>
<div class="row typed">
  <textarea
    class="grow"
    rows="3"
    aria-label="Holidays to add"
    aria-describedby={id}
    placeholder={`${+thisYear + 1}-05-07 Company day\n${+thisYear + 1}-12-27..${+thisYear + 1}-12-31 Winter break\n12-25 Christmas Day`}
    bind:value={typed}
    {onblur}></textarea>
  <button type="button" aria-disabled={reading.busy} onclick={() => enqueue(addTyped)}>Add</button>
</div>
<small {id}>A date without a year, such as 12-25, repeats every year.</small>
<Problem text={problem || reading.error} />
<div role="status">
  {#if result}<p class="ok">{result}</p>{/if}
  {#each warnings as warning, i (i)}<p class="warn"><Icon name="warning" /> {warning}</p>{/each}
</div>
{#if years.length}
  <div class="sortable">
    {#each years as year (year)}
      {const holidays = $derived(value.filter((one) => yearOf(one) === year))}
      <details class="fold" open={opened.includes(year) || years.length === 1}>
        <summary>
          <b class="grow">{year}</b><small>{count(holidays.length, 'holiday')}</small><Icon name="down" />
        </summary>
        <ul>
          {#each holidays as holiday, i (i)}
            <li class="row">
              <span class="days">{daysText(holiday)}</span>
              <bdi class="grow">{holiday.name}</bdi>
              <button
                type="button"
                class="square plain"
                aria-label="Remove {holiday.name || 'holiday'}, {daysText(holiday)}"
                onclick={() => onchange(value.filter((one) => one !== holiday))}
              >
                <Icon name="x" />
              </button>
            </li>
          {/each}
        </ul>
        <div class="whole">
          <button type="button" class="compact" onclick={() => onchange(value.filter((one) => yearOf(one) !== year))}>
            Remove {year === EVERY_YEAR ? 'all of these' : `all of ${year}`}
          </button>
        </div>
      </details>
    {/each}
  </div>
{/if}

<style>
  input {
    padding: 0.3125rem;
  }
  .typed {
    align-items: start;
  }
  [role='status'] {
    font-size: var(--small);
  }
  .fold > summary {
    padding: 0.5rem 0.75rem;
  }
  li {
    padding: 0 0.5rem 0 0.75rem;
  }
  .days {
    flex: 0 0 min(12rem, 40%);
    color: var(--ink-2);
  }
  .whole {
    padding: 0.25rem 0.75rem 0.75rem;
  }
</style>
