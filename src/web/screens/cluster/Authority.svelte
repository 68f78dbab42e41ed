<!-- Who has the CA key, the CAs to trust, the servers' certificates, and the rotation of the CA. -->
<script lang="ts">
  import { CaRotation, CaStorage } from '$proto/ca_pb';
  import { query } from '../../api/live';
  import { isoDate, moment } from '../../api/time';
  import { download } from '../../api/words';
  import Dialog from '../../parts/Dialog.svelte';
  import Icon from '../../parts/Icon.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { clusterAdmin } from './admin';

  const authority = query(
    () => clusterAdmin.getCa({}),
    ({ what }) => what.case === 'cluster',
    3000,
  );
  let asking = $state<'share' | 'add' | 'drop' | 'renew'>();
  const onclose = () => (asking = undefined);
  const andReload = (call: () => Promise<unknown>) => () => call().then(() => authority.reload());
  const saveBundle = () => download('ca.pem', 'application/x-pem-file', $authority.data!.bundle);

  const phases: Partial<Record<CaRotation, string>> = {
    [CaRotation.DISTRIBUTING]: 'The servers are adding the new CA to the CAs that they trust.',
    [CaRotation.RENEWING]: 'The servers are renewing their certificates.',
    [CaRotation.READY]:
      'Both CAs are trusted. Give the trust bundle to your senders and clients, and then drop the old CA.',
    [CaRotation.DROPPING]: 'The servers are dropping the old CA.',
  };
</script>

<section class="card" aria-label="Certificate authority">
  <header><h2>Certificate authority</h2></header>
  <Problem text={$authority.error} />
  {#if $authority.data}
    {const ca = $derived($authority.data)}
    {const waiting = $derived(ca.members.filter((m) => m.waiting).map((m) => m.node))}
    {const offline = $derived(!ca.shared && !ca.holders.length && ca.storage === CaStorage.OFFLINE)}
    <div class="body stack">
      <p>
        {#if ca.shared}The CA key is replicated and encrypted, so every server can invite servers and renew
          certificates.
        {:else if ca.holders.length}The CA key is only on <b>{ca.holders.join(', ')}</b>. Without it, no server can be
          invited and no certificate renewed.
        {:else if offline}The CA key is kept offline, so you issue and renew certificates by hand.
        {:else}<b class="warn">No server has the CA key</b>, so no server can be invited and no certificate renewed. If
          the key is lost, add a new CA.{/if}
      </p>
      {#if ca.rotation}
        <div class="notice warn" role="status">
          <Icon name="repeat" />
          <p>
            <b>A rotation is in progress.</b>
            {phases[ca.rotation]}
            {#if waiting.length}Waiting for {waiting.join(', ')}. Start a server that is down, or
              <a href="/cluster">remove it</a>.{/if}
          </p>
        </div>
      {/if}
      <dl class="facts">
        {#each ca.cas.filter(({ retired }) => !retired) as { id, fingerprint, expiresAt } (id)}
          <dt>CA {id}</dt>
          <dd>Expires on {isoDate(moment(expiresAt))}<small>SHA-256 <code>{fingerprint}</code></small></dd>
        {/each}
      </dl>
      <div class="actions">
        <button disabled={!ca.bundle} onclick={saveBundle}>Download trust bundle</button>
        {#if ca.rotation === CaRotation.READY}<button class="danger" onclick={() => (asking = 'drop')}>
            Drop the old CA
          </button>
        {:else if !ca.shared && ca.holders.length}<button onclick={() => (asking = 'share')}>
            Replicate the CA key
          </button>
        {:else if !ca.rotation && !offline}<button onclick={() => (asking = 'add')}>Add a new CA</button>{/if}
        {#if ca.shared && !ca.rotation}<button onclick={() => (asking = 'renew')}>Renew certificates</button>{/if}
      </div>
    </div>
    <table>
      <thead><tr><th>Server</th><th>Issued by</th><th>Certificate expires</th><th>Status</th></tr></thead>
      <tbody>
        {#each ca.members as m (m.node)}
          <tr>
            <th scope="row">{m.node}</th>
            <td data-label="Issued by">
              {m.issuer ? `CA ${m.issuer}` : m.serial ? 'A CA that is not replicated' : 'Unknown'}
            </td>
            <td data-label="Expires">{m.expiresAt ? isoDate(moment(m.expiresAt)) : 'Unknown'}</td>
            <td>
              {#if m.problem}<span class="fire">{m.problem}</span>
              {:else if m.waiting || m.pendingDays || m.needsRenewal}<span class="status warn">
                  <Icon name="clock" />Update pending
                </span>
              {:else if m.serial}<span class="status"><Icon name="check" class="ok" />Up to date</span>
              {:else}<span class="dim">Not reported</span>{/if}
            </td>
          </tr>
        {/each}
      </tbody>
    </table>
  {/if}
</section>

{#if asking === 'share'}
  <Dialog
    title="Replicate the CA key?"
    verb="Replicate key"
    submit={andReload(() => clusterAdmin.setCaStorage({ storage: CaStorage.CLUSTER }))}
    {onclose}
  >
    <p>Every server can then invite servers and renew certificates. Senders need no change.</p>
    <p>Any server’s disk then reveals the CA key, so rotate the CA whenever a disk leaves your control.</p>
  </Dialog>
{:else if asking === 'add'}
  <Dialog title="Add a new CA?" verb="Add CA" submit={andReload(() => clusterAdmin.addCa({}))} {onclose}>
    <p>
      The servers trust the new CA, and then renew their certificates. Senders keep working until you drop the old CA.
    </p>
    <p>
      <b>Before you drop it</b>, give the new trust bundle to every sender and client that connects to a server’s own
      address. Senders that use the public hostname need no change.
    </p>
    <p>After a theft, rotate the encryption key first, because it encrypts the new CA key.</p>
  </Dialog>
{:else if asking === 'drop'}
  <Dialog title="Drop the old CA?" verb="Drop CA" danger submit={andReload(() => clusterAdmin.dropCa({}))} {onclose}>
    <p>
      <b>Senders that trust only the old CA can no longer deliver alerts.</b> The same applies to browsers that connect to
      a server’s own address. Senders that use the public hostname are not affected.
    </p>
    <p>User and service certificates from the old CA stop working, and so do unused join tokens.</p>
    <p><button type="button" onclick={saveBundle}>Download trust bundle</button></p>
    <label class="check"><input type="checkbox" required />All senders and clients have the new trust bundle</label>
  </Dialog>
{:else if asking === 'renew'}
  <Dialog
    title="Renew all certificates?"
    verb="Renew"
    submit={andReload(() => clusterAdmin.renewCertificates({}))}
    {onclose}
  >
    <p>Each server replaces its key and certificate, now or when it is back. Senders need no change.</p>
  </Dialog>
{/if}
