<!-- Whether people are logged out when the identity provider disables them. -->
<script lang="ts">
  import type { OidcChecks } from '$proto/session_pb';
  import { count } from '../../api/words';

  const { checks }: { checks: OidcChecks } = $props();
</script>

{#if checks.checkedUsers || checks.uncheckedUsers}
  <section class="card" aria-labelledby="session-checks">
    <header><h2 id="session-checks">People who are disabled at the provider</h2></header>
    <div class="body stack tight">
      {#if checks.checkedUsers}<p>
          They are logged out within a day. Watchfire checks {count(checks.checkedUsers, 'user')} with the provider.
        </p>{/if}
      {#if checks.failingUsers}
        <p class="notice warn" role="status">
          The latest check failed for {count(checks.failingUsers, 'user')}: {checks.error}
        </p>
      {/if}
      {#if checks.uncheckedUsers}
        <p class="notice warn" role="status">
          {count(checks.uncheckedUsers, 'user')} cannot be checked, because their refresh token has expired, or their login
          brought none. Allow long-lived refresh tokens at the provider.
        </p>
      {/if}
    </div>
  </section>
{/if}
