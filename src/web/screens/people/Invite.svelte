<!-- Invites new people, or one existing user again. Entries that fail stay in the form. -->
<script lang="ts">
  import type { Account } from '$proto/account_pb';
  import { Role } from '$proto/common_pb';
  import { Channel } from '$proto/contact_pb';
  import { TeamService } from '$proto/team_pb';
  import { Code, ConnectError } from '@connectrpc/connect';
  import { untrack } from 'svelte';
  import { consoleBase, isLoopback } from '../../api/bases';
  import { all, client } from '../../api/client';
  import { count } from '../../api/words';
  import { freeId } from '../../forms/ids';
  import Picker from '../../forms/Picker.svelte';
  import { teams } from '../../forms/sources';
  import Copy from '../../parts/Copy.svelte';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { nameOf, people } from '../../shell/who.svelte';
  import { availableChannels } from '../me/channels';
  import { everybody, formerUsers, roles } from './accounts';
  import { Batch } from './batch.svelte';
  import Columns from './Columns.svelte';
  import { inviteesOf, type Invitee } from './invitees';
  import { readPasted, type Layout } from './pasted';
  import { Preview } from './preview.svelte';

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
  const batch = new Batch(untrack(() => !account)),
    { invited } = batch;
  const plan = $derived(account ? undefined : batch.plan);
  const links = $derived(invited.filter(({ url }) => url));
  const deliveryErrors = $derived(new Map($everybody.data?.map((one) => [one.email, one.invitationError])));

  const base = consoleBase();
  const canEmail = $derived(!!$availableChannels.data?.some(({ channel }) => channel === Channel.EMAIL));
  const samePerson = $state<Record<string, boolean>>({});
  const byEmail = $derived(
    new Map($everybody.data?.filter((one) => one.email).map((one) => [one.email.toLowerCase(), one.user!])),
  );
  let layout = $state.raw<Layout>();
  const { entries: pasted, table } = $derived(readPasted(text, layout));
  const invitees: Invitee[] = $derived(
    account
      ? [{ entry: account.user!.name, name: account.user!.name, displayName: '', email }]
      : inviteesOf(pasted, { users: people(), former: $formerUsers.data ?? [], byEmail, samePerson }),
  );
  const ready = $derived(invitees.filter(({ problem }) => !problem));
  const withoutAddress = $derived(ready.filter(({ email }) => !email));
  const teamService = client(TeamService),
    creating = new Sending();
  const unknownTeam = new Preview(() => (team.length ? findTeam(team[0]).then((found) => !found) : undefined));
  const emailed = (invitee: Invitee) => canEmail && !copyLinks && !!invitee.email;
  const verb = $derived(
    `${canEmail && !copyLinks && ready.every(emailed) ? 'Send' : 'Create'} ${ready.length ? count(ready.length, 'invitation') : 'invitations'}`,
  );

  // The picker gives a team's ID, or else the text as it was typed.
  async function findTeam(typed: string) {
    const candidates = await all(
      (pageToken) => teamService.listTeams({ search: `"${typed}"`, pageToken }),
      (page) => page.teams,
    );
    return candidates.find(({ name }) => name === typed) ?? candidates.at(0);
  }

  async function createTeam() {
    const [displayName] = team,
      { id: name } = await freeId(['team'], displayName);
    await teamService.createTeam({ team: { name, displayName } });
    team = [name];
  }

  async function prepare() {
    const target = team.length ? await findTeam(team[0]) : undefined;
    if (team.length && !target)
      throw new ConnectError('Nobody was invited yet. Create the team, or remove it from the form.', Code.NotFound);
    // One user's invitation has no stored plan. With an empty ID, its retry gets the same ID from the journal.
    const entries = invitees.map((one) => ({
      ...one,
      sendEmail: emailed(one),
      requestId: account ? '' : crypto.randomUUID(),
    }));
    batch.plan = { entries, role: account ? undefined : role, team: target?.name, days };
    if (!table) return;
    const { headingLine, delimiter, hasHeadings, uses } = table;
    batch.plan.table = { headingLine, layout: { delimiter, hasHeadings, uses } };
  }

  // The columns were chosen for the text that is being replaced.
  function forgetLayout({ currentTarget: field }: { currentTarget: HTMLTextAreaElement }) {
    if (field.selectionEnd - field.selectionStart >= field.value.trim().length) layout = undefined;
  }

  function close() {
    batch.stop();
    if (invited.length || batch.running) finished = true;
    else onclose();
  }

  async function submit() {
    errors = [];
    if (plan) [role, team, days] = [plan.role ?? role, plan.team ? [plan.team] : [], plan.days];
    else await prepare();
    const used = $state.snapshot(batch.plan!.table),
      failed = await batch.run(batch.plan!);
    const lines = failed.map(({ entry }) => entry);
    text = (failed.length && used?.headingLine ? [used.headingLine, ...lines] : lines).join('\n');
    layout = failed.length ? used?.layout : undefined;
    for (const { former, returning, confirmed } of failed)
      if (former && returning && !confirmed) samePerson[former.name] = false;
    // The list above the errors already shows each entry's problem.
    errors = failed.filter(({ problem }) => !problem).map(({ entry, error }) => `${entry}: ${error}`);
    if (failed.length)
      throw new ConnectError(`${invited.length} invited, ${failed.length} not invited. See above.`, Code.Aborted);
  }
