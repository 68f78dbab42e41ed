<!-- Asks the reader to take hours that want somebody. -->
<script lang="ts" module>
  import type { OnCall } from '$proto/schedule_pb';
  import { clock, DAY, moment, wire } from '../../api/time';
  import { me } from '../../shell/who.svelte';
  import { schedules, turnOf } from './shifts';

  // The earliest hours that want somebody: a gap, or an offer that the reader may take.
  export function wantedOf(all: OnCall[]) {
    const gaps = all.flatMap((on) => on.gaps.map(turnOf).map(({ from, until }) => {
      const begins = Math.max(from, clock()), whole = until - begins <= 7 * DAY;
      const override = { schedule: on.schedule, user: me.name, startsAt: wire(from), endsAt: wire(whole ? until : begins + DAY) };
      return { on, from, until, by: '', reason: '', whole, swap: undefined, take: () => schedules.createOverride({ override }) };
    }));
    const offers = all.flatMap((on) => on.offers.filter((o) => o.insteadOf !== me.name).map((o) => ({
      on, from: moment(o.startsAt), until: moment(o.endsAt), by: o.insteadOf, reason: o.reason, whole: true, swap: o.inReturn,
      take: () => schedules.acceptShift({ id: o.id }),
    })));
    return me.responds ? [...offers, ...gaps].sort((a, b) => a.from - b.from)[0] : undefined;
  }
</script>

<script lang="ts">
  import { local } from '../../api/time';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import When from '../../parts/When.svelte';
  import { offer } from '../../shell/actions.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import { lasting, titleOf } from './shifts';

  let { wanted }: { wanted: NonNullable<ReturnType<typeof wantedOf>> } = $props();
  const sending = new Sending();
  const { on, from, until, by, reason, whole, swap } = $derived(wanted);
  const begun = $derived(from <= clock());
  const verb = $derived(whole ? 'Take it' : 'Take one day');
  const take = () => sending.run(wanted.take);

  offer(() => [{ label: `Take the open hours of ${titleOf(on)}`, run: take }]);
</script>

<section class="ask" aria-label="Hours that want somebody">
  <p>
    {#if by}<b><bdi>{nameOf(by)}</bdi> offers the <bdi>{titleOf(on)}</bdi> pager</b>
    {:else}<b>Nobody {begun ? 'is' : 'will be'} on call in <bdi>{titleOf(on)}</bdi></b>{/if}<br />
    <small>
      {begun ? `From now until ${local(until)}` : `From ${local(from)}, for ${lasting(until - from)}`}{#if reason}. <bdi>{reason}</bdi>{/if}{#if swap}. In return they take yours from <When at={swap.startsAt} /> until <When at={swap.endsAt} />{/if}
    </small>
  </p>
  <Problem text={sending.error} />
  <button class="go" aria-disabled={sending.busy} onclick={take}>{sending.busy ? 'Sending' : verb}</button>
</section>
