<!-- One person or service account. -->
<script lang="ts">
  import { untrack } from 'svelte';
  import Empty from '../../parts/Empty.svelte';
  import PageHead from '../../parts/PageHead.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { me, nameOf } from '../../shell/who.svelte';
  import { accountOf } from './accounts';
  import Manage, { actionsFor, type Action } from './Manage.svelte';
  import Profile from './Profile.svelte';

  const { name }: { name: string } = $props();
  const account = accountOf(untrack(() => name));
  let chosen = $state<Action>();
</script>

<main class="page">
  <PageHead title={nameOf(name)} parent={['People', '/people']}>
    {#each me.admin && $account.data ? actionsFor($account.data) : [] as [action, label] (action)}
      {#if action !== 'edit'}<button class={{ danger: action === 'revoke' }} onclick={() => (chosen = action)}>
          {label}
        </button>{/if}
    {/each}
  </PageHead>
  <Problem text={$account.error} />
  {#if $account.data}
    <Profile account={$account.data} />
    {#if chosen}<Manage action={chosen} account={$account.data} onclose={() => (chosen = undefined)} />{/if}
  {:else if $account.data === null}
    <div class="card">
      <Empty of={$account} title="No such user" text="{nameOf(name)} was removed, or never had an account.">
        <a class="button" href="/people">Show all people</a>
      </Empty>
    </div>
  {/if}
</main>
