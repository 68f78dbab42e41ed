<!-- Asks for a pattern's people and handoff times, and creates its schedules. -->
<script lang="ts">
  import { Code, ConnectError } from '@connectrpc/connect';
  import { untrack } from 'svelte';
  import { defaults } from '$proto/defaults';
  import { zone } from '../../api/time';
  import { freeId } from '../../forms/ids';
  import { returnPath } from '../../forms/resource';
  import { draft } from '../../parts/draft.svelte';
  import Icon from '../../parts/Icon.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { go } from '../../shell/router.svelte';
  import { me } from '../../shell/who.svelte';
  import { schedulePath, schedules } from '../oncall/shifts';
  import { currentName } from './clocks';
  import PatternChoice from './PatternChoice.svelte';
  import PatternFields from './PatternFields.svelte';
  import PatternPreview from './PatternPreview.svelte';
  import { defaultAnswers, missingPeople, schedulesOf, timeProblem, type PlannedSchedule } from './patterns';

  // commanders: the schedules become part of the commander rotation.
  const { team, commanders }: { team: string; commanders: boolean } = $props();
  const fresh = defaultAnswers(me.name, currentName(zone.value));
  const { fields: answers, drop } = untrack(() => commanders)
    ? draft('commander schedule', { ...fresh, name: 'Incident commanders' })
    : draft('schedule', fresh);
  Object.assign(answers, history.state?.answers);
  const REGIONS_MAX = 6;
  const sending = new Sending();
  const problem = $derived(timeProblem(answers) || missingPeople(answers));
  const planned = $derived(timeProblem(answers) ? [] : schedulesOf($state.snapshot(answers)));
  const created: Record<string, string> = {}; // by suffix; after a failure, only the rest is repeated

  async function complete({ suffix, follows, timeZone, layers }: PlannedSchedule) {
    const rules = follows ? { timeZone, follows: created[follows] } : { timeZone, layers };
    const displayName = answers.name && `${answers.name} ${suffix}`.trim();
    return { ...rules, displayName, name: displayName && (await freeId(['schedule'], displayName)).id };
  }

  function leave(to: string): void {
    drop();
    go(returnPath(to));
  }

  async function create(): Promise<void> {
    if (problem) throw new ConnectError(problem, Code.InvalidArgument);
    for (const one of planned.filter(({ suffix }) => !created[suffix])) {
      const schedule = { ...(await complete(one)), ...defaults.Schedule, ownerTeam: team, commanders };
      await schedules.createSchedule({ schedule, notify: true });
      created[one.suffix] = schedule.name;
    }
    leave(planned.length > 1 ? `/oncall?team=${team || '@all'}` : schedulePath(created['']));
  }

  // The answers move into the history entries, so that they survive a reload and the Back button.
  async function openEditor(): Promise<void> {
    const schedule = planned.length ? await complete(planned[0]) : undefined;
    history.replaceState({ answers: $state.snapshot(answers) }, '');
    drop();
    go(`/oncall/new${location.search ? `${location.search}&` : '?'}editor`);
    history.replaceState({ schedule }, '');
  }

  function onsubmit(event: Event): void {
    event.preventDefault();
    void sending.run(create);
  }
</script>

<main class="page">
  <PageHead
    title={commanders ? 'Create commander rotation' : 'Create schedule'}
    text={commanders ? 'When an incident needs a commander, Watchfire pages whoever is on call here.' : undefined}
  >
    <button onclick={() => sending.run(openEditor)}>Open full editor</button>
  </PageHead>
  <PatternChoice bind:value={answers.pattern} />
  <div class="columns">
    <form class="card" autocomplete="off" {onsubmit}>
      <div class="body stack tight">
        <PatternFields {answers} />
        <Problem text={sending.error} />
      </div>
      <footer>
        {#if answers.pattern === 'sun' && answers.regions.length < REGIONS_MAX}
          <button
            type="button"
            onclick={() => answers.regions.push({ timeZone: 'America/New_York', starts: '09:00', users: [] })}
          >
            <Icon name="plus" />Add region
          </button>
        {/if}<span class="grow"></span>
        <button type="button" class="wide" onclick={() => leave('/schedules')}>Cancel</button>
        <button class="go" aria-disabled={sending.busy}>
          {planned.length > 1 ? 'Create both schedules' : 'Create schedule'}
        </button>
      </footer>
    </form>
    <PatternPreview {planned} {problem} pattern={answers.pattern} />
  </div>
</main>

<style>
  main {
    gap: 0.75rem;
    padding-block: 1rem;
  }
  form > .body {
    padding-block: 0.75rem;
  }
  form > footer {
    position: sticky;
    bottom: var(--tabbar);
    gap: 0.5rem;
    background: var(--canvas);
  }
  @media (min-width: 72rem) {
    .columns {
      grid-template-columns: repeat(2, minmax(0, 1fr));
      gap: 0.75rem;
    }
  }
</style>
