<!-- The dialogs that start a membership change, and the change that this browser is making. -->
<script lang="ts">
  import { keep, recall } from '../../api/store';
  import Dialog from '../../parts/Dialog.svelte';
  import InviteDialog from './InviteDialog.svelte';
  import type { Plan } from './plan';
  import Progress from './Progress.svelte';
  import RemoveDialog from './RemoveDialog.svelte';
  import SecondAddressDialog from './SecondAddressDialog.svelte';
  import { PLAN_KEY, type Can, type Intent, type Status } from './servers';

  let { status, can, intent = $bindable() }: { status: Status; can: Can; intent?: Intent } = $props();
  const stored = recall<Plan | undefined>(PLAN_KEY, undefined);
  let change = $state.raw<{ plan: Plan; token?: string; confirmed?: boolean } | undefined>(stored && { plan: stored });
  let finished = $state(false);
  const current = $derived(change?.plan.clusterId === status.clusterId ? change : undefined);
  // A dialog stays open for a moment after it has started its change.
  let starter = $state.raw<Intent>();

  $effect(() => keep(PLAN_KEY, finished ? undefined : change?.plan));

  function start(plan: Plan, token?: string) {
    change = { plan, token, confirmed: !plan.joining };
    finished = false;
    starter = intent;
  }
  const onclose = () => (intent = undefined);
</script>

{#each current ? [current] : [] as one (one)}
  <Progress {...one} {status} bind:finished oninvite={start} onclose={() => (change = undefined)} />
{/each}

{#if intent?.kind === 'second address'}
  <SecondAddressDialog server={intent.server} {onclose} />
{:else if intent && intent !== starter && current?.plan.leaving && !finished}
  <Dialog title="Another change is in progress" {onclose}>
    <p>First finish or cancel the removal of {current.plan.leaving}.</p>
  </Dialog>
{:else if intent?.kind === 'remove'}
  <RemoveDialog {status} server={intent.server} {start} {onclose} />
{:else if intent}
  <InviteDialog {status} {can} old={intent.server} {start} {onclose} />
{/if}
