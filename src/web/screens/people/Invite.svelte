<!-- Invites new people, or one existing user again. Entries that fail stay in the form. -->
<script lang="ts">
  import type { Account } from '$proto/account_pb';
  import { Role } from '$proto/common_pb';
  import { Channel } from '$proto/contact_pb';
  import { TeamService } from '$proto/team_pb';
  import { Code, ConnectError } from '@connectrpc/connect';
  import { untrack } from 'svelte';
  import { client, explain } from '../../api/client';
  import { DAY, wire } from '../../api/time';
  import { count } from '../../api/words';
  import Picker from '../../forms/Picker.svelte';
  import { teams } from '../../forms/sources';
  import Copy from '../../parts/Copy.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import { nameOf, people } from '../../shell/who.svelte';
  import { availableChannels } from '../me/channels';
  import { accounts, roles } from './accounts';
  import { parseInvitees, type Invitee } from './invitees';

  const { account, onclose }: { account?: Account; onclose: () => void } = $props();
  const id = $props.id();
  let text = $state(''),
    email = $state(untrack(() => (account?.emailSuspended ? '' : (account?.email ?? ''))));
  let role = $state(Role.RESPONDER),
    team = $state<string[]>([]),
    days = $state(7),
    copyLinks = $state(false);
  let errors = $state<string[]>([]),
    finished = $state(false);
  const invited = $state<{ name: string; email: string; url: string }[]>([]);

  const canEmail = $derived(!!$availableChannels.data?.some(({ channel }) => channel === Channel.EMAIL));
  const invitees = $derived(
    account
      ? [{ entry: account.user!.name, name: account.user!.name, displayName: '', email }]
      : parseInvitees(
          text,
          people().map(({ name }) => name),
        ),
  );
  const emailed = (invitee: Invitee) => canEmail && !copyLinks && !!invitee.email;
  const verb = $derived(
    canEmail && !copyLinks && invitees.every(emailed)
      ? `Send ${count(invitees.length || 1, 'invitation')}`
      : `Create ${count(invitees.length || 1, 'invitation')}`,
  );

  async function invite(invitee: Invitee) {
    const { name, displayName, email } = invitee;
    const { url } = await accounts.inviteUser({
      name,
      displayName,
      email,
      role: account ? undefined : role,
      sendEmail: emailed(invitee),
      expiresIn: wire(days * DAY),
    });
    invited.push({ name, email, url });
  }

  async function addToTeam(name: string) {
    const service = client(TeamService),
      { members, revision } = (await service.getTeam({ name })).team!;
    const added = invited.map((person) => person.name).filter((user) => !members.includes(user));
    if (added.length)
      await service.updateTeam({
        team: { name, revision, members: [...members, ...added] },
        updateMask: { paths: ['members'] },
      });
  }

  async function submit() {
    const failed: string[] = [];
    errors = [];
    for (const invitee of invitees) {
      await invite(invitee).catch((error) => {
        failed.push(invitee.entry);
        errors.push(`${invitee.entry}: ${explain(error)}`);
      });
    }
    text = failed.join('\n');
    if (team.length) await addToTeam(team[0]);
    if (failed.length)
      throw new ConnectError(`${invited.length} invited, ${failed.length} not invited. See above.`, Code.Aborted);
  }
</script>

{#if finished}
  <Dialog title="{count(invited.length, 'invitation')} created" {onclose}>
    {#each invited as { name, email, url } (name)}
      <div>
        <b><bdi>{nameOf(name)}</bdi></b>
        {#if url}<p class="secret"><code>{url}</code><Copy text={url} /></p>{:else}<small>
            An email to {email} is on its way.
          </small>{/if}
      </div>
    {/each}
    {#if invited.some(({ url }) => url)}<p class="dim">
        Links are shown only now. Send each privately: it logs in whoever uses it first.
      </p>{/if}
  </Dialog>
{:else}
  <Dialog
    title={account ? `Invite ${nameOf(account.user!.name)}` : 'Invite people'}
    {verb}
    {submit}
    onclose={() => (invited.length ? (finished = true) : onclose())}
  >
    <div class="field">
      <span><label for={id}>{account ? 'Login email' : 'Email addresses or names'}</label></span>
      {#if account}
        <input {id} type="email" aria-invalid={errors.length > 0} bind:value={email} />
        <small>The new link replaces an unused invitation.</small>
      {:else}
        <textarea
          {id}
          required
          rows="3"
          autocapitalize="off"
          spellcheck="false"
          aria-invalid={errors.length > 0}
          placeholder="noor@example.org, Felix Braun <felix@example.org>"
          bind:value={text}></textarea>
        <small>
          {invitees.length
            ? `User names: ${invitees.map(({ name }) => name).join(', ')}`
            : 'Separate people with commas or line breaks.'}
        </small>
      {/if}
      {#each errors as error, i (i)}<small class="warn" role="alert">{error}</small>{/each}
    </div>
    {#if !account}
      <fieldset>
        <legend>Role</legend>
        <div class="choices">
          {#each roles as { value, label, hint } (value)}
            <label class="check">
              <input type="radio" name="role" {value} bind:group={role} /><span>
                <b>{label}</b><small>{hint}</small>
              </span>
            </label>
          {/each}
        </div>
      </fieldset>
    {/if}
    <div class="fields">
      {#if !account}
        <div class="field">
          <span><label for="{id}-team">Team (optional)</label></span>
          <Picker id="{id}-team" source={teams} values={team} onchange={(values) => (team = values)} />
        </div>
      {/if}
      <label class="field">
        <span>Invitation expires in</span>
        <select bind:value={days}>
          {#each [1, 3, 7, 14, 30] as n (n)}<option value={n}>{count(n, 'day')}</option>{/each}
        </select>
      </label>
    </div>
    {#if canEmail}<label class="check">
        <input type="checkbox" bind:checked={copyLinks} />Copy links instead of sending emails
      </label>
    {:else}<div class="notice"><p>There is no email provider, so you get links to send yourself.</p></div>{/if}
  </Dialog>
{/if}
