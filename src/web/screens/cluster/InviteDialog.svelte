<!-- Invites a new server, in addition to the others or in place of an old server. -->
<script lang="ts">
  import { MemberRole, type Member } from '$proto/cluster_pb';
  import { untrack } from 'svelte';
  import { moment } from '../../api/time';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Terms from '../../parts/Terms.svelte';
  import { clusterAdmin } from './admin';
  import { DEFAULT_PORT, memberOf, SAFE_VOTERS, withPort, type Plan } from './plan';
  import RemovalNotes from './RemovalNotes.svelte';
  import SecondAddressField from './SecondAddressField.svelte';
  import { isUp, votersOf, type Can, type Status } from './servers';

  interface Props {
    status: Status;
    can: Can;
    old?: Member;
    start: (plan: Plan, token?: string) => void;
    onclose: () => void;
  }
  const { status, can, old, start, onclose }: Props = $props();
  const id = $props.id();

  // "fra-3" in a region that has fra-2.
  function nextName(region: string) {
    const numbers = status.members
      .filter((m) => m.name.startsWith(`${region}-`))
      .map((m) => +m.name.slice(region.length + 1) || 0);
    return region && `${region}-${Math.max(0, ...numbers) + 1}`;
  }

  let region = $state(untrack(() => old?.region ?? '')),
    address = $state(untrack(() => (old && !isUp(old) ? old.address : ''))),
    secondAddress = $state(untrack(() => (old && !isUp(old) ? old.secondAddress : ''))),
    wantsSecond = $state(untrack(() => status.members.some((m) => m.secondAddress))),
    typedName = $state<string>(),
    existing = $state('');
  const name = $derived(typedName ?? nextName(region));
  const candidates = $derived(
    old?.role === MemberRole.VOTER ? status.members.filter((m) => can('promote', m.name) && isUp(m)) : [],
  );
  const isLoopback = (host = '') => /^(127\.|localhost\b|\[::1\])/.test(host);

  async function submit() {
    const plan = {
      clusterId: status.clusterId,
      leaving: old?.name,
      minVoters: Math.min(votersOf(status).length, SAFE_VOTERS),
    };
    const member = memberOf(status, existing);
    if (member)
      return start({ ...plan, joining: { name: member.name, region: member.region, address: member.address } });
    const joining = { name, region, address: withPort(address), secondAddress: withPort(secondAddress) };
    const { token, expiresAt } = await clusterAdmin.inviteMember(joining);
    start({ ...plan, joining, expiresAt: moment(expiresAt) }, token);
  }
</script>

<Dialog
  title={old ? `Replace ${old.name}` : 'Add a server'}
  verb={existing ? 'Continue' : 'Create join command'}
  {submit}
  {onclose}
>
  <p class="dim">
    {#if old}The new server copies the data and takes the role of {old.name}, which is then removed. Paging continues
      throughout.
    {:else}You get a command to run on the new server. It joins as a standby, and the autopilot promotes standbys when
      that gives three or five voters.{/if}
  </p>
  {#if !old}<Terms terms={['standby', 'autopilot', 'voter', 'quorum']} />{/if}
  {#if candidates.length}
    <label>
      Replace with
      <select bind:value={existing}>
        <option value="">A new server</option>
        {#each candidates as m (m.name)}<option value={m.name}>{m.name} in {m.region}</option>{/each}
      </select>
    </label>
  {/if}
  {#if !existing}
    <div class="fields">
      <label>
        Region<input required autocapitalize="off" list="{id}-regions" placeholder="fra" bind:value={region} />
      </label>
      <label>
        Name<input
          required
          autocapitalize="off"
          placeholder="fra-1"
          bind:value={() => name, (text) => (typedName = text)}
        />
      </label>
    </div>
    <datalist id="{id}-regions">
      {#each new Set(status.members.map((m) => m.region)) as known (known)}<option value={known}></option>{/each}
    </datalist>
    <div class="field">
      <label>
        Address<input
          required
          autocapitalize="off"
          placeholder="fra-1.example.org:{DEFAULT_PORT}"
          aria-describedby="{id}-hint"
          bind:value={address}
        />
      </label>
      <small id="{id}-hint">
        The other servers must reach it by TCP and UDP. The name must be one that no server has had.
      </small>
    </div>
    {#if wantsSecond}
      <SecondAddressField bind:value={secondAddress} />
    {:else}
      <p>
        <button type="button" class="compact" onclick={() => (wantsSecond = true)}>Add a second address</button>
      </p>
    {/if}
    {#if !status.caShared && !status.caHolders.includes(status.node)}
      <div class="notice warn">
        <Icon name="warning" />
        <p>
          {status.node} cannot invite servers, because it does not have the CA key.
          {#if status.caHolders.length}Open the console on {status.caHolders.join(' or ')}.{/if}
          See <a href="/cluster/keys">Keys and CA</a>.
        </p>
      </div>
    {:else if address && !isLoopback(address) && isLoopback(memberOf(status, status.node)?.address)}
      <div class="notice warn">
        <Icon name="warning" />
        <p>
          {status.node} advertises a loopback address, so other machines cannot join. First restart it with
          <code>--advertise HOST:PORT</code>.
        </p>
      </div>
    {/if}
  {/if}
  {#if old}<RemovalNotes {status} server={old} />{/if}
</Dialog>
