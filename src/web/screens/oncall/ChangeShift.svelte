<!-- Every way to change who has a shift: Request cover, Swap and Override. -->
<script lang="ts">
  import { timestampFromMs } from '@bufbuild/protobuf/wkt';
  import { untrack, type Snippet } from 'svelte';
  import type { OnCall } from '$proto/schedule_pb';
  import { readActions, type Actions } from '../../api/actions';
  import { query } from '../../api/live';
  import { clock, DAY, moment, wire } from '../../api/time';
  import { capitalise } from '../../api/words';
  import Choose from '../../parts/Choose.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Segments from '../../parts/Segments.svelte';
  import { resourceName } from '../../shell/names.svelte';
  import { me } from '../../shell/who.svelte';
  import Cover from './Cover.svelte';
  import Override from './Override.svelte';
  import { schedules, titleOf, turnOf, type Turn, type Way } from './shifts';
  import ShiftSummary from './ShiftSummary.svelte';
  import Swap from './Swap.svelte';

  interface Props {
    among: { schedule: string; displayName?: string }[]; // the first is preselected
    shift?: Turn; // the shift or gap that the user has picked
    hours?: Turn; // what to propose instead of the whole shift, such as the days of time off
    way?: Way; // by default, cover for the user's own shift, and an override for any other
    onpreview?: (turns: Turn[]) => void; // who would be on call with the override
    notice?: Snippet; // about the shift
    onclose: () => void;
  }
  const props: Props = $props();
  const { among, shift, hours, way: preferred, onpreview, notice, onclose } = untrack(() => ({ ...props }));
  const WAYS: Record<Way, { label: string; verb: string; hint: string }> = {
    request_cover: {
      label: 'Request cover',
      verb: 'Send request',
      hint: 'Ask a colleague to take your shift, or a part of it.',
    },
    swap: { label: 'Swap', verb: 'Send request', hint: 'Trade a shift, or a whole week, with a colleague.' },
    override: {
      label: 'Override',
      verb: 'Save override',
      hint: 'Put yourself or a colleague on call. Nobody has to accept.',
    },
  };
  const own = !!shift?.users.includes(me.name),
    choices = among.map(({ schedule, displayName = '' }): [string, string] => [
      schedule,
      titleOf({ schedule, displayName }),
    ]);
  let schedule = $state(among[0].schedule),
    wanted = $state<Way>(preferred ?? (own ? 'request_cover' : 'override')),
    fields = $state.raw<{ submit: () => Promise<unknown> }>();

  async function read(name: string): Promise<{ on: OnCall; actions: Actions; peers: string[]; mine?: Turn }> {
    const [{ onCall }, saved, { shifts }, actions] = await Promise.all([
      schedules.getOnCall({ schedule: name }),
      schedules.getSchedule({ name }),
      schedules.listUserShifts({ schedule: name, endsAt: wire(clock() + 400 * DAY), pageSize: 2 }),
      readActions('schedule', name, true),
    ]);
    const next = shifts.find(({ startsAt }) => !shift || moment(startsAt) > clock());
    return {
      on: onCall[0],
      peers: (saved.schedule!.followed ?? saved.schedule!).layers.flatMap(({ users }) =>
        users.includes(me.name) ? users : [],
      ),
      actions,
      mine: own ? shift : next && turnOf({ ...next, users: [me.name] }),
    };
  }
  const follow = (name: string) =>
    query(
      () => read(name),
      () => false,
    );
  const answer = $derived(follow(schedule || among[0].schedule));
  const data = $derived($answer.data);
  // The dialog opens with its fields, so that the first of them gets the focus.
  let open = $state(false);
  $effect(() => {
    if (data || $answer.error) open = true;
  });

  // A picked shift narrows the choice: only its holder asks for cover, and a gap cannot be swapped.
  const fits: Record<Way, boolean> = $derived({
    request_cover: !!data?.mine && (own || !shift),
    swap: !!data?.mine && shift?.users.length !== 0,
    override: true,
  });
  const ways = $derived((Object.keys(WAYS) as Way[]).filter((one) => fits[one] && data?.actions.can(one)));
  const way = $derived(ways.includes(wanted) ? wanted : ways.at(-1));
  // The rest of the running shift, which may last for months.
  const fromNow = ({ users, until }: OnCall): Turn => ({
    from: clock(),
    until: until && moment(until) < clock() + 7 * DAY ? moment(until) : clock() + DAY,
    users: users.filter((one) => one === me.name),
  });
  const spanOf = ({ from, until }: Turn) => ({
    schedule,
    startsAt: timestampFromMs(from),
    endsAt: timestampFromMs(until),
  });
</script>

{#if open}<Dialog title="Change shift" verb={way && WAYS[way].verb} noDraft submit={fields?.submit} {onclose}>
    {#if among.length > 1}<Choose label="Schedule" {choices} required bind:value={schedule} />
    {:else if shift && way !== 'swap'}<ShiftSummary {schedule} {shift} />
    {:else}<p>Schedule: <b><bdi>{resourceName('schedule', schedule)}</bdi></b></p>{/if}
    {@render notice?.()}
    <Problem text={$answer.error} />
    {#if data && !way}
      <p role="status">{capitalise(data.actions.get('override')?.refusal ?? '')}.</p>
    {:else if data && way && data.on.schedule === schedule}
      <div class="stack tight">
        {#if ways.length > 1}
          <Segments
            label="Kind of change"
            choices={Object.fromEntries(ways.map((one) => [one, WAYS[one].label]))}
            bind:value={() => way, (one) => (wanted = one as Way)}
          />
        {/if}
        <small>{WAYS[way].hint}</small>
      </div>
      {#if way === 'request_cover' && data.mine}
        <Cover bind:this={fields} actions={data.actions} shift={spanOf(own && hours ? hours : data.mine)} />
      {:else if way === 'swap' && data.mine}
        <Swap bind:this={fields} actions={data.actions} {schedule} peers={data.peers} shift={shift ?? data.mine} />
      {:else}
        <Override
          bind:this={fields}
          {schedule}
          actions={data.actions}
          first={hours ?? shift ?? fromNow(data.on)}
          {onpreview}
        />
      {/if}
    {/if}
  </Dialog>{/if}
