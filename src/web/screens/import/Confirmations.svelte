<!-- Invites the imported people who have contact methods to confirm, or have none. -->
<script lang="ts">
  import { query } from '../../api/live';
  import { count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { me } from '../../shell/who.svelte';
  import { accounts, changesAccounts, isPaged } from '../people/accounts';
  import { allAccounts } from './importer';

  const { oninvitable }: { oninvitable?: (people: number) => void } = $props();
  const answer = query(allAccounts, changesAccounts, 0, ({ length }) => length);
  const pending = $derived(($answer.data ?? []).filter(({ proposedContacts }) => proposedContacts.length));
  const lacking = $derived(
    ($answer.data ?? []).filter(
      (one) => isPaged(one) && !one.contacts.length && !one.proposedContacts.length && one.user!.name !== me.name,
    ),
  );
  const uninvited = $derived(
    [...pending, ...lacking].filter((one) => one.email && !one.emailSuspended && !one.invitationExpiresAt),
  );
  $effect(() => oninvitable?.(uninvited.length));
  const sending = new Sending();

  async function invite() {
    for (const { user, email } of uninvited) await accounts.inviteUser({ name: user!.name, email, sendEmail: true });
  }
</script>

{#if pending.length || lacking.length}
  <div class="notice warn">
    <Icon name="mail" />
    <p>
      {#if pending.length}
        <a href="/people">{count(pending.length, 'person has', 'people have')} contact methods to confirm</a>, which are
        not paged until then.
      {/if}
      {#if lacking.length}
        <a href="/people">{count(lacking.length, 'person has', 'people have')} no contact method</a>, and cannot be
        paged.
      {/if}
      An invitation logs them in and asks them to set up paging.
    </p>
    {#if uninvited.length}
      <button class="compact" aria-disabled={sending.busy} onclick={() => sending.run(invite).then(answer.reload)}>
        Send {count(uninvited.length, 'invitation')}
      </button>
    {/if}
  </div>
  <Problem text={sending.error} />
{/if}
