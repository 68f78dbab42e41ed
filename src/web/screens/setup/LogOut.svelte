<!-- The "Log out" button. It asks first if logging in again would need help. -->
<script lang="ts">
  import Dialog from '../../parts/Dialog.svelte';
  import type { Sending } from '../../parts/sending.svelte';
  import NoWayBack from './NoWayBack.svelte';
  import { loginObstacle, type Obstacle } from './wayBack';

  const { sending, logOut }: { sending: Sending; logOut: () => Promise<unknown> } = $props();
  let obstacle = $state.raw<Obstacle>();

  // A failed check must not keep anybody logged in.
  async function ask() {
    obstacle = await loginObstacle().catch(() => undefined);
    if (!obstacle) await sending.run(logOut);
  }
</script>

<button class="compact" onclick={ask}>Log out</button>
{#if obstacle}
  <Dialog title="Log out?" verb="Log out anyway" danger submit={logOut} onclose={() => (obstacle = undefined)}>
    <NoWayBack {obstacle} />
  </Dialog>
{/if}
