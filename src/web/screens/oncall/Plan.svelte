<!-- Shifts over overrides over layers. On a narrow screen: the shifts alone, as a list. -->
<script lang="ts">
  import type { GetShiftsResponse } from '$proto/schedule_pb';
  import { local, MINUTE, moment, now, startOfDay, wallClock, zone } from '../../api/time';
  import { isolate } from '../../api/words';
  import Fault from '../../parts/Fault.svelte';
  import { me, onCallName } from '../../shell/who.svelte';
  import ShiftName from './ShiftName.svelte';
  import { cut, isGap, lanes, replaced, turnOf, type Turn } from './shifts';

  let { shifts, from, length, preview }: { shifts: GetShiftsResponse; from: number; length: number; preview: Turn[] } = $props();
  const until = $derived(startOfDay(from, length));
  const days = $derived(Array.from({ length }, (_, i) => ({ from: startOfDay(from, i), until: startOfDay(from, i + 1) })));
  const shown = (turns: Turn[]) => turns.filter((t) => t.until > from && t.from < until);
  const final = $derived(shown(replaced(shifts.shifts.map(turnOf), preview)));
  const overrides = $derived(lanes(shifts.overrides.filter((o) => !o.offered && moment(o.startsAt) < Math.min(until, moment(o.noEffectFrom ?? o.endsAt))).map((o) =>
    ({ ...turnOf({ ...o, endsAt: o.noEffectFrom ?? o.endsAt, users: [o.user || o.insteadOf] }), out: !o.user }))));

  const day = new Intl.DateTimeFormat('en-GB', { weekday: 'short', day: 'numeric', timeZone: zone.value });
  const share = (ms: number) => `${(100 * (Math.min(Math.max(ms, from), until) - from)) / (until - from)}%`;
  const names = (t: Turn) => t.users.map((user) => isolate(onCallName(user))).join(', ');
  const hint = (t: Turn) => `${names(t) || 'Nobody'}\n${local(t.from)} to ${local(t.until)}`;
  const overridden = (t: Turn) => !cut(final, t.until > $now ? Math.max(t.from, $now) : t.from, t.until).some((f) => f.users.includes(t.users[0]));
</script>

{#snippet who(turn: Turn)}<span class="who">{#each turn.users as user (user)}<ShiftName {user} />{/each}</span>{/snippet}

{#snippet lane(title: string, turns: (Turn & { out: boolean })[])}
  <h2 class="beneath"><bdi>{title}</bdi></h2>
  <ol class="strip beneath">
    {#each turns as turn, i (i)}
      <li class={{ over: turn.out, mine: !turn.out && turn.users.includes(me.name) }} title={hint(turn)}
        style:--from={share(turn.from)} style:--until={share(turn.until)}>{@render who(turn)}</li>
    {/each}
  </ol>
{/snippet}

<section class="weeks" aria-label="Shifts">
  <h2 class="beneath">{zone.value}</h2>
  <ol class="strip days beneath" aria-hidden="true">
    {#each days as d (d.from)}<li style:--from={share(d.from)} style:--until={share(d.until)}>{day.format(d.from)}</li>{/each}
  </ol>
  <h2 class="top">On call</h2>
  <ol class="strip result">
    {#each final as turn (turn.from)}
      <li class={{ gap: isGap(turn), mine: turn.users.includes(me.name), preview: turn.preview, past: turn.until <= $now + MINUTE && from <= $now && $now < until }} title={hint(turn)}
        style:--from={share(turn.from)} style:--until={share(turn.until)}>
        {#if turn.users.length}{@render who(turn)}{:else if turn.skipped}Skipped{:else}<Fault><b>Nobody</b></Fault>{/if}
        <small>{turn.from <= $now && $now < turn.until ? `Now, until ${wallClock(turn.until)}` : wallClock(turn.from)}{turn.preview ? ' (new)' : ''}</small>
      </li>
    {/each}
  </ol>
  {#each overrides as turns, i (i)}{@render lane('Overrides', turns)}{/each}
  {#each shifts.layers as layer, i (i)}
    {@render lane(layer.name || `Layer ${i + 1}`, shown(layer.shifts.map(turnOf)).map((turn) => ({ ...turn, out: overridden(turn) })))}
  {/each}
  {#if from <= $now && $now < until}<div class="present beneath"><div style:--from={share($now)}></div></div>{/if}
</section>

<style>
  .weeks { display: grid; grid-template-columns: 8rem minmax(0, 1fr); gap: var(--s2) 0; position: relative; }
  h2 { display: block; margin: 0; padding-right: var(--s2); align-self: center; overflow: hidden; text-overflow: ellipsis; white-space: nowrap; }
  h2.beneath { color: var(--ink-2); font-size: var(--small); font-weight: 400; }
  .strip { position: relative; height: 1.75rem; font-size: var(--small); line-height: 1.75rem; }
  .result { height: 2.75rem; font-size: var(--text); line-height: 2.75rem; }
  li { position: absolute; left: var(--from); width: max(1px, var(--until) - var(--from) - 2px); border-radius: .25rem; background: var(--wash); text-indent: var(--s2); white-space: nowrap; overflow: hidden; text-overflow: ellipsis; }
  .who { display: grid; flex: 1; grid-auto-columns: minmax(0, 1fr); grid-auto-flow: column; padding-left: min(8%, var(--s2)); text-indent: 0; }
  .days li { background: none; color: var(--ink-2); text-indent: 0; }
  .mine { background: var(--you-wash); color: var(--you); font-weight: 600; }
  .over { color: var(--ink-2); text-decoration: line-through; }
  .gap { background: none; box-shadow: inset 0 0 0 2px var(--fire); color: var(--fire); font-size: var(--small); text-indent: .4rem; }
  .preview { outline: 2px dashed var(--you); outline-offset: -2px; }
  .present { position: absolute; inset: 1.75rem 0 0 8rem; pointer-events: none; }
  .present div { position: absolute; inset: 0 auto 0 var(--from); width: 2px; background: var(--ink); }

  @media (min-width: 64rem) {
    small { position: absolute; width: 1px; height: 1px; overflow: hidden; clip-path: inset(50%); }
    /* A shift that is too short for a name shows none. */
    li { container-type: inline-size; }
    @container (max-width: 2.25rem) { b { opacity: 0; } }
  }
  @media (max-width: 63.99rem) {
    .weeks { display: block; }
    .beneath, h2.beneath, .past { display: none; }
    .result { height: auto; margin-top: var(--s2); }
    .result li:not(.past) { display: flex; position: static; justify-content: space-between; align-items: baseline; gap: var(--s3); width: auto; margin-bottom: 2px; padding: 0 var(--s3); font-size: var(--text); text-indent: 0; }
    bdi { overflow: hidden; text-overflow: ellipsis; }
    small { color: inherit; }
  }
</style>
