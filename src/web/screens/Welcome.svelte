<!-- Where an invitation or a first login leads: add or confirm a contact method, then test it. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import { returnPath } from '../forms/resource';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import Contacts from './me/Contacts.svelte';
  import PhoneLogin from './me/PhoneLogin.svelte';
  import SilentMode from './me/SilentMode.svelte';
  import TestFailures from './me/TestFailures.svelte';
  import { TestPages } from './me/testPages.svelte';
  import { accountOf, adoptTimeZone, getsUrgentAlerts, isPaged } from './people/accounts';
  import EditProfile from './people/EditProfile.svelte';

  const account = accountOf(),
    test = new TestPages();
  const verified = $derived($account.data?.contacts.some(getsUrgentAlerts));
  let editing = $state(false);
  const paged = $derived(!!$account.data && isPaged($account.data));
  $effect(() => {
    if (paged) void adoptTimeZone(untrack(() => $account.data!.user!));
  });
</script>

<main class="page">
  <PageHead title="Welcome to Watchfire" />
  <Problem text={$account.error} />
  {#if $account.data}
    {const { user, email } = $derived($account.data)}
    <p>
      You are logged in as <b><bdi>{user!.displayName || user!.name}</bdi></b>.
      {#if email}Your login email address is {email}.{/if}
      <button class="link" onclick={() => (editing = true)}>Edit profile</button>
    </p>
    {#if paged}
      <h2 class="row"><span class={['number', verified ? 'ok' : 'now']}>1</span>Choose how you are paged</h2>
      <Contacts />
      <h2 class="row"><span class={['number', { now: verified }]}>2</span>Check that a page reaches you</h2>
      <section class="card body stack">
        <p>
          {#if verified}Put your phone on silent first, as it would be at night.
          {:else}Verify a contact method for urgent alerts first.{/if}
        </p>
        <div class="actions">
          <button
            class={{ go: verified && !test.underWay }}
            disabled={!verified}
            aria-disabled={test.sending.busy}
            onclick={() => test.send()}
          >
            Send me a test page
          </button>
        </div>
        <TestFailures of={test} />
        {#if test.underWay}
          <p role="status">A test page is on its way.</p>
          <div class="actions"><a class="button go" href={returnPath('/')}>It arrived: finish</a></div>
        {/if}
      </section>
      <SilentMode />
      <div class="actions"><PhoneLogin /><a class="button plain" href={returnPath('/')}>Skip for now</a></div>
    {:else}
      <p>As a viewer, you can follow alerts, incidents and reports. You are never paged.</p>
      <div class="actions"><a class="button go" href="/">Open the dashboard</a></div>
    {/if}
    {#if editing}<EditProfile account={$account.data} onclose={() => (editing = false)} />{/if}
  {/if}
</main>

<style>
  main {
    max-width: 46rem;
  }
</style>
