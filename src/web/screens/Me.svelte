<!-- The caller's profile. -->
<script lang="ts">
  import { count } from '../api/words';
  import Icon from '../parts/Icon.svelte';
  import PageHead from '../parts/PageHead.svelte';
  import Problem from '../parts/Problem.svelte';
  import { offer } from '../shell/actions.svelte';
  import { me } from '../shell/who.svelte';
  import TestFailures from './me/TestFailures.svelte';
  import { TestPages } from './me/testPages.svelte';
  import { accountOf } from './people/accounts';
  import Profile from './people/Profile.svelte';

  const account = accountOf(),
    pages = new TestPages();
  const testable = $derived(
    me.responds && !!$account.data?.contacts.some((contact) => contact.verified && !contact.disabled),
  );
  const test = () => pages.send();

  offer(() => [testable && { label: 'Send me a test page', key: 't', cli: 'me test', run: test }]);
</script>

<main class="page">
  <PageHead title="Profile">
    {#if testable}<button class="go" aria-disabled={pages.sending.busy} onclick={test}>Send me a test page</button>{/if}
  </PageHead>
  <Problem text={$account.error} />
  <TestFailures of={pages} />
  {#if pages.underWay}<div class="notice" role="status">
      <Icon name="send" />
      <p>A test page is on its way to {count(pages.underWay, 'contact method')}.</p>
    </div>{/if}
  {#if $account.data}<Profile account={$account.data} />{/if}
</main>
