<!-- Undoes an offboarding, after a preview. -->
<script lang="ts">
  import type { Offboarding } from '$proto/account_pb';
  import Dialog from '../../parts/Dialog.svelte';
  import Name from '../../parts/Name.svelte';
  import Problem from '../../parts/Problem.svelte';
  import Worst from '../../parts/Worst.svelte';
  import { nameOf } from '../../shell/who.svelte';
  import Conflicts from '../oncall/Conflicts.svelte';
  import { accounts, roleName } from './accounts';
  import { Preview } from './preview.svelte';
  import Transfers from './Transfers.svelte';

  const { offboarding, onclose }: { offboarding: Offboarding; onclose: () => void } = $props();
  const { user: name, displayName, returned } = $derived(offboarding);
  const preview = new Preview(() => accounts.restoreUser({ name, dryRun: true }));
  // A change at the very start of the compared period moves the pager at once.
  const onCallAtOnce = $derived(
    (preview.data?.shiftReport?.schedules ?? []).filter(
      ({ changes: [first], compared }) =>
        first?.after.includes(name) && first.startsAt?.seconds === compared?.startsAt?.seconds,
    ),
  );

  async function submit() {
    for (let more = true; more;) ({ more } = await accounts.restoreUser({ name }));
  }
</script>

<Dialog title="Undo the offboarding of {displayName || nameOf(name)}" verb="Undo offboarding" {submit} {onclose}>
  <Problem text={preview.error} />
  {#if preview.data}
    {const { user, restored, skipped, more, shiftReport } = $derived(preview.data)}
    <p>
      {returned ? 'They have an account again' : 'They get their account back'}, with the access level
      <b>{roleName(user!.role)}</b>. Their old sessions, tokens and calendar feeds stay revoked.
    </p>
    {#if onCallAtOnce.length}
      <div class="notice warn">
        <p>
          <b>They are on call at once</b> in
          {#each onCallAtOnce as { schedule }, i (schedule)}{i ? ', ' : ''}<Name
              kind="schedule"
              id={schedule}
            />{/each}.
        </p>
      </div>
    {/if}
    <div class="field">
      <span>What they get back</span>
      <Transfers of={restored} none="They had no contact methods, shifts or resources." />
      {#if more}<small>There is more than the preview can list.</small>{/if}
    </div>
    {#if skipped.length}
      <div class="field">
        <span>What stays as it is</span>
        <Transfers of={skipped} />
        <small>These were changed, deleted or suspended since the offboarding.</small>
      </div>
    {/if}
    {#if skipped.some(({ kind }) => kind === 'login by email')}
      <Worst text="They cannot log in, because the identity provider has disabled them. Activate them there." />
    {/if}
    <Conflicts of={shiftReport} />
  {/if}
</Dialog>
