<!-- A row of the list of people. -->
<script lang="ts">
  import type { Account } from '$proto/account_pb';
  import type { OnCall } from '$proto/schedule_pb';
  import { age, localDate, moment, now, wallClock } from '../../api/time';
  import Avatar from '../../parts/Avatar.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Name from '../../parts/Name.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { channelIcon, channelName } from '../me/channels';
  import { isPerson, roleName, statuses, statusOf } from './accounts';
  import { actionsFor, type Action } from './Manage.svelte';

  const { account, onCall, onaction }: { account: Account; onCall?: OnCall[]; onaction: (action: Action) => void } =
    $props();
  const { name, role, deactivation } = $derived(account.user!);
  const status = $derived(statuses[statusOf(account)]),
    expires = $derived(moment(account.invitationExpiresAt));
  const shift = $derived(
    onCall?.find(({ users }) => users.includes(name)) ?? onCall?.find(({ next }) => next.includes(name)),
  );
  let open = $state(false),
    summary = $state<HTMLElement>();

  function choose(action: Action) {
    summary?.focus(); // the dialog returns the focus there
    onaction(action);
  }
</script>

<svelte:window
  onclick={({ target }) => (open &&= !!summary?.contains(target as Node))}
  onkeydown={({ key }) => (open &&= key !== 'Escape')}
/>

<tr>
  <td class="name">
    <span class="person">
      <Avatar user={name} />
      <span class="grow">
        <b>
          <a href="/people/{name}" data-row><bdi>{nameOf(name)}</bdi></a>
          {#if name === me.name}<span class="badge you">You</span>{/if}
        </b>
        <small class="address">{isPerson(account) ? account.email : 'Service account'}</small>
      </span>
    </span>
  </td>
  <td>
    <span class={['badge', status.tone]}><Icon name={status.icon} />{status.label}</span>
    {#if deactivation?.offboardAt}<small class="offboarding">
        Offboarded at {wallClock(moment(deactivation.offboardAt))}
      </small>{/if}
  </td>
  <td class="full">
    <span class="methods">
      {#each account.contacts as { id, channel, verified, disabled, orphaned } (id)}
        {const fault = $derived(
          (!verified && 'not verified') || (disabled && 'disabled') || (orphaned && 'suspended') || '',
        )}
        <span class={['status', fault ? 'fire' : 'dim']}>
          <Icon name={channelIcon(channel)} />{channelName(channel)}
          {fault}
        </span>
      {/each}
      {#if account.proposedContacts.length}<small>{account.proposedContacts.length} to confirm</small>{/if}
      {#if account.invitationError}
        <small class="reason">
          Invitation: <bdi>{account.invitationError}</bdi>
          {#if me.admin}· <button class="link" onclick={() => onaction('invite')}>Edit and resend</button>{/if}
        </small>
      {:else if expires}
        <small>
          {expires > $now ? `Invitation expires ${localDate(expires)}` : 'Invitation expired'}
          {#if me.admin}· <button class="link" onclick={() => onaction('invite')}>Resend</button>{/if}
        </small>
      {/if}
    </span>
  </td>
  <td>{roleName(role)}{account.user!.auditor ? ', auditor' : ''}</td>
  {#if shift}
    <td class="full" data-label="On call:">
      {#if shift.users.includes(name)}<b>Now</b>{:else}{localDate(moment(shift.nextAt))}{/if}
      <a class="dim" href="/oncall/{shift.schedule}">· <Name kind="schedule" id={shift.schedule} /></a>
    </td>
  {:else}<td class="dim wide">{onCall ? 'Not now' : '–'}</td>{/if}
  <td class="dim wide optional">{account.lastNotifiedAt ? age($now - moment(account.lastNotifiedAt)) : 'Never'}</td>
  {#if me.admin}
    <td class="act">
      <details class="menu" bind:open>
        <summary class="button square plain" aria-label="Actions for {nameOf(name)}" bind:this={summary}>
          <Icon name="more" />
        </summary>
        <div class="nav">
          {#each actionsFor(account) as [action, label] (action)}<button
              class="nav-item"
              onclick={() => choose(action)}
            >
              {label}
            </button>{/each}
        </div>
      </details>
    </td>
  {/if}
</tr>

<style>
  .nav-item {
    justify-content: start;
  }
  .methods {
    display: flex;
    flex-wrap: wrap;
    gap: 0.25rem 0.75rem;
  }
  .methods .status {
    font-weight: 400;
  }
  .reason {
    max-width: 24rem;
    white-space: normal;
    overflow-wrap: anywhere;
  }
  .offboarding {
    display: block;
  }
  @media (min-width: 64rem) {
    /* A long reason in another column must not squeeze it. */
    .address {
      overflow-wrap: break-word;
      word-break: normal;
    }
  }
  .menu {
    position: relative;
  }
  .nav {
    position: absolute;
    top: 0;
    right: 100%;
    z-index: 3;
    padding: 0.25rem;
    border: 1px solid var(--line-2);
    border-radius: 0.5rem;
    background: var(--paper);
    box-shadow: var(--float);
  }
  tr:nth-last-child(-n + 3) .nav {
    top: auto;
    bottom: 0;
  }
  @media (max-width: 47.99rem) {
    tr {
      padding-left: 3.625rem;
    }
    .full {
      order: 1;
    }
    .person {
      margin-left: -2.625rem;
    }
  }
</style>
