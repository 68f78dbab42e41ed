<!-- Rotates the encryption key, and lists the secrets to change afterwards. -->
<script lang="ts">
  import { EncryptionService, KeyRotationPhase, type StoredSecret } from '$proto/encryption_pb';
  import { client } from '../../api/client';
  import { query } from '../../api/live';
  import { local, moment } from '../../api/time';
  import { count } from '../../api/words';
  import Dialog from '../../parts/Dialog.svelte';
  import Problem from '../../parts/Problem.svelte';
  import { resourceName, type Kind } from '../../shell/names.svelte';

  const encryption = client(EncryptionService);
  const progress = query(
    () => encryption.getKeyRotation({}),
    ({ what }) => what.case === 'cluster',
    3000,
  );
  let asking = $state(false);

  async function rotate() {
    await encryption.rotateKey({});
    progress.reload();
  }

  function placeOf({ kind, name }: StoredSecret): [label: string, href: string] {
    if (kind === 'oidc') return ['Single sign-on', '/settings/sso'];
    if (['provider', 'probe', 'webhook'].includes(kind))
      return [`${kind[0].toUpperCase()}${kind.slice(1)} ${resourceName(kind as Kind, name)}`, `/${kind}s/${name}`];
    return ['S3 secret access key', '/cluster/settings'];
  }
</script>

<section class="card" aria-label="Encryption key">
  <header>
    <h2 class="grow">Encryption key</h2>
    <button class="compact" onclick={() => (asking = true)}>Rotate key</button>
  </header>
  <Problem text={$progress.error} />
  {#if $progress.data}
    {const r = $derived($progress.data)}
    {const missing = $derived(r.membersWithoutKey.join(', '))}
    <div class="body stack tight">
      <p class="dim">It encrypts stored secrets and signs the links in pages.</p>
      <p role="status">
        {#if r.phase === KeyRotationPhase.DISTRIBUTING}
          <b>Rotation {r.rotation}, step 1 of 2:</b> the servers are storing the new key. {missing &&
            `Waiting for ${missing}.`}
        {:else if r.phase === KeyRotationPhase.REENCRYPTING}
          <b>Rotation {r.rotation}, step 2 of 2:</b> {count(r.valuesLeft, 'value')} left to re-encrypt.
        {:else if r.phase === KeyRotationPhase.FINISHED}
          <b>Rotation {r.rotation} finished</b> at {local(moment(r.finishedAt))}. The key’s fingerprint is
          <code>{r.fingerprint}</code>.
          {missing && `Still without the key, until they are running: ${missing}.`}
        {:else}The key has never been rotated.{/if}
      </p>
      {#if r.phase === KeyRotationPhase.FINISHED}
        <p>
          Keep a copy of the file <code>keyring</code> from any server’s data directory. A restore without a recovery bundle
          needs it.
        </p>
        {#if r.secrets.length}
          <p>If a server’s files have left your control, change these secrets at their vendors:</p>
          <ul class="boxed list" aria-label="Secrets to change">
            {#each r.secrets as secret, i (i)}
              {const [label, href] = $derived(placeOf(secret))}
              <li class="wrap">
                <a class="link" {href}>{label}</a>
                {#if secret.kind === 'webhook'}<small>{secret.command.split(' --')[1] ?? 'signing secret'}</small>{/if}
                {#if secret.unreadable}<span class="badge fire">Unreadable: set it again</span>{/if}
              </li>
            {/each}
          </ul>
        {/if}
      {/if}
    </div>
  {/if}
</section>

{#if asking}
  <Dialog title="Rotate the encryption key?" verb="Rotate key" submit={rotate} onclose={() => (asking = false)}>
    <p>
      The servers switch to a new key and re-encrypt all stored secrets. Senders need no change, and links in earlier
      pages keep working. The rotation continues if you close this page.
    </p>
    <p><b>Every server receives the new key</b>, so first remove any server that is stolen or retired.</p>
  </Dialog>
{/if}
