<!-- One schedule: its shifts over what they come from, and how fair and safe it is. -->
<script lang="ts">
  import { RiskKind } from '$proto/common_pb';
  import { query } from '../api/live';
  import { clock, DAY, local, localDate, MINUTE, moment, wire } from '../api/time';
  import { isolate } from '../api/words';
  import Fault from '../parts/Fault.svelte';
  import Loading from '../parts/Loading.svelte';
  import Problem from '../parts/Problem.svelte';
  import { Sending } from '../parts/sending.svelte';
  import Title from '../parts/Title.svelte';
  import When from '../parts/When.svelte';
  import { offer } from '../shell/actions.svelte';
  import { me, myName, nameOf } from '../shell/who.svelte';
  import '../style/sheets.css';
  import Load from './oncall/Load.svelte';
  import Override from './oncall/Override.svelte';
  import Plan from './oncall/Plan.svelte';
  import { concernsShifts, cut, DAYS, lasting, midnight, schedules, titleOf, turnOf, type Turn } from './oncall/shifts';
  import Wanted, { wantedOf } from './oncall/Wanted.svelte';

  let { name }: { name: string } = $props();
  let ahead = 0; // days from today to the first one that is shown

  const answer = query(async () => {
    const from = midnight(clock(), ahead);
    const [{ onCall }, { schedule }, shifts] = await Promise.all([
      myName().then((aheadFor) => schedules.getOnCall({ schedule: name, aheadFor })),
      schedules.getSchedule({ name }),
      schedules.getShifts({ schedule: name, startsAt: wire(from), endsAt: wire(midnight(from, DAYS)) }),
    ]);
    return { on: onCall[0], schedule: schedule!, shifts, from };
  }, concernsShifts, MINUTE / 2);

  const data = $derived($answer.data);
  const turns = $derived(data ? cut(data.shifts.shifts.map(turnOf), Math.max(data.from, clock()), midnight(data.from, DAYS)) : []);
  // Short turns are shown on fewer days, so that their names fit.
  const length = $derived(turns.length <= 30 ? DAYS : turns.length <= 60 ? 7 : turns.length <= 120 ? 3 : 1);
  const crew = $derived([...new Set(turns.flatMap((t) => t.users))]);
  const manages = $derived(me.admin || data?.schedule.manager === me.name);
  const wanted = $derived(data && wantedOf([data.on]));
  const who = (users: string[]) => users.map((user) => isolate(nameOf(user))).join(' and ') || 'Nobody';
  const some = (users: string[]) => (users.length > 2 ? `${who(users.slice(0, 1))} and ${users.length - 1} more` : who(users));
  const atRisk = (kind: RiskKind) => [...new Set(data?.shifts.risks.filter((risk) => risk.kind === kind).map((risk) => risk.user))];

  let adding = $state.raw<Turn>();
  let preview = $state.raw<Turn[]>([]);
  const sending = new Sending();

  // The next shift of somebody else, or a day of it.
  function add() {
    const { from, until, users } = turns.find((t) => !t.users.includes(me.name)) ?? { from: clock(), until: Infinity, users: [] };
    adding = { from, until: until - from > 7 * DAY ? from + DAY : until, users };
  }
  function turn(days: number) {
    ahead += days;
    answer.reload();
  }
  function heaviest() {
    const hours = (user?: string) => turns.reduce((ms, t) => ms + (!user || t.users.includes(user) ? t.until - t.from : 0), 0);
    const [user] = crew.toSorted((a, b) => hours(b) - hours(a));
    return user ? `${who([user])} has the most, ${Math.round((100 * hours(user)) / hours())} %` : '';
  }

  offer(() => [
    me.responds && !!data && { label: 'Add an override', key: 'o', cli: `oncall override ${name} NAME --until 8h`, run: add },
    { label: 'Earlier shifts', key: '[', run: () => turn(-length) },
    { label: 'Later shifts', key: ']', run: () => turn(length) },
  ]);
</script>

<Title text={data ? `${titleOf(data.on)}: ${who(data.on.users)}` : name} />

