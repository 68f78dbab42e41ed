<!-- Invites the imported people who have contact methods to confirm. -->
<script lang="ts">
  import { query } from '../../api/live';
  import { count } from '../../api/words';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { accounts, changesAccounts } from '../people/accounts';
  import { allAccounts } from './importer';

  const answer = query(allAccounts, changesAccounts, 0, ({ length }) => length);
  const pending = $derived(($answer.data ?? []).filter(({ proposedContacts }) => proposedContacts.length));
  const uninvited = $derived(pending.filter((one) => one.email && !one.emailSuspended && !one.invitationExpiresAt));
  const sending = new Sending();

  async function invite() {
    for (const { user, email } of uninvited) await accounts.inviteUser({ name: user!.name, email, sendEmail: true });
  }
</script>

{#if pending.length}
  <div class="notice warn">
    <Icon name="mail" />
    <p>
      <a href="/people">{count(pending.length, 'person has', 'people have')} contact methods to confirm</a>, which are
      not paged until then. An invitation logs them in and asks them to confirm.
    </p>
    {#if uninvited.length}
      <button class="compact" aria-disabled={sending.busy} onclick={() => sending.run(invite).then(answer.reload)}>
        Send {count(uninvited.length, 'invitation')}
      </button>
    {/if}
  </div>
  <Problem text={sending.error} />
{/if}
