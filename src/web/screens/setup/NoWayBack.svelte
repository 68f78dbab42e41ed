<!-- Warns the viewer if logging in again would need help. Shows nothing otherwise. -->
<script lang="ts">
  import { Role } from '$proto/common_pb';
  import { query } from '../../api/live';
  import Icon from '../../parts/Icon.svelte';
  import { me, people } from '../../shell/who.svelte';
  import { loginObstacle, type Obstacle } from './wayBack';

  const { obstacle }: { obstacle?: Obstacle } = $props();
  const read = query(
    async () => (await loginObstacle()) ?? null,
    () => false,
  );
  const found = $derived(obstacle ?? $read.data);
  const otherAdmin = $derived(people().some(({ name, role }) => role === Role.ADMIN && name !== me.name));
</script>

{#if found}
  <div class="notice warn">
    <Icon name="warning" />
    <p>
      <b>You may not be able to log in again.</b>
      {found.reason}
      {#if found.singleSignOn}Single sign-on works only if your account there matches this one.{/if}
      {otherAdmin
        ? 'An admin would have to send you a new link.'
        : 'You are the only admin, so a new link takes a terminal on the server.'}
    </p>
  </div>
{/if}
