<!-- Says who has lost groups at the identity provider, but is still paged. An admin can confirm the loss. -->
<script lang="ts">
  import { AccessService } from '$proto/access_pb';
  import { DemotionReason, type Demotion } from '$proto/account_pb';
  import { Role } from '$proto/common_pb';
  import { count, isolate } from '../../api/words';
  import type { Call } from '../../api/writes';
  import Consequences from '../../forms/Consequences.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Name from '../../parts/Name.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { accounts } from './accounts';

  const { demotions }: { demotions: Demotion[] } = $props();
  const NAMES_SHOWN = 10;
  const names = $derived(demotions.map(({ user }) => nameOf(user)));
  const many = $derived(demotions.some(({ reason }) => reason === DemotionReason.MANY_USERS));
  // The dialog confirms what it has shown, even if more people lose their groups meanwhile.
  let confirming = $state.raw<Demotion[]>();
  // A confirmation has no dry run, so the same changes of role are previewed. They name a successor, because a
  // confirmation suspends no resources.
  const calls = $derived(
    (confirming ?? [])
      .filter(({ becomesViewer }) => becomesViewer)
      .map(({ user }): Call => [AccessService.method.grantRole, { name: user, role: Role.VIEWER, successor: me.name }]),
  );
</script>

<section class={['notice', many ? 'fire' : 'warn']} aria-label="Lost groups">
  <Icon name="warning" />
  <div class="stack tight grow">
    <p>
      <b>
        <bdi>{names.length === 1 ? `${names[0]} has` : `${count(names.length, 'person', 'people')} have`}</bdi>
        lost groups at the identity provider.
      </b>
      {#if many}Over a fifth of the responders were affected within an hour, which may be a mistake.{/if}
      They are still paged until an admin confirms.
    </p>
    {#if names.length > 1}
      <p>
        {names.slice(0, NAMES_SHOWN).map(isolate).join(', ')}{names.length > NAMES_SHOWN
          ? ` and ${names.length - NAMES_SHOWN} more`
          : ''}
      </p>
    {/if}
    {#if me.admin}
      <small>If it was a mistake, restore the groups at the identity provider.</small>
      <div class="actions">
        <button class="compact" onclick={() => (confirming = demotions)}>Review lost groups…</button>
      </div>
    {/if}
  </div>
</section>

{#if confirming}
  {const users = $derived(confirming.map(({ user }) => user))}
  <Dialog
    title="Confirm the lost groups?"
    verb="Confirm"
    danger
    submit={() => accounts.confirmDemotions({ users })}
    onclose={() => (confirming = undefined)}
  >
    {#each confirming as { user, reason, becomesViewer, teams, schedules, policies } (user)}
      <section class="stack tight" aria-label={nameOf(user)}>
        <h3><bdi>{nameOf(user)}</bdi></h3>
        <p>
          {becomesViewer ? 'Becomes a viewer, who is not paged.' : 'Keeps their access level.'}
          {#if teams.length}
            Leaves {#each teams as id, i (id)}{i ? ', ' : ''}<Name kind="team" {id} />{/each}.
          {/if}
        </p>
        {#if reason === DemotionReason.LAST_MEMBER}
          <p class="fire">An escalation policy names a team that is losing its last responders.</p>
        {/if}
        {#if schedules.length + policies.length}
          <p class="fire">
            Nobody takes their place. Replace them first in
            {#each schedules as id, i (id)}{i ? ', ' : ''}<a href="/oncall/{id}">
                <Name kind="schedule" {id} />
              </a>{/each}{#each policies as id, i (id)}{i || schedules.length ? ', ' : ''}<a href="/policies/{id}">
                <Name kind="policy" {id} />
              </a>{/each}.
          </p>
        {/if}
      </section>
    {/each}
    {#if calls.length}<Consequences {calls} />{/if}
  </Dialog>
{/if}

<style>
  .actions button {
    margin-left: 0;
  }
</style>