</script>

{#if finished}
  <Dialog title="{count(invited.length, 'invitation')} created" {onclose}>
    {#if plan && !batch.running}<p class="notice warn">
        Stopped with {count(plan.entries.length, 'invitation')} left. To continue, choose Invite people again.
      </p>{/if}
    {#each errors as error, i (i)}<small class="warn">{error}</small>{/each}
    {@render results()}
  </Dialog>
{:else}
  <Dialog
    title={account ? `Invite ${nameOf(account.user!.name)}` : 'Invite people'}
    verb={plan ? 'Continue' : verb}
    noDraft
    {submit}
    onclose={close}
  >
    {#if plan}
      {const done = $derived(plan.entries.filter(({ state }) => state === 'invited').length)}
      <div class="stack tight">
        <!-- svelte-ignore a11y_autofocus (or else the focus would be on "Discard") -->
        <p role="status" tabindex="-1" autofocus><b>{done} of {plan.entries.length} invited</b></p>
        <progress aria-label="Invitations" value={done} max={plan.entries.length}></progress>
        {#if batch.running}<small>If you close or reload this page, you can continue later.</small>
        {:else}
          <p>This batch was interrupted. Continue to invite the others.</p>
          <div><button type="button" class="compact" onclick={() => batch.discard()}>Discard the rest</button></div>
        {/if}
      </div>
    {:else}{@render form()}{/if}
  </Dialog>
{/if}

{#snippet results()}
  {#each invited as { name, email, url } (name)}
    <div>
      <b><bdi>{nameOf(name)}</bdi></b>
      {#if url}<p class="secret"><code>{url}</code><Copy text={url} /></p>
      {:else if deliveryErrors.get(email)}
        <small class="warn" role="alert">
          The email to {email} was not delivered: <bdi>{deliveryErrors.get(email)}</bdi>. To correct the address, choose
          Edit and resend in the list of people.
        </small>
      {:else}<small>An email to {email} is on its way.</small>{/if}
    </div>
  {/each}
  <Problem text={batch.teamError && `They were invited, but not added to the team. ${batch.teamError}`} />
  {#if links.length}<p class="dim">
      Links are shown only now. Send each privately: it logs in whoever uses it first.
    </p>{/if}
{/snippet}

{#snippet form()}
  {#if invited.length}
    <section class="stack tight" aria-label="Invited">
      <h3>{count(invited.length, 'invitation')} created</h3>
      {@render results()}
    </section>
  {/if}
  <div class="field">
    <span><label for={id}>{account ? 'Login email' : 'Email addresses or names'}</label></span>
    {#if account}
      <input {id} type="email" aria-invalid={errors.length > 0} bind:value={email} />
      {#if account.invitationError}
        <small class="warn">The last invitation was not delivered: <bdi>{account.invitationError}</bdi></small>
      {/if}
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
        onbeforeinput={forgetLayout}
        bind:value={text}></textarea>
      {#if table}<Columns {table} onchange={(chosen) => (layout = chosen)} />{/if}
      {#if invitees.length}
        <small id="{id}-count">
          Invites {count(ready.length, 'user')}{#if ready.length < invitees.length}, and <b class="warn">
              leaves out {invitees.length - ready.length}
            </b>{/if}. Check each name and address:
        </small>
        <!-- svelte-ignore a11y_no_noninteractive_tabindex (a keyboard must be able to scroll it) -->
        <ul class="invitees" aria-labelledby="{id}-count" tabindex="0">
          {#each invitees as { name, displayName, email: address, former, returning, problem }, i (i)}
            <li>
              <bdi>{displayName || name}</bdi>
              <bdi class="dim">{address || (problem ? '' : 'no email address')}</bdi>{#if problem}<small class="warn">
                  {problem}
                </small>
              {:else if former}
                <label class="check">
                  <input
                    type="checkbox"
                    checked={returning}
                    onchange={({ currentTarget }) => (samePerson[former.name] = currentTarget.checked)}
                  />
                  <span>
                    The same person as the former user <bdi>{former.displayName || former.name}</bdi>
                    <small>
                      {returning
                        ? 'Gets their history and on-call hours back.'
                        : `A new user, ${name}, without that history.`}
                    </small>
                  </span>
                </label>
              {/if}
            </li>
          {/each}
        </ul>
      {:else}<small>Paste a list of addresses, or rows from a spreadsheet.</small>{/if}
      {#if withoutAddress.length && withoutAddress.length < ready.length}
        <small class="warn" role="status">
          No email address for <bdi>
            {withoutAddress.map(({ displayName, name }) => displayName || name).join('; ')}
          </bdi>. Each of these becomes a user too, so remove any that is not a person.
        </small>
      {/if}
    {/if}
    {#each errors as error, i (i)}<small class="warn" role="alert">{error}</small>{/each}
  </div>
  {#if !account}
    <fieldset>
      <legend>Access level</legend>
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
        <Picker
          id="{id}-team"
          source={teams}
          placeholder="Search, or name a new team"
          free
          values={team}
          onchange={(values) => (team = values)}
        />
      </div>
    {/if}
    <label class="field">
      <span>Invitation expires in</span>
      <select bind:value={days}>
        {#each [1, 3, 7, 14, 30] as n (n)}<option value={n}>{count(n, 'day')}</option>{/each}
      </select>
    </label>
  </div>
  {#if unknownTeam.data}
    <div class="notice warn" role="status">
      <p>There is no team called <b><bdi>{team[0]}</bdi></b>.</p>
      <button type="button" class="compact" aria-disabled={creating.busy} onclick={() => creating.run(createTeam)}>
        Create team
      </button>
    </div>
    <Problem text={creating.error} />
  {/if}
  {#if $base.data && isLoopback($base.data)}
    <div class="notice warn">
      <p>
        The links lead to {$base.data}, which other computers cannot open. Set a public URL in the cluster settings
        first.
      </p>
    </div>
  {/if}
  {#if canEmail}<label class="check">
      <input type="checkbox" bind:checked={copyLinks} />Copy links instead of sending emails
    </label>
  {:else if $availableChannels.data}<div class="notice">
      <p>There is no email provider, so you get links to send yourself.</p>
    </div>{/if}
{/snippet}

<style>
  p[tabindex] {
    outline: 0;
  }
  .invitees {
    max-height: 13rem;
    margin: 0;
    padding: 0;
    overflow-y: auto;
    list-style: none;
    font-weight: normal;
    overflow-wrap: anywhere;
  }
  .invitees li {
    display: flex;
    flex-wrap: wrap;
    justify-content: space-between;
    column-gap: 1rem;
    padding: 0.25rem 0;
    border-bottom: 1px solid var(--line);
  }
  .invitees li > :is(small, label) {
    flex-basis: 100%;
  }
  progress {
    width: 100%;
    accent-color: var(--you-fill);
  }
</style>