<main class="page">
  {#if !data}
    <Loading title={name} error={$answer.error} />
  {:else}
    {const { on, shifts, from } = $derived(data)}
    {const gaps = $derived(turns.filter((t) => !t.users.length).length)}
    {const overrides = $derived(shifts.overrides.filter((o) => moment(o.endsAt) > clock()).sort((a, b) => moment(a.startsAt) - moment(b.startsAt)))}
    <header>
      <div>
        <h1>
          {on.users.join() === me.name ? 'You have' : `${who(on.users)} ${on.users.length > 1 ? 'have' : 'has'}`}
          the <bdi>{titleOf(on)}</bdi> pager {#if on.until && on.next.length}until <When at={on.until} />{/if}
        </h1>
        {#if on.next.length}<p class="dim">Then {who(on.next)}{#if moment(on.nextAt) !== moment(on.until)}, from <When at={on.nextAt} />{/if}</p>{/if}
      </div>
      {#if me.responds && !adding}<button class={{ go: !wanted }} onclick={add}>Add an override <kbd>o</kbd></button>{/if}
    </header>

    {#if adding}
      <Override schedule={name} {manages} first={adding} onpreview={(some) => (preview = some)} onclose={() => (adding = undefined)} />
    {:else if wanted}
      <Wanted {wanted} />
    {/if}

    <div>
      <Plan {shifts} {from} {length} {preview} />
      <p class="range">
        <button class="link" onclick={() => turn(-length)}>Earlier</button>
        <small>{localDate(from)}{length > 1 ? ` to ${localDate(midnight(from, length - 1))}` : ''}</small>
        <button class="link" onclick={() => turn(length)}>Later</button>
      </p>
    </div>

    {#if overrides.length}
      <section>
        <h2>Overrides and offers</h2>
        <Problem text={sending.error} />
        <ul class="lines">
          {#each overrides as o (o.id)}
            <li>
              <p>
                <b>{o.offered ? `${who([o.insteadOf])} offers it to ${o.user ? who([o.user]) : 'everybody'}`
                  : `${o.user ? who([o.user]) : 'Nobody'}${o.insteadOf ? ` instead of ${who([o.insteadOf])}` : ''}`}</b>
                <span class="dim">{local(moment(o.startsAt))}, for {lasting(moment(o.endsAt) - moment(o.startsAt))}{#if o.reason}. <bdi>{o.reason}</bdi>{/if}</span>
              </p>
              {#if manages || (me.responds && [o.madeBy, o.user].includes(me.name))}
                <span class="verbs"><button class="link" onclick={() => sending.run(() => schedules.deleteOverride({ id: o.id }))}>Take back</button></span>
              {/if}
            </li>
          {/each}
        </ul>
      </section>
    {/if}

    <div class="pair fixed">
      <Load schedule={name} {crew} />
      {#if turns.length}
        {const lost = $derived(atRisk(RiskKind.UNREACHABLE))}
        {const weak = $derived(atRisk(RiskKind.ONE_PROVIDER))}
        <section>
          <h2>Quality</h2>
          <ul class="figures">
            <li><b>{gaps}</b><span>{gaps === 1 ? 'Gap' : 'Gaps'} in {DAYS} days{#if gaps}<small><Fault>Should be 0</Fault></small>{/if}</span></li>
            <li><b>{crew.length}</b><span>{crew.length === 1 ? 'Person carries it' : 'People share it'}<small>{heaviest()}</small></span></li>
            <li>
              <b>{lost.length + weak.length}</b>
              <span>Hard to reach
                {#if lost.length}<small><Fault>No page reaches {some(lost)}</Fault></small>{/if}
                {#if weak.length}<small>Only one provider wakes {some(weak)}</small>{/if}
              </span>
            </li>
          </ul>
        </section>
      {/if}
    </div>
  {/if}
</main>

<style>
  .range { display: flex; justify-content: flex-end; align-items: baseline; gap: var(--s4); margin-top: var(--s3); }
  @media (max-width: 63.99rem) { .range { justify-content: space-between; } }
</style>
