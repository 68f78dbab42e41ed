<!-- Shows the steps of a membership change, and takes them while this screen is open. -->
<script lang="ts">
  import { MemberRole } from '$proto/cluster_pb';
  import { MemberHealth } from '$proto/common_pb';
  import { onDestroy, untrack } from 'svelte';
  import { explain } from '../../api/client';
  import { link } from '../../api/link';
  import { local, moment, now, wire } from '../../api/time';
  import Copy from '../../parts/Copy.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { Sending } from '../../parts/sending.svelte';
  import { clusterAdmin } from './admin';
  import { advance, isTemporary, memberOf, stepOf, type Plan, type Step } from './plan';
  import RemovalNotes from './RemovalNotes.svelte';
  import type { Status } from './servers';

  interface Props {
    plan: Plan;
    token?: string; // absent after a reload
    confirmed?: boolean; // the admin has just agreed to remove the leaving server
    status: Status;
    finished: boolean;
    oninvite: (plan: Plan, token: string) => void;
    onclose: () => void;
  }
  let { plan, token, confirmed = false, status, finished = $bindable(), oninvite, onclose }: Props = $props();
  const sending = new Sending();
  let agreed = $state(false),
    failure = $state<{ text: string; temporary: boolean }>(),
    busy = false,
    closed = false;
  onDestroy(() => (closed = true));

  const name = $derived(plan.joining?.name);
  const joining = $derived(memberOf(status, name));
  const leaving = $derived(memberOf(status, plan.leaving));
  const step = $derived(finished ? 'done' : stepOf(plan, status));
  const verb = $derived(!plan.leaving ? 'Add' : name ? 'Replace' : 'Remove');
  const title = $derived(`${verb} ${plan.leaving ?? name}${verb === 'Replace' ? ` with ${name}` : ''}`);
  const steps = $derived(
    [
      plan.expiresAt && ['join', `Start ${name} with its join token`],
      name && ['copy', `${name} copies the data`],
      name && plan.leaving && ['promote', `${name} takes the role of ${plan.leaving}`],
      plan.leaving && ['remove', `${plan.leaving} is removed`],
    ].filter(Boolean) as [Step, string][],
  );
  const position = $derived(step === 'done' ? steps.length : steps.findIndex(([id]) => id === step));
  // A running server may still receive alerts, so only a replaced server that is down goes without another click.
  const needsConsent = $derived(
    ['promote', 'remove'].includes(step) && !confirmed && !agreed && (!name || leaving?.health !== MemberHealth.DOWN),
  );
  const expired = $derived($now >= (plan.expiresAt ?? 0));

  async function proceed() {
    if (step === 'done') finished = true;
    if (busy || finished || needsConsent || !status.quorum || failure?.temporary === false) return;
    busy = true;
    try {
      if ((await advance(plan, status)) && !closed) finished = true;
      failure = undefined;
    } catch (error) {
      failure = { text: explain(error), temporary: isTemporary(error) };
    } finally {
      busy = false;
    }
  }

  // Takes at most one step for each new status.
  $effect(() => {
    void status;
    void untrack(proceed);
  });

  function resume() {
    agreed = true;
    failure = undefined;
    void proceed();
  }

  async function inviteAgain() {
    const invitation = await clusterAdmin.inviteMember(plan.joining!);
    oninvite({ ...plan, expiresAt: moment(invitation.expiresAt) }, invitation.token);
  }

  // A newer token for the same name invalidates the unused token.
  async function cancel() {
    if (step === 'join' && !expired) await clusterAdmin.inviteMember({ ...plan.joining, ttl: wire(1000) });
    onclose();
  }
</script>

{#snippet command(label: string, text: string)}
  <div class="field">
    <span>{label}</span>
    <p class="copy"><code>{text}</code><Copy {text} /></p>
  </div>
{/snippet}

<section class="card" aria-label={title} {@attach (card) => card.scrollIntoView({ block: 'nearest' })}>
  <header>
    <h2 class="grow">{title}</h2>
    {#if finished}<button class="compact" onclick={onclose}>Dismiss</button>
    {:else}<button class="compact" onclick={() => sending.run(cancel)}>
        {step === 'join' ? 'Cancel invitation' : 'Stop here'}
      </button>{/if}
  </header>
  <div class="body stack">
    <ol class="stack tight">
      {#each steps as [id, text], i (id)}
        <li class="row" aria-current={i === position ? 'step' : undefined}>
          <span class={['number', { ok: i < position, now: i === position }]}>
            {#if i < position}<Icon name="check" /><span class="off">Done:</span>{:else}{i + 1}{/if}
          </span>
          {text}
        </li>
      {/each}
    </ol>

    {#if step === 'join' && token && !expired}
      {@render command('Run this on the new server, with an empty data directory', `watchfired serve --join ${token}`)}
      {@render command('Or, with the package, add this line to /etc/default/watchfired', `WATCHFIRED_JOIN=${token}`)}
      <small>
        With the package, then run <code data-technical>systemctl enable --now watchfired</code>. The token works once,
        and expires at
        {local(plan.expiresAt!)}. Keep it secret: until it is used, it gives access to all data.
      </small>
    {:else if step === 'join'}
      <p class="row wrap">
        <span class="grow">
          {expired ? 'The join token has expired.' : 'The join token is shown only once. A new command invalidates it.'}
        </span>
        <button onclick={() => sending.run(inviteAgain)}>Create a new command</button>
      </p>
    {:else if needsConsent && leaving}
      <RemovalNotes {status} server={leaving} />
      <div><button class="go" onclick={resume}>{name ? 'Finish the replacement' : 'Finish the removal'}</button></div>
    {/if}

    <p role="status">
      {#if finished && plan.leaving}
        <b>{plan.leaving} was removed.</b> Disable its service. Its disk still has the encryption key{status.caShared
          ? ' and the CA key'
          : ''}, so <a href="/cluster/keys">rotate the keys</a> next.
      {:else if finished}
        <b>{name} has joined{joining ? ` as a ${MemberRole[joining.role].toLowerCase()}` : ''}.</b> Add it to your DNS records
        or load balancer.
      {:else if $link.state === 'offline' && step === 'remove' && !needsConsent && status.node === plan.leaving}
        {plan.leaving} no longer responds, as expected after its removal. Confirm that on another server, and rotate the keys
        there: {status.members
          .filter((m) => m !== leaving)
          .map((m) => m.address)
          .join(', ')}.
      {:else if !status.quorum}
        Waiting for a quorum.
      {:else if failure?.temporary}
        Retrying: {failure.text}
      {:else if !needsConsent && !failure}
        <span class="dim">
          {#if step === 'join'}Waiting for {name} to join at {plan.joining?.address}.
          {:else if step === 'copy' && !joining?.connected}Waiting for a connection to {name} at {joining?.address}.
          {:else if step === 'copy' && joining?.image}{name} has {joining.image.percent} % of the snapshot.
          {:else}In progress.{/if}
          {#if plan.leaving}If you leave this page, the change continues when you return.{/if}
        </span>
      {/if}
    </p>
    {#if failure && !failure.temporary && !finished}
      <Problem text={failure.text} />
      <div><button onclick={resume}>Try again</button></div>
    {/if}
    <Problem text={sending.error} />
  </div>
</section>

<style>
  .copy code {
    overflow: hidden;
    text-overflow: ellipsis;
    white-space: nowrap;
    user-select: all;
  }
  [aria-current] {
    font-weight: 500;
  }
  p:empty {
    position: absolute;
  }
  .grow {
    flex-basis: 10rem;
  }
</style>
